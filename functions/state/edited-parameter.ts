import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { MemberView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import type { Observation } from './observation.ts';
import { highestOf, hostsOf, refuted } from './published-parameter.ts';
import { hasOtherEndpoints, isReported } from './reported-endpoints.ts';
import { isStandalone, memberIn } from './roles.ts';

/**
 * Which endpoint parameters of a datastore somebody has edited. A value that ElastiCache refutes counts as garbled, so no
 * decision reads its host, its Region or its `separated`. Only its epoch still counts: clients keep the highest one that
 * they have seen, so the next publication must outrank it. All of this file is pure.
 */

/** What was read to judge the parameters that name a Region. */
export interface Sources {
  /** The members as ElastiCache has just described them. `reported` has their endpoints. */
  readonly members: ReadonlyMap<Region, MemberView>;
  /** The earlier versions of the own parameter of each Region in `suspectSeparations`. */
  readonly earlier?: ReadonlyMap<Region, readonly PublishedEndpoint[]>;
}

/** Marks the parameters that the sources contradict. */
export const withRefuted = (observation: Observation, sources: Sources): Observation => ({
  ...observation,
  published: new Map(
    [...observation.published].map(([region, result]) => {
      const parameter = valueIfAnswered(result);
      return [region, parameter && contradicts(observation, parameter, sources) ? refuted(parameter) : result];
    }),
  ),
});

/** The Regions that a suspect value calls separated, and whose own parameter can be read. */
export const suspectSeparations = (observation: Observation): readonly Region[] => {
  const values = [...observation.published.values()].flatMap((result) => valueIfAnswered(result) ?? []);
  const named = values.filter((each) => each.separated && isSuspect(observation, each));
  return [...observation.published].flatMap(([region, { outcome }]) =>
    outcome === 'answered' && named.some(({ primaryRegion }) => primaryRegion === region) ? region : [],
  );
};

/**
 * Whether a parameter names other endpoints than ElastiCache has reported for its Region. Such a value is never passed
 * on. But while that Region does not answer it is not refuted, because the endpoints may have changed.
 */
export const isSuspect = (observation: Observation, parameter: PublishedEndpoint): boolean =>
  hasOtherEndpoints(parameter, observation.reported) ||
  (namesNoMember(observation, parameter) && !isReported(parameter, observation.reported));

/** The value with the highest epoch among those that are not suspect. */
export const highestCredible = (observation: Observation): PublishedEndpoint | undefined =>
  highestOf(
    [...observation.published.values()].map(valueIfAnswered).filter((each) => each && !isSuspect(observation, each)),
  );

const contradicts = (observation: Observation, parameter: PublishedEndpoint, sources: Sources): boolean => {
  const member = sources.members.get(parameter.primaryRegion);
  // A published separation stays, whatever the hosts are. Without it, the old primary would publish itself again.
  if (parameter.separated && member && isStandalone(member))
    return isSuspect(observation, parameter) && wasNeverSeparated(observation, parameter.primaryRegion, sources);
  const isDescribed = hostsOf(member).length > 0 || namesNoMember(observation, parameter);
  return (isDescribed && isSuspect(observation, parameter)) || isDisowned(observation, parameter);
};

/** Whether a Region's own parameter shows that no separation was published. People may have separated its cluster by hand. */
const wasNeverSeparated = ({ published, reported }: Observation, region: Region, { earlier }: Sources): boolean => {
  const versions = [valueIfAnswered(published.get(region)) ?? [], earlier?.get(region) ?? []].flat();
  const real = versions.filter((each) => isReported(each, reported));
  return real.length > 0 && !real.some(({ separated }) => separated);
};

/**
 * Whether a parameter claims a promotion or a separation that both the named Region's own parameter and its API deny.
 * The API alone proves nothing, because it may lag. Neither does the parameter, because it may be the edited one.
 */
const isDisowned = ({ published, groups, datastore }: Observation, parameter: PublishedEndpoint): boolean => {
  const { primaryRegion: named, epoch, separated } = parameter;
  const original = valueIfAnswered(published.get(named));
  if (!original || original.separated) return false;
  const order = compareEpochs(epoch, original.epoch);
  const role = memberIn(valueIfAnswered(groups.get(named)), { here: named, datastore })?.role;
  return separated ? order >= 0 && role !== undefined : order > 0 && role === 'SECONDARY';
};

/** The configuration alone does not show that: another Region may be deployed with one member more. */
const namesNoMember = (
  { here, groups, datastore }: Observation,
  { primaryRegion: named }: PublishedEndpoint,
): boolean =>
  !(named in datastore.replicationGroups) &&
  valueIfAnswered(groups.get(here))?.members.every(({ region }) => region !== named) === true;
