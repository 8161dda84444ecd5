import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import type { MemberView } from '../views.ts';
import type { Observation } from './observation.ts';
import {
  findHighestEpochValue,
  getLocalParameter,
  isSamePublishedValue,
  listEndpointHosts,
  markRefuted,
} from './published-parameter.ts';
import { hasOtherEndpoints, isReported } from './reported-endpoints.ts';
import { findLocalMember, isStandalone } from './roles.ts';

/**
 * Determines which of a datastore's endpoint parameters have been edited. A value that ElastiCache contradicts is
 * treated as invalid, so no decision uses its host, Region or `separated`. Only its epoch still counts: clients keep
 * the highest epoch that they have seen, so the next publication must outrank it. Everything here is pure.
 */

/** The data that was read to validate the parameters that point to a Region. */
export interface ValidationSources {
  /** The members as ElastiCache has just described them. Their endpoints are in `reported`. */
  readonly members: ReadonlyMap<Region, MemberView>;
  /** The earlier versions of the local parameter in each Region from `listSuspectSeparations`. */
  readonly earlierVersions?: ReadonlyMap<Region, readonly PublishedEndpoint[]>;
}

/** Marks the parameters that the sources contradict. */
export const markRefutedParameters = (observation: Observation, sources: ValidationSources): Observation => ({
  ...observation,
  published: new Map(
    [...observation.published].map(([region, result]) => {
      const parameter = valueOrUndefined(result);
      return [
        region,
        parameter && isContradictedBySources(observation, parameter, sources) ? markRefuted(parameter) : result,
      ];
    }),
  ),
});

/** Lists the Regions that a suspect value marks as separated, and whose own parameter can be read. */
export const listSuspectSeparations = (observation: Observation): readonly Region[] => {
  const values = [...observation.published.values()].flatMap((result) => valueOrUndefined(result) ?? []);
  const suspects = values.filter((value) => value.separated && isSuspect(observation, value));
  return [...observation.published].flatMap(([region, { outcome }]) =>
    outcome === 'answered' && suspects.some(({ primaryRegion }) => primaryRegion === region) ? region : [],
  );
};

/**
 * Whether a parameter contains different endpoints from those that ElastiCache has reported for its Region, or has lost
 * its TLS. Such a value is never passed on. However, it is not refuted while that Region is not responding, because the
 * endpoints may have changed.
 */
export const isSuspect = (observation: Observation, parameter: PublishedEndpoint): boolean =>
  hasOtherEndpoints(parameter, observation.reported) ||
  hasLostTls(observation, parameter) ||
  (pointsToNonMember(observation, parameter) && !isReported(parameter, observation.reported));

/** Returns the value with the highest epoch among those that are not suspect. */
export const getHighestTrustedParameter = (observation: Observation): PublishedEndpoint | undefined =>
  findHighestEpochValue(
    [...observation.published.values()]
      .map(valueOrUndefined)
      .filter((value) => value && !isSuspect(observation, value)),
  );

/** Returns `hasPublishedTls` after this observation. Turning TLS off in the configuration resets it. */
export const trackPublishedTls = (observation: Observation, previous: boolean | undefined): boolean =>
  observation.datastore.access.tls && (previous === true || getLocalParameter(observation)?.tls === true);

/**
 * Applies only to the local value, because the functions never write a value without TLS while their configuration
 * requires it. Another Region may already be deployed with TLS turned off.
 */
const hasLostTls = (observation: Observation, parameter: PublishedEndpoint): boolean => {
  if (!observation.hasPublishedTls || parameter.tls) return false;
  const local = getLocalParameter(observation);
  return local !== undefined && isSamePublishedValue(local, parameter);
};

const isContradictedBySources = (
  observation: Observation,
  parameter: PublishedEndpoint,
  sources: ValidationSources,
): boolean => {
  const member = sources.members.get(parameter.primaryRegion);
  // A published separation is kept regardless of the hosts. Without it, the old primary would republish its endpoint.
  if (parameter.separated && member && isStandalone(member))
    return isSuspect(observation, parameter) && wasNeverSeparated(observation, parameter.primaryRegion, sources);
  const isDescribed = listEndpointHosts(member).length > 0 || pointsToNonMember(observation, parameter);
  return (isDescribed && isSuspect(observation, parameter)) || isContradictedByOrigin(observation, parameter);
};

/**
 * Whether a Region's own parameter shows that no separation was published. An operator may have separated its cluster
 * manually.
 */
const wasNeverSeparated = (
  { published, reported }: Observation,
  region: Region,
  { earlierVersions }: ValidationSources,
): boolean => {
  const versions = [valueOrUndefined(published.get(region)) ?? [], earlierVersions?.get(region) ?? []].flat();
  const confirmedVersions = versions.filter((value) => isReported(value, reported));
  return confirmedVersions.length > 0 && !confirmedVersions.some(({ separated }) => separated);
};

/**
 * Whether a parameter claims a promotion or separation that both the Region's own parameter and its API contradict. The
 * API alone proves nothing, because it may be lagging. Neither does the parameter alone, because it may be the one that
 * was edited.
 */
const isContradictedByOrigin = (
  { published, groups, datastore }: Observation,
  parameter: PublishedEndpoint,
): boolean => {
  const { primaryRegion: target, epoch, separated } = parameter;
  const original = valueOrUndefined(published.get(target));
  if (!original || original.separated) return false;
  const comparison = compareEpochs(epoch, original.epoch);
  const role = findLocalMember(valueOrUndefined(groups.get(target)), { localRegion: target, datastore })?.role;
  return separated ? comparison >= 0 && role !== undefined : comparison > 0 && role === 'SECONDARY';
};

/**
 * The configuration alone cannot show that a Region is not a member, because another Region may be deployed with an
 * additional member.
 */
const pointsToNonMember = (
  { localRegion, groups, datastore }: Observation,
  { primaryRegion: target }: PublishedEndpoint,
): boolean =>
  !(target in datastore.replicationGroups) &&
  valueOrUndefined(groups.get(localRegion))?.members.every(({ region }) => region !== target) === true;
