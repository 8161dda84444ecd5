import type { Epoch } from '../contract/epoch.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { RoleMemory } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { CallResult, GroupView, MemberView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, highestEpoch, sameEpoch } from '../shared/epoch.ts';
import { publishedEpochs } from './journal-behind.ts';
import type { Observation } from './observation.ts';
import { highestPublished } from './published-parameter.ts';

/** For this long after a promotion was requested, ElastiCache's responses are not trusted to reflect it. */
export const staleViewMs = 90_000;

/** Lists the PRIMARY members of a view. AWS returns members in any order, so only the role counts. */
const primaries = ({ members }: GroupView): Region[] =>
  members.filter(({ role }) => role === 'PRIMARY').map(({ region }) => region);

/** Returns the single PRIMARY in a view, or `undefined` if there are none or several. */
export const onlyPrimary = (view: GroupView): Region | undefined => {
  const [first, ...others] = primaries(view);
  return others.length === 0 ? first : undefined;
};

/**
 * Returns the single PRIMARY that a Region's API reports. Undefined if the API did not respond, or reports none or
 * several.
 */
export const getReportedPrimary = (group: CallResult<GroupView> | undefined): Region | undefined =>
  group?.outcome === 'answered' ? onlyPrimary(group.value) : undefined;

/** Whether the API in every member Region is responding. */
export const areAllResponding = ({ groups }: Observation): boolean =>
  [...groups.values()].every(({ outcome }) => outcome === 'answered');

/** Finds the local member in a view. */
export const findLocalMember = (
  view: GroupView | undefined,
  { here, datastore }: Pick<Observation, 'here' | 'datastore'>,
) =>
  view?.members.find(
    ({ region, replicationGroupId }) => region === here && replicationGroupId === datastore.replicationGroups[here],
  );

/** Determines the primary in this Region's view, and which responding Regions disagree. */
export const assessRoles = (observation: Observation, expected: Region | undefined): Evidence['roles'] => {
  const { here, groups } = observation;
  const own = valueIfAnswered(groups.get(here));
  const primary = own && onlyPrimary(own);
  const role = findLocalMember(own, observation)?.role;
  const disagree = [...groups].flatMap(([region, result]) => {
    const view = region === here ? undefined : valueIfAnswered(result);
    if (!view || onlyPrimary(view) === primary) return [];
    return [`${region} reports ${primaries(view).join(' and ') || 'no PRIMARY'}`];
  });
  return {
    ...(primary && { primary }),
    here: role === 'PRIMARY' || role === 'SECONDARY' ? role : 'unknown',
    disagree: [
      ...disagree,
      ...(role === 'SECONDARY' ? promotedElsewhere(observation, primary) : []),
      ...(role === 'PRIMARY'
        ? unreachableSuccessor(observation, observation.memory).map(describeUnreachableSuccessor)
        : []),
    ],
    ...(expected && { expected }),
  };
};

/**
 * Finds a third Region that has published its endpoint with the highest epoch. It was promoted, even if this Region's
 * view does not show that yet. The old primary and this Region do not count.
 */
const promotedElsewhere = (observation: Observation, primary: Region | undefined): string[] => {
  const highest = highestEpoch(publishedEpochs(observation));
  if (!highest || primary === undefined || [primary, observation.here].includes(highest.region)) return [];
  return [`${highest.region} has published itself with the highest epoch`];
};

/**
 * Returns the epoch of a Region that published its endpoint after this Region did and whose API is not responding. It
 * may be serving clients. Empty if this Region was promoted even later, which is the case if it observed itself as
 * SECONDARY under that epoch and is now PRIMARY.
 */
const unreachableSuccessor = (observation: Observation, memory: RoleMemory | undefined): Epoch[] => {
  const { here, groups, incident } = observation;
  const published = publishedEpochs(observation);
  const own = highestEpoch(published.filter((epoch) => epoch?.region === here));
  const other = highestEpoch([...published, incident.epoch].filter((epoch) => epoch?.region !== here));
  if (!other || (own && compareEpochs(own, other) > 0) || groups.get(other.region)?.outcome === 'answered') return [];
  const { sawItselfSecondary = false, secondaryAtEpoch } = memory ?? {};
  const wasPromotedSince = sawItselfSecondary && secondaryAtEpoch && compareEpochs(secondaryAtEpoch, other) >= 0;
  return wasPromotedSince ? [] : [other];
};

const describeUnreachableSuccessor = (epoch: Epoch): string =>
  `${epoch.region} has published itself with the highest readable epoch, but is not responding`;

/**
 * Whether a cluster is outside any Global Datastore, according to its own Region's API. This does not prove that it
 * accepts writes.
 */
export const isStandalone = ({ role, globalReplicationGroupId }: MemberView): boolean =>
  role === undefined && globalReplicationGroupId === undefined;

/** Whether the local cluster is outside any Global Datastore. False if the cluster could not be read. */
export const isLocalStandalone = ({ member }: Pick<Observation, 'member'>): boolean => {
  const own = valueIfAnswered(member);
  return own !== undefined && isStandalone(own);
};

/**
 * Whether this Region's cluster is leaving or has left its Global Datastore, with no run that will publish it as
 * separated.
 */
export const isLeaving = (observation: Observation): boolean => {
  const { here, groups, incident } = observation;
  if (separatedRegion(observation) || incident.intent?.separateCalledAt) return false;
  return (
    isLocalStandalone(observation) ||
    findLocalMember(valueIfAnswered(groups.get(here)), observation)?.status === 'disassociating'
  );
};

/**
 * Returns the value that marks a Region as separated under the highest epoch. One such value is enough: if editing
 * another copy could end the separation, the old primary would republish its endpoint.
 */
export const publishedSeparation = ({ published }: Pick<Observation, 'published'>): PublishedEndpoint | undefined => {
  const highest = highestPublished({ published })?.epoch;
  return [...published.values()].map(valueIfAnswered).find((each) => each?.separated && sameEpoch(each.epoch, highest));
};

/** Returns the Region that is published as separated. */
export const separatedRegion = (observation: Pick<Observation, 'published'>): Region | undefined =>
  publishedSeparation(observation)?.primaryRegion;

/**
 * Describes the mismatch if clients are pointed to a Region other than the primary. Undefined if they are pointed to
 * the primary.
 */
export const describePrimaryMismatch = (
  primary: Region | undefined,
  published: Region | undefined,
): string | undefined =>
  primary === published
    ? undefined
    : `the primary is ${primary}, but ${published === undefined ? 'nothing is published' : `the parameter points to ${published}`}`;

/**
 * Like `describePrimaryMismatch`, but only if every responding Region reports `primary` as the primary, including the
 * Region that clients are pointed to. That Region's parameter then simply predates the promotion. This is certain
 * enough to notify operators, but not to promote a Region, because views may be stale.
 */
export const describeAgreedMismatch = (observation: Observation, primary: Region): string | undefined => {
  const { groups } = observation;
  const published = highestPublished(observation)?.primaryRegion;
  if (published === undefined || valueIfAnswered(groups.get(published)) === undefined) return undefined;
  const views = [...groups.values()].flatMap((result) => valueIfAnswered(result) ?? []);
  return views.every((view) => onlyPrimary(view) === primary) ? describePrimaryMismatch(primary, published) : undefined;
};
