import type { Datastore } from './config.ts';
import type { Region } from './region.ts';

/**
 * How many datastores and caches together are certain to fit in one compact stack. Synthesis decides about any other
 * configuration. test/infra/limits.world.test.ts checks both numbers, and docs/deployments.md lists them.
 */
export const guaranteedCapacity = { usualNames: 25, longestNames: 12 } as const;

/** A larger configuration is rejected without a synthesis, which would take minutes for hundreds of caches. */
export const maxCachesPerRegion = 100;

/** What to say about the capacity if no synthesis has measured it. */
export const usualCapacity = `usually at least ${guaranteedCapacity.usualNames} with compact`;

export const splitGuide = 'docs/deployments.md#split-a-deployment';

/** Counts the datastores and caches in each of their Regions. Pure. */
export const countByRegion = (
  caches: readonly Pick<Datastore, 'replicationGroups'>[],
): readonly { readonly region: Region; readonly count: number }[] => {
  const members = caches.flatMap(({ replicationGroups }) => Object.keys(replicationGroups));
  return [...new Set(members)].map((region) => ({ region, count: members.filter((each) => each === region).length }));
};
