import type { Advice } from '../../contract/advice.ts';
import { advice } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { acceptCaveat, describeIsolation } from '../../contract/isolation.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { PageRequest } from '../../contract/message.ts';
import type { Region } from '../../contract/region.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { formatDateTime } from '../../shared/time.ts';
import { formatUntestedWarning } from '../checks/restore-test-status.ts';
import { describeUnreportedSpare, getIdSetting } from '../clusters.ts';
import { formatKeyCount, formatLastKeyCount } from '../restore/compare-clusters.ts';
import { describeOrigin } from '../restore/empty.ts';
import type { Action, Fact, Obstacle, ObstacleOf } from './actions.ts';
import { needsDryRun } from './actions.ts';
import { check } from './check.ts';
import type { WaitingCluster } from './choose-slot.ts';
import { asDryRun, toCutoverCommand, toTestCommand } from './commands.ts';
import type { Situation } from './situation.ts';
import type { Slot } from './slots.ts';
import { getStatus } from './slots.ts';

/** One clause for each obstacle, and one instruction for each remedy. The compiler checks that none is missing. */

/** The clause has no full stop, and may begin with a name. */
export const describeObstacle = <Code extends Obstacle['code']>(
  situation: Situation,
  obstacle: ObstacleOf<Code>,
): string => obstacleTexts[obstacle.code as Code](obstacle, situation);

export const factNames: Readonly<Record<Fact, string>> = {
  cluster: 'the clusters',
  parameter: 'the parameter',
  backups: 'the backups',
  findings: 'the prerequisites of a restore',
  contents: 'the keys',
};

const obstacleTexts: {
  readonly [Code in Obstacle['code']]: (obstacle: ObstacleOf<Code>, situation: Situation) => string;
} = {
  IdDeleting: ({ slot }) => `${slot.id} is being deleted`,
  IdCreating: ({ slot }) => `${slot.id} is being created ${describeOrigin(slot.origin)}, possibly by a colleague`,
  IdFailed: ({ slot }) => `${slot.id} is ${getStatus(slot)}`,
  IdForeign: ({ slot }) =>
    `${slot.id} exists in ${slot.region} and was not created by a restore, so it may belong to someone else`,
  IdMember: ({ slot }) => `${slot.id} is a member of the Global Datastore ${slot.datastore}`,
  IdActive: ({ slot }) => `clients already use ${slot.id} in ${slot.region}`,
  IdTaken: ({ slot }) => describeCluster(slot),
  Unreported: ({ slot }) => describeUnreportedSpare(slot),
  NotResponding: ({ slot }) => `${describeCluster(slot)}, but it is not responding`,
  KeysMissing: ({ slot }) => `${describeCluster(slot)}, but has lost most of its keys since`,
  WasDeleted: ({ slot }) => `${slot.id} was deleted, possibly for a rollback`,
  AlreadyThere: ({ slot }) => `clients already use ${slot.id} in ${slot.region}`,
  NoCluster: ({ slot }) => `there is no cluster ${slot.id} in ${slot.region}`,
  NotReady: ({ slot }) =>
    `${slot.id} is ${getStatus(slot)}${slot.state === 'failed' ? '' : '. Wait until it is available'}`,
  UnsuitableTarget: ({ slot }) => `${slot.id} is not known to be a working copy of the cache`,
  SourceDeleted: ({ slot }) => `${slot.id} is being deleted, so ElastiCache cannot back it up`,
  BlocksTest: ({ slot }) => `${slot.id} exists in ${slot.region}`,
  InUse: () => 'clients use it',
  MayHaveClients: () => 'some clients may be using it',
  NotConfigured: ({ region }) => `no restore is configured in ${region}`,
  RegionDown: ({ region }) => `${region} is not responding`,
  Isolated: ({ region }) => describeIsolation(region),
  Unreadable: ({ region, fact }) => `${factNames[fact]} in ${region} could not be read`,
  NoBackup: ({ detail }) => detail,
  WouldFail: ({ region }) => `the last check in ${region} found that a restore would fail`,
  RunInProgress: ({ run }) => `a restore ${run.asked.empty ? 'without data ' : ''}is in progress in ${run.region}`,
  IsCopy: (_, { sourceDatastore }) =>
    `a copy of the datastore ${sourceDatastore} cannot serve clients, and is of no use without data`,
  NoParameter: (_, { name }) => `no parameter for ${name} points to a cluster`,
  NotWritable: () => 'clients may be unable to write',
  Unproven: (_, { name }) => formatUntestedWarning(name),
  SuspectBackup: () => 'the active cluster may have lost keys',
  KeysLost: (_, { name }) => `${name} has lost keys, and nobody has accepted its data since`,
  NotBackedUp: () => 'the active cluster has no good backup yet',
  CompanionBlocked: (_, { blockedCompanions }) => `${String(blockedCompanions)} cannot move with it yet`,
};

const describeCluster = ({ id, region, origin, hasHadClients }: Slot): string => {
  if (origin === undefined) return `${id} exists in ${region}, and clients have left it`;
  const changes = hasHadClients ? ', and clients have changed its data since' : '';
  return `${id} exists in ${region} and was restored ${describeOrigin(origin)}${changes}`;
};

/** The instructions that need no command. Each is a sentence without its full stop. */
export const instructions = {
  awaitCluster: (): string => 'Wait until it is gone',
  changeId: ({ cache }: Situation, cluster: Cluster): string =>
    `Choose a different ID in ${getIdSetting(cache, cluster)} and deploy`,
  configure: ({ name, cache }: Situation, region: Region): string =>
    `To restore the cache in ${region}, ${describeSettingsToAdd(name, cache)}`,
  deploySpare: ({ cache }: Situation, region: Region): string =>
    `Deploy the same configuration to ${getRecoveryRegion(cache, region)}. Then wait a minute`,
} satisfies Partial<Record<Action['kind'], unknown>>;

/** Says what a cluster contains, if that is known. It precedes any advice to delete the cluster. */
export const describeContents = ({ id, contents, history }: Slot): readonly string[] =>
  contents?.count.outcome === 'answered' ? [formatKeyCount(contents)] : formatLastKeyCount(id, history?.lastKeyCount);

export const describeWaitingCluster = ({ id, region, backup, dataFrom }: WaitingCluster): string =>
  `${id} in ${region} was restored ${backup === emptyOrigin ? 'without data' : `with data as of ${formatDateTime(dataFrom)}`}, and is waiting for a cutover.`;

/** Offers a cutover in a terminal, with what it loses and what `--accept` overrides. If its data is in doubt, it is a dry run. */
export const offerCutover = (situation: Situation, slot: Slot): Advice => {
  const { risks, unchecked } = check(situation, { kind: 'cutOver', to: slot });
  const codes = risks.map(({ code }) => code);
  const [isIsolated, isEmpty] = [codes.includes('Isolated'), codes.includes('Empty')];
  const loss = isEmpty
    ? 'all their keys'
    : `their writes since ${slot.state === 'left' ? 'they left it' : 'the backup'}`;
  if (unchecked.includes('contents') || risks.some(needsDryRun))
    return advice`To check a cutover, in which clients would lose ${loss}: ${toCutoverCommand(situation, slot, { dryRun: true })}`;
  const condition = isIsolated ? `, once your application can reach the isolated network ${acceptCaveat}` : '';
  return advice`To move the clients and lose ${loss}${condition}: ${toCutoverCommand(situation, slot, { accept: isIsolated || isEmpty })}`;
};

/** A page cannot predict the result of a cutover, because it may lack the history that the run reads. */
export const cutoverRiskCaveat = '(the run stops if it finds a risk, such as stale data or too few keys)';

/** The dry run and the request that move clients to a cluster in an isolated network. */
export const listIsolatedCutoverRequests = (cutover: PageRequest): readonly PageRequest[] => [
  {
    ...asDryRun(cutover),
    label: 'Just before you move the clients, check their current cluster and the risks',
    condition: 'once',
  },
  {
    ...cutover,
    label: `${cutover.label}, once your application can reach it`,
    purpose: 'LeaveWrites',
    condition: 'if',
    input: { ...cutover.input, accept: true },
  },
];

/** A test uses the latest backup, and proves nothing if too many of its keys have expired. */
export const formatRestoreTestAdvice = (name: string): Advice =>
  advice`Create a backup: ${gdfCommand('backup', name)}. Then test it: ${toTestCommand(name)}`;

const examples = {
  subnetGroup: "'NAME'",
  subnets: "['subnet-ID', 'subnet-ID']",
  securityGroups: "['sg-ID']",
  parameterGroup: "'NAME'",
  userGroups: "['ID']",
  kmsKey: "'ARN'",
  warmUp: "'ARN'",
};

/**
 * Describes the settings needed for a restore in the home Region: the Region-specific settings that the other Region
 * has.
 */
export const describeSettingsToAdd = (name: string, cache: BackedUpCache): string => {
  const otherSettings = { ...cache.restore[getRecoveryRegion(cache)] };
  const settings = Object.entries(examples).flatMap(([key, value]) =>
    key in otherSettings ? [`${key}: ${value}`] : [],
  );
  return `add this to backups.${name}.restore with the values for ${cache.home}, and deploy: '${cache.home}': { ${settings.join(', ')} }`;
};
