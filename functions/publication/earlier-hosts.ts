import { names } from '../contract/names.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { hostsOf, readRecord } from '../domain/published-record.ts';
import { valueIfAnswered } from '../domain/readings.ts';
import type { Ports } from '../ports.ts';

/** How many earlier versions are read. A cache moves seldom, and each move makes one version. */
const mostVersions = 5;

/**
 * The hosts to which this Region's parameter led before, from the versions that Parameter Store keeps. A DNS record
 * that did not follow a move still names one of these hosts, and is recognised as ours by that, whatever the other
 * Region publishes now.
 */
export const earlierHosts = async (
  { parameters }: Pick<Ports, 'parameters'>,
  here: Region,
  datastore: string,
): Promise<string[]> => (await earlierRecords({ parameters }, here, datastore)).flatMap(hostsOf);

/** The records that a Region's parameter held before its present value, as far as they can be read. */
export const earlierRecords = async (
  { parameters }: Pick<Ports, 'parameters'>,
  region: Region,
  datastore: string,
): Promise<PublishedEndpoint[]> => {
  const name = names.endpointParameter(datastore);
  const last = valueIfAnswered(await parameters.read(region, name))?.version ?? 0;
  const versions = Array.from({ length: mostVersions }, (_, index) => last - 1 - index).filter(
    (version) => version > 0,
  );
  const looks = await Promise.all(versions.map((version) => parameters.read(region, `${name}:${version}`)));
  return looks.flatMap((look) => valueIfAnswered(readRecord(look, datastore)) ?? []);
};
