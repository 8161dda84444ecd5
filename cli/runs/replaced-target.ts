import type { Region } from '../../functions/contract/region.ts';
import { type RegionReport, withTrueViews } from '../../functions/health/signs-of-probes.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import { primaryIn } from '../../functions/state/roles.ts';

/**
 * Finds the Region that has taken over from `target` while `target` still considers itself the published primary.
 * During a network partition, a run in `target` cannot detect this, but gdf may be able to reach both Regions. Pure.
 */
export const successorAmong = (
  read: readonly RegionReport[],
  { target, now }: { readonly target: Region; readonly now: number },
): Region | undefined => {
  const own = read.find(({ region }) => region === target);
  if (primaryIn(own?.group) !== target || valueIfAnswered(own?.published)?.primaryRegion !== target) return undefined;
  const reports = withTrueViews(read, now);
  const lead = highestOf(reports.map(({ published }) => valueIfAnswered(published)));
  if (!lead || lead.primaryRegion === target) return undefined;
  const seenThere = primaryIn(reports.find(({ region }) => region === lead.primaryRegion)?.group);
  return seenThere === target && !lead.separated ? undefined : lead.primaryRegion;
};
