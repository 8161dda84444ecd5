import type { Region } from '../../contract/region.ts';
import type { TestWrite, TouchResponse } from '../../contract/touch.ts';
import type { AvailabilitySignals, TestWriteSignal } from '../../health/availability.ts';
import { classifyTestWrite, isPrimaryUnreachableFromHere } from '../../health/signals.ts';
import { findTimeout } from '../../shared/cache-timeout.ts';
import { describeCommandFailure, isAuthError } from '../../shared/redis-errors.ts';
import type { CallResult, MemberView } from '../../views.ts';
import { isClusterAbsent } from '../parameter/trust.ts';
import type { CacheAvailability } from './observation.ts';

interface CacheReadings {
  readonly localRegion: Region;
  /** The published cluster's Region. */
  readonly publishedRegion: Region;
  readonly write: TestWrite | undefined;
  readonly member: CallResult<MemberView>;
}

/**
 * Returns the health signals for a cache without a standby: a test write and ElastiCache's description of its cluster.
 * Pure.
 */
export const getCacheSignals = (readings: CacheReadings): AvailabilitySignals => {
  const { localRegion, publishedRegion: clusterRegion, write, member } = readings;
  const api = member.outcome === 'dark' && clusterRegion !== localRegion ? 'darkHere' : undefined;
  return {
    localRegion,
    primary: clusterRegion,
    write: classifyTestWrite(write, clusterRegion) ?? classifyFailure(readings),
    api,
  };
};

/**
 * Whether every shard served a read. The error code decides, because a node counts its keys even while it rejects
 * reads. A slow function or a denied command proves nothing, and a denial hides the errors of later commands. Pure.
 */
export const classifyReads = (reading: TouchResponse['local']): CacheAvailability['reads'] => {
  if (!reading || reading.cutShort === 'working') return 'unknown';
  const failures = (reading.shards.length > 0 ? reading.shards : [{ keys: undefined, ...reading }]).filter(
    ({ keys, refusal }) => keys === undefined || refusal !== undefined,
  );
  if (failures.length === 0) return 'served';
  return failures.every(({ refusal }) => isAuthError(refusal)) ? 'unknown' : 'failed';
};

const classifyFailure = ({
  localRegion,
  publishedRegion: clusterRegion,
  write,
  member,
}: CacheReadings): TestWriteSignal | undefined => {
  // Only this error proves that the cluster does not exist. A Region that throttles or denies the call may still be
  // serving clients.
  if (isClusterAbsent(member))
    return {
      outcome: 'refused',
      detail: `ElastiCache in ${clusterRegion} reports that the cluster does not exist, so it was deleted or its ID has changed`,
    };
  if (!write) return undefined;
  const failure = describeCommandFailure(write);
  // An unresponsive API is stronger evidence than an unresponsive function.
  if (write.reach === 'unknown')
    return member.outcome === 'dark' && clusterRegion !== localRegion
      ? undefined
      : { outcome: 'inconclusive', detail: failure };
  const detail = `a write ${write.delegatedTo ? `in ${clusterRegion} itself` : `to ${clusterRegion}`} failed: ${failure}`;
  // The orchestrator's credentials were rejected, or its function was too slow. Neither shows what clients can do.
  if (write.refusal !== undefined || write.cutShort === 'working') return { outcome: 'inconclusive', detail };
  // The cache's own Region treats this evidence as an outage, so a write that was delegated to it counts here too.
  if (clusterRegion === localRegion || write.delegatedTo)
    return { outcome: 'refused', detail, timeout: findTimeout(write, member) };
  return { outcome: isPrimaryUnreachableFromHere(write) ? 'cutOff' : 'inconclusive', detail };
};
