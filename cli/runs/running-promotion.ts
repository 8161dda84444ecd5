import type { Intent } from '../../functions/contract/journal.ts';
import { isPromotion } from '../../functions/contract/journal.ts';
import type { RegionReport } from '../../functions/health/probe-signals.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import { compareEpochs, findHighestEpoch } from '../../functions/shared/epoch.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { getReportedPrimary } from '../../functions/state/roles.ts';

type Report = Pick<RegionReport, 'group' | 'incident' | 'published'>;

/** The ElastiCache API may not reflect a call for this long. */
const maxApiDelayMs = 2 * minuteMs;

/**
 * Finds a promotion, switchover or separation that was requested from ElastiCache but does not appear in any parameter
 * yet. Pure.
 */
export const findUnpublishedCall = (reports: readonly Report[], now: number): Intent | undefined => {
  const latestEpoch = findHighestEpoch(reports.map(({ published }) => valueOrUndefined(published)?.epoch));
  return reports
    .flatMap((report) => findPendingCall(report, now) ?? [])
    .find(({ epoch }) => !latestEpoch || compareEpochs(epoch, latestEpoch) > 0);
};

const findPendingCall = ({ incident, group }: Report, now: number): Intent | undefined => {
  const { intent } = valueOrUndefined(incident) ?? {};
  if (!intent || !isPromotion(intent) || intent.publishedAt) return undefined;
  if (intent.separateCalledAt && !intent.separateRefusedAt) return intent;
  // A call that had no effect remains in the journal until the next call.
  const isPrimaryUnchanged = valueOrUndefined(group)?.status === 'available' && getReportedPrimary(group) !== intent.to;
  return intent.refusedAt || (isPrimaryUnchanged && now - Date.parse(intent.calledAt) > maxApiDelayMs)
    ? undefined
    : intent;
};
