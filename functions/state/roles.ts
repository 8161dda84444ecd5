import type { Epoch } from '../contract/epoch.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { RoleState } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, findHighestEpoch, isSameEpoch } from '../shared/epoch.ts';
import type { CallResult, GroupView, MemberView } from '../views.ts';
import { listPublishedEpochs } from './journal-behind.ts';
import type { Observation } from './observation.ts';
import { getHighestEpochParameter } from './published-parameter.ts';

/** For this long after a promotion was requested, ElastiCache's responses are not trusted to reflect it. */
export const staleViewMs = 90_000;

/** Lists the PRIMARY members of a view. AWS returns members in any order, so only the role counts. */
const listPrimaries = ({ members }: GroupView): Region[] =>
  members.filter(({ role }) => role === 'PRIMARY').map(({ region }) => region);

/** Returns the single PRIMARY in a view, or `undefined` if there are none or several. */
export const getSinglePrimary = (view: GroupView): Region | undefined => {
  const [first, ...others] = listPrimaries(view);
  return others.length === 0 ? first : undefined;
};

/**
 * Returns the single PRIMARY that a Region's API reports. Undefined if the API did not respond, or reports none or
 * several.
 */
export const getReportedPrimary = (group: CallResult<GroupView> | undefined): Region | undefined =>
  group?.outcome === 'answered' ? getSinglePrimary(group.value) : undefined;

/** Whether the API in every member Region is responding. */
export const areAllResponding = ({ groups }: Observation): boolean =>
  [...groups.values()].every(({ outcome }) => outcome === 'answered');

/** Finds the local member in a view. */
export const findLocalMember = (
  view: GroupView | undefined,
  { localRegion, datastore }: Pick<Observation, 'localRegion' | 'datastore'>,
) =>
  view?.members.find(
    ({ region, replicationGroupId }) =>
      region === localRegion && replicationGroupId === datastore.replicationGroups[localRegion],
  );

/** Determines the primary in this Region's view, and which responding Regions disagree. */
export const assessRoles = (observation: Observation, expected: Region | undefined): Evidence['roles'] => {
  const { localRegion, groups } = observation;
  const local = valueOrUndefined(groups.get(localRegion));
  const primary = local && getSinglePrimary(local);
  const role = findLocalMember(local, observation)?.role;
  const disagreements = [...groups].flatMap(([region, result]) => {
    const view = region === localRegion ? undefined : valueOrUndefined(result);
    if (!view || getSinglePrimary(view) === primary) return [];
    return [`${region} reports ${listPrimaries(view).join(' and ') || 'no PRIMARY'}`];
  });
  return {
    ...(primary && { primary }),
    here: role === 'PRIMARY' || role === 'SECONDARY' ? role : 'unknown',
    disagree: [
      ...disagreements,
      ...(role === 'SECONDARY' ? describeOtherPromotion(observation, primary) : []),
      ...(role === 'PRIMARY'
        ? findUnreachableSuccessor(observation, observation.state).map(describeUnreachableSuccessor)
        : []),
    ],
    ...(expected && { expected }),
  };
};

/**
 * Finds a third Region that has published its endpoint with the highest epoch. It was promoted, even if this Region's
 * view does not show that yet. The old primary and this Region do not count.
 */
const describeOtherPromotion = (observation: Observation, primary: Region | undefined): string[] => {
  const highest = findHighestEpoch(listPublishedEpochs(observation));
  if (!highest || primary === undefined || [primary, observation.localRegion].includes(highest.region)) return [];
  return [`${highest.region} has published itself with the highest epoch`];
};

/**
 * Returns the epoch of a Region that published its endpoint after this Region did and whose API is not responding. It
 * may be serving clients. Empty if this Region was promoted even later, which is the case if it observed itself as
 * SECONDARY under that epoch and is now PRIMARY.
 */
const findUnreachableSuccessor = (observation: Observation, roleState: RoleState | undefined): Epoch[] => {
  const { localRegion, groups, incident } = observation;
  const published = listPublishedEpochs(observation);
  const local = findHighestEpoch(published.filter((epoch) => epoch?.region === localRegion));
  const remoteEpoch = findHighestEpoch([...published, incident.epoch].filter((epoch) => epoch?.region !== localRegion));
  if (
    !remoteEpoch ||
    (local && compareEpochs(local, remoteEpoch) > 0) ||
    groups.get(remoteEpoch.region)?.outcome === 'answered'
  )
    return [];
  const { sawItselfSecondary = false, secondaryAtEpoch } = roleState ?? {};
  const wasPromotedSince = sawItselfSecondary && secondaryAtEpoch && compareEpochs(secondaryAtEpoch, remoteEpoch) >= 0;
  return wasPromotedSince ? [] : [remoteEpoch];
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
  const local = valueOrUndefined(member);
  return local !== undefined && isStandalone(local);
};

/**
 * Whether this Region's cluster is leaving or has left its Global Datastore, with no run that will publish it as
 * separated.
 */
export const isLeavingDatastore = (observation: Observation): boolean => {
  const { localRegion, groups, incident } = observation;
  if (getSeparatedRegion(observation) || incident.intent?.separateCalledAt) return false;
  return (
    isLocalStandalone(observation) ||
    findLocalMember(valueOrUndefined(groups.get(localRegion)), observation)?.status === 'disassociating'
  );
};

/**
 * Returns the value that marks a Region as separated under the highest epoch. One such value is enough: if editing
 * another copy could end the separation, the old primary would republish its endpoint.
 */
export const findPublishedSeparation = ({
  published,
}: Pick<Observation, 'published'>): PublishedEndpoint | undefined => {
  const highest = getHighestEpochParameter({ published })?.epoch;
  return [...published.values()]
    .map(valueOrUndefined)
    .find((value) => value?.separated && isSameEpoch(value.epoch, highest));
};

/** Returns the Region that is published as separated. */
export const getSeparatedRegion = (observation: Pick<Observation, 'published'>): Region | undefined =>
  findPublishedSeparation(observation)?.primaryRegion;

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
  const published = getHighestEpochParameter(observation)?.primaryRegion;
  if (published === undefined || valueOrUndefined(groups.get(published)) === undefined) return undefined;
  const views = [...groups.values()].flatMap((result) => valueOrUndefined(result) ?? []);
  return views.every((view) => getSinglePrimary(view) === primary)
    ? describePrimaryMismatch(primary, published)
    : undefined;
};
