import type { StepCode } from '../../advice/step.ts';
import { type Advice, advice, aws, joinAdvice, machineName, quoted, withStatement } from '../../contract/advice.ts';
import type { Datastore } from '../../contract/config.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { DnsClients } from '../../contract/dns-clients.ts';
import type { Confirmation, Evidence, GuardViolation } from '../../contract/evidence.ts';
import type { PageRequest, RequestMetadata } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { PageMove } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import { getSourceVerdict, isShardDown } from '../../decision/confirmations.ts';
import { findKeyLossFault, getReportedLossMs, isOverestimate } from '../../decision/data-loss.ts';
import { failsInPrimaryRegion, mayBePartition, mayPrimaryBeServing } from '../../decision/partition.ts';
import { mayOverrideLoseData } from '../../failover/override.ts';
import type { Availability } from '../../health/availability.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatUpperBound } from '../../shared/time.ts';
import { formatTaggedTime } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';

/** The availability of a Region whose endpoint was just published, after a test write passed on every shard. */
export const buildWritableStatus = (region: Region, dns?: DnsClients): Availability => ({
  state: 'served',
  detail: `${region} is the primary, and a test write succeeded`,
  writer: region,
  dns,
});

/** Formats a guard and its reason as one line. */
export const formatGuardViolation = ({ guard, reason }: GuardViolation): Advice => {
  const line = withFullStop(`${guard}: ${reason}`);
  return guard === 'AutomationOff' ? quoted(line) : line;
};

/**
 * Formats the evidence with one line per source. For a Region that is already the primary, only the roles are shown,
 * because the other lines concern its promotion.
 */
export const formatEvidence = (evidence: Evidence): string[] => {
  const { here, roles, dataArriving: data, confirmations, target } = evidence;
  if (roles.here === 'PRIMARY') return formatRoles(evidence);
  const { primary = 'the primary Region' } = roles;
  return [
    ...(roles.primary === undefined || roles.disagree.length > 0 ? formatRoles(evidence) : []),
    ...(target.faults.length > 0 ? [`The cluster in ${here} is not ready: ${target.faults.join('; ')}`] : []),
    `Replication from ${primary}: ${data.verdict === 'unknown' ? `unknown (${data.detail})` : data.detail}`,
    ...confirmations.map((confirmation) => formatConfirmation(confirmation, primary)),
  ].map(withFullStop);
};

export const formatRoles = ({ here, roles }: Evidence): string[] => [
  roles.primary === undefined
    ? `${here} cannot determine which Region is the primary.`
    : `${here} reports ${roles.primary === here ? 'itself' : roles.primary} as the primary.`,
  ...roles.disagree.map((text) => withFullStop(`However, ${text}`)),
];

const formatConfirmation = ({ by, verdict, code, detail }: Confirmation, primary: string): string => {
  if (by === 'primaryApi') return `ElastiCache API in ${primary}: ${detail}`;
  if (by === 'clientView') return `Client alarm: ${detail}`;
  if (code === 'FailsThere') return `${toSentence(detail)} This does not count as a confirmation`;
  return `Test write: ${{ down: `failed (${detail})`, up: detail, unknown: `no result (${detail})` }[verdict]}`;
};

/** Describes the data that a promotion would lose now. */
export const formatExpectedLoss = (evidence: Evidence): Advice[] => {
  const { here, target } = evidence;
  const keyLoss = findKeyLossFault(target);
  if (keyLoss !== undefined)
    return [
      withStatement(
        'AllLost',
        `Expected loss: everything that is missing in ${here}, including older data: ${keyLoss}.`,
      ),
    ];
  return [
    joinAdvice(
      [
        withStatement('LossOpen', `Expected loss: ${describeLoss(evidence)}.`),
        ...formatRecoveryPoint(here, target.recoveryPoint),
      ],
      ' ',
    ),
    ...formatOverestimateCaveat(isOverestimate(evidence)),
  ];
};

const describeLoss = (evidence: Evidence): string => {
  const reportedLossMs = getReportedLossMs(evidence);
  if (reportedLossMs !== undefined) return `about ${formatUpperBound(reportedLossMs)} of writes`;
  const { here, target } = evidence;
  if (target.recoveryPoint === undefined)
    return `unknown, because ${here} cannot determine which writes have replicated`;
  const mayAcceptWrites = target.lossBoundMs !== undefined && !failsInPrimaryRegion(evidence);
  return mayAcceptWrites ? 'unknown, because the primary may still be accepting writes' : 'unknown';
};

/**
 * States what the recovery point proves. Those writes are not necessarily safe, because a secondary also replicates an
 * emptied primary.
 */
export const formatRecoveryPoint = (region: Region, recoveryPoint: number | string | undefined): Advice[] =>
  recoveryPoint === undefined
    ? []
    : [advice`All writes before ${formatTaggedTime('ArrivedBefore', recoveryPoint)} have reached ${region}.`];

/** Adds a caveat if much of the reported loss is only assumed. */
export const formatOverestimateCaveat = (isAssumed: boolean | undefined): Advice[] =>
  isAssumed
    ? [
        withStatement(
          'Overestimate',
          'The actual loss may be much smaller, because the estimate includes a period in which the primary was not observed.',
        ),
      ]
    : [];

/**
 * The subject suffix for a held run while ElastiCache is making a change. Without it, "nothing changed" could be read
 * as "nothing is happening".
 */
export const getChangeHeadline = ({ change }: Evidence): string | undefined => {
  if (change?.calledAt !== undefined) return 'promotion in progress';
  return change?.status === 'modifying' ? 'change in progress' : undefined;
};

export const repopulateAdvice = 'The cache came back empty. Repopulate it.';

export const formatLoadOffer = (name: string, options: { readonly backup?: string } = {}): Advice =>
  advice`To add the missing keys to the running cache: ${gdfCommand('load', name, options)}`;

export const loadCaveats: readonly string[] = [
  'A load needs a network path to the cache, and permission to read the backup and any password, which the operator policy does not grant.',
  'A load skips the job queues that it recognises. A queue is often better left empty, because its old jobs would run again.',
];

export const ignoreApprovalAdvice = 'Ignore any open approval request.';

/** Replacement nodes start empty, and a secondary replicates its primary even if the primary is empty. */
export const formatEmptyNodesWarning = (region: Region, secondaries = 'the other Regions'): string =>
  `Warning: new nodes in ${region} start empty, and ${secondaries} will replicate the empty cache.`;

/**
 * Describes the risks when replication has stopped or a shard is down but the primary Region may still respond. In a
 * network partition, failing over loses writes. If the primary's nodes have failed, waiting may lose all the data.
 */
export const formatRisks = (evidence: Evidence): string[] => {
  const { here, roles, dataArriving, target } = evidence;
  const { primary = 'the primary Region' } = roles;
  if (isShardDown(evidence) && target.faults.length === 0)
    return [
      `Risk of waiting: if all nodes of a shard in ${primary} are replaced, they will start empty and ${here} will replicate the empty shard.`,
    ];
  if (dataArriving.verdict !== 'stopped' || getSourceVerdict(evidence, 'primaryApi') === 'down') return [];
  const mayHoldLastCopy = getSourceVerdict(evidence, 'ownReach') !== 'up' && target.faults.length === 0;
  return [
    ...(mayBePartition(evidence)
      ? [
          `Risk of failing over: if this is only a network partition, clients in ${primary} are still writing, and those writes will be lost.`,
        ]
      : []),
    ...(failsInPrimaryRegion(evidence)
      ? [`Risk of failing over: the nodes in ${primary} may only be blocked or overloaded. Rule that out first.`]
      : []),
    ...(mayHoldLastCopy
      ? [
          `Risk of waiting: if the nodes in ${primary} are replaced, they will start empty and ${here} will replicate the empty cache.`,
        ]
      : []),
  ];
};

/** Returns the cutover that promoting this Region would cause, or undefined if it is not a secondary. */
export const getPromotionMove = (stage: PageMove['stage'], evidence: Evidence | undefined): PageMove | undefined => {
  if (evidence?.roles.here !== 'SECONDARY') return undefined;
  const verdict = getSourceVerdict(evidence, 'primaryApi');
  const origin = verdict === 'down' ? 'lost' : undefined;
  return { stage, from: evidence.roles.primary, to: evidence.here, origin, isOriginUnconfirmed: verdict === 'unknown' };
};

/** Returns the error code with which the primary rejected a test write. */
export const findWriteErrorCode = (evidence: Evidence | undefined): string | undefined =>
  evidence?.confirmations.find(({ refusal }) => refusal)?.refusal;

/** The data loss statement for a promotion that no run measured, such as one made in the console. */
export const unknownLossStatement: Advice = withStatement(
  'LossOpen',
  'Acknowledged writes that had not replicated from the old primary may be lost. The number is unknown.',
);

/** The steps to rebuild the Global Datastore after a separation. */
export const formatRebuildSteps = ({ datastore, region }: { datastore: string; region: string }): Advice[] => [
  'To rebuild the Global Datastore:',
  '1. Keep clients away from the old primary. Save any data that exists only there.',
  `2. Create a new Global Datastore with the cluster in ${region} as its primary, and add a new secondary.`,
  '3. Update failover.config.ts with the new IDs and deploy.',
  advice`4. Start an execution of the "${machineName(names.stateMachine)}" state machine in ${region} with: {"datastore": "${datastore}"}`,
];

/** The AWS CLI command that separates a Region's member without the orchestrator. */
export const buildSeparationCommand = (
  { globalReplicationGroupId, replicationGroups }: Datastore,
  region: Region,
): Advice =>
  aws(
    `elasticache disassociate-global-replication-group --region ${region} --global-replication-group-id ${globalReplicationGroupId} --replication-group-region ${region} --replication-group-id ${getReplicationGroupId({ replicationGroups }, region)}`,
  );

/**
 * Builds the request that overrides the blocking guards, and mentions whether a second person must approve it. During
 * an outage, this request is the failover itself.
 */
export const buildOverrideRequest = (
  region: Region,
  input: PageRequest['input'],
  { isOutage = false, step, evidence }: OverrideContext = {},
): PageRequest => {
  const successor = evidence?.roles.here === 'PRIMARY' && evidence.successor?.epoch.region;
  if (successor)
    return {
      label: `To point clients to ${region}, only if ${successor} is not the primary or is permanently lost`,
      purpose: 'PointClients',
      condition: 'if',
      successor,
      region,
      input,
    };
  const condition = (step && conditions[step]) ?? '';
  const rerun = input.override === undefined ? 'To start the run again' : 'To override the guards';
  const purpose = isOutage ? `To fail over to ${region}${condition}` : rerun;
  const warning = mayOverrideLoseData(input)
    ? ' (this may lose data, so a second person must approve it)'
    : formatPlaceholderRule(input.override, evidence);
  const terms: RequestMetadata = isOutage ? { purpose: 'EndOutage', ...(condition && { condition: 'if' }) } : {};
  return { label: `${purpose}${warning}`, ...terms, region, input };
};

/** Ends the label of an override or an approval that would not work as it is printed. */
export const formatPlaceholderRule = (waivedGuards: unknown, evidence: Evidence | undefined): string =>
  Array.isArray(waivedGuards) && waivedGuards.length > 0 && evidence && mayPrimaryBeServing(evidence)
    ? ' (the primary may be serving its clients, so replace any placeholder first)'
    : '';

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

export const notifyDataOwnersAdvice = withStatement(
  'MayLose',
  'Notify the data owners that writes may have been lost. See the details below.',
);
