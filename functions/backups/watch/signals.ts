import type { Region } from '../../contract/region.ts';
import type { TestWrite } from '../../contract/touch.ts';
import type { AvailabilitySignals, TestWriteSignal } from '../../health/availability.ts';
import { classifyTestWrite, isCutOff } from '../../health/signals.ts';
import type { CallResult, MemberView } from '../../ports.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import { isAbsent } from '../parameter/trust.ts';

interface CacheReadings {
  readonly here: Region;
  /** The published cluster's Region. */
  readonly there: Region;
  readonly write: TestWrite | undefined;
  readonly member: CallResult<MemberView>;
}

/**
 * Returns the health signals for a cache without a standby: a test write and ElastiCache's description of its cluster.
 * Pure.
 */
export const getCacheSignals = (seen: CacheReadings): AvailabilitySignals => {
  const { here, there, write, member } = seen;
  const api = member.outcome === 'dark' && there !== here ? 'darkHere' : undefined;
  return { here, primary: there, write: classifyTestWrite(write, there) ?? classifyFailure(seen), api };
};

const classifyFailure = ({ here, there, write, member }: CacheReadings): TestWriteSignal | undefined => {
  // Only this error proves that the cluster does not exist. A Region that throttles or denies the call may still be
  // serving clients.
  if (isAbsent(member))
    return { outcome: 'refused', detail: `ElastiCache in ${there} reports that the cluster does not exist` };
  if (!write) return undefined;
  const why = describeCommandFailure(write);
  // An unresponsive API is stronger evidence than an unresponsive function.
  if (write.reach === 'unknown')
    return member.outcome === 'dark' && there !== here ? undefined : { outcome: 'inconclusive', detail: why };
  const detail = `a write ${write.delegatedTo ? `in ${there} itself` : `to ${there}`} failed: ${why}`;
  // The orchestrator's credentials were rejected, or its function was too slow. Neither shows what clients can do.
  if (write.refusal !== undefined || write.cutShort === 'working') return { outcome: 'inconclusive', detail };
  // The cache's own Region treats this evidence as an outage, so a write that was delegated to it counts here too.
  if (there === here || write.delegatedTo) return { outcome: 'refused', detail };
  return { outcome: isCutOff(write) ? 'cutOff' : 'inconclusive', detail };
};
