import { serviceName } from '../../contract/ecs-services.ts';
import type { ListedService } from '../../contract/protected-caches.ts';
import type { Restart, RestartRecord, ServiceRecord } from '../../contract/restarts.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { applyCallResult, beginRestart, isUnsettled, settleCall } from '../call.ts';
import { isGathering, withHosts } from '../changes.ts';
import { withFirstDates } from '../deployments.ts';
import type { RestartPass, RestartPorts } from './pass.ts';
import { readHosts } from './read-hosts.ts';
import { type RestartTransition, storeTransitions } from './record.ts';

interface Outcome {
  /** The services for which this pass has started collecting changes, and the time at which the last of them is due. */
  readonly gathering: { readonly services: readonly ListedService[]; readonly until: number };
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
  let before = await updateRecord((note) => note);
  const { hosts, failures } = await readHosts(ports, { pass, caches, note: before });
  const now = ports.clock.now();
  const note =
    Object.keys(hosts).length === 0
      ? before
      : await updateRecord((stored) => {
          before = stored;
          return withHosts(stored, { services, hosts, now });
        });

  const restarts = listRestarts(note, services);
  const due = restarts.filter(({ from }) => from.state === 'due' && !isGathering(from, now));
  const unsettled = restarts.filter(({ from }) => isUnsettled(from, now));
  await Promise.all([callEcs(ports, { pass, due }), settle(ports, { pass, unsettled })]);

  const fresh = restarts.filter(
    ({ name, from }) => isGathering(from, now) && !isGathering(before.services[name]?.restart, now),
  );
  const until = Math.max(0, ...fresh.map(({ from }) => Date.parse(from.at)));
  return { gathering: { services: fresh.map(({ service }) => service), until }, failures };
};

/** A service and its restart, as this pass read it. */
interface ServiceRestart extends Pick<RestartTransition, 'name' | 'from'> {
  readonly service: ListedService;
  readonly noted: ServiceRecord;
}

const listRestarts = (note: RestartRecord, services: readonly ListedService[]): readonly ServiceRestart[] =>
  services.flatMap((service) => {
    const noted = note.services[serviceName(service)];
    return noted?.restart ? { name: serviceName(service), service, noted, from: noted.restart } : [];
  });

const planTransitions = (
  all: readonly ServiceRestart[],
  next: (found: ServiceRestart) => Promise<Restart>,
): Promise<(ServiceRestart & RestartTransition)[]> =>
  Promise.all(all.map(async (found) => ({ ...found, to: await next(found) })));

/**
 * The call is recorded before it is made. A service that cannot be read is restarted anyway, because its host has
 * changed.
 */
const callEcs = async (
  { ecs, clock, log }: RestartPorts,
  { pass, due }: { pass: RestartPass; due: readonly ServiceRestart[] },
): Promise<void> => {
  const transitions = await Promise.all(
    due.map(async (found) => {
      const view = valueIfAnswered(await ecs.read(found.service));
      const to = beginRestart(found.from, { view: view && withFirstDates(view, found.noted), now: clock.now() });
      return { ...found, view, to };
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
const settle = async (
  ports: RestartPorts,
  { pass, unsettled }: { pass: RestartPass; unsettled: readonly ServiceRestart[] },
): Promise<void> => {
  const transitions = await planTransitions(unsettled, async ({ service, from }) =>
    settleCall(from, {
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
    .map(({ name, service, noted, to }) => ({ name, service, noted, from: to }));
