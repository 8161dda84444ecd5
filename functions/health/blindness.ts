import type { Outage, ProbeMemory, Standing } from '../contract/journal.ts';
import type { ShardReading, TouchAnswer } from '../contract/touch.ts';
import { isLoading } from '../decision/heartbeat.ts';
import type { CallResult } from '../ports.ts';
import { pagedProblems } from '../problems/memory.ts';
import type { ProblemName } from '../problems/problem.ts';
import { whyFailed } from '../shared/redis-errors.ts';

/**
 * Why a check of `Probe` was blind, in words. Undefined if the check was complete. While this Region is SECONDARY,
 * every shard must show a heartbeat, its replication offset and the number of its keys. While it is PRIMARY, every
 * shard must accept a heartbeat. With less, `Probe` could not detect an outage, or no run could end it, and nothing
 * else would report that.
 *
 * A cache that refuses all writers, is demoted before the API shows that, loads a copy of the primary, or cannot be reached at all,
 * is a finding. `Reconcile` pages it, and pages its end too.
 */
export const blindness = (role: ProbeMemory['role'], touch: CallResult<TouchAnswer>): string | undefined => {
  if (role === 'unknown') return "this Region's own role could not be read";
  if (touch.outcome !== 'answered') return `TouchCache: ${touch.detail}`;
  const { local } = touch.value;
  if (!local) return "no address of this Region's own cache is known";
  if (local.reach === 'unreachable' || (role === 'SECONDARY' && isLoading(local))) return undefined;
  if (role === 'PRIMARY' && isFinding(local.refusal)) return undefined;
  if (local.reach !== 'alive' || local.shards.length === 0)
    return `this Region's cache does not answer: ${local.detail ?? local.reach}`;

  for (const shard of local.shards) {
    const flaw = role === 'PRIMARY' ? notTaken(shard) : notShown(shard);
    const why = (shard.refusal ?? local.detail) ? whyFailed({ ...local, ...shard }) : 'without a reason';
    if (flaw) return `shard ${shard.shard} ${flaw}: ${why}`;
  }
  return undefined;
};

/**
 * Whether this Region has an open incident for the trouble that blinds its checks. Any other incident does not count:
 * people may have acknowledged it long ago, and would never hear of the blindness.
 */
export const hasWokenForBlindness = (outage: Outage | undefined, standing: readonly Standing[] | undefined): boolean =>
  isOpen(outage) || pagedProblems(standing).some(({ reason }) => blinding.includes(reason));

/** An outage inherits the incidents of an earlier one whose end was never paged, so it needs a page of its own. */
const isOpen = (outage: Outage | undefined): boolean =>
  outage?.downSince !== undefined &&
  Boolean(outage.incidents?.length) &&
  outage.told.some(({ at, isQuiet }) => !isQuiet && at >= outage.since);

/** Each of these wakes people, and says that this Region's cache or its role cannot be read, or that a shard is dead. */
const blinding: readonly string[] = [
  'NotAMember',
  'ShardNotReplicated',
  'StandbyDown',
  'TakesNoWrites',
  'Unreadable',
] satisfies ProblemName[];

const isFinding = (refusal = ''): boolean => ['OOM', 'MAXCLIENTS', 'NOREPLICAS', 'READONLY'].includes(refusal);

const notTaken = ({ beat, refusal }: ShardReading): string | undefined =>
  beat === true || isFinding(refusal) ? undefined : 'took no heartbeat';

const notShown = (shard: ShardReading): string | undefined => {
  const { heartbeat, offset, keys } = shard;
  if (isLoading(shard)) return undefined;
  if (heartbeat === undefined) return 'shows no heartbeat';
  if (offset === undefined) return 'shows no offset';
  // Without it, no run promotes this Region (`assessCandidate`).
  return keys === undefined ? 'does not report how many keys it holds' : undefined;
};
