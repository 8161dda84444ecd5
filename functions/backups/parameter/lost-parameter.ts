import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { compareEpochs } from '../../shared/epoch.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { findHighestEpochValue, isInvalidParameter, matchesEndpoints } from '../../state/published-parameter.ts';
import type { CallResult, MemberView } from '../../views.ts';
import type { LocalCache } from '../cache-entry.ts';
import { isSameCluster, isUsableStatus } from '../clusters.ts';
import type { LocalClusters } from './local-cluster.ts';
import { type EvaluatedParameter, isClusterAbsent } from './trust.ts';

/**
 * A parameter can be deleted, corrupted or overwritten with an older value. None of these moves clients, because each
 * Region records the last value that it confirmed and uses it in place of a lost one. Pure.
 */

/**
 * Whether a Region's parameter no longer contains the recorded epoch. An unreadable parameter may contain a higher one.
 */
export const isParameterLost = (localResult: PublishedResult | undefined, lastPublished: PublishedEndpoint): boolean =>
  localResult?.outcome === 'answered'
    ? !localResult.value || compareEpochs(localResult.value.epoch, lastPublished.epoch) < 0
    : isInvalidParameter(localResult);

/**
 * Whether a recorded value's endpoints are known to be gone, so that only its epoch still matters. `member` is its
 * cluster, if that was read. A Region can publish new endpoints for its own cluster.
 */
export const isObsolete = (
  lastPublished: PublishedEndpoint,
  { localRegion, cache, member }: Omit<LocalCache, 'name'> & { readonly member: CallResult<MemberView> | undefined },
): boolean => {
  if (!member) return cache.replicationGroups[lastPublished.primaryRegion] === undefined;
  if (member.outcome !== 'answered') return isClusterAbsent(member);
  const canRepublish = lastPublished.primaryRegion === localRegion && isUsableStatus(member.value.status);
  return !canRepublish && !matchesEndpoints(lastPublished, member.value, lastPublished.tls);
};

interface ParameterHistory extends Omit<LocalCache, 'name'> {
  /** The recorded value and the earlier versions of this Region's parameter. */
  readonly values: readonly PublishedEndpoint[];
  readonly clusters: LocalClusters;
}

/**
 * Returns the value that an invalid edit replaced, if it points to a cluster in this Region. The other Region may not
 * have copied that value yet, and its older value would send clients back to the previous cluster.
 */
export const findValueBeforeEdit = ({
  localRegion,
  cache,
  values,
  clusters,
}: ParameterHistory): EvaluatedParameter | undefined => {
  const matchesCluster = (value: PublishedEndpoint): boolean => {
    const member = valueOrUndefined(
      clusters.find((cluster) => isSameCluster(cluster, getPublishedCluster(cache, value)))?.member,
    );
    return member !== undefined && matchesEndpoints(value, member, cache.access.tls);
  };
  const parameter = findHighestEpochValue(
    values.filter((value) => value.primaryRegion !== localRegion || matchesCluster(value)),
  );
  return parameter?.primaryRegion === localRegion
    ? { region: localRegion, parameter, verdict: 'confirmed' }
    : undefined;
};

/** The evidence, apart from the parameters, that a cutover to the other Region leaves behind. */
export interface CutoverSignals {
  readonly remoteRegion: Region;
  /** A cluster in that Region, preferably one that exists. Undefined if ElastiCache was not queried. */
  readonly member: CallResult<MemberView> | undefined;
  readonly recorded: CallResult<PublishedEndpoint | undefined>;
  /**
   * That cluster's address. The journal has it once this Region's parameter has pointed to the cluster, even if
   * `recorded` was never stored.
   */
  readonly address: CallResult<string | undefined>;
  readonly recordEpoch: Epoch | undefined;
}

/**
 * For a Region that cannot find a parameter anywhere, returns the evidence that clients may have left its cluster.
 * Undefined if there is none, as in a first deployment.
 */
export const findCutoverEvidence = ({
  remoteRegion: otherRegion,
  member,
  recorded: lastPublished,
  address,
  recordEpoch,
}: CutoverSignals): string | undefined => {
  if (member && isClusterAbsent(member)) return undefined;
  const lastValue = valueOrUndefined(lastPublished);
  if (recordEpoch?.region === otherRegion && (!lastValue || compareEpochs(recordEpoch, lastValue.epoch) > 0))
    return `the DNS epoch record points to ${otherRegion}`;
  const journalEvidence = `the journal shows that clients have used ${otherRegion}`;
  if (lastValue) return lastValue.primaryRegion === otherRegion ? journalEvidence : undefined;
  if (lastPublished.outcome !== 'answered' || address.outcome !== 'answered') return 'the journal cannot be read';
  return address.value === undefined ? undefined : journalEvidence;
};
