import { names } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { parsePublished } from '../published-parameter.ts';

/** The number of earlier versions to read. A cache rarely moves, and each cutover creates one version. */
const maxVersions = 5;

/** Returns the values that a Region's parameter had before its current value, as far as they can be read. */
export const readParameterHistory = async (
  { parameters }: Pick<Ports, 'parameters'>,
  region: Region,
  datastore: string,
): Promise<PublishedEndpoint[]> => {
  const name = names.endpointParameter(datastore);
  const latestVersion = valueOrUndefined(await parameters.read(region, name))?.version ?? 0;
  const versions = Array.from({ length: maxVersions }, (_, index) => latestVersion - 1 - index).filter(
    (version) => version > 0,
  );
  const results = await Promise.all(versions.map((version) => parameters.read(region, `${name}:${version}`)));
  return results.flatMap((result) => valueOrUndefined(parsePublished(result, datastore)) ?? []);
};
