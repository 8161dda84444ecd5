import type { Confirmation, Evidence } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { isLoginRefusal } from '../shared/redis-errors.ts';
import type { Observation } from '../state/observation.ts';
import { noWrites, takesWrites, untriedWrites } from '../state/own-region.ts';
import { highestRecord, hostsOf, isGarbled } from '../state/published-record.ts';
import { hasWritableNode } from './replication.ts';

/**
 * Whether clients can write to the endpoint that is published for them. `unknown`: nothing shows that they can, and
 * nothing shows that they cannot. `served` always needs a proof.
 */
export interface Availability {
  readonly state: 'served' | 'unserved' | 'unknown';
  readonly detail: string;
  /** Set if the finding is known only for the clients in this Region. Clients elsewhere may be served. */
  readonly where?: Region;
  /**
   * Set if clients are served: Regions that still publish another primary. Clients that read the parameters of all
   * Regions are not misled.
   */
  readonly misled?: readonly Region[];
  /** The finding may be out of date, because it rests on data that arrived earlier, and a newer check failed. */
  readonly isDoubtful?: boolean;
}

/** The evidence of one assessment, and the Region to which the record with the highest epoch directs clients. */
interface Seen {
  readonly evidence: Evidence;
  readonly published: Region | undefined;
}

const served = (detail: string): Availability => ({ state: 'served', detail });
const unserved = (detail: string): Availability => ({ state: 'unserved', detail });
const unknown = (detail: string): Availability => ({ state: 'unknown', detail });

/**
 * Whether clients are served. The proof is a test write on every shard here or through the published endpoint, or else
 * data that arrives from the published Region.
 */
export const availabilityFromObservation = (observation: Observation, facts: Seen): Availability => {
  const service = seenBy(observation, facts);
  const misled = service.state === 'served' ? misledBy(observation, facts.published) : [];
  return misled.length > 0 ? { ...service, misled } : service;
};

/**
 * Regions that lead their clients elsewhere, and this Region if it publishes no record. Another Region without a record
 * may not be deployed yet.
 */
const misledBy = ({ published: records, here }: Observation, published: Region | undefined): readonly Region[] =>
  [...records].flatMap(([region, look]) => {
    const lead = valueIfAnswered(look)?.primaryRegion;
    const isLost = region === here && published !== undefined && (look.outcome === 'answered' || isGarbled(look));
    return lead === published || (lead === undefined && !isLost) ? [] : [region];
  });

/**
 * The primary's Region, if its own record is missing or unreadable and the other records name another Region. Clients
 * may have got the right endpoint from that record before.
 */
const unreadPrimary = (
  { published: records, here }: Observation,
  { evidence, published }: Seen,
): Region | undefined => {
  const { primary } = evidence.roles;
  // After a separation, clients do not belong to the primary of what remains.
  if (primary === undefined || primary === published || evidence.separated !== undefined) return undefined;
  // While nothing is published yet, nobody is led elsewhere. The primary's own Region tells people what is missing.
  if (published === undefined && primary !== here && records.get(primary)?.outcome === 'answered') return undefined;
  return valueIfAnswered(records.get(primary)) === undefined ? primary : undefined;
};

const seenBy = (observation: Observation, { evidence, published }: Seen): Availability => {
  const { here, touch, groups, lead } = observation;
  const remote = valueIfAnswered(touch)?.remote;
  const unread = unreadPrimary(observation, { evidence, published });
  // This Region's view of the roles may be stale. A write to the published primary is newer evidence.
  if (unread !== undefined && !lead?.wrote)
    return unknown(`ElastiCache here shows ${unread} as the primary, and its parameter is missing or cannot be read`);
  if (published === here) {
    if (takesWrites(observation)) return served(`every shard of ${here} takes writes`);
    if (remote?.wrote) return served(`${here} takes writes where clients are led`);
    if (remote === undefined && evidence.roles.here === 'SECONDARY' && hasWritableNode(observation))
      return unknown(`ElastiCache shows ${here} as a secondary, its nodes are not demoted yet, and no write was tried`);
    if (evidence.roles.here === 'SECONDARY')
      return unlessRecord(observation, `they are led to ${here}, which is a secondary now`);
    if (untriedWrites(observation) !== undefined) return unknown(noWrites(observation));
    return { ...unserved(noWrites(observation)), ...(evidence.roles.disagree.length > 0 && { where: here }) };
  }
  // The test write used the endpoint in this Region's own record. The record with the highest epoch names another
  // Region, so the write proves nothing about the clients there.
  const ownLead = valueIfAnswered(observation.published.get(here))?.primaryRegion;
  if (published !== undefined && ownLead !== published) {
    if (lead?.wrote) return served(`${published} takes writes from ${here}`);
    if (refusesClients(lead)) return unlessRecord(observation, `${published} answers ${lead?.refusal} to a write`);
    const { primary } = evidence.roles;
    if (primary !== undefined && primary !== published)
      return unknown(`clients are led to ${published}, and the primary is ${primary}`);
    const behind = ownLead === undefined ? '' : `, though ${here} still leads its own clients to ${ownLead}`;
    if (evidence.badSince !== undefined || evidence.dataArriving.verdict !== 'arriving')
      return unknown(`${published} is published, and ${evidence.dataArriving.detail}${behind}`);
    const isDoubtful = groups.get(published)?.outcome === 'dark';
    return isDoubtful
      ? { ...served(`${evidence.dataArriving.detail}, and the API of ${published} does not answer`), isDoubtful }
      : served(`data arrives from ${published}`);
  }
  if (remote?.wrote) return served(`${published} takes writes from ${here}`);
  if (refusesClients(remote)) return unlessRecord(observation, `${published} answers ${remote?.refusal} to a write`);
  // During a promotion, the role that ElastiCache shows and the role of the nodes change at different times.
  if (evidence.roles.here !== 'PRIMARY' && hasWritableNode(observation))
    return unknown(`${here} is becoming the primary, and ElastiCache does not show it yet`);
  const seen = availabilityFromEvidence(evidence);
  const primary = published ?? evidence.roles.primary ?? here;
  const isOwnData = evidence.roles.here === 'PRIMARY';
  // No other Region was asked whether the primary answers there. This Region's own API may fail beside a healthy cache.
  return seen.state !== 'served' && primary !== here && groups.get(primary)?.outcome === 'dark'
    ? {
        ...unserved(`${primary} does not answer${isOwnData ? '' : `, and ${evidence.dataArriving.detail}`}`),
        where: here,
      }
    : seen;
};

/**
 * Clients cannot write where the parameters lead them. Clients of the DNS record may be served, if that record leads
 * elsewhere.
 */
const unlessRecord = (observation: Observation, detail: string): Availability => {
  const { dns } = observation.datastore;
  const found =
    dns === 'none' ? undefined : valueIfAnswered(observation.touch)?.names?.find(({ name }) => name === dns.record);
  const host = found?.cname?.replace(/\.$/, '');
  return host === undefined || hostsOf(highestRecord(observation)).includes(host)
    ? unserved(detail)
    : unknown(`${detail}, but ${found?.name} leads to ${host}`);
};

/**
 * Whether the primary refuses the writes of clients. A refused login of ours does not count, because clients may use
 * another one.
 */
const refusesClients = (look: { readonly refusal?: string | undefined } | undefined): boolean =>
  look?.refusal !== undefined && !isLoginRefusal(look.refusal);

/** Like `availabilityFromObservation`, but based on the evidence alone, which is all that later steps of a run have. */
export const availabilityFromEvidence = ({
  roles,
  here,
  dataArriving,
  badSince,
  confirmations,
}: Pick<Evidence, 'roles' | 'here' | 'dataArriving' | 'badSince' | 'confirmations'>): Availability => {
  const primary = roles.primary ?? 'the primary';
  // Other Regions may direct their clients correctly. If the request names an expected primary, `expected` is that
  // Region, and the published one is unknown here.
  const published = roles.requested === undefined ? roles.expected : undefined;
  if (roles.primary !== undefined && published !== undefined && published !== roles.primary)
    return unknown(`${here} leads them to ${published}, and the primary is ${primary}`);
  const says = (who: Confirmation['by'], what: Confirmation['verdict']): boolean =>
    confirmations.some(({ by, verdict }) => by === who && verdict === what);
  const coded = (wanted: Confirmation['code']) => confirmations.find(({ code }) => code === wanted);
  const refused = coded('WritesRefused');
  if (refused && roles.requested !== undefined && dataArriving.verdict === 'arriving')
    return unknown(`where ${here} leads them, writes fail (${refused.detail}), and data arrives from ${primary}`);
  if (refused && roles.primary === undefined)
    return unknown(`${refused.detail}, and ${here} cannot see whether another Region has taken over`);
  if (refused) return unserved(refused.detail);
  const isReached = says('ownReach', 'up') && !coded('LoginRefused');
  if (roles.here === 'PRIMARY')
    return isReached ? served(`${here} takes writes`) : unknown(`${here} is the primary, and no write was tried`);
  if (badSince === undefined && isReached) return served(`${primary} answers ${here}`);
  if (badSince === undefined && dataArriving.verdict === 'arriving') return servedByData(primary, confirmations);
  if (badSince === undefined && dataArriving.verdict !== 'stopped') return unknown(dataArriving.detail);
  const isUp = confirmations.some(({ verdict }) => verdict === 'up');
  // Replication alone may be broken, or replication and an API. If no test write was tried, the client alarms count.
  const isOnlyApi = says('clientView', 'up') && !says('ownReach', 'down');
  if (isUp && (isOnlyApi || !confirmations.some(({ verdict }) => verdict === 'down')))
    return unknown(`${dataArriving.detail}, and no write to ${primary} was tried from ${here}`);
  const silent = coded('LoginRefused')?.detail ?? `${primary} does not answer ${here}`;
  const gone = unserved(`${silent}, and ${dataArriving.detail}`);
  // From here, a broken link looks like a lost primary. Only an observer outside this Region can tell them apart.
  const isConfirmed = confirmations.some(({ verdict, outside }) => verdict === 'down' && outside);
  if (!isUp || isConfirmed) return gone;
  return coded('NoSuchHost')
    ? unknown(`the host in the parameter of ${here} does not resolve, and ${dataArriving.detail}`)
    : { ...gone, where: here };
};

/** Data counts as arriving for two intervals of `Probe`. The primary may have been lost within that time. */
const servedByData = (primary: string, confirmations: readonly Confirmation[]): Availability => {
  const failed = confirmations.find(({ by, verdict }) => (by === 'primaryApi' ? verdict !== 'up' : verdict === 'down'));
  return failed
    ? { ...served(`data arrived from ${primary}, but ${doubts[failed.by]}`), isDoubtful: true }
    : served(`data arrives from ${primary}`);
};

const doubts: Readonly<Record<Confirmation['by'], string>> = {
  ownReach: 'a test write to it fails now',
  primaryApi: 'its ElastiCache API cannot be read now',
  clientView: 'a client alarm is in ALARM',
};
