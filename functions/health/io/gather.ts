import type { Datastore } from '../../contract/config.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Run } from '../../contract/execution.ts';
import type { Incident } from '../../contract/journal.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { Settings } from '../../contract/settings.ts';
import type { TouchResponse } from '../../contract/touch.ts';
import { computeBadSince } from '../../decision/probe-history.ts';
import { getLatestIntent, isAheadOfApi, mayViewBeLagging, withActualRoles } from '../../decision/promoted.ts';
import { assessReplication, isOffsetKnown } from '../../decision/replication.ts';
import type { Ports } from '../../ports.ts';
import { listNamesToResolve } from '../../publication/dns-clients.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { parseEpoch } from '../../shared/epoch.ts';
import { retryReadWhileThrottled } from '../../shared/retry-throttled.ts';
import { getEffectiveAutomation } from '../../state/automation-switch.ts';
import { readByRegion } from '../../state/io/by-region.ts';
import { verifyPublishedParameter } from '../../state/io/check-published.ts';
import { readPublished, readRegionParameter, readSeparatedMembers } from '../../state/io/read-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { validateParameters } from '../../state/io/validate-parameters.ts';
import { findEpochMissingFromJournal } from '../../state/journal-behind.ts';
import { acceptsWrites } from '../../state/local-region.ts';
import { type ClientAlarm, type DatastoreContext, getDatastore, type Observation } from '../../state/observation.ts';
import { findLocalMember, getSinglePrimary, isStandalone } from '../../state/roles.ts';
import type { CheckedParameter } from '../../state/targets.ts';
import { findActivePause } from '../../state/write-pause.ts';
import type { CallResult, GroupView, MemberView } from '../../views.ts';
import { withDemotions } from './read-demotions.ts';

/** The ports that are used to read evidence. Reading changes nothing, except for an expiring canary key. */
export type EvidencePorts = Pick<
  Ports,
  'clock' | 'functions' | 'journal' | 'monitoring' | 'parameters' | 'secrets' | 'topology'
>;

export interface ObservationScope extends DatastoreContext {
  /** Absent if there is no witness. */
  readonly witnessRegion?: Region | undefined;
  /**
   * - `outage`: reads everything that a decision evaluates.
   * - `publication`: reads only what is needed to agree on the endpoints, and writes a canary to every shard if this
   *   Region is PRIMARY. This runs every minute, so it only queries the witness and the client alarms once data has
   *   stopped, and only sends the writes that it needs.
   * - `dns`: resolves the names without connecting to a cache, so the caller does not need credentials.
   */
  readonly purpose: 'outage' | 'publication' | 'dns';
  /** A planned cutover has time to retry, and must not mistake a Region that throttles a read for one that is down. */
  readonly isPlanned?: boolean;
}

/**
 * Reads all sources concurrently, each with its own timeout, and returns every result. Throws only if this Region's
 * journal cannot be read, because no decision is possible without it.
 */
export const observeDatastore = async (ports: EvidencePorts, scope: ObservationScope): Promise<Observation> => {
  const { topology, parameters, journal, monitoring, clock } = ports;
  const { localRegion, name, datastore, purpose } = scope;
  const readFrom = clock.now().getTime();
  const members = Object.keys(datastore.replicationGroups);
  const member = topology.readMember(localRegion, getReplicationGroupId(datastore, localRegion));
  const readGroup = (region: Region) => topology.readGroup(region, datastore.globalReplicationGroupId);
  const readRemoteGroup = (region: Region) =>
    scope.isPlanned ? retryReadWhileThrottled(ports, () => readGroup(region)) : readGroup(region);
  const localGroup = readGroup(localRegion);
  const localParameter = readRegionParameter(ports, { region: localRegion, name });
  const checkedParameter = localParameter.then((result) => {
    const parameter = valueOrUndefined(result);
    const publishedMember = parameter?.primaryRegion === localRegion ? member : undefined;
    return parameter && verifyPublishedParameter(ports, { name, datastore, parameter, member: publishedMember });
  });

  const incidentRead = journal.readIncident(name);

  const [
    views,
    local,
    outsideObservations,
    published,
    touchResult,
    probe,
    reconcileState,
    incident,
    switchRead,
    acknowledged,
  ] = await Promise.all([
    readByRegion(members, (region) => (region === localRegion ? localGroup : readRemoteGroup(region))),
    member,
    purpose === 'outage' ? queryOutsideObservers(ports, scope) : undefined,
    readPublished(ports, scope, localParameter),
    checkCaches(ports, scope, { member, localGroup, parameter: checkedParameter, incident: incidentRead, readFrom }),
    journal.readProbe(name),
    purpose === 'publication' ? undefined : journal.readReconcile(name),
    incidentRead,
    parameters.readSwitch(localRegion, name),
    // Read together with each Region's endpoint parameter, so that a Region that is down costs no extra time.
    readByRegion(members, (region) => parameters.readAcknowledgement(region, name)),
  ]);
  const { groups, ahead } = correctRoles(
    { localRegion, groups: views, member: local, touchResult, incident },
    clock.now(),
  );
  const areOffsetsKnown =
    valueOrUndefined(touchResult)?.local?.shards.every((shard) => isOffsetKnown(shard, probe)) ?? false;
  const nodes = valueOrUndefined(local)?.nodes ?? [];
  const replicationLag = areOffsetsKnown || nodes.length === 0 ? undefined : await monitoring.readReplicationLag(nodes);
  const facts = { datastore, probe, touchResult, replicationLag, readFrom, readAt: clock.now().getTime() };
  const isStandby = findLocalMember(valueOrUndefined(groups.get(localRegion)), scope)?.role === 'SECONDARY';
  const observers =
    outsideObservations ??
    (isStandby && hasReplicationStopped(facts) ? await queryOutsideObservers(ports, scope) : undefined);
  const separatedMembers =
    purpose === 'publication' && (await readSeparatedMembers(ports, { localRegion, datastore, published }));
  const epochs = { localRegion, published, recordEpoch: getDnsEpoch(touchResult, datastore) };
  // The journal and the parameters are read concurrently, so an epoch may have been accepted and published in between.
  // Only a second read of the journal can rule that out.
  const isJournalBehind = findEpochMissingFromJournal({ ...epochs, incident }) !== undefined;
  const latestIncident = isJournalBehind ? await journal.readIncident(name) : incident;
  const readAt = clock.now();
  const effectiveAutomation = getEffectiveAutomation(datastore.policy.automation, { read: switchRead, now: readAt });
  const observation: Observation = {
    readFrom,
    readAt: readAt.getTime(),
    localRegion,
    name,
    datastore,
    groups,
    ahead,
    member: local,
    ...(separatedMembers && { separatedMembers }),
    ...(observers ?? { witness: new Map(), clientAlarms: [] }),
    touchResult,
    probe,
    state: reconcileState,
    published,
    localParameter: await checkedParameter,
    recordEpoch: epochs.recordEpoch,
    incident: latestIncident,
    automation: effectiveAutomation.automation,
    switchNote: effectiveAutomation.note,
    acknowledged,
    replicationLag,
  };
  // `Reconcile` validates the parameters itself, after it has read its stored state.
  if (purpose === 'publication') return withDemotions(ports, observation);
  return validateParameters(ports, observation, { stored: reconcileState });
};

/** Returns the views with this Region as PRIMARY, if its cache is ahead of the API. */
const correctRoles = (
  read: Pick<Observation, 'localRegion' | 'groups' | 'member' | 'touchResult' | 'incident'>,
  now: Date,
): Pick<Observation, 'groups' | 'ahead'> => {
  const intent = getLatestIntent(read.incident);
  const context = { intent, acceptsWrites: acceptsWrites(read), now: now.getTime() };
  if (!intent || !isAheadOfApi(valueOrUndefined(read.groups.get(read.localRegion)), context))
    return { groups: read.groups };
  return {
    groups: new Map([...read.groups].map(([region, group]) => [region, withActualRoles(group, context)])),
    ahead: { from: intent.from, aheadAt: intent.aheadAt ?? now.toISOString() },
  };
};

const hasReplicationStopped = (
  facts: Parameters<typeof assessReplication>[0] & Pick<Observation, 'readFrom'>,
): boolean => computeBadSince(facts, undefined) !== undefined || assessReplication(facts).verdict === 'stopped';

/** Queries the observers outside this Region's network: the witness and the client alarms. */
const queryOutsideObservers = async (
  ports: EvidencePorts,
  { localRegion, datastore, witnessRegion }: ObservationScope,
) => {
  const hasWitness = witnessRegion !== undefined;
  const otherRegions = hasWitness
    ? Object.keys(datastore.replicationGroups).filter((region) => region !== localRegion)
    : [];
  const [witness, clientAlarms] = await Promise.all([
    readByRegion(otherRegions, (region) =>
      attemptOrUnknown(() =>
        ports.functions.witness({ region, replicationGroupId: getReplicationGroupId(datastore, region) }),
      ),
    ),
    readClientAlarms(ports, datastore),
  ]);
  return { hasWitness, witnessRegion, witness, clientAlarms };
};

interface LocalReads {
  readonly member: Promise<CallResult<MemberView>>;
  readonly localGroup: Promise<CallResult<GroupView>>;
  readonly parameter: Promise<CheckedParameter | undefined>;
  readonly incident: Promise<Incident>;
  readonly readFrom: number;
}

/** Reads this Region's cache, and writes through the locally published primary endpoint as clients do. */
const checkCaches = async (
  ports: EvidencePorts,
  { localRegion, name, datastore, purpose }: ObservationScope,
  local: LocalReads,
): Promise<CallResult<TouchResponse>> => {
  const resolve = listNamesToResolve(datastore);
  if (purpose === 'dns')
    return attemptOrUnknown(() => ports.functions.touchCache(name, { datastore: name, resolve: [...(resolve ?? [])] }));
  const [member, group, parameter, incident] = await Promise.all([
    local.member,
    local.localGroup,
    local.parameter,
    local.incident,
  ]);
  const view = valueOrUndefined(group);
  const localMember = valueOrUndefined(member);
  const isPrimary =
    (view !== undefined && getSinglePrimary(view) === localRegion) ||
    (localMember !== undefined && isStandalone(localMember));
  const mayBeAhead =
    view?.status === 'modifying' && mayViewBeLagging(view, getLatestIntent(incident), ports.clock.now().getTime());
  const isPaused = findActivePause(incident, local.readFrom) !== undefined;
  const canary = !isPaused && ((purpose === 'publication' && isPrimary) || mayBeAhead);
  // The canary goes to the same primary, so a second write is not needed.
  const skipsWrite = parameter?.primaryRegion === localRegion && (isPaused || (canary && purpose === 'publication'));
  return touchCaches(ports, {
    localRegion,
    name,
    datastore,
    member: valueOrUndefined(member),
    canary,
    parameter: skipsWrite ? undefined : parameter,
    resolve,
  });
};

/** Extracts the epoch in DNS from the names that `TouchCache` resolved. */
export const getDnsEpoch = (touchResult: CallResult<TouchResponse>, { dns }: Datastore): Observation['recordEpoch'] => {
  if (dns === 'none') return { outcome: 'answered', value: undefined };
  const match = valueOrUndefined(touchResult)?.names?.find(({ name }) => name === names.epochRecord(dns.record));
  if (!match || match.outcome === 'unknown') return { outcome: 'unknown', detail: 'the epoch record did not resolve' };
  return { outcome: 'answered', value: match.txt.flatMap((text) => parseEpoch(text) ?? [])[0] };
};

/** Reads everything that a decision to promote this Region evaluates. */
export const observeOutage = (
  ports: EvidencePorts,
  { config, region }: Settings,
  { datastore: name, trigger }: Pick<Run, 'datastore' | 'trigger'>,
): Promise<Observation> =>
  observeDatastore(ports, {
    localRegion: region,
    name,
    datastore: getDatastore(config, name),
    witnessRegion: config.witness,
    purpose: 'outage',
    isPlanned: trigger === 'planned',
  });

/**
 * Reads the user's configured alarms and their data. A composite alarm has no data, so the alarms in its rule are also
 * read. CloudWatch requires those to be in the same Region.
 */
export const readClientAlarms = (
  { monitoring }: Pick<Ports, 'monitoring'>,
  { clientAlarms }: Pick<Datastore, 'clientAlarms'>,
): Promise<ClientAlarm[]> =>
  Promise.all(
    clientAlarms.map(async ({ region, name }): Promise<ClientAlarm> => {
      const result = await monitoring.readAlarms(region, [name]);
      const match = valueOrUndefined(result)?.find((alarm) => alarm.name === name);
      const alarm: ClientAlarm['alarm'] =
        result.outcome === 'answered' ? { outcome: 'answered', value: match } : result;
      if (match?.kind !== 'composite') return { region, alarm };
      return { region, alarm, children: await monitoring.readAlarms(region, match.children) };
    }),
  );
