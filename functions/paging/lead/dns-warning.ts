import { type Advice, withSeverity } from '../../contract/advice.ts';
import type { ReportedEndpoints } from '../../contract/journal.ts';
import type { Page, PageMove } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import { getTakeoverForRegion, hostsRoute53 } from '../../contract/takeover.ts';
import type { Cache } from './groups.ts';

/**
 * Warns before a cutover that DNS clients will be left behind, because the unresponsive Region hosts the Route 53
 * control plane. A real failover does not ask Route 53 first, so this is only probable. Pure.
 */
export const getDnsWarning = (cache: Pick<Cache, 'dns'>, move: PageMove | undefined): Advice | undefined => {
  if (move?.stage !== 'offered' || cache.dns === 'none' || getTakeoverForRegion(cache, move.to)) return undefined;
  const { from, origin, isOriginUnconfirmed, host = 'the new endpoint' } = move;
  if (!hostsRoute53(from) || !(origin || isOriginUnconfirmed)) return undefined;
  return withSeverity(
    'stranded',
    `DNS clients will probably not follow: Route 53 updates depend on ${from}. After the cutover, point them to ${host}.`,
  );
};

/** Adds the host of the standby to a page that offers a failover. Pure. */
export const withStandbyHost = (page: Page, reported: readonly ReportedEndpoints[] | undefined): Page =>
  page.move ? { ...page, move: { ...page.move, host: findStandbyHost(reported, page.move.to) } } : page;

/** A cluster in compatible mode has two hosts, and the endpoint that is published at the cutover decides between them. */
export const findStandbyHost = (
  reported: readonly ReportedEndpoints[] | undefined,
  region: Region,
): string | undefined => {
  const { primary, configuration } = { ...reported?.findLast((entry) => entry.region === region) };
  return primary && configuration ? undefined : (primary ?? configuration);
};
