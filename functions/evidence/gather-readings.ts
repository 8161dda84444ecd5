import type { Datastore } from '../contract/config.ts';
import { names } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import type { TouchAnswer } from '../contract/touch.ts';
import { automationInForce } from '../domain/automation.ts';
import { parseEpoch } from '../domain/epoch.ts';
import { unjournaledEpoch } from '../domain/journal-behind.ts';
import { type Observation, valueIfAnswered } from '../domain/readings.ts';
import { isStandalone } from '../domain/standalone.ts';
import type { CheckedRecord } from '../domain/targets.ts';
import { isOffsetKnown } from '../domain/weigh-data.ts';
import { onlyPrimary } from '../domain/weigh-roles.ts';
import type { CallResult, GroupView, MemberView, Ports } from '../ports.ts';
import { attemptOrUnknown } from './observed.ts';
import { readClientAlarms } from './read-client-alarms.ts';
import { readPublished, readPublishedIn } from './read-published.ts';
import { readSeparated } from './read-separated.ts';
import { checkPublished } from './reported-endpoint.ts';
import { touchCaches } from './touch-caches.ts';

/** The ports through which evidence is read. Reading changes nothing, except for a canary key that expires. */
export type EvidencePorts = Pick<
  Ports,
  'clock' | 'functions' | 'journal' | 'monitoring' | 'parameters' | 'secrets' | 'topology'
>;

export interface Subject {
  readonly here: Region;
  readonly name: string;
  readonly datastore: Datastore;
  /** Whether a witness Region is configured. */
  readonly hasWitness: boolean;
  /**
   * `outage`: reads everything that a decision weighs. `publication`: reads only what is needed to agree on the
   * endpoints, and writes a canary to every shard if this Region is PRIMARY. This happens every minute, so it asks
   * neither the witness nor the client alarms, and makes only the writes that it needs.
   */
  readonly purpose: 'outage' | 'publication';
}

/**
 * Reads every source at once, each with its own deadline, and returns the result of each. Throws only if this Region's
 * journal cannot be read, because no decision is possible without it.
 */
export const observeDatastore = async (ports: EvidencePorts, subject: Subject): Promise<Observation> => {
  const { topology, parameters, journal, monitoring, clock } = ports;
  const { here, name, datastore, purpose } = subject;
  const readFrom = clock.now().getTime();
  const members = Object.keys(datastore.replicationGroups);
  const member = topology.readMember(here, datastore.replicationGroups[here] ?? '');
  const ownGroup = topology.readGroup(here, datastore.globalReplicationGroupId);
  const ownRecord = readPublishedIn(ports, { region: here, name });
  const checked = ownRecord.then((look) => {
    const record = valueIfAnswered(look);
    const named = record?.primaryRegion === here ? member : undefined;
    return record && checkPublished(ports, { name, datastore, record, member: named });
  });

  const [groups, own, witness, records, touched, probe, memory, incident, flag, acknowledged, clientAlarms] =
    await Promise.all([
      each(members, (region) =>
        region === here ? ownGroup : topology.readGroup(region, datastore.globalReplicationGroupId),
      ),
      member,
      askWitness(ports, subject),
      readPublished(ports, subject, ownRecord),
      touch(ports, subject, { member, ownGroup, record: checked }),
      journal.readProbe(name),
      purpose === 'outage' ? journal.readReconcile(name) : undefined,
      journal.readIncident(name),
      parameters.read(here, names.switchParameter(name)),
      parameters.read(here, names.acknowledgedParameter(name)),
      purpose === 'outage' ? readClientAlarms(ports, datastore) : [],
    ]);
  const offsetsKnown =
    valueIfAnswered(touched)?.local?.shards.every((shard) => isOffsetKnown(shard, probe?.shards ?? [])) ?? false;
  const nodes = valueIfAnswered(own)?.nodes ?? [];
  const replicationLag = offsetsKnown || nodes.length === 0 ? undefined : await monitoring.readReplicationLag(nodes);
  const separatedMembers =
    purpose === 'publication' && (await readSeparated(ports, { here, datastore, published: records }));
  const looks = { here, published: records, recordEpoch: epochOf(touched, datastore) };
  // The journal and the records are read at the same time. In between, an epoch may have been accepted and published.
  // Only a later reading of the journal can tell.
  const isBehind = unjournaledEpoch({ ...looks, incident }) !== undefined;
  const journaled = isBehind ? await journal.readIncident(name) : incident;
  const readAt = clock.now();
  const inForce = automationInForce(datastore.policy.automation, { read: flag, now: readAt });
  return {
    readFrom,
    readAt: readAt.getTime(),
    here,
    name,
    datastore,
    groups,
    member: own,
    ...(separatedMembers && { separatedMembers }),
    witness,
    touch: touched,
    probe,
    memory,
    published: records,
    ownRecord: await checked,
    recordEpoch: looks.recordEpoch,
    incident: journaled,
    automation: inForce.automation,
    switchNote: inForce.note,
    acknowledged,
    clientAlarms,
    replicationLag,
  };
};

const each = async <T>(regions: readonly Region[], read: (region: Region) => Promise<T>): Promise<Map<Region, T>> =>
  new Map(await Promise.all(regions.map(async (region) => [region, await read(region)] as const)));

const askWitness = ({ functions }: EvidencePorts, { here, datastore, hasWitness, purpose }: Subject) => {
  const others =
    hasWitness && purpose === 'outage'
      ? Object.keys(datastore.replicationGroups).filter((region) => region !== here)
      : [];
  return each(others, (region) =>
    attemptOrUnknown(() =>
      functions.witness({ region, replicationGroupId: datastore.replicationGroups[region] ?? '' }),
    ),
  );
};

interface Own {
  readonly member: Promise<CallResult<MemberView>>;
  readonly ownGroup: Promise<CallResult<GroupView>>;
  readonly record: Promise<CheckedRecord | undefined>;
}

/** Reads this Region's cache, and writes through the primary that is published here, as clients do. */
const touch = async (
  ports: EvidencePorts,
  { here, name, datastore, purpose }: Subject,
  own: Own,
): Promise<CallResult<TouchAnswer>> => {
  const { dns } = datastore;
  const [member, group, record] = await Promise.all([own.member, own.ownGroup, own.record]);
  const view = valueIfAnswered(group);
  const mine = valueIfAnswered(member);
  const takesWrites = (view !== undefined && onlyPrimary(view) === here) || (mine !== undefined && isStandalone(mine));
  const canary = purpose === 'publication' && takesWrites;
  return touchCaches(ports, {
    here,
    name,
    datastore,
    member: valueIfAnswered(member),
    canary,
    // The canary goes to the same primary, so a second write is not needed.
    record: canary && record?.primaryRegion === here ? undefined : record,
    ...(dns !== 'none' && { resolve: [dns.record, names.epochRecord(dns.record)] }),
  });
};

const epochOf = (touch: CallResult<TouchAnswer>, { dns }: Datastore): Observation['recordEpoch'] => {
  if (dns === 'none') return { outcome: 'answered', value: undefined };
  const found = valueIfAnswered(touch)?.names?.find(({ name }) => name === names.epochRecord(dns.record));
  if (!found || found.outcome === 'unknown') return { outcome: 'unknown', detail: 'the epoch record did not resolve' };
  return { outcome: 'answered', value: found.txt.flatMap((text) => parseEpoch(text) ?? [])[0] };
};
