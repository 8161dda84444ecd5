import type { Group, Observed, Verdict } from '../../contract/availability.ts';
import type { Move } from '../../contract/page.ts';
import { type Cache, stateOf } from './groups.ts';
import { regionsWhere } from './reach.ts';

/** The words of line 1. All of it is pure. */

interface Claim {
  readonly verdict: Verdict;
  readonly groups: readonly Group[];
  readonly cache: Cache | undefined;
  readonly summary: string | undefined;
  readonly move: Move | undefined;
  readonly outage: string | undefined;
  /** The warning that listed services may be unable to use the cluster. */
  readonly serviceCaveat: string | undefined;
}

/** A verdict that was observed comes before what has happened. Otherwise that is the news, and comes first. */
export const firstLine = (claim: Claim): string => {
  const { verdict, groups, summary } = claim;
  const exceptions = groups.flatMap((group) => sentenceOn(group, claim) ?? []);
  const sentences = (): readonly (string | undefined)[] => {
    switch (verdict.state) {
      case 'unaffected':
        return [summary, 'This does not affect clients now.'];
      case 'unchecked':
        if (verdict.detail !== undefined) return [summary, `${notChecked}: ${verdict.detail}.`];
        return summary === undefined && exceptions.length === 0 ? [`${notChecked}.`] : [summary, ...exceptions];
      case 'earlier':
        return [`${notChecked}. ${verdict.when}, the cache in ${verdict.writer} accepted writes.`, ...exceptions];
      default:
        return [onCache(verdict, claim), claim.serviceCaveat, ...exceptions, onServices(claim), summary];
    }
  };
  return sentences().filter(Boolean).join(' ');
};

const notChecked = 'Whether clients can write was not checked';

/** A test write shows that the cache accepts writes. "Clients can write" needs every group too. */
const onCache = (verdict: Observed, { groups, serviceCaveat }: Claim): string => {
  const { state, where, isDoubtful, isLikelyDown } = verdict;
  const detail = verdict.detail.replace(/\.+$/, '');
  if (state === 'unknown')
    return `${isLikelyDown ? 'Clients probably cannot write' : 'Whether clients can write is not known'}: ${detail}.`;
  if (state === 'unserved')
    return where === undefined
      ? `Clients cannot write: ${detail}.`
      : `Clients in ${where} cannot write: ${detail}. Clients in other Regions may still write.`;
  return stateOf(verdict, groups) === 'served' && serviceCaveat === undefined
    ? `Clients ${isDoubtful ? 'could write at the last check' : 'can write'}: ${detail}.`
    : `The cache ${isDoubtful ? 'accepted writes at the last check' : 'accepts writes'}: ${detail}.`;
};

/** A group gets a sentence only if something was found about it. */
const sentenceOn = (group: Group, { cache }: Claim): string | undefined => {
  const { kind, state, why } = group;
  // An existing record keeps its TTL, which no page knows.
  if (state === 'following') return `Clients of ${group.name} follow after about a minute plus the DNS TTL.`;
  if (why === undefined) return undefined;
  if (kind === 'services') return `Not all ECS services are known to follow: ${why}.`;
  const target = cache && 'home' in cache ? 'the cluster in use' : 'the primary';
  return `Clients ${whose[kind](group)} ${verbs[state]} ${target}: ${why}.`;
};

const whose = {
  parameter: ({ name, mayBeHighest }: Group): string =>
    `that read ${mayBeHighest ? '' : 'only '}the parameter of ${name}`,
  dns: ({ name }: Group): string => `of ${name}`,
  key: (): string => 'that follow the key',
  region: ({ name }: Group): string => `in ${name}`,
};

const verbs = { served: 'reach', unserved: 'do not reach', unknown: 'may not reach' };

/** A page never waits for a read of ECS, so after a move or an outage it says that it has not checked. */
const onServices = ({ verdict, groups, move, outage, serviceCaveat }: Claim): string | undefined => {
  if (verdict.state !== 'served' || serviceCaveat !== undefined) return undefined;
  const silent = regionsWhere(verdict.services, 'isSilent');
  if (silent.length > 0) return `Whether the ECS services in ${silent.join(' and ')} follow is not known.`;
  if (!groups.some(({ kind, state, why }) => kind === 'services' && state === 'unknown' && !why)) return undefined;
  const unread = 'The listed ECS services were not checked';
  if (move?.stage === 'done') return `${unread}: they get a new host only with a restart, which takes minutes.`;
  return outage === undefined ? undefined : `${unread}.`;
};
