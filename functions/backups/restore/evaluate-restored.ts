// biome-ignore-all lint/plugin: A run offers to delete only the cluster that it has just created, and that has no clients.
import type { ClusterView } from '../../backup-ports.ts';
import { aws, formatAwsCommand } from '../../contract/advice.ts';
import { BackupNotLoaded, RestoreFailed } from '../../contract/errors.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { ClusterCheck, RestoreState, StartedRestore } from '../../contract/restore.ts';
import type { ShardReading } from '../../contract/touch.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import type { CallResult } from '../../views.ts';
import { countPersistentKeys, hasOnlyInternalKeys } from '../contents.ts';
import { buildDeleteCommand } from '../deletion.ts';
import { isUnderHalf } from './compare-clusters.ts';
import { describeOrigin, getClusterOrigin } from './empty.ts';

type Run = Pick<StartedRestore, 'test' | 'region' | 'replicationGroupId' | 'kind' | 'execution' | 'manifest' | 'empty'>;

interface Clusters {
  /** The cluster that the run creates. */
  readonly restored: ClusterView | undefined;
  /** For a test: the cluster that a real restore would use. */
  readonly real: ClusterView | undefined;
}

/**
 * Checks whether a run may continue with its cluster. Returns undefined if it may, or the final result for a test that
 * yields to another run. Throws `RestoreFailed` if the cluster failed or is not the one that the run requested. Pure.
 */
export const evaluateRestoredCluster = (
  run: Run,
  { restored, real: realCluster }: Clusters,
): ClusterCheck | undefined => {
  const { test, replicationGroupId: id, execution } = run;
  if (realCluster) return { isOver: true, hasYielded: true, detail: 'a real restore has started' };
  if (!restored) throw new RestoreFailed(`${id} was deleted`);
  if (test && restored.testedBy === undefined)
    throw new RestoreFailed(`${id} exists but was not created by a restore test`);
  if (test && restored.testedBy !== execution.name)
    return { isOver: true, hasYielded: true, detail: `the test ${restored.testedBy} started first` };
  if (restored.status === 'deleting') throw new RestoreFailed(`${id} is being deleted. Wait until it is gone`);
  if (restored.globalReplicationGroupId)
    throw new RestoreFailed(`${id} is a member of the Global Datastore ${restored.globalReplicationGroupId}`);
  if (restored.status.endsWith('failed')) throw new RestoreFailed(describeFailedCluster(run, restored.status));
  if (restored.backup !== getClusterOrigin(run))
    throw new RestoreFailed(
      `${id} was created ${describeOrigin(restored.backup)}, not ${describeOrigin(getClusterOrigin(run))}`,
    );
  return undefined;
};

/** Describes a cluster that ElastiCache could not create. It never had an endpoint, so it never had clients. */
export const describeFailedCluster = (
  run: Pick<Run, 'test' | 'region' | 'replicationGroupId' | 'kind'>,
  status: string,
): string => {
  const { test, region, replicationGroupId: id, kind } = run;
  return test
    ? `${id} is ${status}. To see why, check its events: ${formatEventsCommand(region, id)}`
    : `${id} is ${status}. To see why, run \`${formatEventsCommand(region, id)}\`. Delete it: ${formatAwsCommand(buildDeleteCommand({ region, id, kind }))}`;
};

/**
 * The command that lists a week of a cluster's events. The cause may be in the events of a node, whose ID begins with
 * the cluster's ID. https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DescribeEvents.html
 */
const formatEventsCommand = (region: string, id: string): string =>
  formatAwsCommand(
    aws(
      `elasticache describe-events --region ${region} --duration 10080 --query "Events[?starts_with(SourceIdentifier,'${id}')]"`,
    ),
  );

interface Contents {
  readonly shards: CallResult<readonly ShardReading[]>;
  /**
   * No parameter points clients to the cluster. After a rollback, a parameter does, even before the run has published
   * it.
   */
  readonly isUnused?: boolean;
  /** A test of this cache must prove that AWS loaded the whole backup. */
  readonly requiresRestoreTest?: boolean;
  readonly now: Date;
}

const getMissingKeysAdvice = (run: Run, { isUnused = false, deleteIt: deletePrefix = 'Delete it' }): string => {
  const { test, region, replicationGroupId: id, kind } = run;
  if (test) return `Its events may show why: ${formatEventsCommand(region, id)}`;
  return isUnused
    ? `${deletePrefix}: ${formatAwsCommand(buildDeleteCommand({ region, id, kind }))}`
    : 'Clients may already be using it. Check its data, and restore another backup if the data is wrong';
};

/**
 * Checks that the cluster contains its data and, for a test, accepts writes. Throws if keys without a TTL are missing.
 * Pure.
 */
export const evaluateRestoredShards = (
  run: Run,
  { shards: shardResult, isUnused, requiresRestoreTest, now }: Contents,
): ClusterCheck => {
  const { test, replicationGroupId: id, manifest, execution } = run;
  const toPendingResult = (reason: string) => ({ isOver: false, detail: `${id} is available, but ${reason}` });
  if (shardResult.outcome !== 'answered') return toPendingResult(`cannot be read: ${shardResult.detail}`);
  const shards = shardResult.value;
  const failingShard = shards.find(({ keys, wrote }) => keys === undefined || (test && !wrote));
  if (failingShard)
    return toPendingResult(
      `${failingShard.keys === undefined ? 'cannot be read' : 'does not accept writes'}: ${describeCommandFailure(failingShard)}`,
    );

  const keys = shards.reduce((sum, shard) => sum + Number(shard.keys), 0);
  const isEmpty = hasOnlyInternalKeys(shards, run);
  if (manifest?.hasHeartbeat && isEmpty && !shards.some(({ heartbeat }) => heartbeat)) {
    const nextStep = getMissingKeysAdvice(run, { isUnused, deleteIt: 'Unless you move clients to it, delete it' });
    throw new BackupNotLoaded(`${id} is empty, although its backup has a key that never expires. ${nextStep}`);
  }
  const [backupKeys, persistentKeys] = [manifest?.keys ?? 0, countPersistentKeys(manifest)];
  if (isUnderHalf(keys, persistentKeys))
    throw new RestoreFailed(
      `${id} has ${keys} keys, but its backup has ${persistentKeys} that never expire. ${getMissingKeysAdvice(run, { isUnused })}`,
    );
  const isShort = requiresRestoreTest && manifest && keys < backupKeys && !isFullyLoaded(keys, manifest);
  const shortfall = `${id} has ${keys} of the backup's ${backupKeys} keys. The rest either expired or were not loaded by AWS.`;
  const result = { isOver: true, keys, ...(isShort && { lacks: shortfall }) };
  if (!test || !manifest) return { ...result, detail: `${id} has ${keys} keys` };

  const isDataProven = !isEmpty && (!requiresRestoreTest || isFullyLoaded(keys, manifest));
  const startedAt = Date.parse(execution.startedAt);
  const rtoSeconds = Math.round((now.getTime() - startedAt) / 1000);
  const rpoSeconds = Math.round((startedAt - Date.parse(manifest.dataFrom)) / 1000);
  const detail = `${id} accepted a write and has ${keys} keys${isDataProven ? '' : ': data not proven'}`;
  return { ...result, detail, measured: { rtoSeconds, rpoSeconds, isDataProven } };
};

/**
 * Whether a real restore has proven its cache, by finding as many keys as a test must find. A single key may be the
 * health checks' own, as in the backup of an empty cache. Pure.
 */
export const hasRestoreProvenCache = ({ restore: { canProveCache, manifest }, cluster }: RestoreState): boolean => {
  const keys = cluster?.keys ?? 0;
  return canProveCache === true && manifest !== undefined && keys > 1 && isFullyLoaded(keys, manifest);
};

/**
 * Whether a cluster has enough keys to prove that every file was loaded, meaning that the shortfall is less than half
 * of an average file. Missing keys that may have a TTL are inconclusive. A test that runs right after a backup will
 * find more of them.
 */
const isFullyLoaded = (keys: number, { keys: backupKeys, shards: files }: Manifest): boolean =>
  backupKeys !== undefined && backupKeys > 0 && keys > backupKeys * (1 - 1 / (2 * files.length));
