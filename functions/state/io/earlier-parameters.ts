import { names } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { parsePublished } from '../published-parameter.ts';

/** How many earlier versions are read. A cache moves seldom, and each move makes one version. */
const maxVersions = 5;

/** The values that a Region's parameter held before its present one, as far as they can be read. */
export const earlierParameters = async (
  { parameters }: Pick<Ports, 'parameters'>,
  region: Region,
  datastore: string,
): Promise<PublishedEndpoint[]> => {
  const name = names.endpointParameter(datastore);
  const last = valueIfAnswered(await parameters.read(region, name))?.version ?? 0;
  const versions = Array.from({ length: maxVersions }, (_, index) => last - 1 - index).filter((version) => version > 0);
  const results = await Promise.all(versions.map((version) => parameters.read(region, `${name}:${version}`)));
  return results.flatMap((result) => valueIfAnswered(parsePublished(result, datastore)) ?? []);
};
