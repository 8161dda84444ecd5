import { type Cluster, getSpareId } from '../../contract/backup-clusters.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { compareEpochs } from '../../shared/epoch.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import { samePublished } from '../../state/published-parameter.ts';
import { isUsable } from '../catalog.ts';
import { isSameCluster } from '../clusters.ts';
import { buildLocalParameter } from '../parameter/local-parameter.ts';
import type { EvaluatedParameter, SuspectParameter } from '../parameter/trust.ts';
import { findTrustedParameter, isAbsent, isContradicted, isOriginal } from '../parameter/trust.ts';
import type { UnconfirmedParameter } from './cache-pages.ts';
import type { CacheObservation } from './observation.ts';

/** The plan for this Region's parameter in one pass. */
export interface ParameterPlan {
  /** The parameter's value after the pass. */
  readonly parameter?: PublishedEndpoint | undefined;
  /** The same value, if the pass has confirmed it. */
  readonly confirmed?: PublishedEndpoint | undefined;
  /**
   * Set if the parameter must be written. `isLeft` means that clients are leaving this Region's cluster, which is
   * paged.
   */
  readonly write?: { readonly parameter: PublishedEndpoint; readonly isLeft: boolean };
  /** The confirmed value, if the journal does not have it. */
  readonly note?: PublishedEndpoint;
  /**
   * The cluster in the journal, if `note` points to a different cluster in this Region. No run has reported that
   * cutover.
   */
  readonly arrivedFrom?: Cluster;
  /** A parameter that is neither confirmed nor repaired. */
  readonly unconfirmed?: Pick<UnconfirmedParameter, 'doubted' | 'believed'>;
  /** The reason that this Region does not publish its own cluster's endpoint after losing its parameter. */
  readonly unpublished?: string;
}

/** Sets the parameter to the confirmed value with the highest epoch or, failing that, to the value that it lost. */
export const planParameter = (seen: CacheObservation): ParameterPlan => {
  const { here, cache, stored, lost, noted, judged, traced } = seen;
  const { member: cluster, isGuess } = seen.own;
  if (traced?.doubt !== undefined) return { unpublished: traced.doubt };
  if (isGuess && judged.length === 0) return { unpublished: `they may be using ${getSpareId(cache, here)}` };
  const own = valueIfAnswered(stored.get(here));
  const confirmed = parameterToPublish(seen);
  const parameter = confirmed ?? lost ?? own;
  const doubted = findSuspectParameter(judged, { here, confirmed });
  const believed = findTrustedParameter(judged)?.parameter;
  // The cutover page ends the outage, so it requires a responsive Region.
  const isLeft =
    (own ?? lost)?.primaryRegion === here &&
    confirmed !== undefined &&
    confirmed.primaryRegion !== here &&
    !isAbsent(cluster) &&
    valueIfAnswered(cluster)?.status !== 'deleting';
  return {
    parameter,
    confirmed,
    ...(parameter && differs(own, parameter) && { write: { parameter, isLeft } }),
    // A record that cannot be read may have the higher epoch, so it is left unchanged.
    ...(confirmed && noted.outcome === 'answered' && differs(noted.value, confirmed) && { note: confirmed }),
    ...(confirmed?.primaryRegion === here && detectArrival(confirmed, seen)),
    ...(doubted && { unconfirmed: { doubted, believed: believed && getPublishedCluster(cache, believed) } }),
  };
};

/**
 * Whether this Region assumes that its own cluster is the active one. The plan then needs any evidence of a cutover.
 */
export const claimsOwnCluster = (seen: CacheObservation): boolean =>
  (parameterToPublish(seen) ?? seen.lost)?.primaryRegion === seen.here;

const detectArrival = (
  confirmed: PublishedEndpoint,
  { cache, noted }: CacheObservation,
): Pick<ParameterPlan, 'arrivedFrom'> => {
  const last = valueIfAnswered(noted);
  const from = last && getPublishedCluster(cache, last);
  return from && !isSameCluster(from, getPublishedCluster(cache, confirmed)) ? { arrivedFrom: from } : {};
};

const differs = (old: PublishedEndpoint | undefined, value: PublishedEndpoint): boolean =>
  !(old && samePublished(old, value));

/**
 * Returns the value that this Region should publish, or undefined if it must not publish anything. The value is the
 * trusted parameter, if that is confirmed. A value that points to this Region's cluster gets the cluster's current
 * endpoints and an epoch higher than any edited value. If no Region has a parameter, the home Region publishes first.
 */
const parameterToPublish = (seen: CacheObservation): PublishedEndpoint | undefined => {
  const { here, cache, judged, noted, traced, removedSpare, now } = seen;
  const { id, member: cluster, isGuess } = seen.own;
  const member = valueIfAnswered(cluster);
  const believed = findTrustedParameter(judged);
  const own = judged.find(({ region }) => region === here);
  const current = believed ?? own;
  // The other Region may have restored the cache, so a refuted value is overruled only if it is a copy or did not
  // replace a cutover.
  const isContested = judged
    .filter((each) => each.parameter.primaryRegion !== here && isAbove(each, current?.parameter))
    .some((each) => each.verdict !== 'refuted' || (isOriginal(each) && mayHideMove(each.replaced, current)));
  // Repairing a wrong value must not move clients.
  const wasElsewhere = !believed && own !== undefined && (valueIfAnswered(noted)?.primaryRegion ?? here) !== here;
  // A gap in the journal or the configuration must not move clients either.
  const mayUseSpare = isGuess || removedSpare !== undefined;
  const isLocal =
    !isContested &&
    !wasElsewhere &&
    !mayUseSpare &&
    (current?.parameter.primaryRegion ?? (judged.length === 0 && cache.home)) === here;
  // A Global Datastore member is published as part of its datastore. Only its backups are handled here.
  if (isLocal && member && isUsable(member.status) && member.globalReplicationGroupId === undefined)
    return buildLocalParameter(seen, { id, member, now, floor: traced?.epoch, believed: believed?.parameter });
  return believed?.verdict === 'confirmed' && !(own && isAbove(own, believed.parameter))
    ? believed.parameter
    : undefined;
};

/**
 * Returns a parameter that must be reported: a wrong one that remains in this Region, or a higher one that was not
 * copied.
 */
const findSuspectParameter = (
  judged: readonly EvaluatedParameter[],
  { here, confirmed }: { readonly here: Region; readonly confirmed: PublishedEndpoint | undefined },
): SuspectParameter | undefined => {
  const own = judged.find(({ region }) => region === here);
  return judged
    .filter((each): each is SuspectParameter => each.verdict !== 'confirmed')
    .find((each) => (each === own ? isContradicted(each) && !confirmed : isAbove(each, confirmed ?? own?.parameter)));
};

const mayHideMove = (replaced: PublishedEndpoint | undefined, current: EvaluatedParameter | undefined): boolean =>
  !replaced || !current || compareEpochs(replaced.epoch, current.parameter.epoch) > 0;

const isAbove = ({ parameter }: EvaluatedParameter, other: PublishedEndpoint | undefined): boolean =>
  other === undefined || compareEpochs(parameter.epoch, other.epoch) > 0;
