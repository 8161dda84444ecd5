import type { ReportedEndpoints } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { MemberView } from '../ports.ts';
import { canonicalJson, endpointHosts, matchesEndpoints } from './published-parameter.ts';

/**
 * Users can write the endpoint parameter, so its hosts are only passed on if ElastiCache has reported them (N23).
 * `Reconcile` stores each member's endpoints while everything is healthy, so that a publication never waits for an API
 * that is down.
 */

/**
 * After the endpoints change, for example for TLS, a parameter with the previous endpoints is outdated rather than
 * edited.
 */
const keptPerRegion = 2;

/** Returns the endpoints to store after reading these members, oldest first within each Region. */
export const rememberEndpoints = (
  before: readonly ReportedEndpoints[],
  members: ReadonlyMap<Region, MemberView>,
): readonly ReportedEndpoints[] =>
  [...members].reduce((known, [region, member]) => {
    const endpoints = toReportedEndpoints(region, member);
    if (endpointHosts(endpoints).length === 0 || known.some((each) => canonicalJson(each) === canonicalJson(endpoints)))
      return known;
    const regionEndpoints = [...known.filter((each) => each.region === region), endpoints].slice(-keptPerRegion);
    return [...known.filter((each) => each.region !== region), ...regionEndpoints];
  }, before);

/** Whether ElastiCache has reported all of a parameter's hosts and its port for the Region that it points to. */
export const isReported = (parameter: PublishedEndpoint, reported: readonly ReportedEndpoints[] = []): boolean =>
  reported.some(
    (each) =>
      each.region === parameter.primaryRegion &&
      matchesEndpoints(parameter, { ...each, cluster: each.configuration !== undefined }, parameter.tls),
  );

/** The opposite of `isReported`, except that it is false until something has been reported for that Region. */
export const hasOtherEndpoints = (parameter: PublishedEndpoint, reported: readonly ReportedEndpoints[] = []): boolean =>
  reported.some(({ region }) => region === parameter.primaryRegion) && !isReported(parameter, reported);

const toReportedEndpoints = (
  region: Region,
  { cluster, configuration, primary, reader, port }: MemberView,
): ReportedEndpoints =>
  cluster
    ? { region, port, ...(configuration && { configuration }) }
    : { region, port, ...(primary && { primary }), ...(reader && { reader }) };
