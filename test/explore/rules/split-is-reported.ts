import { incidentsOf } from '../pager.ts';
import {
  type Finding,
  faultsBetween,
  formatStoryTime,
  MINUTE_MS,
  type Story,
  snapshotEveryMs,
  snapshotsBetween,
} from '../story.ts';

/** Each story covers one cache. This marks the snapshots in which no Region's service has a path to every cache. */
export const withSplits = (stories: readonly Story[]): readonly Story[] => {
  const toInterval = (at: number): number => Math.round(at / snapshotEveryMs);
  const simultaneous = Map.groupBy(
    stories.flatMap(({ looks }) => looks),
    ({ at }) => toInterval(at),
  );
  const lacksPath = (region: string, at: number): boolean =>
    (simultaneous.get(toInterval(at)) ?? [])
      .flatMap(({ services = [] }) => services)
      .some((service) => service.region === region && service.lacksPath);
  return stories.map((story) => ({
    ...story,
    looks: story.looks.map((look) => ({
      ...look,
      isSplit: story.regions.every((region) => lacksPath(region, look.at)),
    })),
  }));
};

/** The paging delay, and two passes of `Restart`. */
const WITHIN_MS = 20 * MINUTE_MS;

/** If a service's caches stay in different Regions without a path, and no fault is active, an incident is open. */
export const splitIsReported = (stories: readonly Story[]): readonly Finding[] => {
  const [story] = stories;
  if (!story) return [];
  const incidents = stories.flatMap((each) => incidentsOf(each)).filter(({ key }) => key.endsWith('CachesSplit'));
  const missed = story.looks.find(
    ({ at, isSplit }) =>
      isSplit &&
      at - WITHIN_MS >= story.beganAt &&
      !incidents.some((incident) => incident.at <= at && incident.resolvedAt > at) &&
      faultsBetween(story, at - WITHIN_MS, at).length === 0 &&
      snapshotsBetween(story, at - WITHIN_MS, at).every((look) => look.isSplit),
  );
  return missed
    ? [
        {
          kind: 'split caches open no incident',
          at: missed.at,
          text: `none is open at ${formatStoryTime(story, missed.at)}`,
        },
      ]
    : [];
};
