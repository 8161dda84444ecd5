import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { createNodeSnapshots } from '../../../functions/aws/kinds/node-snapshots.ts';
import { createServerlessSnapshots } from '../../../functions/aws/kinds/serverless-snapshots.ts';
import { ignoreIfInProgress } from '../../../functions/aws/snapshots.ts';
import { buildFinalSnapshotName } from '../../../functions/backups/deletion.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import type { Session } from '../../aws/session.ts';
import type { Evidence } from './read-clusters.ts';

/**
 * The manual snapshot that precedes a deletion. ElastiCache deletes a cluster even if its own final snapshot fails.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups.html
 */
export interface FinalSnapshot {
  readonly name: string;
  /** What was known about the cluster before the snapshot was first requested. */
  readonly evidence: Evidence;
  /** Undefined until ElastiCache has listed the snapshot. */
  readonly status?: string | undefined;
}

export const planSnapshot = (evidence: Evidence): FinalSnapshot => ({
  name: buildFinalSnapshotName(evidence.id, evidence.state.now),
  evidence,
});

/**
 * Starts the snapshot unless it exists, and returns its status. The status is undefined if the cluster was too busy.
 * Safe to repeat after a lost response, and never rejects.
 */
export const ensureSnapshot = (
  session: Session,
  { name, status: lastStatus, evidence: { region, id, view } }: FinalSnapshot,
): Promise<CallResult<string | undefined>> =>
  attempt(async () => {
    const [client, kind] = [session.connect(ElastiCacheClient, region), valueOrUndefined(view)?.kind];
    const { tags } = session.config;
    const snapshots =
      kind === 'serverless'
        ? createServerlessSnapshots(client, { tags })
        : createNodeSnapshots(client, () => kind === 'node', { tags });
    const existing = await snapshots.read(name);
    // AWS does not say how long it lists a failed snapshot.
    if (existing || lastStatus) return existing?.status ?? 'failed';
    await snapshots.take(name, id, 'primary').catch(ignoreIfInProgress);
    return (await snapshots.read(name))?.status;
  });

/** Whether the cluster has received a command that the snapshot may have missed. Pure. */
export const isOutdated = ({ evidence }: FinalSnapshot, { usage }: Evidence): boolean => {
  const [before, now] = [valueOrUndefined(evidence.usage), valueOrUndefined(usage)];
  return (['lastUsedAt', 'maxCommands'] as const).some((key) => (now?.[key] ?? 0) > (before?.[key] ?? 0));
};
