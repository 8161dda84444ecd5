import type { WithClusters } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { CallResult, MemberView } from '../../ports.ts';
import { hasForeignHost } from '../../publication/edits.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../../shared/epoch.ts';
import { isNoSuchCluster } from '../../shared/errors.ts';
import { groupIdOf } from '../../shared/host.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { highestOf, namesEndpointsOf, samePublished, targetOf } from '../../state/published-parameter.ts';
import { isSame } from '../clusters.ts';

/** The value of one Region's parameter. People can write it, so it counts only as far as other sources agree. */
export interface Found {
  readonly region: Region;
  readonly parameter: PublishedEndpoint;
}

/** `why` continues a sentence about the parameter. */
export type Verdict =
  /** It may be copied. */
  | { readonly verdict: 'confirmed' }
  /** A source does not answer. It is believed, and not copied. */
  | { readonly verdict: 'unknown'; readonly why: string }
  /** Its Region did not publish it, but its cluster may be real: perhaps that Region's own parameter was replaced. */
  | { readonly verdict: 'disowned'; readonly why: string }
  /** ElastiCache or the configuration contradicts it. `replaced`: the last true value, if this one is certainly an edit. */
  | { readonly verdict: 'refuted'; readonly why: string; readonly replaced?: PublishedEndpoint };

export type Judged = Found & Verdict;
export type Doubted = Extract<Judged, { readonly why: string }>;
type Contradicted = Extract<Judged, { readonly verdict: 'disowned' | 'refuted' }>;

/** What the Region that a parameter names says itself. */
interface Sources {
  readonly cache: Pick<BackedUpCache, 'access'> & WithClusters;
  readonly published: ReadonlyMap<Region, PublishedResult>;
  /** The earlier versions of its parameter. */
  readonly earlier: readonly PublishedEndpoint[];
  /** The last value that the judging Region has confirmed. */
  readonly noted?: PublishedEndpoint | undefined;
  /** The cluster that the parameter names. Undefined if ElastiCache was not asked. */
  readonly member: CallResult<MemberView> | undefined;
}

/**
 * A parameter is confirmed if the Region that it names published it, and ElastiCache there reports its endpoints (N15,
 * N23). A Region whose parameter was deleted or garbled cannot deny a copy. Pure.
 */
export const judgeParameter = (parameter: PublishedEndpoint, sources: Sources): Verdict => {
  const { cache, published, earlier } = sources;
  const there = parameter.primaryRegion;
  if (cache.replicationGroups[there] === undefined) return refuted(`the configuration has no cluster in ${there}`);
  const theirs = published.get(there);
  const original = valueIfAnswered(theirs);
  const verdict = judgeEndpoints(parameter, sources);
  const isDisowned = original !== undefined && ![original, ...earlier].some((each) => samePublished(each, parameter));
  if (isDisowned && verdict.verdict !== 'refuted') return { verdict: 'disowned', why: `${there} did not publish that` };
  const replaced = isForeign(parameter) && highestOf(earlier.filter((each) => !isForeign(each)));
  if (verdict.verdict === 'refuted' && replaced) return { ...verdict, replaced };
  if (verdict.verdict !== 'confirmed' || !theirs || theirs.outcome === 'answered' || 'garbled' in theirs)
    return verdict;
  return unknown(`the parameter of ${there} cannot be read: ${theirs.detail}`);
};

/** No restore publishes such a host. Any other may be that of a deleted cluster, or of another configuration. */
export const isForeign = (parameter: PublishedEndpoint): boolean => groupIdOf(targetOf(parameter)) === undefined;

const judgeEndpoints = (parameter: PublishedEndpoint, { cache, published, noted, member }: Sources): Verdict => {
  const there = parameter.primaryRegion;
  const { id } = clusterNamedBy(cache, parameter);
  const isMove = noted !== undefined && noted.primaryRegion !== there;
  // A Region may not answer for hours. For that long, a false move would disqualify the backups of the cluster in use.
  if (isMove && member?.outcome !== 'answered' && hasForeignHost(parameter, targetOf(noted)))
    return refuted('no restore publishes a host outside ElastiCache');
  if (!member) return unknown(`${there} does not answer`);
  if (isAbsent(member)) {
    // If every Region agrees, clients were moved there before the cluster was deleted. People decide what follows.
    const isShared = [...published.values()]
      .map(valueIfAnswered)
      .every((each) => !each || samePublished(each, parameter));
    // A Region that cannot be read agrees with nothing. Without the journal, only the host can show an edit.
    const isNew =
      (noted ? !isSame(clusterNamedBy(cache, noted), { region: there, id }) : isForeign(parameter)) &&
      [...published.values()].some(({ outcome }) => outcome !== 'answered');
    return (isShared && !isNew ? unknown : refuted)(`there is no cluster ${id} in ${there}`);
  }
  if (member.outcome !== 'answered') return unknown(`${id} in ${there} cannot be read: ${member.detail}`);
  if (cache.access.tls && !parameter.tls) return refuted('it says no TLS, which the configuration asks for');
  // When TLS is turned on, the Regions are deployed one after the other. So a parameter may have it first.
  return namesEndpointsOf(parameter, member.value, parameter.tls)
    ? { verdict: 'confirmed' }
    : refuted(`ElastiCache reports other endpoints for ${id}`);
};

/** Whether ElastiCache said that there is no such cluster. */
export const isAbsent = (member: CallResult<MemberView>): boolean =>
  member.outcome === 'refused' && isNoSuchCluster(member.code);

const refuted = (why: string): Verdict => ({ verdict: 'refuted', why });
const unknown = (why: string): Verdict => ({ verdict: 'unknown', why });

/** Whether a parameter lies in the Region that it names. Otherwise it is a copy. */
export const isOriginal = ({ region, parameter }: Found): boolean => region === parameter.primaryRegion;

/** The highest epoch first. Within one epoch, the original comes before its copy. */
const highestFirst = (a: Found, b: Found): number =>
  compareEpochs(b.parameter.epoch, a.parameter.epoch) || Number(isOriginal(b)) - Number(isOriginal(a));

/** Whether a source that answered speaks against a parameter. */
export const isContradicted = (judged: Judged): judged is Contradicted =>
  judged.verdict === 'disowned' || judged.verdict === 'refuted';

/** The parameter that says which cluster clients shall use: the highest that nothing contradicts. */
export const believedOf = (judged: readonly Judged[]): Judged | undefined =>
  judged.toSorted(highestFirst).find((each) => !isContradicted(each));

/** A contradicted parameter that no higher one has replaced. Clients that read it follow it. */
export const misleadingOf = (judged: readonly Judged[]): Doubted | undefined => {
  const believed = believedOf(judged);
  return judged
    .filter(isContradicted)
    .find(({ parameter }) => !believed || compareEpochs(parameter.epoch, believed.parameter.epoch) >= 0);
};

/** One sentence for people, without a capital and a full stop. */
export const doubtOf = ({ region, parameter, why }: Doubted): string =>
  `the parameter in ${region} points to ${targetOf(parameter)} (epoch ${formatEpoch(parameter.epoch)}), but ${why}`;
