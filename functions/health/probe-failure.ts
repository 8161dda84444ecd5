import type { ActiveAlert, Outage, ProbeMemory } from '../contract/journal.ts';
import type { ShardReading, TouchResponse } from '../contract/touch.ts';
import { isLoading } from '../decision/heartbeat.ts';
import { listPagedAlerts } from '../problems/active-alerts.ts';
import type { ProblemName } from '../problems/problem.ts';
import { describeCommandFailure } from '../shared/redis-errors.ts';
import type { CallResult } from '../views.ts';

/**
 * Returns the reason that a `Probe` check was incomplete, or undefined if it was complete. While this Region is
 * SECONDARY, every shard must report a heartbeat, its replication offset and its key count. While it is PRIMARY, every
 * shard must accept a heartbeat. Otherwise `Probe` could not detect an outage, or no run could end one, and nothing
 * else would report that.
 *
 * A check still counts as complete if the cache rejects all writes, is demoted before the API reports it, is loading a
 * copy of the primary or is unreachable. `Reconcile` pages those problems and their resolution.
 */
export const findProbeFailureReason = (
  role: ProbeMemory['role'],
  touch: CallResult<TouchResponse>,
): string | undefined => {
  if (role === 'unknown') return "this Region's role could not be read";
  if (touch.outcome !== 'answered') return `TouchCache: ${touch.detail}`;
  const { local } = touch.value;
  if (!local) return "the address of this Region's cache is unknown";
  if (local.reach === 'unreachable' || (role === 'SECONDARY' && isLoading(local))) return undefined;
  if (role === 'PRIMARY' && isReportedByReconcile(local.refusal)) return undefined;
  if (local.reach !== 'alive' || local.shards.length === 0)
    return `this Region's cache is not responding: ${local.detail ?? local.reach}`;

  for (const shard of local.shards) {
    const problem = role === 'PRIMARY' ? checkHeartbeatAccepted(shard) : checkShardReadable(shard);
    const failure =
      (shard.refusal ?? local.detail) ? describeCommandFailure({ ...local, ...shard }) : 'no reason was given';
    if (problem) return `shard ${shard.shard} ${problem}: ${failure}`;
  }
  return undefined;
};

/**
 * Whether this Region has an open incident for the problem that is making its checks fail. Other incidents do not
 * count: operators may have acknowledged them long ago, and would never be notified of the failing checks.
 */
export const hasIncidentForProbeFailure = (
  outage: Outage | undefined,
  activeAlerts: readonly ActiveAlert[] | undefined,
): boolean =>
  hasOpenIncident(outage) ||
  sharesIncident(outage) ||
  listPagedAlerts(activeAlerts).some(({ reason }) => probeFailureProblems.includes(reason));

/**
 * An outage inherits the incidents of an earlier outage whose end was never paged, so it only counts once it has been
 * paged itself.
 */
const hasOpenIncident = (outage: Outage | undefined): boolean =>
  outage?.downSince !== undefined &&
  Boolean(outage.incidents?.length) &&
  outage.told.some(({ at, isQuiet }) => !isQuiet && at >= outage.since);

/** `Reconcile` checks in every pass that the other incident is still open, and `Probe` pages if `Reconcile` stops. */
const sharesIncident = (outage: Outage | undefined): boolean =>
  outage?.downSince !== undefined && outage.told.at(-1)?.incident === 'shared';

/**
 * Each of these problems opens an incident, and reports that this Region's cache or role cannot be read, that a shard
 * is down, or that its nodes do not replicate.
 */
const probeFailureProblems: readonly string[] = [
  'NotAMember',
  'NotDemoted',
  'ShardNotReplicated',
  'StandbyDown',
  'TakesNoWrites',
  'Unreadable',
] satisfies ProblemName[];

const isReportedByReconcile = (errorCode = ''): boolean =>
  ['OOM', 'MAXCLIENTS', 'NOREPLICAS', 'READONLY'].includes(errorCode);

const checkHeartbeatAccepted = ({ beat, refusal: errorCode }: ShardReading): string | undefined =>
  beat === true || isReportedByReconcile(errorCode) ? undefined : 'did not accept the heartbeat';

const checkShardReadable = (shard: ShardReading): string | undefined => {
  const { heartbeat, offset, keys } = shard;
  if (isLoading(shard)) return undefined;
  if (heartbeat === undefined) return 'has no heartbeat';
  if (offset === undefined) return 'does not report an offset';
  // Without the key count, no run promotes this Region (see `assessCandidate`).
  return keys === undefined ? 'does not report its key count' : undefined;
};
