import { partitionOf } from './aws-regions.ts';
import type { Datastore } from './config.ts';
import type { Surroundings } from './config-checks.ts';
import { listed, type Problem, shown } from './config-problem.ts';
import type { Region } from './region.ts';

/** A datastore with its name in the configuration. */
export type Named = readonly [string, Datastore];

interface Held {
  readonly whole: readonly Named[];
  /** The Regions of the backed-up caches. */
  readonly backedUp: readonly Region[];
  /** Whether the Regions of every cache are known. An error in a cache's settings may hide some of them. */
  readonly complete: boolean;
}

/** Finds the problems with a configuration's Regions. */
export const checkRegions = (surroundings: Surroundings, held: Held): readonly Problem[] => [
  ...checkHomes(surroundings, held),
  ...checkPartition([...deployedTo(surroundings), ...watchedIn(held.whole)]),
];

const checkHomes = (
  { regions = [], witness }: Surroundings,
  { whole, backedUp, complete }: Held,
): readonly Problem[] => {
  const held = new Set([...whole.flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups)), ...backedUp]);
  const idle = complete ? regions.filter((region) => !held.has(region)) : [];
  const twice = regions.filter((region, index) => regions.indexOf(region) !== index);
  const expected = 'each Region that has a datastore member, listed once';
  return [
    ...(idle.length > 0 ? [{ path: ['regions'], expected, got: `${listed(idle)}, which has none` }] : []),
    ...(twice.length > 0 ? [{ path: ['regions'], expected, got: `${listed(twice)} twice` }] : []),
    ...(witness !== undefined && (regions.includes(witness) || held.has(witness))
      ? [
          {
            path: ['witness'],
            expected: 'a Region without members, so that it can check them from outside',
            got: shown(witness),
          },
        ]
      : []),
  ];
};

interface Mention {
  readonly path: Problem['path'];
  readonly region: Region;
}

const deployedTo = ({ regions = [], witness }: Surroundings): readonly Mention[] => [
  ...regions.map((region, index) => ({ path: ['regions', index], region })),
  ...(witness === undefined ? [] : [{ path: ['witness'], region: witness }]),
];

const watchedIn = (whole: readonly Named[]): readonly Mention[] =>
  whole.flatMap(([name, { clientAlarms }]) =>
    clientAlarms.map(({ region }, index) => ({
      path: ['datastores', name, 'clientAlarms', index, 'region'],
      region,
    })),
  );

/**
 * Every Region must exist and be in the same partition as the first, because accounts and permissions do not span
 * partitions.
 */
const checkPartition = (mentions: readonly Mention[]): readonly Problem[] => {
  const [first] = mentions.filter(({ region }) => partitionOf(region) !== undefined);
  const home = first && partitionOf(first.region);
  return mentions.flatMap(({ path, region }) => {
    const partition = partitionOf(region);
    if (partition === undefined)
      return [{ path, expected: 'an AWS Region that this version supports, such as us-west-2', got: shown(region) }];
    if (partition === home) return [];
    return [{ path, expected: `a Region in the partition ${home}, like ${first?.region}`, got: shown(region) }];
  });
};

/** Returns the id of a cache's replication group in a Region, or an empty string if the cache is not in that Region. */
export const groupIdIn = (
  { replicationGroups }: { readonly replicationGroups: Readonly<Record<string, string>> },
  region: string,
): string => replicationGroups[region] ?? '';
