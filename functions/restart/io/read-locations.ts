import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { Region } from '../../contract/region.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { getRecordedLocations } from '../../paging/lead/split-warning.ts';
import type { Locations } from '../../placement/split-services.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { getHighestEpochParameter } from '../../state/published-parameter.ts';
import type { RestartPass, RestartPorts } from './pass.ts';

/** Reads the Region of each cache from the parameter with the highest epoch, and notes which Regions do not respond. */
export const readLocations = async (
  ports: Pick<RestartPorts, 'parameters'>,
  { config, localRegion }: RestartPass,
  { caches, record }: { readonly caches: readonly string[]; readonly record: RestartRecord },
): Promise<{ readonly locations: Locations; readonly unreachableRegions: readonly Region[] }> => {
  const recorded = getRecordedLocations(record);
  const reads = await Promise.all(
    listConfiguredCaches(config)
      .filter(([name]) => caches.includes(name))
      .map(async ([name, datastore]) => ({
        name,
        published: await readPublished(ports, { localRegion, name, datastore }),
      })),
  );
  return {
    locations: new Map(
      reads.flatMap(({ name, published }) => {
        const region = getHighestEpochParameter({ published })?.primaryRegion ?? recorded.get(name);
        return region === undefined ? [] : [[name, region] as const];
      }),
    ),
    unreachableRegions: config.regions.filter((region) =>
      reads.some(({ published }) => published.get(region)?.outcome === 'dark'),
    ),
  };
};
