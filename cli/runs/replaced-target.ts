import type { Region } from '../../functions/contract/region.ts';
import { type RegionReport, withCorrectedViews } from '../../functions/health/probe-signals.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { withHighestEpoch } from '../../functions/state/published-parameter.ts';
import { getReportedPrimary } from '../../functions/state/roles.ts';

/**
 * Finds the Region that has taken over from `target` while `target` still considers itself the published primary.
 * During a network partition, a run in `target` cannot detect this, but gdf may be able to reach both Regions. Pure.
 */
export const findSuccessorRegion = (
  read: readonly RegionReport[],
  { target, now }: { readonly target: Region; readonly now: number },
): Region | undefined => {
  const targetReport = read.find(({ region }) => region === target);
  if (
    getReportedPrimary(targetReport?.group) !== target ||
    valueIfAnswered(targetReport?.published)?.primaryRegion !== target
  )
    return undefined;
  const reports = withCorrectedViews(read, now);
  const latest = withHighestEpoch(reports.map(({ published }) => valueIfAnswered(published)));
  if (!latest || latest.primaryRegion === target) return undefined;
  const primaryInSuccessor = getReportedPrimary(reports.find(({ region }) => region === latest.primaryRegion)?.group);
  return primaryInSuccessor === target && !latest.separated ? undefined : latest.primaryRegion;
};
