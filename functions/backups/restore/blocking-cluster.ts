import type { ClusterView } from '../../backup-ports.ts';
import { advice, gdf, print } from '../../contract/advice.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import { formatUntestedWarning } from '../checks/restore-test-status.ts';
import { buildDeleteCommand, describeDeletion } from '../deletion.ts';
import { formatKeyCount, formatLastKeyCount } from './compare-clusters.ts';
import { describeOrigin } from './empty.ts';
import { describeFailedCluster } from './evaluate-restored.ts';
import { isServing, type RestoreContext, type TestFacts } from './restore-context.ts';

/**
 * A cluster cannot be renamed, so an existing cluster with the same ID blocks a restore. Only an operator deletes
 * clusters.
 */

export interface ClusterBlocker {
  readonly reason: string;
  /** The blocker is the active cluster. Only a rollback page may suggest deleting it. */
  readonly isActiveCluster?: true;
}

/**
 * Returns the reason that a cluster blocks the restore of a backup, or undefined if the run can continue with that
 * cluster.
 */
export const findClusterBlocker = (
  cluster: ClusterView,
  backup: string,
  facts: RestoreContext,
): ClusterBlocker | undefined => {
  const { status, kind, backup: origin } = cluster;
  const { replicationGroupId: id, region, isUsed, isPublished, globalDatastore } = facts;
  if (status === 'deleting') return { reason: `${id} is being deleted. Wait until it is gone` };
  if (origin === backup && status === 'creating') return undefined;
  if (globalDatastore !== undefined)
    return {
      reason: `${id} is a member of the Global Datastore ${globalDatastore}. A restore needs an unused ID`,
    };
  if (status.endsWith('failed'))
    return { reason: describeFailedCluster({ region, replicationGroupId: id, kind }, status) };
  // All empty clusters have the same origin, so only the journal can distinguish this run's cluster from one with old
  // keys.
  const isUnused = backup === emptyOrigin ? isUsed === false : !isUsed;
  if (origin === backup && isUnused && !isServing(facts)) return undefined;
  if (status === 'creating')
    return {
      reason: `${id} is being created ${describeOrigin(origin)}, possibly by a colleague. Wait for it to finish, and then check whether you still need ${backup === emptyOrigin ? 'an empty one' : backup}`,
    };
  if (facts.run?.region === region) return { reason: `another restore of ${id} is in progress. Wait for it to finish` };
  if (!isPublished) return { reason: describeUnusedCluster(cluster, backup, facts) };
  const originNote = origin === backup && backup !== emptyOrigin ? ', which was restored from this backup' : '';
  const reason = `clients already use ${id} in ${region}${originNote}`;
  return facts.isUnproven
    ? { reason: `${reason}. For now, ${adviseKeepingCluster(facts)}` }
    : { reason, isActiveCluster: true };
};

const adviseKeepingCluster = ({ request: { cache } }: RestoreContext): string =>
  `keep it and restore in the other Region, because ${formatUntestedWarning(cache)}`;

/** Describes a cluster that the parameter does not point to. */
const describeUnusedCluster = (
  { backup: origin, kind, snapshotNode }: ClusterView,
  backup: string,
  facts: RestoreContext,
): string => {
  const { replicationGroupId: id, region, isUsed, sourceDatastore, staleParameter, mayHaveClients, now } = facts;
  const description =
    origin === backup && isUsed
      ? `${id} exists in ${region}, and clients have changed its data since it was restored`
      : `${id} exists in ${region} and ${origin === undefined ? 'was not created by a restore' : `was restored ${describeOrigin(origin)}`}`;
  // An incorrect parameter may point to either cluster in its Region.
  if (mayHaveClients || staleParameter?.parameter.primaryRegion === region)
    return print(
      facts.deployment,
      advice`${description}. Some clients may be using it, so check ${gdf('status')} first`,
    );
  const deletion = print(
    facts.deployment,
    isUsed === false && origin !== undefined
      ? advice`delete it first: ${buildDeleteCommand({ region, id, kind })}`
      : advice`delete it first. ${describeDeletion({ region, id, kind, snapshotNode }, now)}`,
  );
  const cutoverOptions = facts.candidates
    ? `--existing --cluster-id ${id} ("existing": true, "clusterId": "${id}")`
    : '--existing ("existing": true)';
  const mustKeep = facts.isUnproven && origin === undefined;
  const alternative = mustKeep ? adviseKeepingCluster(facts) : deletion;
  const { oldCluster, lastKeyCount } = facts;
  const keyCount =
    oldCluster?.count.outcome === 'answered' ? [formatKeyCount(oldCluster)] : formatLastKeyCount(id, lastKeyCount);
  const contents = [`${description}.`, ...keyCount].join(' ');
  if (oldCluster?.isUnresponsive)
    return `${contents} It is not responding. ${mustKeep ? 'For now' : 'To restore under its ID'}, ${alternative}`;
  return sourceDatastore === undefined
    ? `${contents} If it has the right data, move clients to it with ${cutoverOptions}. Otherwise, ${alternative}`
    : `${description}. If you do not need its data, ${deletion}`;
};

/**
 * A test must never compete with a real restore, because both use the same node quota and the same subnet addresses.
 */
export const findTestBlocker = (test: TestFacts, facts: RestoreContext): string | undefined => {
  const { cluster, replicationGroupId, isPublished: isPublishedCluster, region } = facts;
  const { candidates = [{ id: replicationGroupId, cluster, isPublishedCluster }] } = facts;
  const unusedCandidate = candidates.find((candidate) => candidate.cluster && !candidate.isPublishedCluster);
  if (unusedCandidate)
    return `${unusedCandidate.id} exists in ${region}. A test cannot run while an unused cluster exists`;
  if (test.isOutage) return 'clients may be unable to write. A test cannot run while a real restore may be needed';
  if (!test.cluster) return undefined;
  return test.cluster.testedBy === undefined
    ? `${test.id} exists in ${region} but was not created by a restore test. Find its owner, because a test needs that name`
    : `${test.id} belongs to another test and is ${test.cluster.status}. It will be deleted after that test. Wait until it is gone`;
};
