import type { Region } from '../../contract/region.ts';

/** Reads from all of these Regions concurrently. */
export const readByRegion = async <T>(
  regions: readonly Region[],
  read: (region: Region) => Promise<T>,
): Promise<Map<Region, T>> =>
  new Map(await Promise.all(regions.map(async (region) => [region, await read(region)] as const)));
