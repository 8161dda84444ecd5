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

/** The availability of a Region that was just published, after a test write passed on every shard. */
export const servedBy = (region: Region, dns?: DnsClients): Availability => ({
  state: 'served',
  detail: `${region} is the primary, and a test write succeeded`,
  writer: region,
  dns,
});

/** Formats a guard and its reason as one line. */
export const guardLine = ({ guard, reason }: Objection): Advice => {
  const line = ended(`${guard}: ${reason}`);
  return guard === 'AutomationOff' ? quoted(line) : line;
};

/**
 * Formats the evidence with one line per source. For a Region that is already the primary, only the roles are shown,
 * because the other lines concern its promotion.
 */
export const evidenceLines = (evidence: Evidence): string[] => {
  const { here, roles, dataArriving: data, confirmations, target } = evidence;
  if (roles.here === 'PRIMARY') return roleLines(evidence);
  const { primary = 'the primary Region' } = roles;
  return [
    ...(roles.primary === undefined || roles.disagree.length > 0 ? roleLines(evidence) : []),
    ...(target.faults.length > 0 ? [`The cluster in ${here} is not ready: ${target.faults.join('; ')}`] : []),
    `Replication from ${primary}: ${data.verdict === 'unknown' ? `unknown (${data.detail})` : data.detail}`,
    ...confirmations.map((each) => confirmationLine(each, primary)),
  ].map(ended);
};

export const roleLines = ({ here, roles }: Evidence): string[] => [
  roles.primary === undefined
    ? `${here} cannot determine which Region is the primary.`
    : `${here} reports ${roles.primary === here ? 'itself' : roles.primary} as the primary.`,
  ...roles.disagree.map((text) => ended(`However, ${text}`)),
];

const confirmationLine = ({ by, verdict, code, detail }: Confirmation, primary: string): string => {
  if (by === 'primaryApi') return `ElastiCache API in ${primary}: ${detail}`;
  if (by === 'clientView') return `Client alarm: ${detail}`;
  if (code === 'FailsThere') return `${sentenceOf(detail)} This does not count as a confirmation`;
  return `Test write: ${{ down: `failed (${detail})`, up: detail, unknown: `no result (${detail})` }[verdict]}`;
};

/** Describes the data that a promotion would lose now. */
export const lossLines = (evidence: Evidence): Advice[] => {
  const { here, target } = evidence;
  const gone = keysGone(target);
  if (gone !== undefined)
    return [stating('AllLost', `Expected loss: everything that is missing in ${here}, including older data: ${gone}.`)];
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
  if (target.recoveryPoint === undefined)
    return `unknown, because ${here} cannot determine which writes have replicated`;
  const mayTakeWrites = target.lossBoundMs !== undefined && !failsThere(evidence);
  return mayTakeWrites ? 'unknown, because the primary may still be accepting writes' : 'unknown';
};

/** Whether a test write fails in the primary's own Region. */
const failsThere = ({ confirmations }: Evidence): boolean => confirmations.some(({ code }) => code === 'FailsThere');

/**
 * States what the recovery point proves. Those writes are not necessarily safe, because a secondary also replicates an
 * emptied primary.
 */
export const arrivedLines = (region: Region, recoveryPoint: number | string | undefined): Advice[] =>
  recoveryPoint === undefined
    ? []
    : [advice`All writes before ${statedTime('ArrivedBefore', recoveryPoint)} have reached ${region}.`];

/** Adds a caveat if much of the reported loss is only assumed. */
export const overestimateLines = (isAssumed: boolean | undefined): Advice[] =>
  isAssumed
    ? [
        stating(
          'Overestimate',
          'The actual loss may be much smaller, because the estimate includes a period in which the primary was not observed.',
        ),
      ]
    : [];

/**
 * The subject suffix for a held run while ElastiCache is making a change. Without it, "nothing changed" could be read
 * as "nothing is happening".
 */
export const changeHeadline = ({ change }: Evidence): string | undefined => {
  if (change?.calledAt !== undefined) return 'promotion in progress';
  return change?.status === 'modifying' ? 'change in progress' : undefined;
};

export const fillAgain = 'The cache came back empty. Repopulate it.';

export const ignoreQuestion = 'Ignore any open approval request.';

/** Replacement nodes start empty, and a secondary replicates its primary even if the primary is empty. */
export const comeBackEmpty = (region: Region, copier = 'the other Regions'): string =>
  `Warning: new nodes in ${region} start empty, and ${copier} will replicate the empty cache.`;

/**
 * Whether replication has stopped without any evidence that the primary itself has failed, from a witness, a client
 * alarm or a test write in its Region.
 */
export const mayBeOnlyCutOff = (evidence: Evidence): boolean =>
  evidence.dataArriving.verdict === 'stopped' &&
  !failsThere(evidence) &&
  verdictOf(evidence, 'primaryApi') !== 'down' &&
  verdictOf(evidence, 'clientView') !== 'down';

/**
 * Describes the risks when replication has stopped or a shard is lost but the primary Region may still respond. In a
 * network partition, failing over does harm. If the primary's nodes are lost, waiting does harm.
 */
export const riskLines = (evidence: Evidence): string[] => {
  const { here, roles, dataArriving, target } = evidence;
  const { primary = 'the primary Region' } = roles;
  if (isShardLost(evidence) && target.faults.length === 0)
    return [
      `Risk of waiting: if all nodes of a shard in ${primary} are replaced, they will start empty and ${here} will replicate the empty shard.`,
    ];
  if (dataArriving.verdict !== 'stopped' || verdictOf(evidence, 'primaryApi') === 'down') return [];
  const mayHoldLastCopy = verdictOf(evidence, 'ownReach') !== 'up' && target.faults.length === 0;
  return [
    ...(mayBeOnlyCutOff(evidence)
      ? [
          `Risk of failing over: if this is only a network partition, clients in ${primary} are still writing, and those writes will be lost.`,
        ]
      : []),
    ...(mayHoldLastCopy
      ? [
          `Risk of waiting: if the nodes in ${primary} are replaced, they will start empty and ${here} will replicate the empty cache.`,
        ]
      : []),
  ];
};

/** Returns the cutover that promoting this Region would cause, or undefined if it is not a secondary. */
export const moveOf = (stage: Move['stage'], evidence: Evidence | undefined): Move | undefined => {
  if (evidence?.roles.here !== 'SECONDARY') return undefined;
  const origin = verdictOf(evidence, 'primaryApi') === 'down' ? 'lost' : undefined;
  return { stage, from: evidence.roles.primary, to: evidence.here, origin };
};

/** Returns the error code with which the primary rejected a test write. */
export const refusalIn = (evidence: Evidence | undefined): string | undefined =>
  evidence?.confirmations.find(({ refusal }) => refusal)?.refusal;

/** The data loss statement for a promotion that no run measured, such as one made in the console. */
export const unknownLoss: Advice = stating(
  'LossOpen',
  'Acknowledged writes that had not replicated from the old primary may be lost. The number is unknown.',
);

/** The steps to rebuild the Global Datastore after a separation. */
export const rebuildLines = ({ datastore, region }: { datastore: string; region: string }): Advice[] => [
  'To rebuild the Global Datastore:',
  '1. Keep clients away from the old primary. Save any data that exists only there.',
  `2. Create a new Global Datastore with the cluster in ${region} as its primary, and add a new secondary.`,
  '3. Update failover.config.ts with the new IDs and deploy.',
  advice`4. Start an execution of the "${machineName(names.stateMachine)}" state machine in ${region} with: {"datastore": "${datastore}"}`,
];

/** The AWS CLI command that separates a Region's member without the orchestrator. */
export const separationCommand = ({ globalReplicationGroupId, replicationGroups }: Datastore, region: Region): Advice =>
  aws(
    `elasticache disassociate-global-replication-group --region ${region} --global-replication-group-id ${globalReplicationGroupId} --replication-group-region ${region} --replication-group-id ${groupIdIn({ replicationGroups }, region)}`,
  );

/**
 * Builds the request that overrides the blocking guards, and mentions whether a second person must approve it. During
 * an outage, this request is the failover itself.
 */
export const overrideRequest = (
  region: Region,
  input: PageRequest['input'],
  { isOutage = false, step, evidence }: OverrideContext = {},
): PageRequest => {
  const successor = evidence?.roles.here === 'PRIMARY' && evidence.successor?.epoch.region;
  if (successor)
    return {
      why: `To point clients to ${region}, only if ${successor} is not the primary or is permanently lost`,
      purpose: 'PointClients',
      condition: 'if',
      successor,
      region,
      input,
    };
  const condition = (step && conditions[step]) ?? '';
  const purpose = isOutage ? `To fail over to ${region}${condition}` : 'To override the guards';
  const warning = overrideLosesData(input) ? ' (this may lose data, so a second person must approve it)' : '';
  const terms: Terms = isOutage ? { purpose: 'EndOutage', ...(condition && { condition: 'if' }) } : {};
  return { why: `${purpose}${warning}`, ...terms, region, input };
};

/** Operators copy a command without reading the advice above it, so its label repeats the step's condition. */
const conditions: Partial<Record<StepCode, string>> = {
  AwaitChange: ' if clients still cannot write after a few minutes',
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
  'Notify the data owners that writes may have been lost. See the details below.',
);
