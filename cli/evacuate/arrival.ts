import type { Region } from '../../functions/contract/region.ts';
import { withTrueViews } from '../../functions/health/signs-of-probes.ts';
import { theDatastore } from '../datastores.ts';
import { paced, pause } from '../in-turns.ts';
import { doAllFollow } from '../services/service-status.ts';
import type { Session } from '../session.ts';
import { type Clients, clientsOf, ofRecord } from '../status/clients.ts';
import { readStatus, type Status } from '../status/read-status.ts';
import { hasLeft, primariesIn } from './datastore-state.ts';

/** The location of a datastore's primary after an evacuation, regardless of what moved it. */
export interface Arrival {
  readonly name: string;
  readonly primaries: readonly Region[];
  readonly hasLeft: boolean;
  /** Write availability, as reported by `gdf status`. */
  readonly clients: Clients;
  /** Whether clients that read the parameter can write, regardless of DNS. */
  readonly byParameter: Clients['state'];
  /** Set unless the DNS record is known to point to the published primary. */
  readonly byRecord: Clients['state'] | undefined;
  /** Set if some of its ECS services have not picked up the new endpoint yet. The evacuation does not wait for them. */
  readonly isRestarting?: true;
}

/** Route 53 allows five calls per second for the whole account. */
const msPerRead = 300;

/** Write availability comes from the `Probe` checks, which can be two minutes apart. */
const arrivesWithinMs = 130_000;
const againMs = 5000;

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
    paced(session, { items, ms: msPerRead }, async (name) => {
      arrivals.set(name, arrivalOf(await readStatus(session, ...theDatastore(session.config, name)), from));
    });
  const unsettled = () => moved.filter((name) => isSettling(arrivals.get(name), from));
  await read(names);
  if (unsettled().length > 0) onWaiting();
  for (const end = Date.now() + arrivesWithinMs; unsettled().length > 0 && Date.now() < end; await read(unsettled()))
    await pause(session, againMs);
  return names.flatMap((name) => arrivals.get(name) ?? []);
};

/** Does not wait for a DNS record that Route 53 failed to update, which could take hours. */
const isSettling = (arrival: Arrival | undefined, from: Region): boolean =>
  arrival?.primaries.some((primary) => primary !== from) === true &&
  !(arrival.hasLeft && arrival.byParameter === 'served');

const arrivalOf = (status: Status, from: Region): Arrival => {
  const { record: _record, ...withoutRecord } = status;
  const primaries = primariesIn(withTrueViews(status.regions, status.readAt).map(({ group }) => group));
  return {
    name: status.name,
    primaries,
    hasLeft: hasLeft(from, primaries),
    clients: clientsOf(status),
    byParameter: clientsOf(withoutRecord).state,
    byRecord: ofRecord(status)?.state,
    ...(!doAllFollow(status.services) && { isRestarting: true }),
  };
};

/** Whether the primary has left the Region and all of its clients are known to be able to write. Pure. */
export const hasArrived = ({ hasLeft, primaries, clients }: Arrival): boolean =>
  hasLeft && primaries.length === 1 && clients.state === 'served';
