import { getRegionPartition } from './aws-regions.ts';
import type { Datastore } from './config.ts';
import type { ConfigScope } from './config-checks.ts';
import { type ConfigProblem, formatConfigValue, listOrNone } from './config-problem.ts';
import type { Region } from './region.ts';

/** A datastore with its name in the configuration. */
export type NamedDatastore = readonly [string, Datastore];

interface ConfiguredCaches {
  readonly whole: readonly NamedDatastore[];
  /** The Regions of the backed-up caches. */
  readonly backedUp: readonly Region[];
  /** Whether the Regions of every cache are known. An error in a cache's settings may hide some of them. */
  readonly complete: boolean;
}

/** Finds the problems with a configuration's Regions. */
export const checkRegions = (scope: ConfigScope, caches: ConfiguredCaches): readonly ConfigProblem[] => [
  ...checkRegionList(scope, caches),
  ...checkPartition([...listDeploymentRegions(scope), ...listClientAlarmRegions(caches.whole)]),
];

const checkRegionList = (
  { regions = [], witness }: ConfigScope,
  { whole: datastores, backedUp, complete }: ConfiguredCaches,
): readonly ConfigProblem[] => {
  const inUse = new Set([
    ...datastores.flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups)),
    ...backedUp,
  ]);
  const unusedRegions = complete ? regions.filter((region) => !inUse.has(region)) : [];
  const duplicates = regions.filter((region, index) => regions.indexOf(region) !== index);
  const expected = 'each Region that has a datastore member, listed once';
  return [
    ...(unusedRegions.length > 0
      ? [{ path: ['regions'], expected, actual: `${listOrNone(unusedRegions)}, which has none` }]
      : []),
    ...(duplicates.length > 0 ? [{ path: ['regions'], expected, actual: `${listOrNone(duplicates)} twice` }] : []),
    ...(witness !== undefined && (regions.includes(witness) || inUse.has(witness))
      ? [
          {
            path: ['witness'],
            expected: 'a Region without members, so that it can check them from outside',
            actual: formatConfigValue(witness),
          },
        ]
      : []),
  ];
};

interface RegionReference {
  readonly path: ConfigProblem['path'];
  readonly region: Region;
}

const listDeploymentRegions = ({ regions = [], witness }: ConfigScope): readonly RegionReference[] => [
  ...regions.map((region, index) => ({ path: ['regions', index], region })),
  ...(witness === undefined ? [] : [{ path: ['witness'], region: witness }]),
];

const listClientAlarmRegions = (datastores: readonly NamedDatastore[]): readonly RegionReference[] =>
  datastores.flatMap(([name, { clientAlarms }]) =>
    clientAlarms.map(({ region }, index) => ({
      path: ['datastores', name, 'clientAlarms', index, 'region'],
      region,
    })),
  );

/**
 * Every Region must exist and be in the same partition as the first, because accounts and permissions do not span
 * partitions.
 */
const checkPartition = (references: readonly RegionReference[]): readonly ConfigProblem[] => {
  const [first] = references.filter(({ region }) => getRegionPartition(region) !== undefined);
  const firstPartition = first && getRegionPartition(first.region);
  return references.flatMap(({ path, region }) => {
    const partition = getRegionPartition(region);
    if (partition === undefined)
      return [
        {
          path,
          expected: 'an AWS Region that this version supports, such as us-west-2',
          actual: formatConfigValue(region),
        },
      ];
    if (partition === firstPartition) return [];
    return [
      {
        path,
        expected: `a Region in the partition ${firstPartition}, like ${first?.region}`,
        actual: formatConfigValue(region),
      },
    ];
  });
};

/** Returns the id of a cache's replication group in a Region, or an empty string if the cache is not in that Region. */
export const getReplicationGroupId = (
  { replicationGroups }: { readonly replicationGroups: Readonly<Record<string, string>> },
  region: string,
): string => replicationGroups[region] ?? '';
