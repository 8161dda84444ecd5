import { clusters } from '../../../functions/aws/clusters.ts';
import { buildSecondSnapshotName } from '../../../functions/backups/deletion.ts';
import { isDenial, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { hourMs, minuteMs } from '../../../functions/shared/time.ts';
import type { CallResult } from '../../../functions/views.ts';
import { pause } from '../../aws/concurrency.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import { type Candidate, type Decision, decideCleanup } from './decide.ts';
import { deleteCluster } from './delete-cluster.ts';
import { ensureSnapshot, type FinalSnapshot, isOutdated, planSnapshot } from './final-snapshot.ts';
import { readEvidence } from './read-clusters.ts';

/** A cluster, the latest decision about it, and what has been done. */
export interface CleanupRow {
  readonly candidate: Candidate;
  readonly decision: Decision;
  readonly snapshot?: FinalSnapshot | undefined;
  /** Why the snapshot or the last delete request failed. */
  readonly failure?: Exclude<CallResult<unknown>, { readonly outcome: 'answered' }> | undefined;
}

/** Enough for the clients to leave after a cutover, and for the idle period that follows. */
export const maxWaitMs = 35 * minuteMs;
const maxSnapshotMs = 2 * hourMs;
const maxDeletionMs = hourMs;
const deletionPollMs = 10_000;

/** A throttled call, or a cluster that is busy for a moment, should not waste a long wait. */
const maxFailures = 3;

/**
 * Takes a snapshot of a confirmed cluster as soon as nothing blocks its deletion, deletes it, and waits until it is gone.
 * Every delete request follows its own reading of all the evidence, which in turn follows the end of the snapshot.
 * Stores nothing, so it can be stopped at any point. Never rejects.
 */
export const removeWhenIdle = async (
  session: Session,
  plan: CleanupRow,
  onProgress: (row: CleanupRow) => void,
): Promise<CleanupRow> => {
  let [row, failures] = [plan, 0];
  for (let waitedMs = 0; ; waitedMs += minuteMs) {
    row = await tryDeletion(session, { plan, previous: row });
    const { decision, failure, snapshot } = row;
    if (decision.action === 'absent') return row;
    if (decision.action === 'deleting') break;
    if (isDenial(failure?.code) || snapshot?.status === 'failed') return row;
    const hasFailed = failure !== undefined || (decision.action === 'skip' && decision.code === 'Unreadable');
    failures = hasFailed ? failures + 1 : 0;
    const isLate = waitedMs >= maxWaitMs + (snapshot?.status ? maxSnapshotMs : 0);
    if (hasFailed ? failures >= maxFailures : decision.action !== 'wait' || isLate) return row;
    onProgress(row);
    await pause(session, minuteMs);
  }
  onProgress(row);
  return waitUntilDeleted(session, row);
};

const tryDeletion = async (
  session: Session,
  { plan, previous }: Readonly<Record<'plan' | 'previous', CleanupRow>>,
): Promise<CleanupRow> => {
  const { candidate: confirmed } = plan;
  const { name, cache } = confirmed.state;
  const { region, id, isNamed } = confirmed;
  // The operator has not confirmed the deletion of a cluster that takes over this ID.
  if (plan.decision.action === 'deleting') return plan;
  // The snapshot is read first, so that the evidence is newer than it.
  const polled = previous.snapshot?.status ? await advanceSnapshot(session, previous) : undefined;
  if (polled?.failure) return polled;
  const [evidence] = await readEvidence(session, { name, cache, clusters: [{ region, id }] });
  if (!evidence) return previous;
  const candidate = { ...evidence, isNamed, confirmed };
  const decision = decideCleanup(candidate);
  const { snapshot: lastSnapshot } = polled ?? previous;
  // A delete request whose response was lost may have succeeded.
  if (decision.action !== 'delete') return { candidate, decision, snapshot: lastSnapshot };
  const snapshot = lastSnapshot && !isOutdated(lastSnapshot, evidence) ? lastSnapshot : undefined;
  if (decision.hasSnapshot && snapshot?.status !== 'available')
    return advanceSnapshot(session, { candidate, snapshot });
  // CloudWatch is minutes behind, so a second snapshot saves the writes that it has not reported yet.
  const second = snapshot && buildSecondSnapshotName(id, snapshot.evidence.state.now);
  const kind = valueOrUndefined(evidence.view)?.kind;
  const result = await deleteCluster(session, { region, id, kind, snapshot: second });
  return result.outcome === 'answered'
    ? { candidate, decision: { action: 'deleting' }, snapshot }
    : { candidate, decision, snapshot, failure: result };
};

/** Starts the snapshot, or updates its status. */
const advanceSnapshot = async (
  session: Session,
  { candidate, snapshot = planSnapshot(candidate) }: Pick<CleanupRow, 'candidate' | 'snapshot'>,
): Promise<CleanupRow> => {
  const result = await ensureSnapshot(session, snapshot);
  const decision: Decision = { action: 'wait', code: 'Busy', status: 'snapshotting' };
  if (result.outcome !== 'answered') return { candidate, decision, snapshot, failure: result };
  const row = { candidate, decision, snapshot: { ...snapshot, status: result.value } };
  const detail = `ElastiCache could not create the snapshot ${snapshot.name}, so the cluster was not deleted`;
  return result.value === 'failed' ? { ...row, failure: { outcome: 'refused', code: 'SnapshotFailed', detail } } : row;
};

/** The ID is not free for the next restore until the cluster is gone. */
const waitUntilDeleted = async (session: Session, row: CleanupRow): Promise<CleanupRow> => {
  const { region, id } = row.candidate;
  for (let waitedMs = 0; waitedMs < maxDeletionMs; waitedMs += deletionPollMs) {
    const view = await callWithTimeout(session, region, () => getAdapter(session, clusters, region).read(id));
    if (view.outcome === 'answered' && !view.value) return { ...row, decision: { action: 'absent' } };
    await pause(session, deletionPollMs);
  }
  return row;
};
