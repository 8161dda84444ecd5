import type { Region } from '../../functions/contract/region.ts';
import { withTrueViews } from '../../functions/health/signs-of-probes.ts';
import { theDatastore } from '../datastores.ts';
import { paced, pause } from '../in-turns.ts';
import { doAllFollow } from '../services/service-status.ts';
import type { Session } from '../session.ts';
import { type Clients, clientsOf, ofRecord } from '../status/clients.ts';
import { readStatus, type Status } from '../status/read-status.ts';
import { hasLeft, primariesIn } from './datastore-state.ts';

/** Where a datastore is after an evacuation, whoever moved it. */
export interface Arrival {
  readonly name: string;
  readonly primaries: readonly Region[];
  readonly hasLeft: boolean;
  /** Who can write, as `gdf status` says it. */
  readonly clients: Clients;
  /** Whether the clients of the parameters can write, whatever DNS does. */
  readonly byParameter: Clients['state'];
  /** Set if the DNS record is not known to point to the published primary. */
  readonly byRecord: Clients['state'] | undefined;
  /** Set if not all of its ECS services follow yet. The evacuation does not wait for them. */
  readonly isRestarting?: true;
}

/** Route 53 answers five calls a second, for the whole account. */
const msPerRead = 300;

/** Whether clients can write is known from the checks of `Probe`, which may be two minutes apart. */
const arrivesWithinMs = 130_000;
const againMs = 5000;

/** Reads where the datastores are. One that has just moved is read again until a check shows that its clients can write. */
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

/** A record that Route 53 did not change is not waited for: that may take hours. */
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

/** Whether the primary has left, and all its clients are known to be served. Pure. */
export const hasArrived = ({ hasLeft, primaries, clients }: Arrival): boolean =>
  hasLeft && primaries.length === 1 && clients.state === 'served';
