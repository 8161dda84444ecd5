import type { Confirmation, Evidence } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import type { TestWrite } from '../contract/touch.ts';
import { isShardLost, verdictOf } from '../decision/confirmations.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, sameEpoch, timeOfMove } from '../shared/epoch.ts';
import { describeRefusal, isLoginRefusal } from '../shared/redis-errors.ts';
import type { Observation } from '../state/observation.ts';
import { noWrites, ownRefusal, takesWrites, untriedWrites } from '../state/own-region.ts';
import { highestOf, highestPublished, isGarbled, isHostOf, refutedValue } from '../state/published-parameter.ts';
import { primaryIn, staleViewMs, standsAlone } from '../state/roles.ts';
import type { Signs, Write } from './availability.ts';

/** The primary in this Region's parameter, if that was read. */
export const publishedIn = ({ requested, published, expected }: Evidence['roles']): Region | undefined =>
  requested === undefined ? expected : published;

/** The signs in the evidence of one assessment, which is all that the later steps of a run have. */
export const signsOf = (evidence: Evidence): Signs => {
  const { here, roles } = evidence;
  const published = publishedIn(roles);
  // Other Regions may lead their clients correctly.
  return roles.primary !== undefined && published !== undefined && published !== roles.primary
    ? {
        here,
        primary: published,
        unclear: `the parameter in ${here} points to ${published}, but the primary is ${roles.primary}`,
      }
    : { ...(behindNewerEpoch(evidence) ?? signsOfPrimary(evidence)), dns: evidence.dns, successor: evidence.successor };
};

/**
 * The test write follows this Region's parameter, and clients follow the highest epoch. If that names another Region, a
 * write that passed says nothing about them. A primary that knows its successor has a sentence of its own.
 */
const behindNewerEpoch = (evidence: Evidence): Signs | undefined => {
  const { here, roles, confirmations, successor } = evidence;
  const published = publishedIn(roles);
  const newer = publishedSince(evidence, published);
  const hasPassed = verdictOf({ confirmations }, 'ownReach') === 'up';
  const isReplaced = successor !== undefined && roles.primary === here;
  return hasPassed && published !== undefined && newer !== undefined && !isReplaced
    ? { here, primary: published, unclear: `${published} takes writes, but ${newer} is published at a higher epoch` }
    : undefined;
};

/** The Region of the highest epoch, unless that is `primary`. This Region's own epoch may only have been accepted. */
const publishedSince = ({ here, highestEpoch }: Evidence, primary: Region | undefined): Region | undefined =>
  highestEpoch?.region === here || highestEpoch?.region === primary ? undefined : highestEpoch?.region;

const signsOfPrimary = (evidence: Evidence): Signs => {
  const { here, roles, confirmations } = evidence;
  const primary = roles.primary ?? 'the primary';
  const of = (source: Confirmation['by']) => confirmations.find(({ by }) => by === source);
  const known = { here, primary, write: writeIn(of('ownReach'), evidence), elsewhere: mayBeElsewhere(evidence) };
  // What moves in the primary's own Region is no data that arrives.
  if (roles.here === 'PRIMARY') return { ...known, unclear: `${here} is the primary, and no write was tried` };
  return {
    ...known,
    data: dataIn(evidence),
    api: apiIn(of('primaryApi')),
    clients: clientsIn(of('clientView')),
  };
};

/** A full cache, or one with a lost shard, still sends data. So silence after a refused write is no good news. */
export const dataIn = ({
  dataArriving: data,
  badSince,
  hasUnwritableShard,
  change,
}: Pick<Evidence, 'dataArriving' | 'badSince' | 'hasUnwritableShard'> & {
  readonly change?: { readonly status: string } | undefined;
}): Signs['data'] => {
  if (badSince !== undefined) return { ...data, verdict: 'stopped' };
  if (data.isUndated) return { ...data, verdict: 'unknown' };
  if (data.verdict !== 'arriving') return data;
  if (hasUnwritableShard) return { verdict: 'unknown', detail: 'a shard took no write when it was last reached' };
  return change?.status === 'modifying'
    ? { verdict: 'unknown', detail: 'the data that arrives may come from a Region that is taking over' }
    : data;
};

const writeIn = (seen: Confirmation | undefined, { roles, badSince, dataArriving }: Evidence): Write | undefined => {
  if (!seen) return undefined;
  const { verdict, code, detail, refusal, isDelegated } = seen;
  const primary = roles.primary ?? 'the primary';
  if (code === 'WritesRefused') return { outcome: 'refused', detail, refusal };
  if (code === 'NoSuchHost') return { outcome: 'inconclusive', detail: 'the published host does not resolve' };
  if (code === 'FailsThere') {
    const failure = `a test write in ${primary} itself fails`;
    // While data arrives, clients write, and only our function there is locked out.
    return badSince === undefined
      ? { outcome: 'inconclusive', detail: failure }
      : { outcome: 'refused', detail: `${failure}, and ${dataArriving.detail}` };
  }
  if (code === 'LoginRefused') return { outcome: 'inconclusive', detail };
  if (verdict === 'down') return { outcome: 'cutOff', detail: `a test write to ${primary} fails` };
  if (verdict === 'unknown') return undefined;
  if (isDelegated) return { outcome: 'passedThere', detail: `a test write to ${primary} passed` };
  return badSince === undefined
    ? { outcome: 'passed', detail: `a test write to ${primary} passed` }
    : { outcome: 'inconclusive', detail };
};

const apiIn = (seen: Confirmation | undefined): Signs['api'] => {
  if (seen?.verdict === 'unknown') return seen.code === 'DarkHere' ? 'darkHere' : 'unread';
  return seen && (seen.verdict === 'up' ? 'answers' : 'dark');
};

const clientsIn = (seen: Confirmation | undefined): Signs['clients'] => {
  if (seen?.verdict === 'down') return seen.outside ? 'failing' : 'failingHere';
  return seen?.verdict === 'up' ? 'fine' : undefined;
};

const mayBeElsewhere = (evidence: Evidence): string | undefined => {
  const { here, roles, dataArriving } = evidence;
  if (roles.primary === undefined) return `${here} cannot see whether another Region has taken over`;
  // The test write used this Region's parameter, which follows a new primary only once ElastiCache shows the roles.
  const newer = roles.requested === undefined ? publishedSince(evidence, roles.primary) : undefined;
  if (newer !== undefined) return `${newer} has published itself since`;
  const isOtherLive = roles.requested !== undefined && dataArriving.verdict === 'arriving' && !isShardLost(evidence);
  return isOtherLive ? 'a Region that sends data may serve clients' : undefined;
};

/** The signs in a whole observation, about the cluster to which the parameter with the highest epoch leads clients. */
export const signsSeen = (observation: Observation, evidence: Evidence): Signs => {
  const published = highestPublished(observation)?.primaryRegion;
  const signs = ofPublished(observation, { evidence, published });
  const misled = misledBy(observation, published);
  return {
    ...signs,
    misled,
    isHighestMisleading: isHighestRefuted(observation),
    dns: evidence.dns,
    successor: evidence.successor,
  };
};

interface PublishedEvidence {
  readonly evidence: Evidence;
  readonly published: Region | undefined;
}

/**
 * Regions that lead their clients elsewhere, and this Region if it publishes no parameter. Another Region without a
 * parameter may not be deployed yet.
 */
const misledBy = ({ published: parameters, here }: Observation, published: Region | undefined): readonly Region[] =>
  [...parameters].flatMap(([region, result]) => {
    const named = valueIfAnswered(result)?.primaryRegion;
    const isLost = region === here && published !== undefined && (result.outcome === 'answered' || isGarbled(result));
    if (refutedValue(result)) return [region];
    return named === published || (named === undefined && !isLost) ? [] : [region];
  });

/** Within one epoch, a client that reads all Regions may choose either value. */
const isHighestRefuted = ({ published }: Observation): boolean => {
  const [edited, intact] = [highestOf([...published.values()].map(refutedValue)), highestPublished({ published })];
  return edited !== undefined && (!intact || compareEpochs(edited.epoch, intact.epoch) >= 0);
};

/**
 * The primary's Region, if its own parameter is missing or unreadable and the other parameters name another Region.
 * Clients may have got the right endpoint from that parameter before.
 */
const unreadPrimary = (
  { published: parameters, here }: Observation,
  { evidence, published }: PublishedEvidence,
): Region | undefined => {
  const { primary } = evidence.roles;
  // After a separation, clients do not belong to the primary of what remains.
  if (primary === undefined || primary === published || evidence.separated !== undefined) return undefined;
  // While nothing is published yet, nobody is led elsewhere. The primary's own Region tells people what is missing.
  if (published === undefined && primary !== here && parameters.get(primary)?.outcome === 'answered') return undefined;
  return valueIfAnswered(parameters.get(primary)) === undefined ? primary : undefined;
};

const ofPublished = (observation: Observation, seen: PublishedEvidence): Signs => {
  const { here, writeToHighest } = observation;
  const { evidence, published } = seen;
  const unread = unreadPrimary(observation, seen);
  const isBehind =
    published !== undefined && published !== valueIfAnswered(observation.published.get(here))?.primaryRegion;
  const write = isBehind ? writeToHighest : valueIfAnswered(observation.touch)?.remote;
  const promoted = hasTakenOver(observation, evidence) ? here : promotedSincePublication(observation, evidence);
  if (published !== undefined && published !== here && write?.wrote && promoted !== undefined) {
    const unclear = `${promoted} is the primary and is not published, so what they write to ${published} may be lost`;
    return { here, primary: published, unclear };
  }
  // This Region's view of the roles may be stale. A write to the published primary is newer evidence.
  if (unread !== undefined && !write?.wrote) {
    const unclear = `ElastiCache here shows ${unread} as the primary, and its parameter is missing, not valid or cannot be read`;
    return { here, primary: unread, unclear };
  }
  if (published === here) return ofOwnCache(observation, evidence);
  return isBehind ? ofNewerParameter(observation, { evidence, published }) : ofOtherRegion(observation, seen);
};

/** Whether this Region is the primary, and nothing says that it was replaced. An old primary may still take writes. */
const hasTakenOver = (observation: Observation, { roles, successor, separated }: Evidence): boolean =>
  roles.here === 'PRIMARY' && takesWrites(observation) && successor === undefined && separated === undefined;

/**
 * Another Region that is the primary in its own view and in this one, although its parameter has the highest epoch and
 * names the published Region. It had followed that Region, so it was promoted later, unless both views only lag.
 */
const promotedSincePublication = (observation: Observation, { roles, separated }: Evidence): Region | undefined => {
  const { here, groups, published, readAt } = observation;
  const { primary } = roles;
  const highest = highestPublished(observation);
  if (!highest || primary === undefined || [here, highest.primaryRegion].includes(primary)) return undefined;
  const hadFollowed = sameEpoch(valueIfAnswered(published.get(primary))?.epoch, highest.epoch);
  const mayLag = readAt - timeOfMove(highest.epoch) < staleViewMs;
  const isConfirmed = primaryIn(groups.get(primary)) === primary;
  return isConfirmed && hadFollowed && !mayLag && separated === undefined ? primary : undefined;
};

/** Clients are led to this Region. */
const ofOwnCache = (observation: Observation, { here, roles }: Evidence): Signs => {
  const remote = valueIfAnswered(observation.touch)?.remote;
  const own = { here, primary: here };
  if (takesWrites(observation) || remote?.wrote)
    return { ...own, write: { outcome: 'passed', detail: `a test write passed on every shard of ${here}` } };
  if (remote === undefined && roles.here === 'SECONDARY' && hasWritableNode(observation)) {
    const unclear = `ElastiCache shows ${here} as a secondary, its nodes are not demoted yet, and no write was tried`;
    return { ...own, unclear };
  }
  if (roles.here === 'SECONDARY') {
    const detail = `the parameter points to ${here}, which is a secondary now`;
    return { ...own, write: { outcome: 'refused', detail }, elsewhere: whereRecordLeads(observation) };
  }
  if (untriedWrites(observation) !== undefined) return { ...own, unclear: noWrites(observation) };
  return {
    ...own,
    write: { outcome: 'refused', detail: noWrites(observation), refusal: ownRefusal(observation) },
    elsewhere: roles.disagree.length > 0 ? 'another Region may be the primary' : undefined,
  };
};

/**
 * The parameter with the highest epoch names another primary than this Region's own. The usual test write used the own
 * parameter, so it proves nothing about the clients of that primary.
 */
const ofNewerParameter = (
  observation: Observation,
  { evidence, published }: PublishedEvidence & { published: Region },
): Signs => {
  const { here, groups, writeToHighest } = observation;
  const { roles, badSince, dataArriving } = evidence;
  const ownPrimary = valueIfAnswered(observation.published.get(here))?.primaryRegion;
  const behind = ownPrimary === undefined ? '' : `, though the parameter in ${here} still points to ${ownPrimary}`;
  const signs = {
    here,
    primary: published,
    write: answerTo(writeToHighest, published),
    elsewhere: whereRecordLeads(observation),
  };
  if (roles.primary !== undefined && roles.primary !== published)
    return { ...signs, unclear: `the parameter points to ${published}, but the primary is ${roles.primary}` };
  // That Region may have taken over since the data stopped.
  if (badSince !== undefined || dataArriving.verdict !== 'arriving')
    return { ...signs, unclear: `the parameter points to ${published}, and ${dataArriving.detail}${behind}` };
  return { ...signs, data: dataIn(evidence), api: groups.get(published)?.outcome === 'dark' ? 'darkHere' : 'answers' };
};

/** This Region's own parameter leads clients to another Region, or nothing is published. */
const ofOtherRegion = (observation: Observation, { evidence, published }: PublishedEvidence): Signs => {
  const { here, touch, groups } = observation;
  const { roles } = evidence;
  const remote = valueIfAnswered(touch)?.remote;
  const primary = published ?? roles.primary ?? here;
  const signs = signsOf(evidence);
  const write = answerTo(remote, primary);
  if (write) return { ...signs, write, elsewhere: whereRecordLeads(observation) };
  // During a promotion, the role that ElastiCache shows and the role of the nodes change at different times.
  if (roles.here !== 'PRIMARY' && hasWritableNode(observation) && !standsAlone(observation))
    return { here, primary, unclear: `${here} is becoming the primary, and ElastiCache does not show it yet` };
  // This Region has taken over, and its clients are still led to a Region that it cannot reach.
  if (roles.here === 'PRIMARY' && isCutOff(remote) && groups.get(primary)?.outcome === 'dark')
    return { here, primary, write: { outcome: 'cutOff', detail: `a test write to ${primary} fails` }, api: 'darkHere' };
  return signs;
};

/** Whether a write over this network's own path found no cache. */
export const isCutOff = (write: TestWrite | undefined): boolean =>
  write?.reach === 'unreachable' && write.delegatedTo === undefined;

/**
 * A test write that the cluster in `primary` took or refused. A refused login of ours does not count, because clients
 * may use another one.
 */
export const answerTo = (write: TestWrite | undefined, primary: Region): Write | undefined => {
  const { wrote, refusal, detail, delegatedTo } = write ?? {};
  if (wrote) return { outcome: delegatedTo ? 'passedThere' : 'passed', detail: `a test write to ${primary} passed` };
  if (isLoginRefusal(refusal) || refusal === undefined) return undefined;
  return { outcome: 'refused', detail: `${primary} answers ${describeRefusal({ refusal, detail })}`, refusal };
};

/** Says where the DNS record leads, if that is not where the parameters lead. Its clients may be served there. */
const whereRecordLeads = (observation: Observation): string | undefined => {
  const { dns } = observation.datastore;
  const found =
    dns === 'none' ? undefined : valueIfAnswered(observation.touch)?.names?.find(({ name }) => name === dns.record);
  const host = found?.cname;
  return host === undefined || isHostOf(highestPublished(observation), host)
    ? undefined
    : `${found?.name} points to ${host}`;
};
