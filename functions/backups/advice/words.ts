import { freeMemory } from '../../advice/words.ts';
import type { RestoreExecution } from '../../backup-ports.ts';
import { type Advice, advice, runbookSection } from '../../contract/advice.ts';
import { type Cluster, spareIn } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { traitsOf } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import { withoutRegion } from '../../problems/problem.ts';
import { timeOf } from '../../shared/time.ts';
import type { CacheHere } from '../catalog.ts';
import type { CacheStep } from './next-step.ts';

/** The sentences that pages, runs and gdf share. */

const remedies: Readonly<Record<string, string>> = {
  OOM: freeMemory,
  MAXCLIENTS: 'Close idle or leaked connections to the cache.',
  LOADING: 'Wait until the cache has loaded its data.',
};

const remediesWithoutNodes: typeof remedies = {
  ...remedies,
  OOM: 'Free memory in the cache: delete keys, or raise its limit for data storage.',
};

export const endRefusal = (refusal: string | undefined, cache: Pick<BackedUpCache, 'kind'>): string => {
  const remedy = (traitsOf(cache).hasNodes ? remedies : remediesWithoutNodes)[String(refusal)];
  return `${remedy ?? `Find out why the cache answers ${refusal}.`} A restore does not help: the cache has its data.`;
};

export const runLine = ({ region, startedAt }: RestoreExecution): string =>
  `A restore has been running in ${region} since ${timeOf(startedAt)}.`;

export const cutLinkLine = (here: Region, there: Region): string =>
  `${here} cannot tell a cut link from the loss of ${there}. The cache may still serve clients.`;

export const adoptionLine = (id: string): Advice =>
  advice`To keep ${id} as production, import it into Terraform or CloudFormation: ${runbookSection('Keep a restored cluster')}`;

/** What the words of a step need. */
export interface StepFacts {
  readonly cache: Pick<BackedUpCache, 'kind'>;
  readonly inUse: Cluster;
  /** The cluster that a restore would create, or that is in its way. */
  readonly target: Cluster;
  readonly refusal: string | undefined;
  /** The Region of a restore that somebody has stopped. */
  readonly stoppedIn: Region | undefined;
  /** The Region of the clients does not answer, so their cluster may work. */
  readonly isUnseen: boolean;
}

/** The next step in an outage. The words are the same on a page and in a terminal. Each adds its own commands. */
export const wordsOfStep = (step: CacheStep, facts: StepFacts): string => {
  const { cache, inUse, target, refusal, stoppedIn = target.region } = facts;
  const repair = `Repair the cluster in ${inUse.region}.`;
  const restore = `restore the cache in ${target.region}`;
  return {
    EndRefusal: endRefusal(refusal, cache),
    AwaitRun: 'Wait for the restore. A page reports its end.',
    AwaitCluster: `Wait: ElastiCache is creating the cluster in ${inUse.region} anew.`,
    ChooseBackup: afterDeletion(inUse),
    ReadRefuge: `${repair} ${target.region} could not be read, so it may be unable to take over.`,
    ResumeRestore: `${ifItLasts(facts)}, continue the restore in ${stoppedIn}.`,
    CompareClusters: `${ifItLasts(facts)}, find out first what ${target.id} holds.`,
    ConfigureRestore: `${repair} No restore is configured in ${target.region}.`,
    ClearRefuge: `${ifItLasts(facts)}, ${restore}.`,
    CorrectFindings: `${ifItLasts(facts)}, correct what a restore in ${target.region} lacks, and restore the cache.`,
    Restore: `${ifItLasts(facts)}, ${restore}.`,
  }[step];
};

/** The condition of each step that loses writes. It begins a sentence. */
export const ifItLasts = ({ inUse, isUnseen }: StepFacts): string =>
  isUnseen
    ? `If your application fails too, and ${inUse.region} does not return soon`
    : 'If the cluster does not recover soon';

export const afterDeletion = ({ id, region }: Cluster): string =>
  `Find out who deleted ${id}, and why. Once it is gone, restore a backup by its name in ${region}.`;

/** A new id in Terraform or CloudFormation replaces the cluster. To our functions, that looks like a deletion. */
export const replacedLine = ({ name, cache }: Omit<CacheHere, 'here'>, { id, region }: Cluster): string => {
  const setting = spareIn(cache, region) === id ? `restore.${region}.spare` : `replicationGroups.${region}`;
  return `If Terraform or CloudFormation has replaced ${id} under another id, your application may be working. Then set backups.${name}.${setting} to the new id, and deploy to both Regions.`;
};

/** A queue that has worked off its backlog looks like a cache that has lost its keys. */
export const drainedQueueLines = (name: string): readonly string[] => [
  'If the cache is a queue that has drained, restoring the older backup runs finished jobs again.',
  `If it is normal for this cache to shrink so much, set backups.${name}.flushedOnPurpose.`,
];

export const inTheWayLine = (id: string, status: string | undefined): string =>
  `${id} is ${status}. No restore can begin while it exists.`;

export const stayLine = ({ from, to }: Record<'from' | 'to', Region>): string =>
  `If your application cannot reach ${to}, restore the cache in ${from}.`;

/** What a problem of `WatchCaches` means, and what to do. Its name may end with the Region that it is about. */
export const onProblem = (name: string): string =>
  `${name}: ${problems[withoutRegion(name)] ?? 'see its section in the runbook.'}`;

const problems: Readonly<Record<string, string>> = {
  StandbyAway:
    'that Region does not answer the one that clients use. It may be lost, or the link may be cut. Check the AWS Health Dashboard.',
  ParameterEdited:
    'somebody edited a parameter. Once it is repaired, restart the applications that have read the edited value.',
  PrimaryOutOfReach: 'the cache refuses the health checks. Correct their secret, or the permissions of their user.',
  RecordNotChanged:
    'the DNS record could not be changed. If its clients cannot wait, point them to the cluster by hand.',
  Unconfirmed: 'a parameter is missing, or names a cluster that is not confirmed. Do what the page says.',
  'caches-unwatched':
    'the health checks of a Region fail or do not run. If that Region has just returned, wait ten minutes. Otherwise check the log and the schedule of WatchCaches.',
};
