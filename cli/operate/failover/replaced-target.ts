import type { Region } from '../../../functions/contract/region.ts';
import { type RegionReport, withCorrectedViews } from '../../../functions/health/probe-signals.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import { getReportedPrimary } from '../../../functions/state/roles.ts';

/**
 * Finds the Region that has taken over from `target` while `target` still considers itself the published primary.
 * During a network partition, a run in `target` cannot detect this, but gdf may be able to reach both Regions. Pure.
 */
export const findSuccessorRegion = (
  regionReports: readonly RegionReport[],
  { target, now }: { readonly target: Region; readonly now: number },
): Region | undefined => {
  const targetReport = regionReports.find(({ region }) => region === target);
  if (
    getReportedPrimary(targetReport?.group) !== target ||
    valueOrUndefined(targetReport?.published)?.primaryRegion !== target
  )
    return undefined;
  const reports = withCorrectedViews(regionReports, now);
  const latestEndpoint = findHighestEpochValue(reports.map(({ published }) => valueOrUndefined(published)));
  if (!latestEndpoint || latestEndpoint.primaryRegion === target) return undefined;
  const primaryInSuccessor = getReportedPrimary(
    reports.find(({ region }) => region === latestEndpoint.primaryRegion)?.group,
  );
  return primaryInSuccessor === target && !latestEndpoint.separated ? undefined : latestEndpoint.primaryRegion;
};
