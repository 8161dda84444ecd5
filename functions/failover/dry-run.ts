import type { PlannedCall, Run } from '../contract/execution.ts';
import { names, redisKeys } from '../contract/names.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { getTakeover } from '../contract/takeover.ts';
import { getNextAnnouncement } from '../publication/announcement.ts';
import type { PlannedDns } from '../publication/dns-blockers.ts';
import { observeDnsClients } from '../publication/dns-clients.ts';
import { checkTakeoverEndpoint } from '../publication/flag.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatEpoch } from '../shared/epoch.ts';
import { selectEndpoints } from '../state/compatible-mode.ts';
import { getAnnouncement } from '../state/local-region.ts';
import { chooseRunEpoch } from '../state/next-epoch.ts';
import type { Observation } from '../state/observation.ts';
import { buildPublishedEndpoint, canonicalJson, getLocalParameter, isEncrypted } from '../state/published-parameter.ts';
import { getReportedPrimary } from '../state/roles.ts';
import type { MemberView } from '../views.ts';

/** Lists each call that a run would send now to promote this Region, with the value before and after. */
export const planCalls = (
  observation: Observation,
  record: PlannedDns,
  { mode, fence = true, override = [] }: Pick<Run, 'mode' | 'fence'> & Partial<Pick<Run, 'override'>> = {
    mode: 'dry-run',
  },
): PlannedCall[] => [
  ...(mode === 'switchover' ? planFence(observation, fence) : []),
  ...planPromotion(observation),
  ...(mode === 'switchover' ? [] : planSeparation(observation)),
  ...planPublication(observation, { mode, override }),
  ...planAnnouncement(observation, override),
  ...planDnsChange(observation, record),
  ...planFlagChange(observation),
];

/**
 * Operators must know in advance that clients will have to wait. AWS does not guarantee a duration. See
 * docs/measurements.md#promotion.
 */
const planFence = (observation: Observation, isFenced: boolean): PlannedCall[] => {
  const { localRegion, name, datastore } = observation;
  const primary = getReportedPrimary(observation.groups.get(localRegion)) ?? 'the primary Region';
  return [
    {
      call: `lambda:Invoke ${names.fenceCache(name)} in ${primary}`,
      before: 'clients can write',
      after: isFenced
        ? `writes are paused until ${localRegion} is the primary, as are reads on shared connections. This can take a minute or two, up to a limit of ${datastore.policy.freeze} s. No acknowledged write is lost. A paused write may fail, in which case the client must retry it`
        : 'nothing: the request has "fence": false, so writes that have not been replicated when the primary moves are lost',
    },
  ];
};

const planPromotion = ({ localRegion, groups, datastore }: Observation): PlannedCall[] => {
  const primary = getReportedPrimary(groups.get(localRegion));
  if (primary === localRegion) return [];
  return [
    {
      call: `elasticache:FailoverGlobalReplicationGroup ${datastore.globalReplicationGroupId} in ${localRegion}`,
      before: `primary ${primary ?? 'unclear'}`,
      after: `primary ${localRegion} (${datastore.replicationGroups[localRegion]})`,
    },
  ];
};

/**
 * Only listed if the policy allows separation. A separation is never planned: it is only an option after a failed
 * promotion.
 */
const planSeparation = ({ localRegion, groups, datastore }: Observation): PlannedCall[] => {
  const { policy, globalReplicationGroupId, replicationGroups } = datastore;
  if (policy.separation !== 'approve' || getReportedPrimary(groups.get(localRegion)) === localRegion) return [];
  return [
    {
      call: `elasticache:DisassociateGlobalReplicationGroup ${globalReplicationGroupId} in ${localRegion}`,
      before: `only if the promotion does not restore writes within ${policy.promotion} s, and an approver explicitly allows it`,
      after: `${replicationGroups[localRegion]} as a standalone cluster, published as separated; this cannot be undone`,
    },
  ];
};

/**
 * Returns the parameter that a failover would publish now, without the time of the call. Throws if a failover could not
 * publish one.
 */
export const buildPlannedParameter = (
  observation: Observation,
  { member, override = [] }: { readonly member: MemberView; readonly override?: Run['override'] },
): PublishedEndpoint => {
  const { localRegion, name, datastore } = observation;
  const epoch = chooseRunEpoch(observation, override);
  const { tls } = datastore.access;
  return buildPublishedEndpoint(member, {
    datastore: name,
    region: localRegion,
    epoch,
    tls,
    promotedAt: undefined,
    previous: getLocalParameter(observation),
  });
};

const planPublication = (
  observation: Observation,
  { mode, override }: Pick<Run, 'mode' | 'override'>,
): PlannedCall[] => {
  const { localRegion, name, published } = observation;
  const member = valueOrUndefined(observation.member);
  const before = published.get(localRegion);
  if (!member) return [];
  return [
    {
      call: `ssm:PutParameter ${names.endpointParameter(name)} in ${localRegion}`,
      before: !before ? 'absent' : before.outcome === 'answered' ? formatParameter(before.value) : before.detail,
      after: isEncrypted(before)
        ? 'nothing: delete the parameter so that it is recreated as a String'
        : getValueOrErrorText(() => {
            const parameter = canonicalJson(buildPlannedParameter(observation, { member, override }));
            return mode === 'switchover' ? parameter : `${parameter} with promotedAt set to the time of the call`;
          }),
    },
  ];
};

/** The key is only read if `announcePrimary` is set. */
const planAnnouncement = (observation: Observation, override: Run['override']): PlannedCall[] => {
  const [announcement, member] = [getAnnouncement(observation.touchResult), valueOrUndefined(observation.member)];
  if (!announcement || !member) return [];
  const before = announcement.epoch ? formatEpoch(announcement.epoch) : 'no epoch';
  const after = getValueOrErrorText(() => {
    const nextEpoch = getNextAnnouncement(announcement, {
      published: buildPlannedParameter(observation, { member, override }).epoch,
      isCertain: true,
    });
    if (!nextEpoch) return before;
    return announcement.epoch
      ? formatEpoch(nextEpoch)
      : `${formatEpoch(nextEpoch)}, unless another Region lacks announcePrimary`;
  });
  return [{ call: `redis:SET ${redisKeys.primary} in ${observation.localRegion}`, before, after }];
};

const formatParameter = (parameter: PublishedEndpoint | undefined): string =>
  parameter ? canonicalJson(parameter) : 'absent';

/** An error that would prevent the call becomes part of the plan. */
const getValueOrErrorText = (compute: () => string): string => {
  try {
    return compute();
  } catch (error) {
    return `nothing: ${error}`;
  }
};

const planDnsChange = (observation: Observation, record: PlannedDns): PlannedCall[] => {
  const [{ dns }, localMember] = [observation.datastore, valueOrUndefined(observation.member)];
  if (dns === 'none' || !localMember) return [];
  const { configuration, primary } = selectEndpoints(localMember, getLocalParameter(observation));
  const target = configuration ?? primary ?? 'no endpoint is known';
  return [
    {
      call: `route53:ChangeResourceRecordSets ${dns.record} in ${dns.zone}`,
      before: record.outcome === 'answered' ? (record.value.target ?? 'absent') : `could not be read: ${record.detail}`,
      after: record.outcome === 'answered' && record.value.blocker ? `nothing: ${record.value.blocker}` : target,
    },
  ];
};

/**
 * Plans what a run in this Region would do to the takeover flag. Only the takeover Region raises or deletes the flag.
 */
export const planFlagChange = (observation: Observation): PlannedCall[] => {
  const { localRegion, name, datastore, member } = observation;
  const takeover = getTakeover(datastore);
  if (!takeover || member.outcome !== 'answered') return [];
  const isFlagActive = observeDnsClients(observation)?.takeover?.isFlagSeen;
  const before = `${takeover.name} ${isFlagActive ? `points to ${takeover.region} because of the takeover flag` : 'follows the DNS record'}`;
  const flag = `the flag ${name} in ${takeover.region}`;
  const afterDeletion = `${takeover.name} follows the DNS record once Reconcile in ${takeover.region} has detected the new roles`;
  if (takeover.region !== localRegion)
    return isFlagActive ? [{ call: `s3:DeleteObject ${flag}`, before, after: afterDeletion }] : [];
  const endpointProblem = checkTakeoverEndpoint(takeover, member.value);
  const after = `only if the DNS record cannot be changed: ${takeover.name} points to ${takeover.endpoint}`;
  return [
    {
      call: `s3:PutObject ${flag}`,
      before,
      after: endpointProblem === undefined ? after : `nothing: ${endpointProblem}`,
    },
  ];
};
