import { ClaimLost, RecordBusy, RecordConflict, RecordUnresolved, Superseded } from '../../contract/errors.ts';
import type { DnsUpdated } from '../../contract/execution.ts';
import type { Intent, ReconcileMemory } from '../../contract/journal.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { dnsDiffers } from '../../publication/dns-change.ts';
import { confirmEndpoints } from '../../publication/io/confirm-endpoints.ts';
import { changeDnsRecord, RecordNotChanged } from '../../publication/io/dns-record.ts';
import { nudge } from '../../publication/io/nudge.ts';
import { ownRecord } from '../../publication/io/own-record.ts';
import { publishRecord, recordAheadOfCopies, writePlainCopies } from '../../publication/io/parameter.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { newClaim } from '../../state/claim.ts';
import { highestEpoch, nextEpoch, sameEpoch } from '../../state/epoch.ts';
import { stopWhileOff } from '../../state/io/preconditions.ts';
import { highestReadEpoch } from '../../state/journal-behind.ts';
import type { Observation } from '../../state/observation.ts';
import { highestRecord, publishedHosts, rememberHosts, unreadRecords } from '../../state/published-record.ts';
import type { ReconcileAction } from '../action.ts';
import type { Pass, ReconcilePorts } from '../pass.ts';
import { stopIfConfiguredOtherwise } from './deployment-guard.ts';

type Step = Exclude<ReconcileAction, { kind: 'hold' }>;

interface Work {
  readonly next: Step;
  readonly observation: Observation;
  readonly memory: ReconcileMemory | undefined;
  /** The TTL of the DNS record is too long for a failover, though the record leads where it should. */
  readonly isTtlTooLong: boolean;
  /** Whether the switch allows changes without people. */
  readonly allowed: boolean;
}

/**
 * Takes a step under the datastore's claim, never while a run is at work. The claim of a run that only waits is taken
 * over, and given back after a repair. If the switch forbids the step, this returns what would have been done.
 * Otherwise this returns nothing. The switch is read again before each change. Throws `SwitchedOff` if it was turned
 * off in the meantime.
 */
export const applyAction = async (ports: ReconcilePorts, pass: Pass, work: Work): Promise<string | undefined> => {
  const { next, observation, allowed } = work;
  const ahead = next.kind === 'settled' ? await recordAheadOfCopies(ports, observation) : undefined;
  if (next.kind === 'settled' && !ahead && !leadsRecord(work, next.record)) return undefined;
  if (!allowed) return toBeDone(next, { here: observation.here, ahead });

  const owner = `reconcile/${pass.requestId}`;
  const claim = newClaim(owner, ports.clock.now());
  const found = observation.incident.claim;
  if (!(await ports.journal.claim(pass.name, { claim, from: found }))) throw new ClaimLost('another run was faster');
  try {
    await take(ports, pass, { ...work, owner, ahead });
  } finally {
    // Without its claim, a run that asks people would be replaced by another, which asks them again.
    if (found?.yielding && isRepair(work)) await ports.journal.claim(pass.name, { claim: found, from: claim });
    else await ports.journal.release(pass.name, owner);
  }
  return undefined;
};

/** Whether the step keeps the published epoch. A waiting run is then still needed. */
const isRepair = ({ next, observation: { here, published } }: Work): boolean =>
  next.kind === 'settled' ||
  (next.kind === 'copy' && sameEpoch(valueIfAnswered(published.get(here))?.epoch, next.record.epoch));

const leadsRecord = ({ observation, isTtlTooLong }: Work, record: PublishedEndpoint | undefined): boolean =>
  record !== undefined && (isTtlTooLong || dnsDiffers(observation, record));

const toBeDone = (next: Step, { here, ahead }: { here: string; ahead: PublishedEndpoint | undefined }): string => {
  if (next.kind === 'copy') return `${next.record.primaryRegion} is to be published here`;
  if (next.kind !== 'settled') return `${here} is to be published`;
  return ahead ? 'the plain parameters are to be written' : 'the DNS record is to be changed';
};

const take = async (
  ports: ReconcilePorts,
  pass: Pass,
  work: Work & { owner: string; ahead: PublishedEndpoint | undefined },
): Promise<void> => {
  const { next, observation, memory, owner, ahead } = work;
  const { name, datastore, settings } = pass;
  const known = knownHosts(observation, memory);
  switch (next.kind) {
    case 'settled':
      if (ahead) {
        await stillOn(ports, pass);
        await writePlainCopies(ports.parameters, { datastore, record: ahead });
      }
      if (!next.record || !leadsRecord(work, next.record)) return;
      await stillOn(ports, pass);
      return leadResolved(ports, { ...work, record: next.record, known });
    case 'copy':
      if (!(await isWorthCopying(ports, observation, next.record))) return;
      await stillOn(ports, pass);
      await publishRecord(ports, { here: settings.region, datastore, record: next.record });
      return ports.journal.rememberEpoch(name, next.record.epoch);
    case 'finish':
      if (observation.incident.intent)
        await publish(ports, pass, { intent: observation.incident.intent, observation, known });
      return;
    case 'adopt':
    case 'first': {
      await stopIfConfiguredOtherwise(ports, pass, observation);
      const intent = intentOf(next.kind, { observation, memory, owner, calledAt: ports.clock.now().toISOString() });
      if (!(await ports.journal.accept(name, intent))) throw new ClaimLost('the epoch was not ours to accept');
      return publish(ports, pass, { intent, observation, known });
    }
  }
};

/**
 * Throws if ElastiCache does not confirm the record. False if somebody edited it in its own Region, while the copy here
 * is right: then only that Region has something to correct.
 */
const isWorthCopying = async (
  ports: ReconcilePorts,
  { here, datastore, published }: Observation,
  record: PublishedEndpoint,
): Promise<boolean> => {
  try {
    await confirmEndpoints(ports, { datastore, record });
    return true;
  } catch (error) {
    const mine = valueIfAnswered(published.get(here));
    if (!mine || !sameEpoch(mine.epoch, record.epoch)) throw error;
    await confirmEndpoints(ports, { datastore, record: mine });
    return false;
  }
};

/** Corrects a DNS record that resolves to something other than what is published. */
const leadResolved = async (
  ports: ReconcilePorts,
  { observation, isTtlTooLong, ...wanted }: Pick<Work, 'observation' | 'isTtlTooLong'> & Omit<Led, 'observation'>,
): Promise<void> => {
  const { outcome } = await updateDnsRecord(ports, { observation, ...wanted });
  const { dns } = observation.datastore;
  if (outcome === 'already-so' && !isTtlTooLong && dns !== 'none')
    throw new RecordUnresolved(`${dns.record} is right in ${dns.zone}, and does not resolve so in this network`);
};

interface Led {
  readonly observation: Observation;
  readonly record: PublishedEndpoint;
  readonly known: readonly string[];
}

/** An error about the record itself keeps its own name. Any other failed call is reported with its purpose. */
const updateDnsRecord = async (ports: ReconcilePorts, { observation, record, known }: Led): Promise<DnsUpdated> => {
  const { datastore } = observation;
  try {
    return await changeDnsRecord(ports, { datastore, record, known }).catch(async (error: unknown) => {
      if (!(error instanceof RecordConflict)) throw error;
      // People may have pointed the record to a member that was never published. ElastiCache knows its endpoint.
      return changeDnsRecord(ports, {
        datastore,
        record,
        known: [...known, ...(await memberHosts(ports, observation))],
      });
    });
  } catch (cause) {
    const isNamed = cause instanceof RecordConflict || cause instanceof RecordBusy || cause instanceof Superseded;
    throw isNamed ? cause : new RecordNotChanged({ datastore, record, cause });
  }
};

/** The endpoints of all members that answer. */
const memberHosts = async (
  { topology }: ReconcilePorts,
  { here, member: own, datastore }: Observation,
): Promise<string[]> => {
  const others = Object.entries(datastore.replicationGroups).filter(([region]) => region !== here);
  const looks = await Promise.all(others.map(([region, id]) => topology.readMember(region, id)));
  return [own, ...looks].flatMap((look) => {
    const member = valueIfAnswered(look);
    return [member?.primary, member?.configuration].flatMap((host) => host ?? []);
  });
};

/** Reads the switch again, because the turn may have read it half a minute ago. */
const stillOn = (ports: ReconcilePorts, { name, datastore, settings: { region: here } }: Pass): Promise<void> =>
  stopWhileOff(ports, { here, name, datastore });

const publish = async (
  ports: ReconcilePorts,
  pass: Pass,
  { intent, observation, known }: { intent: Intent; observation: Observation; known: readonly string[] },
): Promise<void> => {
  const { name, datastore, settings } = pass;
  const here = settings.region;
  const record = await ownRecord(ports, { here, name, datastore, intent, previous: highestRecord(observation) });
  await stillOn(ports, pass);
  await publishRecord(ports, { here, datastore, record });
  await ports.journal.noteProgress(name, intent.epoch, { publishedAt: ports.clock.now().toISOString() });
  await nudge(ports, { regions: answeringOthers(observation), datastore: name });
  if (datastore.dns === 'none') return;
  await stillOn(ports, pass);
  await changeDnsRecord(ports, { datastore, record, known }).catch((cause: unknown) => {
    throw new RecordNotChanged({ datastore, record, cause });
  });
};

/** The other Regions whose parameter could be read a moment ago. So a dark Region is not waited for twice. */
const answeringOthers = ({ here, published }: Observation): string[] =>
  [...published].flatMap(([region, { outcome }]) => (region !== here && outcome === 'answered' ? [region] : []));

const intentOf = (
  kind: 'adopt' | 'first',
  {
    observation,
    memory,
    owner,
    calledAt,
  }: { observation: Observation; memory: ReconcileMemory | undefined; owner: string; calledAt: string },
): Intent => {
  const { here } = observation;
  return {
    epoch: nextEpoch(
      highestEpoch([highestReadEpoch(observation), memory?.secondaryAtEpoch]),
      here,
      unreadRecords(observation),
    ),
    owner,
    from: here,
    to: here,
    calledAt,
    kind,
    replaces: publishedHosts(observation),
  };
};

/** Endpoints by which an existing DNS record is recognised as ours. */
const knownHosts = (observation: Observation, memory: ReconcileMemory | undefined): string[] => [
  ...rememberHosts(memory?.knownHosts, observation),
  ...(observation.incident.intent?.replaces ?? []),
];
