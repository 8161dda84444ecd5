import type { Datastore } from '../../contract/config.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Run } from '../../contract/execution.ts';
import type { Incident } from '../../contract/journal.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { Settings } from '../../contract/settings.ts';
import type { TouchResponse } from '../../contract/touch.ts';
import { computeBadSince } from '../../decision/probe-history.ts';
import { isAhead, latestIntent, mayLag, withActualRoles } from '../../decision/promoted.ts';
import { assessReplication, isOffsetKnown } from '../../decision/replication.ts';
import type { CallResult, GroupView, MemberView, Ports } from '../../ports.ts';
import { namesToResolve } from '../../publication/dns-clients.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { parseEpoch } from '../../shared/epoch.ts';
import { readWhileThrottled } from '../../shared/while-throttled.ts';
import { getEffectiveAutomation } from '../../state/automation-switch.ts';
import { byRegion } from '../../state/io/by-region.ts';
import { checkPublished } from '../../state/io/check-published.ts';
import { readPublished, readPublishedIn, readSeparated } from '../../state/io/read-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { validateParameters } from '../../state/io/validate-parameters.ts';
import { unjournaledEpoch } from '../../state/journal-behind.ts';
import { acceptsWrites } from '../../state/local-region.ts';
import { type ClientAlarm, type DatastoreContext, getDatastore, type Observation } from '../../state/observation.ts';
import { findLocalMember, isStandalone, onlyPrimary } from '../../state/roles.ts';
import type { CheckedParameter } from '../../state/targets.ts';
import { withDemotions } from './read-demotions.ts';

/** The ports that are used to read evidence. Reading changes nothing, except for an expiring canary key. */
export type EvidencePorts = Pick<
  Ports,
  'clock' | 'functions' | 'journal' | 'monitoring' | 'parameters' | 'secrets' | 'topology'
>;

export interface Scope extends DatastoreContext {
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
export const observeDatastore = async (ports: EvidencePorts, scope: Scope): Promise<Observation> => {
  const { topology, parameters, journal, monitoring, clock } = ports;
  const { here, name, datastore, purpose } = scope;
  const readFrom = clock.now().getTime();
  const members = Object.keys(datastore.replicationGroups);
  const member = topology.readMember(here, getReplicationGroupId(datastore, here));
  const readGroup = (region: Region) => topology.readGroup(region, datastore.globalReplicationGroupId);
  const readOther = (region: Region) =>
    scope.isPlanned ? readWhileThrottled(ports, () => readGroup(region)) : readGroup(region);
  const ownGroup = readGroup(here);
  const localParameter = readPublishedIn(ports, { region: here, name });
  const checked = localParameter.then((result) => {
    const parameter = valueIfAnswered(result);
    const publishedMember = parameter?.primaryRegion === here ? member : undefined;
    return parameter && checkPublished(ports, { name, datastore, parameter, member: publishedMember });
  });

  const incidentRead = journal.readIncident(name);

  const [views, own, outside, published, touchResult, probe, memory, incident, switchRead, acknowledged] =
    await Promise.all([
      byRegion(members, (region) => (region === here ? ownGroup : readOther(region))),
      member,
      purpose === 'outage' ? queryOutsideObservers(ports, scope) : undefined,
      readPublished(ports, scope, localParameter),
      touch(ports, scope, { member, ownGroup, parameter: checked, incident: incidentRead }),
      journal.readProbe(name),
      purpose === 'publication' ? undefined : journal.readReconcile(name),
      incidentRead,
      parameters.readSwitch(here, name),
      // Read together with each Region's endpoint parameter, so that a Region that is down costs no extra time.
      byRegion(members, (region) => parameters.readAcknowledgement(region, name)),
    ]);
  const { groups, ahead } = correctRoles(
    { here, groups: views, member: own, touch: touchResult, incident },
    clock.now(),
  );
  const offsetsKnown =
    valueIfAnswered(touchResult)?.local?.shards.every((shard) => isOffsetKnown(shard, probe)) ?? false;
  const nodes = valueIfAnswered(own)?.nodes ?? [];
  const replicationLag = offsetsKnown || nodes.length === 0 ? undefined : await monitoring.readReplicationLag(nodes);
  const facts = { datastore, probe, touch: touchResult, replicationLag, readFrom, readAt: clock.now().getTime() };
  const isStandby = findLocalMember(valueIfAnswered(groups.get(here)), scope)?.role === 'SECONDARY';
  const observers = outside ?? (isStandby && hasStopped(facts) ? await queryOutsideObservers(ports, scope) : undefined);
  const separatedMembers = purpose === 'publication' && (await readSeparated(ports, { here, datastore, published }));
  const epochs = { here, published, recordEpoch: getDnsEpoch(touchResult, datastore) };
  // The journal and the parameters are read concurrently, so an epoch may have been accepted and published in between.
  // Only a second read of the journal can rule that out.
  const isBehind = unjournaledEpoch({ ...epochs, incident }) !== undefined;
  const journaled = isBehind ? await journal.readIncident(name) : incident;
  const readAt = clock.now();
  const inForce = getEffectiveAutomation(datastore.policy.automation, { read: switchRead, now: readAt });
  const observation: Observation = {
    readFrom,
    readAt: readAt.getTime(),
    here,
    name,
    datastore,
    groups,
    ahead,
    member: own,
    ...(separatedMembers && { separatedMembers }),
    ...(observers ?? { witness: new Map(), clientAlarms: [] }),
    touch: touchResult,
    probe,
    memory,
    published,
    localParameter: await checked,
    recordEpoch: epochs.recordEpoch,
    incident: journaled,
    automation: inForce.automation,
    switchNote: inForce.note,
    acknowledged,
    replicationLag,
  };
  // `Reconcile` validates the parameters itself, after it has read its stored state.
  if (purpose === 'publication') return withDemotions(ports, observation);
  return validateParameters(ports, observation, { remembered: memory?.reported });
};

/** Returns the views with this Region as PRIMARY, if its cache is ahead of the API. */
const correctRoles = (
  read: Pick<Observation, 'here' | 'groups' | 'member' | 'touch' | 'incident'>,
  now: Date,
): Pick<Observation, 'groups' | 'ahead'> => {
  const intent = latestIntent(read.incident);
  const context = { intent, acceptsWrites: acceptsWrites(read), now: now.getTime() };
  if (!intent || !isAhead(valueIfAnswered(read.groups.get(read.here)), context)) return { groups: read.groups };
  return {
    groups: new Map([...read.groups].map(([region, group]) => [region, withActualRoles(group, context)])),
    ahead: { from: intent.from, aheadAt: intent.aheadAt ?? now.toISOString() },
  };
};

const hasStopped = (facts: Parameters<typeof assessReplication>[0] & Pick<Observation, 'readFrom'>): boolean =>
  computeBadSince(facts, undefined) !== undefined || assessReplication(facts).verdict === 'stopped';

/** Queries the observers outside this Region's network: the witness and the client alarms. */
const queryOutsideObservers = async (ports: EvidencePorts, { here, datastore, witnessRegion }: Scope) => {
  const hasWitness = witnessRegion !== undefined;
  const others = hasWitness ? Object.keys(datastore.replicationGroups).filter((region) => region !== here) : [];
  const [witness, clientAlarms] = await Promise.all([
    byRegion(others, (region) =>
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
  readonly ownGroup: Promise<CallResult<GroupView>>;
  readonly parameter: Promise<CheckedParameter | undefined>;
  readonly incident: Promise<Incident>;
}

/** Reads this Region's cache, and writes through the locally published primary endpoint as clients do. */
const touch = async (
  ports: EvidencePorts,
  { here, name, datastore, purpose }: Scope,
  own: LocalReads,
): Promise<CallResult<TouchResponse>> => {
  const resolve = namesToResolve(datastore);
  if (purpose === 'dns')
    return attemptOrUnknown(() => ports.functions.touch(name, { datastore: name, resolve: [...(resolve ?? [])] }));
  const [member, group, parameter] = await Promise.all([own.member, own.ownGroup, own.parameter]);
  const view = valueIfAnswered(group);
  const localMember = valueIfAnswered(member);
  const isPrimary =
    (view !== undefined && onlyPrimary(view) === here) || (localMember !== undefined && isStandalone(localMember));
  const mayBeAhead =
    view?.status === 'modifying' && mayLag(view, latestIntent(await own.incident), ports.clock.now().getTime());
  const canary = (purpose === 'publication' && isPrimary) || mayBeAhead;
  return touchCaches(ports, {
    here,
    name,
    datastore,
    member: valueIfAnswered(member),
    canary,
    // The canary goes to the same primary, so a second write is not needed.
    parameter: canary && purpose === 'publication' && parameter?.primaryRegion === here ? undefined : parameter,
    resolve,
  });
};

/** Extracts the epoch in DNS from the names that `TouchCache` resolved. */
export const getDnsEpoch = (touch: CallResult<TouchResponse>, { dns }: Datastore): Observation['recordEpoch'] => {
  if (dns === 'none') return { outcome: 'answered', value: undefined };
  const found = valueIfAnswered(touch)?.names?.find(({ name }) => name === names.epochRecord(dns.record));
  if (!found || found.outcome === 'unknown') return { outcome: 'unknown', detail: 'the epoch record did not resolve' };
  return { outcome: 'answered', value: found.txt.flatMap((text) => parseEpoch(text) ?? [])[0] };
};

/** Reads everything that a decision to promote this Region evaluates. */
export const observeOutage = (
  ports: EvidencePorts,
  { config, region }: Settings,
  { datastore: name, trigger }: Pick<Run, 'datastore' | 'trigger'>,
): Promise<Observation> =>
  observeDatastore(ports, {
    here: region,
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
      const found = valueIfAnswered(result)?.find((alarm) => alarm.name === name);
      const alarm: ClientAlarm['alarm'] =
        result.outcome === 'answered' ? { outcome: 'answered', value: found } : result;
      if (found?.kind !== 'composite') return { region, alarm };
      return { region, alarm, children: await monitoring.readAlarms(region, found.children) };
    }),
  );
