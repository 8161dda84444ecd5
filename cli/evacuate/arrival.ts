import type { Region } from '../../functions/contract/region.ts';
import { withCorrectedViews } from '../../functions/health/probe-signals.ts';
import { mapPaced, pause } from '../concurrency.ts';
import { resolveDatastore } from '../datastores.ts';
import { areAllServicesCurrent } from '../services/service-status.ts';
import type { Session } from '../session.ts';
import { type ClientSummary, evaluateDnsRecord, summariseClients } from '../status/clients.ts';
import { readStatus, type Status } from '../status/read-status.ts';
import { hasLeft, listReportedPrimaries } from './datastore-state.ts';

/** The location of a datastore's primary after an evacuation, regardless of what moved it. */
export interface Arrival {
  readonly name: string;
  readonly primaries: readonly Region[];
  readonly hasLeft: boolean;
  /** Write availability, as reported by `gdf status`. */
  readonly clients: ClientSummary;
  /** Whether clients that read the parameter can write, regardless of DNS. */
  readonly byParameter: ClientSummary['state'];
  /** Set unless the DNS record is known to point to the published primary. */
  readonly byRecord: ClientSummary['state'] | undefined;
  /** Set if some of its ECS services have not picked up the new endpoint yet. The evacuation does not wait for them. */
  readonly isRestarting?: true;
}

/** Route 53 allows five calls per second for the whole account. */
const msPerRead = 300;

/** Write availability comes from the `Probe` checks, which can be two minutes apart. */
const arrivalTimeoutMs = 130_000;
const pollIntervalMs = 5000;

/**
 * Reads the location of each datastore. A datastore that has just moved is polled until a check shows that its clients
 * can write.
 */
export const readArrivals = async (
  session: Session,
  {
    from,
    names,
    moved,
  }: { readonly from: Region; readonly names: readonly string[]; readonly moved: readonly string[] },
  onWaiting: () => void,
): Promise<readonly Arrival[]> => {
  const arrivals = new Map<string, Arrival>();
  const read = (items: readonly string[]) =>
    mapPaced(session, { items, ms: msPerRead }, async (name) => {
      arrivals.set(name, toArrival(await readStatus(session, ...resolveDatastore(session.config, name)), from));
    });
  const unsettled = () => moved.filter((name) => isSettling(arrivals.get(name), from));
  await read(names);
  if (unsettled().length > 0) onWaiting();
  for (const end = Date.now() + arrivalTimeoutMs; unsettled().length > 0 && Date.now() < end; await read(unsettled()))
    await pause(session, pollIntervalMs);
  return names.flatMap((name) => arrivals.get(name) ?? []);
};

/** Does not wait for a DNS record that Route 53 failed to update, which could take hours. */
const isSettling = (arrival: Arrival | undefined, from: Region): boolean =>
  arrival?.primaries.some((primary) => primary !== from) === true &&
  !(arrival.hasLeft && arrival.byParameter === 'served');

const toArrival = (status: Status, from: Region): Arrival => {
  const { record: _record, ...withoutRecord } = status;
  const primaries = listReportedPrimaries(withCorrectedViews(status.regions, status.readAt).map(({ group }) => group));
  return {
    name: status.name,
    primaries,
    hasLeft: hasLeft(from, primaries),
    clients: summariseClients(status),
    byParameter: summariseClients(withoutRecord).state,
    byRecord: evaluateDnsRecord(status)?.state,
    ...(!areAllServicesCurrent(status.services) && { isRestarting: true }),
  };
};

/** Whether the primary has left the Region and all of its clients are known to be able to write. Pure. */
export const hasArrived = ({ hasLeft, primaries, clients }: Arrival): boolean =>
  hasLeft && primaries.length === 1 && clients.state === 'served';
