import type { Datastore } from '../../contract/config.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { Observation, PublishedResult } from '../observation.ts';
import { parsePublished } from '../published-parameter.ts';
import { readByRegion } from './by-region.ts';

/** Reads the endpoint that one Region publishes. */
export const readRegionParameter = async (
  { parameters }: Pick<Ports, 'parameters'>,
  { region, name }: { region: Region; name: string },
): Promise<PublishedResult> => parsePublished(await parameters.read(region, names.endpointParameter(name)), name);

/**
 * Reads the parameter in every member Region concurrently. An unreachable Region costs no more than its timeout.
 * `localRead` is the read of the local parameter, if the caller has already started it.
 */
export const readPublished = async (
  ports: Pick<Ports, 'parameters'>,
  context: { localRegion: Region; name: string; datastore: Pick<Datastore, 'replicationGroups'> },
  localRead: Promise<PublishedResult> = readRegionParameter(ports, { region: context.localRegion, name: context.name }),
): Promise<Map<Region, PublishedResult>> => {
  const { localRegion, name, datastore } = context;
  const regions = Object.keys(datastore.replicationGroups);
  const read = (region: Region) => (region === localRegion ? localRead : readRegionParameter(ports, { region, name }));
  return readByRegion(regions, read);
};

/**
 * Reads the clusters in other Regions that any parameter marks as separated. Each is read in its own Region, because
 * only that Region can confirm that the cluster is standalone. If no parameter marks a separation, nothing is read.
 */
export const readSeparatedMembers = async (
  { topology }: Pick<Ports, 'topology'>,
  {
    localRegion,
    datastore: { replicationGroups },
    published,
  }: Pick<Observation, 'localRegion' | 'datastore' | 'published'>,
): Promise<Observation['separatedMembers']> => {
  const separations = [...published.values()].map(valueOrUndefined).filter((parameter) => parameter?.separated);
  const regions = Object.keys(replicationGroups).filter(
    (region) => region !== localRegion && separations.some((parameter) => parameter?.primaryRegion === region),
  );
  const read = (region: Region) => topology.readMember(region, getReplicationGroupId({ replicationGroups }, region));
  return readByRegion(regions, read);
};
