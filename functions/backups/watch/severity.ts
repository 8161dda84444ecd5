import type { Outage } from '../../contract/journal.ts';
import { listPagesSinceEnd } from '../../paging/outage-log.ts';
import { trackOutageSeverity } from '../../paging/severity.ts';
import { mayBeLockout } from '../../shared/cache-timeout.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import type { CacheAvailability } from './observation.ts';

/**
 * The severities of a backed-up cache's outage. The journal stores these numbers. Connect timeouts are the lowest,
 * because their page says that only the health checks may be affected. A stall is below a failure, because its page
 * suggests waiting for a slow command.
 */
export const severities = {
  someShardsTimeOut: 1,
  allShardsTimeOut: 2,
  someShardsDown: 3,
  regionUnreachable: 4,
  allShardsStalled: 5,
  allShardsDown: 6,
  deleted: 7,
} as const;

/** Rates a failed check. `isUnseen` means that it comes from the recovery Region, which cannot reach the other. */
export const getCacheSeverity = (
  availability: CacheAvailability,
  { isUnseen }: { readonly isUnseen: boolean },
): number => {
  if (isUnseen) return severities.regionUnreachable;
  if (availability.isDeleted) return severities.deleted;
  const isPartial = availability.hasWritableShard || availability.mayHaveWritableShard;
  if (mayBeLockout(availability)) return isPartial ? severities.someShardsTimeOut : severities.allShardsTimeOut;
  if (isPartial) return severities.someShardsDown;
  return availability.timeout === 'response' ? severities.allShardsStalled : severities.allShardsDown;
};

interface SeverityCheck {
  readonly severity: number;
  /** How long a rise must last. */
  readonly delayMs: number;
  readonly now: number;
}

/**
 * Updates the outage's severity after a failed check. `worst.since` moves only when a rise has persisted, so one bad
 * check neither opens an incident nor hides a later rise.
 */
export const trackCacheSeverity = (outage: Outage, { severity, delayMs, now }: SeverityCheck): Outage => {
  const withWorst = (worst: Outage['worst']): Outage => ({ ...outage, worst, revision: outage.revision + 1 });
  const initial = { gravity: severity, since: outage.since };
  if (!outage.worst) return withWorst(initial);
  const { risingSince, ...worst } = outage.worst;
  // The first page reports the severity of its own check, and may share an incident.
  if (!listPagesSinceEnd(outage).some(({ topic }) => topic === 'began'))
    return canonicalJson(outage.worst) === canonicalJson(initial) ? outage : withWorst(initial);
  if (severity <= worst.gravity) return trackOutageSeverity(risingSince ? withWorst(worst) : outage, { severity, now });
  if (!risingSince) return withWorst({ ...worst, risingSince: new Date(now).toISOString() });
  return now - Date.parse(risingSince) >= delayMs ? trackOutageSeverity(outage, { severity, now }) : outage;
};

/** Returns the severity to which the outage has risen since its last page. */
export const findUnreportedSeverity = ({ worst, since, told: pagesSent }: Outage): number | undefined =>
  worst && worst.since > since && pagesSent.every(({ at }) => at < worst.since) ? worst.gravity : undefined;

/** Whether the recovery Region's record is of an unreachable Region. So is a stored record without `worst`. */
export const isRegionOutage = ({ worst }: Outage): boolean => !worst || worst.gravity === severities.regionUnreachable;

/** Whether a shard has kept accepting test writes. */
export const isPartialOutage = ({ worst }: Outage): boolean =>
  worst?.gravity === severities.someShardsTimeOut || worst?.gravity === severities.someShardsDown;

const escalations: Readonly<Record<number, string>> = {
  [severities.allShardsTimeOut]: 'all connections time out',
  [severities.someShardsDown]: 'a shard is down',
  [severities.regionUnreachable]: 'its Region is unreachable',
  [severities.allShardsStalled]: 'no shard responds',
  [severities.allShardsDown]: 'no shard accepts writes',
  [severities.deleted]: 'the cluster was deleted',
};

/** Says what has got worse. */
export const describeEscalation = (severity: number | undefined): string | undefined =>
  severity === undefined ? undefined : escalations[severity];
