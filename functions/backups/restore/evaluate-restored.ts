import type { ClusterView } from '../../backup-ports.ts';
import { aws, awsText } from '../../contract/advice.ts';
import { BackupNotLoaded, RestoreFailed } from '../../contract/errors.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { ClusterCheck, OpenedRestore } from '../../contract/restore.ts';
import type { ShardReading } from '../../contract/touch.ts';
import type { CallResult } from '../../ports.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import { ownKeysPerShard } from '../contents.ts';
import { buildDeleteCommand } from '../deletion.ts';
import { describeOrigin, getClusterOrigin } from './empty.ts';

type Run = Pick<OpenedRestore, 'test' | 'region' | 'replicationGroupId' | 'kind' | 'execution' | 'manifest' | 'empty'>;

interface Clusters {
  /** The cluster that the run creates. */
  readonly found: ClusterView | undefined;
  /** For a test: the cluster that a real restore would use. */
  readonly real: ClusterView | undefined;
}

/**
 * Checks whether a run may continue with its cluster. Returns undefined if it may, or the final result for a test that
 * yields to another run. Throws `RestoreFailed` if the cluster failed or is not the one that the run requested. Pure.
 */
export const evaluateRestoredCluster = (run: Run, { found, real }: Clusters): ClusterCheck | undefined => {
  const { test, replicationGroupId: id, execution } = run;
  if (real) return { isOver: true, hasYielded: true, detail: 'a real restore has started' };
  if (!found) throw new RestoreFailed(`${id} was deleted`);
  if (test && found.testedBy === undefined)
    throw new RestoreFailed(`${id} exists but was not created by a restore test`);
  if (test && found.testedBy !== execution.name)
    return { isOver: true, hasYielded: true, detail: `the test ${found.testedBy} started first` };
  if (found.status === 'deleting') throw new RestoreFailed(`${id} is being deleted. Wait until it is gone`);
  if (found.globalReplicationGroupId)
    throw new RestoreFailed(`${id} is a member of the Global Datastore ${found.globalReplicationGroupId}`);
  if (found.status.endsWith('failed')) throw new RestoreFailed(describeFailedCluster(run, found.status));
  if (found.backup !== getClusterOrigin(run))
    throw new RestoreFailed(
      `${id} was created ${describeOrigin(found.backup)}, not ${describeOrigin(getClusterOrigin(run))}`,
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
    ? `${id} is ${status}. To see why, check its events: ${describeEventsCommand(region, id)}`
    : `${id} is ${status}. To see why, run \`${describeEventsCommand(region, id)}\`. Delete it: ${awsText(buildDeleteCommand({ region, id, kind }))}`;
};

/**
 * The command that lists a week of a cluster's events. The cause may be in the events of a node, whose ID begins with
 * the cluster's ID. https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DescribeEvents.html
 */
const describeEventsCommand = (region: string, id: string): string =>
  awsText(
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
  readonly needsProof?: boolean;
  readonly now: Date;
}

const getMissingKeysAdvice = (run: Run, { isUnused = false, deleteIt = 'Delete it' }): string => {
  const { test, region, replicationGroupId: id, kind } = run;
  if (test) return `Its events may show why: ${describeEventsCommand(region, id)}`;
  return isUnused
    ? `${deleteIt}: ${awsText(buildDeleteCommand({ region, id, kind }))}`
    : 'Clients may already be using it. Check its data, and restore another backup if the data is wrong';
};

/**
 * Checks that the cluster contains its data and, for a test, accepts writes. Throws if keys without a TTL are missing.
 * Pure.
 */
export const evaluateRestoredShards = (
  run: Run,
  { shards: read, isUnused, needsProof, now }: Contents,
): ClusterCheck => {
  const { test, replicationGroupId: id, manifest, execution } = run;
  const notYet = (why: string) => ({ isOver: false, detail: `${id} is available, but ${why}` });
  if (read.outcome !== 'answered') return notYet(`cannot be read: ${read.detail}`);
  const shards = read.value;
  const failing = shards.find(({ keys, wrote }) => keys === undefined || (test && !wrote));
  if (failing)
    return notYet(
      `${failing.keys === undefined ? 'cannot be read' : 'does not accept writes'}: ${describeCommandFailure(failing)}`,
    );

  const keys = shards.reduce((sum, shard) => sum + Number(shard.keys), 0);
  if (manifest?.hasHeartbeat && keys <= ownKeysPerShard && !shards.some(({ heartbeat }) => heartbeat)) {
    const next = getMissingKeysAdvice(run, { isUnused, deleteIt: 'Unless you move clients to it, delete it' });
    throw new BackupNotLoaded(`${id} is empty, although its backup has a key that never expires. ${next}`);
  }
  // If the manifest does not say how many keys have a TTL, all of them may have expired.
  const { keys: counted = 0, expiring = counted } = { ...manifest };
  const persistent = counted - expiring;
  if (keys * 2 < persistent)
    throw new RestoreFailed(
      `${id} has ${keys} keys, but its backup has ${persistent} that never expire. ${getMissingKeysAdvice(run, { isUnused })}`,
    );
  const isShort = needsProof && manifest && keys < counted && !isFullyLoaded(keys, manifest);
  const lacks = `${id} has ${keys} of the backup's ${counted} keys. The rest either expired or were not loaded by AWS.`;
  const found = { isOver: true, keys, ...(isShort && { lacks }) };
  if (!test || !manifest) return { ...found, detail: `${id} has ${keys} keys` };

  // A datastore's backup contains the orchestrator's own heartbeats, which do not count as data.
  const isDataProven = needsProof
    ? isFullyLoaded(keys, manifest)
    : keys > shards.filter(({ heartbeat }) => heartbeat).length;
  const startedAt = Date.parse(execution.startedAt);
  const rtoSeconds = Math.round((now.getTime() - startedAt) / 1000);
  const rpoSeconds = Math.round((startedAt - Date.parse(manifest.dataFrom)) / 1000);
  const detail = `${id} accepted a write and has ${keys} keys${isDataProven ? '' : ': data not proven'}`;
  return { ...found, detail, measured: { rtoSeconds, rpoSeconds, isDataProven } };
};

/**
 * Whether a cluster has enough keys to prove that every file was loaded, meaning that the shortfall is less than half
 * of an average file. Missing keys that may have a TTL are inconclusive. A test that runs right after a backup will
 * find more of them.
 */
const isFullyLoaded = (keys: number, { keys: counted, shards: files }: Manifest): boolean =>
  counted !== undefined && keys > ownKeysPerShard && keys > counted * (1 - 1 / (2 * files.length));
