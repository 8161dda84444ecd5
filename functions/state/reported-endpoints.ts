import type { ReportedEndpoints } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { MemberView } from '../views.ts';
import { canonicalJson, listEndpointHosts, matchesEndpoints } from './published-parameter.ts';

/**
 * Users can write the endpoint parameter, so its hosts are only passed on if ElastiCache has reported them (N23).
 * `Reconcile` stores each member's endpoints while everything is healthy, so that a publication never waits for an API
 * that is down.
 */

/**
 * After the endpoints change, for example for TLS, a parameter with the previous endpoints is outdated rather than
 * edited.
 */
const maxEndpointsPerRegion = 2;

/** Returns the endpoints to store after reading these members, oldest first within each Region. */
export const updateReportedEndpoints = (
  previous: readonly ReportedEndpoints[],
  members: ReadonlyMap<Region, MemberView>,
): readonly ReportedEndpoints[] =>
  [...members].reduce((knownEndpoints, [region, member]) => {
    const endpoints = toReportedEndpoints(region, member);
    if (
      listEndpointHosts(endpoints).length === 0 ||
      knownEndpoints.some((entry) => canonicalJson(entry) === canonicalJson(endpoints))
    )
      return knownEndpoints;
    const regionEndpoints = [...knownEndpoints.filter((entry) => entry.region === region), endpoints].slice(
      -maxEndpointsPerRegion,
    );
    return [...knownEndpoints.filter((entry) => entry.region !== region), ...regionEndpoints];
  }, previous);

/** Whether ElastiCache has reported all of a parameter's hosts and its port for the Region that it points to. */
export const isReported = (parameter: PublishedEndpoint, reported: readonly ReportedEndpoints[] = []): boolean =>
  reported.some(
    (entry) =>
      entry.region === parameter.primaryRegion &&
      matchesEndpoints(parameter, { ...entry, cluster: entry.configuration !== undefined }, parameter.tls),
  );

/** The opposite of `isReported`, except that it is false until something has been reported for that Region. */
export const hasOtherEndpoints = (parameter: PublishedEndpoint, reported: readonly ReportedEndpoints[] = []): boolean =>
  reported.some(({ region }) => region === parameter.primaryRegion) && !isReported(parameter, reported);

const toReportedEndpoints = (
  region: Region,
  { configuration, primary, reader, port }: MemberView,
): ReportedEndpoints => ({
  region,
  port,
  ...(configuration && { configuration }),
  ...(primary && { primary }),
  ...(reader && { reader }),
});
