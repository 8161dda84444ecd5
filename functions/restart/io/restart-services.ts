import { formatServiceName } from '../../contract/ecs-services.ts';
import type { ListedService } from '../../contract/protected-caches.ts';
import type { Restart, RestartRecord, ServiceRecord } from '../../contract/restarts.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { applyCallResult, beginRestart, isDueForConfirmation, resolveUnknownCall } from '../call.ts';
import { isCoalescing, withHosts } from '../changes.ts';
import { withOriginalDates } from '../deployments.ts';
import type { RestartPass, RestartPorts } from './pass.ts';
import { readHosts } from './read-hosts.ts';
import { type RestartTransition, storeTransitions } from './record.ts';

interface Outcome {
  /** The services for which this pass has started collecting changes, and the time at which the last of them is due. */
  readonly coalescing: { readonly services: readonly ListedService[]; readonly until: number };
  /** The reason for each parameter that could not be read. */
  readonly failures: readonly string[];
}

/** Records the hosts of the given caches, and calls ECS for each service that is due. Passes may overlap. */
export const restartServices = async (
  ports: RestartPorts,
  pass: RestartPass,
  caches: readonly string[],
): Promise<Outcome> => {
  const { services, updateRecord } = pass;
  let previousRecord = await updateRecord((record) => record);
  const { hosts, failures } = await readHosts(ports, { pass, caches, note: previousRecord });
  const now = ports.clock.now();
  const record =
    Object.keys(hosts).length === 0
      ? previousRecord
      : await updateRecord((storedRecord) => {
          previousRecord = storedRecord;
          return withHosts(storedRecord, { services, hosts, now });
        });

  const restarts = listRestarts(record, services);
  const dueRestarts = restarts.filter(({ from }) => from.state === 'due' && !isCoalescing(from, now));
  const unconfirmedCalls = restarts.filter(({ from }) => isDueForConfirmation(from, now));
  await Promise.all([
    callEcs(ports, { pass, due: dueRestarts }),
    confirmCalls(ports, { pass, unresolved: unconfirmedCalls }),
  ]);

  const newlyPending = restarts.filter(
    ({ name, from }) => isCoalescing(from, now) && !isCoalescing(previousRecord.services[name]?.restart, now),
  );
  const until = Math.max(0, ...newlyPending.map(({ from }) => Date.parse(from.at)));
  return { coalescing: { services: newlyPending.map(({ service }) => service), until }, failures };
};

/** A service and its restart, as this pass read it. */
interface ServiceRestart extends Pick<RestartTransition, 'name' | 'from'> {
  readonly service: ListedService;
  readonly record: ServiceRecord;
}

const listRestarts = (record: RestartRecord, services: readonly ListedService[]): readonly ServiceRestart[] =>
  services.flatMap((service) => {
    const serviceRecord = record.services[formatServiceName(service)];
    return serviceRecord?.restart
      ? { name: formatServiceName(service), service, record: serviceRecord, from: serviceRecord.restart }
      : [];
  });

const planTransitions = (
  restarts: readonly ServiceRestart[],
  getNextState: (entry: ServiceRestart) => Promise<Restart>,
): Promise<(ServiceRestart & RestartTransition)[]> =>
  Promise.all(restarts.map(async (entry) => ({ ...entry, to: await getNextState(entry) })));

/**
 * The call is recorded before it is made. A service that cannot be read is restarted anyway, because its host has
 * changed.
 */
const callEcs = async (
  { ecs, clock, log }: RestartPorts,
  { pass, due: dueRestarts }: { pass: RestartPass; due: readonly ServiceRestart[] },
): Promise<void> => {
  const transitions = await Promise.all(
    dueRestarts.map(async (entry) => {
      const view = valueOrUndefined(await ecs.read(entry.service));
      const to = beginRestart(entry.from, { view: view && withOriginalDates(view, entry.record), now: clock.now() });
      return { ...entry, view, to };
    }),
  );
  const calls = selectByNewState('called', await storeTransitions(pass.updateRecord, transitions));
  const results = await planTransitions(calls, async ({ name, service, from }) => {
    const result = await ecs.restart(service);
    log.info('restart', { ecsService: name, caches: from.caches, ...result });
    return applyCallResult(from, { result, now: clock.now() });
  });
  await storeTransitions(pass.updateRecord, results);
};

/** Checks the outcome of calls that got no response, and retries the ones that had no effect. */
const confirmCalls = async (
  ports: RestartPorts,
  { pass, unresolved: unconfirmedCalls }: { pass: RestartPass; unresolved: readonly ServiceRestart[] },
): Promise<void> => {
  const transitions = await planTransitions(unconfirmedCalls, async ({ service, from }) =>
    resolveUnknownCall(from, {
      found: await ports.ecs.wasDeployedSince(service, new Date(from.changedAt)),
      now: ports.clock.now(),
    }),
  );
  await callEcs(ports, { pass, due: selectByNewState('due', await storeTransitions(pass.updateRecord, transitions)) });
};

const selectByNewState = (
  state: Restart['state'],
  transitions: readonly (ServiceRestart & RestartTransition)[],
): readonly ServiceRestart[] =>
  transitions
    .filter(({ to }) => to.state === state)
    .map(({ name, service, record: serviceRecord, to }) => ({ name, service, record: serviceRecord, from: to }));
