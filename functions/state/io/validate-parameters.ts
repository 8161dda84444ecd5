import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { ReconcileMemory } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { listSuspectSeparations, markRefutedParameters, trackPublishedTls } from '../edited-parameter.ts';
import type { Observation } from '../observation.ts';
import { hasOtherEndpoints, updateReportedEndpoints } from '../reported-endpoints.ts';
import { readByRegion } from './by-region.ts';
import { readParameterHistory } from './parameter-history.ts';

interface EndpointHistory {
  readonly stored: Pick<ReconcileMemory, 'reported' | 'hasPublishedTls'> | undefined;
  /** The caller stores the endpoints, so Regions whose endpoints are not known yet are also queried. */
  readonly storesEndpoints?: true;
}

/**
 * Adds the endpoints that ElastiCache has reported, and marks the parameters that it contradicts. Another Region is
 * only queried if a parameter contains different endpoints from those that it has reported. Changes nothing and never
 * throws.
 */
export const validateParameters = async (
  ports: Pick<Ports, 'parameters' | 'topology'>,
  observation: Observation,
  { stored, storesEndpoints }: EndpointHistory,
): Promise<Observation> => {
  const storedEndpoints = stored?.reported ?? [];
  const { localRegion, name, datastore, groups, published, member, separatedMembers = new Map() } = observation;
  const parameters = [...published.values()].flatMap((result) => valueOrUndefined(result) ?? []);
  const needsQuery = (region: Region): boolean =>
    parameters.some((entry) => entry.primaryRegion === region && hasOtherEndpoints(entry, storedEndpoints)) ||
    (storesEndpoints === true && !storedEndpoints.some((entry) => entry.region === region));
  // A Region that did not respond would cost a second timeout.
  const regionsToQuery = [...groups].flatMap(([region, { outcome }]) =>
    region !== localRegion && !separatedMembers.has(region) && outcome !== 'dark' && needsQuery(region) ? region : [],
  );
  const remoteMembers = await readByRegion(regionsToQuery, (region) =>
    ports.topology.readMember(region, getReplicationGroupId(datastore, region)),
  );
  const members = new Map(
    [[localRegion, member] as const, ...separatedMembers, ...remoteMembers].flatMap(([region, result]) =>
      result.outcome === 'answered' ? [[region, result.value] as const] : [],
    ),
  );
  const withEndpoints = {
    ...observation,
    reported: updateReportedEndpoints(storedEndpoints, members),
    hasPublishedTls: trackPublishedTls(observation, stored?.hasPublishedTls),
  };
  const history = await readByRegion(listSuspectSeparations(withEndpoints), (region) =>
    readParameterHistory(ports, region, name),
  );
  return markRefutedParameters(withEndpoints, { members, earlierVersions: history });
};
