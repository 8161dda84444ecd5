import type { StepCode } from '../../advice/step.ts';
import { type Advice, advice, aws, joined, machineName, quoted, stating } from '../../contract/advice.ts';
import type { Datastore } from '../../contract/config.ts';
import { groupIdIn } from '../../contract/config-regions.ts';
import type { DnsClients } from '../../contract/dns-clients.ts';
import type { Confirmation, Evidence, Objection } from '../../contract/evidence.ts';
import type { PageRequest, Terms } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Move } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import { isShardLost, verdictOf } from '../../decision/confirmations.ts';
import { isOverestimate, keysGone, reportedLoss } from '../../decision/data-loss.ts';
import { overrideLosesData } from '../../failover/override.ts';
import type { Availability } from '../../health/availability.ts';
import { ended, sentenceOf } from '../../shared/sentence.ts';
import { inSeconds } from '../../shared/time.ts';
import { statedTime } from './figures.ts';

/** For a Region that was just published, after every shard had taken a test write. */
export const servedBy = (region: Region, dns?: DnsClients): Availability => ({
  state: 'served',
  detail: `${region} is the primary, and a test write passed`,
  writer: region,
  dns,
});

/** A guard and its reason, as one line. */
export const guardLine = ({ guard, reason }: Objection): Advice => {
  const line = ended(`${guard}: ${reason}`);
  return guard === 'AutomationOff' ? quoted(line) : line;
};

/**
 * The evidence as text for people, with one line for each source. A Region that is the primary already gets only the
 * roles, because the other lines are about its promotion.
 */
export const evidenceLines = (evidence: Evidence): string[] => {
  const { here, roles, dataArriving: data, confirmations, target } = evidence;
  if (roles.here === 'PRIMARY') return roleLines(evidence);
  const { primary = 'the primary Region' } = roles;
  return [
    ...(roles.primary === undefined || roles.disagree.length > 0 ? roleLines(evidence) : []),
    ...(target.faults.length > 0 ? [`The cluster in ${here} is not ready: ${target.faults.join('; ')}`] : []),
    `Replication from ${primary}: ${data.verdict === 'unknown' ? `not known (${data.detail})` : data.detail}`,
    ...confirmations.map((each) => confirmationLine(each, primary)),
  ].map(ended);
};

export const roleLines = ({ here, roles }: Evidence): string[] => [
  roles.primary === undefined
    ? `${here} cannot see which Region is the primary.`
    : `${here} sees ${roles.primary === here ? 'itself' : roles.primary} as the primary.`,
  ...roles.disagree.map((text) => ended(`But ${text}`)),
];

const confirmationLine = ({ by, verdict, code, detail }: Confirmation, primary: string): string => {
  if (by === 'primaryApi') return `ElastiCache API in ${primary}: ${detail}`;
  if (by === 'clientView') return `Client alarm: ${detail}`;
  if (code === 'FailsThere') return `${sentenceOf(detail)} That is not counted as a confirmation`;
  return `Test write: ${{ down: `it fails (${detail})`, up: detail, unknown: `no result (${detail})` }[verdict]}`;
};

/** What a promotion would lose now. */
export const lossLines = (evidence: Evidence): Advice[] => {
  const { here, target } = evidence;
  const gone = keysGone(target);
  if (gone !== undefined)
    return [stating('AllLost', `Expected loss: all that is missing in ${here}, also old data: ${gone}.`)];
  return [
    joined(
      [stating('LossOpen', `Expected loss: ${lossOf(evidence)}.`), ...arrivedLines(here, target.recoveryPoint)],
      ' ',
    ),
    ...overestimateLines(isOverestimate(evidence)),
  ];
};

const lossOf = (evidence: Evidence): string => {
  const reported = reportedLoss(evidence);
  if (reported !== undefined) return `about ${inSeconds(reported)} of writes`;
  const { here, target } = evidence;
  if (target.recoveryPoint === undefined) return `unknown, because ${here} cannot tell which writes have arrived`;
  const mayTakeWrites = target.lossBoundMs !== undefined && !failsThere(evidence);
  return mayTakeWrites ? 'unknown, because the primary may still take writes' : 'unknown';
};

/** Whether a test write fails in the primary's own Region. */
const failsThere = ({ confirmations }: Evidence): boolean => confirmations.some(({ code }) => code === 'FailsThere');

/** What the recovery point proves. It does not make those writes safe: a secondary copies a primary that was emptied. */
export const arrivedLines = (region: Region, recoveryPoint: number | string | undefined): Advice[] =>
  recoveryPoint === undefined
    ? []
    : [advice`All writes before ${statedTime('ArrivedBefore', recoveryPoint)} have reached ${region}.`];

/** Says so if much of the reported loss is only assumed. */
export const overestimateLines = (isAssumed: boolean | undefined): Advice[] =>
  isAssumed
    ? [stating('Overestimate', 'The loss may be far smaller: it includes a time in which nobody saw the primary.')]
    : [];

/** The end of a hold's subject while ElastiCache is at work. Without it, "nothing changed" reads as "nothing happens". */
export const changeHeadline = ({ change }: Evidence): string | undefined => {
  if (change?.calledAt !== undefined) return 'promotion under way';
  return change?.status === 'modifying' ? 'a change is under way' : undefined;
};

export const fillAgain = 'Fill the cache again: it came back empty.';

export const ignoreQuestion = 'Ignore any open request for approval.';

/** Replaced nodes come back empty, and a secondary copies its primary even if that is empty. */
export const comeBackEmpty = (region: Region, copier = 'the other Regions'): string =>
  `Warning: new nodes in ${region} start empty, and ${copier} will copy the empty cache.`;

/** Whether data has stopped, and nothing shows that the primary itself fails: no witness, client alarm or write there. */
export const mayBeOnlyCutOff = (evidence: Evidence): boolean =>
  evidence.dataArriving.verdict === 'stopped' &&
  !failsThere(evidence) &&
  verdictOf(evidence, 'primaryApi') !== 'down' &&
  verdictOf(evidence, 'clientView') !== 'down';

/**
 * What people risk if data has stopped or a shard is lost, but the primary's Region may still answer. If only the link
 * is broken, a failover does harm. If the primary's nodes are lost, waiting does harm.
 */
export const riskLines = (evidence: Evidence): string[] => {
  const { here, roles, dataArriving, target } = evidence;
  const { primary = 'the primary Region' } = roles;
  if (isShardLost(evidence) && target.faults.length === 0)
    return [
      `Risk of waiting: if all nodes of a shard in ${primary} are replaced, they start empty, and ${here} copies the empty shard.`,
    ];
  if (dataArriving.verdict !== 'stopped' || verdictOf(evidence, 'primaryApi') === 'down') return [];
  const mayHoldLastCopy = verdictOf(evidence, 'ownReach') !== 'up' && target.faults.length === 0;
  return [
    ...(mayBeOnlyCutOff(evidence)
      ? [
          `Risk of a failover: if only the link is broken, clients in ${primary} still write. Those writes will be lost.`,
        ]
      : []),
    ...(mayHoldLastCopy
      ? [
          `Risk of waiting: if the nodes in ${primary} are replaced, they start empty, and ${here} copies the empty cache.`,
        ]
      : []),
  ];
};

/** The move that a promotion of this Region makes. Undefined if its role is not that of a secondary. */
export const moveOf = (stage: Move['stage'], evidence: Evidence | undefined): Move | undefined => {
  if (evidence?.roles.here !== 'SECONDARY') return undefined;
  const origin = verdictOf(evidence, 'primaryApi') === 'down' ? 'lost' : undefined;
  return { stage, from: evidence.roles.primary, to: evidence.here, origin };
};

/** The error code with which the primary has refused a test write. */
export const refusalIn = (evidence: Evidence | undefined): string | undefined =>
  evidence?.confirmations.find(({ refusal }) => refusal)?.refusal;

/** The loss of a promotion that no run has measured, such as one in the console. */
export const unknownLoss: Advice = stating(
  'LossOpen',
  'Acknowledged writes may be lost: those that had not arrived from the old primary. How many is unknown.',
);

/** How to rebuild the Global Datastore after a separation, step by step. */
export const rebuildLines = ({ datastore, region }: { datastore: string; region: string }): Advice[] => [
  'To rebuild the Global Datastore:',
  '1. Keep clients away from the old primary. Save the data that only it has.',
  `2. Create a new Global Datastore with the cluster in ${region} as its primary, and a new secondary.`,
  '3. Put the new ids into failover.config.ts, and deploy.',
  advice`4. Start an execution of the state machine "${machineName(names.stateMachine)}" in ${region} with: {"datastore": "${datastore}"}`,
];

/** The AWS CLI command that separates a Region's member without the orchestrator. */
export const separationCommand = ({ globalReplicationGroupId, replicationGroups }: Datastore, region: Region): Advice =>
  aws(
    `elasticache disassociate-global-replication-group --region ${region} --global-replication-group-id ${globalReplicationGroupId} --replication-group-region ${region} --replication-group-id ${groupIdIn({ replicationGroups }, region)}`,
  );

/**
 * The request that overrides a hold, with a note if a second person must approve it. In an outage, this request is the
 * failover itself.
 */
export const overrideRequest = (
  region: Region,
  input: PageRequest['input'],
  { isOutage = false, step, evidence }: OverrideContext = {},
): PageRequest => {
  const successor = evidence?.roles.here === 'PRIMARY' && evidence.successor?.epoch.region;
  if (successor)
    return {
      why: `To point clients to ${region}, only if ${successor} is not the primary, or is lost for good`,
      purpose: 'PointClients',
      condition: 'if',
      successor,
      region,
      input,
    };
  const condition = (step && conditions[step]) ?? '';
  const purpose = isOutage ? `To fail over to ${region}${condition}` : 'To override the guards';
  const warning = overrideLosesData(input) ? ' (this may lose data, so somebody else must approve it)' : '';
  const terms: Terms = isOutage ? { purpose: 'EndOutage', ...(condition && { condition: 'if' }) } : {};
  return { why: `${purpose}${warning}`, ...terms, region, input };
};

/** People copy a command without the line above it, so its label repeats the condition of the step. */
const conditions: Partial<Record<StepCode, string>> = {
  AwaitChange: ' if clients still cannot write in some minutes',
  FailOverIfLost: ' if the primary is lost',
  FindPrimary: ' if the primary is lost',
};

interface OverrideContext {
  readonly isOutage?: boolean;
  readonly step?: StepCode;
  readonly evidence?: Evidence | undefined;
}

export const tellOwners = stating(
  'MayLose',
  'Tell the owners of the data that writes may be lost. The facts are below.',
);
