import type { WithClusters } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import { hasForeignHost } from '../../publication/edits.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../../shared/epoch.ts';
import { isNoSuchCluster } from '../../shared/errors.ts';
import { parseClusterIdFromHost } from '../../shared/host.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import {
  findHighestEpochValue,
  getTargetHost,
  isSamePublishedValue,
  lacksRequiredTls,
  matchesEndpoints,
} from '../../state/published-parameter.ts';
import type { CallResult, MemberView } from '../../views.ts';
import { isSameCluster } from '../clusters.ts';

/** One Region's parameter value. Users can write to it, so it is trusted only as far as other sources confirm it. */
export interface RegionParameter {
  readonly region: Region;
  readonly parameter: PublishedEndpoint;
}

/** `reason` completes a sentence about the parameter. */
export type ParameterVerdict =
  /** The value may be copied. */
  | { readonly verdict: 'confirmed' }
  /** A source is not responding. The value is trusted but not copied. */
  | { readonly verdict: 'unknown'; readonly reason: string }
  /**
   * The target Region did not publish this value. The cluster may still be real, because that Region's parameter may
   * have been overwritten.
   */
  | { readonly verdict: 'disowned'; readonly reason: string }
  /**
   * ElastiCache or the configuration contradicts it. `replaced` is the last valid value, if this one is certainly an
   * edit.
   */
  | { readonly verdict: 'refuted'; readonly reason: string; readonly replaced?: PublishedEndpoint };

export type EvaluatedParameter = RegionParameter & ParameterVerdict;
export type SuspectParameter = Extract<EvaluatedParameter, { readonly reason: string }>;
type ContradictedParameter = Extract<EvaluatedParameter, { readonly verdict: 'disowned' | 'refuted' }>;

/** The sources in the Region that a parameter points to. */
interface Sources {
  readonly cache: Pick<BackedUpCache, 'access'> & WithClusters;
  readonly published: ReadonlyMap<Region, PublishedResult>;
  /** The earlier versions of that Region's parameter. */
  readonly earlierVersions: readonly PublishedEndpoint[];
  /** The last value that the evaluating Region confirmed. */
  readonly recorded?: PublishedEndpoint | undefined;
  /** The cluster that the parameter points to. Undefined if ElastiCache was not queried. */
  readonly member: CallResult<MemberView> | undefined;
}

/**
 * A parameter is confirmed if the Region that it points to published it and ElastiCache in that Region reports its
 * endpoints (N15, N23). A Region whose parameter was deleted or corrupted cannot contradict a copy. Pure.
 */
export const evaluateCacheParameter = (parameter: PublishedEndpoint, sources: Sources): ParameterVerdict => {
  const { cache, published, earlierVersions } = sources;
  const targetRegion = parameter.primaryRegion;
  if (cache.replicationGroups[targetRegion] === undefined)
    return refuted(`the configuration has no cluster in ${targetRegion}`);
  const remote = published.get(targetRegion);
  const original = valueOrUndefined(remote);
  const verdict = evaluateEndpoints(parameter, sources);
  const wasNeverPublished =
    original !== undefined && ![original, ...earlierVersions].some((entry) => isSamePublishedValue(entry, parameter));
  if (wasNeverPublished && verdict.verdict !== 'refuted')
    return { verdict: 'disowned', reason: `${targetRegion} did not publish that value` };
  const replaced =
    isForeignEndpoint(parameter) && findHighestEpochValue(earlierVersions.filter((entry) => !isForeignEndpoint(entry)));
  if (verdict.verdict === 'refuted' && replaced) return { ...verdict, replaced };
  if (verdict.verdict !== 'confirmed' || !remote || remote.outcome === 'answered' || 'garbled' in remote)
    return verdict;
  return unknown(`the parameter in ${targetRegion} cannot be read: ${remote.detail}`);
};

/**
 * Whether a restore could never have published this host. Any other host may belong to a deleted cluster or to another
 * configuration.
 */
export const isForeignEndpoint = (parameter: PublishedEndpoint): boolean =>
  parseClusterIdFromHost(getTargetHost(parameter)) === undefined;

const evaluateEndpoints = (
  parameter: PublishedEndpoint,
  { cache, published, recorded: lastPublished, member }: Sources,
): ParameterVerdict => {
  const targetRegion = parameter.primaryRegion;
  const { id } = getPublishedCluster(cache, parameter);
  const isCutover = lastPublished !== undefined && lastPublished.primaryRegion !== targetRegion;
  // A Region may be unresponsive for hours, and a false cutover would disqualify the active cluster's backups for that
  // whole time.
  if (isCutover && member?.outcome !== 'answered' && hasForeignHost(parameter, getTargetHost(lastPublished)))
    return refuted('a restore never publishes a host outside ElastiCache');
  if (!member) return unknown(`${targetRegion} is not responding`);
  if (isClusterAbsent(member)) {
    // If every Region agrees, clients were moved there before the cluster was deleted. An operator decides what to do
    // next.
    const allRegionsAgree = [...published.values()]
      .map(valueOrUndefined)
      .every((entry) => !entry || isSamePublishedValue(entry, parameter));
    // An unreadable Region does not count as agreeing. Without the journal, only the host can reveal an edit.
    const isNewCluster =
      (lastPublished
        ? !isSameCluster(getPublishedCluster(cache, lastPublished), { region: targetRegion, id })
        : isForeignEndpoint(parameter)) && [...published.values()].some(({ outcome }) => outcome !== 'answered');
    return (allRegionsAgree && !isNewCluster ? unknown : refuted)(`there is no cluster ${id} in ${targetRegion}`);
  }
  if (member.outcome !== 'answered') return unknown(`${id} in ${targetRegion} cannot be read: ${member.detail}`);
  if (lacksRequiredTls(parameter, cache.access)) return refuted('it disables TLS, which the configuration requires');
  // When TLS is enabled, the Regions are deployed one at a time, so a parameter may specify TLS before the local
  // configuration does.
  return matchesEndpoints(parameter, member.value, parameter.tls)
    ? { verdict: 'confirmed' }
    : refuted(`ElastiCache reports different endpoints for ${id}`);
};

/** Whether ElastiCache reported that the cluster does not exist. */
export const isClusterAbsent = (member: CallResult<MemberView>): boolean =>
  member.outcome === 'refused' && isNoSuchCluster(member.code);

const refuted = (reason: string): ParameterVerdict => ({ verdict: 'refuted', reason });
const unknown = (reason: string): ParameterVerdict => ({ verdict: 'unknown', reason });

/** Whether a parameter is stored in the Region that it points to. Otherwise it is a copy. */
export const isOriginal = ({ region, parameter }: RegionParameter): boolean => region === parameter.primaryRegion;

/** Sorts the highest epoch first. Within an epoch, the original comes before its copy. */
const highestFirst = (a: RegionParameter, b: RegionParameter): number =>
  compareEpochs(b.parameter.epoch, a.parameter.epoch) || Number(isOriginal(b)) - Number(isOriginal(a));

/** Whether a source that responded contradicts a parameter. */
export const isContradicted = (evaluation: EvaluatedParameter): evaluation is ContradictedParameter =>
  evaluation.verdict === 'disowned' || evaluation.verdict === 'refuted';

/**
 * Returns the parameter that determines which cluster clients should use: the uncontradicted parameter with the highest
 * epoch.
 */
export const findTrustedParameter = (evaluations: readonly EvaluatedParameter[]): EvaluatedParameter | undefined =>
  evaluations.toSorted(highestFirst).find((entry) => !isContradicted(entry));

/**
 * Returns a contradicted parameter that a higher epoch has not superseded. Clients that read it are still using its
 * endpoint.
 */
export const findStaleParameter = (evaluations: readonly EvaluatedParameter[]): SuspectParameter | undefined => {
  const trustedParameter = findTrustedParameter(evaluations);
  return evaluations
    .filter(isContradicted)
    .find(
      ({ parameter }) => !trustedParameter || compareEpochs(parameter.epoch, trustedParameter.parameter.epoch) >= 0,
    );
};

/** Describes a suspect parameter in one sentence, without a leading capital or a full stop. */
export const describeSuspectParameter = ({ region, parameter, reason }: SuspectParameter): string =>
  `the parameter in ${region} points to ${getTargetHost(parameter)} (epoch ${formatEpoch(parameter.epoch)}), but ${reason}`;
