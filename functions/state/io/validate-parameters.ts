import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { ReportedEndpoints } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { markRefutedParameters, suspectSeparations } from '../edited-parameter.ts';
import type { Observation } from '../observation.ts';
import { hasOtherEndpoints, rememberEndpoints } from '../reported-endpoints.ts';
import { byRegion } from './by-region.ts';
import { earlierParameters } from './earlier-parameters.ts';

interface Memory {
  readonly remembered: readonly ReportedEndpoints[] | undefined;
  /** The caller stores the endpoints, so Regions whose endpoints are not known yet are also queried. */
  readonly remembers?: true;
}

/**
 * Adds the endpoints that ElastiCache has reported, and marks the parameters that it contradicts. Another Region is
 * only queried if a parameter contains different endpoints from those that it has reported. Changes nothing and never
 * throws.
 */
export const validateParameters = async (
  ports: Pick<Ports, 'parameters' | 'topology'>,
  observation: Observation,
  { remembered = [], remembers }: Memory,
): Promise<Observation> => {
  const { here, name, datastore, groups, published, member, separatedMembers = new Map() } = observation;
  const parameters = [...published.values()].flatMap((result) => valueIfAnswered(result) ?? []);
  const needsQuery = (region: Region): boolean =>
    parameters.some((each) => each.primaryRegion === region && hasOtherEndpoints(each, remembered)) ||
    (remembers === true && !remembered.some((each) => each.region === region));
  // A Region that did not respond would cost a second timeout.
  const regionsToQuery = [...groups].flatMap(([region, { outcome }]) =>
    region !== here && !separatedMembers.has(region) && outcome !== 'dark' && needsQuery(region) ? region : [],
  );
  const others = await byRegion(regionsToQuery, (region) =>
    ports.topology.readMember(region, getReplicationGroupId(datastore, region)),
  );
  const members = new Map(
    [[here, member] as const, ...separatedMembers, ...others].flatMap(([region, result]) =>
      result.outcome === 'answered' ? [[region, result.value] as const] : [],
    ),
  );
  const described = { ...observation, reported: rememberEndpoints(remembered, members) };
  const earlier = await byRegion(suspectSeparations(described), (region) => earlierParameters(ports, region, name));
  return markRefutedParameters(described, { members, earlier });
};
