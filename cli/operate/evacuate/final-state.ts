import type { Region } from '../../../functions/contract/region.ts';
import { withCorrectedViews } from '../../../functions/health/probe-signals.ts';
import { mapThrottled, pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { type ClientSummary, evaluateDnsRecord, summariseClients } from '../../inspect/datastore/clients.ts';
import { readStatus, type Status } from '../../inspect/datastore/read-status.ts';
import { areAllServicesCurrent } from '../../inspect/services/service-status.ts';
import { listReportedPrimaries } from '../failover/datastore-state.ts';
import { hasLeft } from './select.ts';

/** The location of a datastore's primary after an evacuation, regardless of what moved it. */
export interface FinalState {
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
const settleTimeoutMs = 130_000;
const pollIntervalMs = 5000;

/**
 * Reads the location of each datastore. A datastore that has just moved is polled until a check shows that its clients
 * can write.
 */
export const readFinalStates = async (
  session: Session,
  {
    from,
    names,
    moved: movedNames,
  }: { readonly from: Region; readonly names: readonly string[]; readonly moved: readonly string[] },
  onWaiting: () => void,
): Promise<readonly FinalState[]> => {
  const finalStates = new Map<string, FinalState>();
  const refresh = (items: readonly string[]) =>
    mapThrottled(session, { items, ms: msPerRead }, async (name) => {
      finalStates.set(name, toFinalState(await readStatus(session, ...resolveDatastore(session.config, name)), from));
    });
  const listPendingNames = () => movedNames.filter((name) => isSettling(finalStates.get(name), from));
  await refresh(names);
  if (listPendingNames().length > 0) onWaiting();
  const deadline = Date.now() + settleTimeoutMs;
  while (listPendingNames().length > 0 && Date.now() < deadline) {
    await pause(session, pollIntervalMs);
    await refresh(listPendingNames());
  }
  return names.flatMap((name) => finalStates.get(name) ?? []);
};

/** Does not wait for a DNS record that Route 53 failed to update, which could take hours. */
const isSettling = (finalState: FinalState | undefined, from: Region): boolean =>
  finalState?.primaries.some((primary) => primary !== from) === true &&
  !(finalState.hasLeft && finalState.byParameter === 'served');

const toFinalState = (status: Status, from: Region): FinalState => {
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
export const isEvacuated = ({ hasLeft, primaries, clients }: FinalState): boolean =>
  hasLeft && primaries.length === 1 && clients.state === 'served';
