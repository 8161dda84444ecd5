import type { Datastore } from '../contract/config.ts';
import type { Region } from '../contract/region.ts';
import { type Observation, valueIfAnswered } from '../domain/readings.ts';
import type { Ports } from '../ports.ts';

interface Subject {
  readonly here: Region;
  readonly datastore: Datastore;
  readonly published: Observation['published'];
}

/**
 * Reads the clusters of other Regions that any published record calls separated. Each is read in its own Region,
 * because only that Region can confirm that the cluster stands alone. Without such a record, nothing is read.
 */
export const readSeparated = async (
  { topology }: Pick<Ports, 'topology'>,
  { here, datastore: { replicationGroups }, published }: Subject,
): Promise<Observation['separatedMembers']> => {
  const named = [...published.values()].map((look) => valueIfAnswered(look)).filter((record) => record?.separated);
  const regions = Object.keys(replicationGroups).filter(
    (region) => region !== here && named.some((record) => record?.primaryRegion === region),
  );
  const read = (region: Region) => topology.readMember(region, replicationGroups[region] ?? '');
  return new Map(await Promise.all(regions.map(async (region) => [region, await read(region)] as const)));
};
