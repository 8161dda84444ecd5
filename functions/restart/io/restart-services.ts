import { serviceName } from '../../contract/ecs-services.ts';
import type { ListedService } from '../../contract/protected-caches.ts';
import type { Restart, RestartNote, ServiceNote } from '../../contract/restarts.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { answered, begun, isUnsettled, settled } from '../call.ts';
import { isGathering, withHosts } from '../changes.ts';
import { withFirstDates } from '../deployments.ts';
import { type Move, storeMoves } from './note.ts';
import type { Pass, RestartPorts } from './pass.ts';
import { readHosts } from './read-hosts.ts';

interface Outcome {
  /** The services for which this pass has started collecting changes, and the time at which the last of them is due. */
  readonly gathering: { readonly services: readonly ListedService[]; readonly until: number };
  /** The reason for each parameter that could not be read. */
  readonly failures: readonly string[];
}

/** Records the hosts of the given caches, and calls ECS for each service that is due. Passes may overlap. */
export const restartServices = async (ports: RestartPorts, pass: Pass, caches: readonly string[]): Promise<Outcome> => {
  const { services, changeNote } = pass;
  let before = await changeNote((note) => note);
  const { hosts, failures } = await readHosts(ports, { pass, caches, note: before });
  const now = ports.clock.now();
  const note =
    Object.keys(hosts).length === 0
      ? before
      : await changeNote((stored) => {
          before = stored;
          return withHosts(stored, { services, hosts, now });
        });

  const restarts = restartsIn(note, services);
  const due = restarts.filter(({ from }) => from.state === 'due' && !isGathering(from, now));
  const unsettled = restarts.filter(({ from }) => isUnsettled(from, now));
  await Promise.all([call(ports, { pass, due }), settle(ports, { pass, unsettled })]);

  const fresh = restarts.filter(
    ({ name, from }) => isGathering(from, now) && !isGathering(before.services[name]?.restart, now),
  );
  const until = Math.max(0, ...fresh.map(({ from }) => Date.parse(from.at)));
  return { gathering: { services: fresh.map(({ service }) => service), until }, failures };
};

/** A service and its restart, as this pass read it. */
interface Found extends Pick<Move, 'name' | 'from'> {
  readonly service: ListedService;
  readonly noted: ServiceNote;
}

const restartsIn = (note: RestartNote, services: readonly ListedService[]): readonly Found[] =>
  services.flatMap((service) => {
    const noted = note.services[serviceName(service)];
    return noted?.restart ? { name: serviceName(service), service, noted, from: noted.restart } : [];
  });

const moved = (all: readonly Found[], next: (found: Found) => Promise<Restart>): Promise<(Found & Move)[]> =>
  Promise.all(all.map(async (found) => ({ ...found, to: await next(found) })));

/**
 * The call is recorded before it is made. A service that cannot be read is restarted anyway, because its host has
 * changed.
 */
const call = async (
  { ecs, clock, log }: RestartPorts,
  { pass, due }: { pass: Pass; due: readonly Found[] },
): Promise<void> => {
  const moves = await Promise.all(
    due.map(async (found) => {
      const view = valueIfAnswered(await ecs.read(found.service));
      const to = begun(found.from, { view: view && withFirstDates(view, found.noted), now: clock.now() });
      return { ...found, view, to };
    }),
  );
  const calls = madeInto('called', await storeMoves(pass.changeNote, moves));
  const results = await moved(calls, async ({ name, service, from }) => {
    const result = await ecs.restart(service);
    log.info('restart', { ecsService: name, caches: from.caches, ...result });
    return answered(from, { result, now: clock.now() });
  });
  await storeMoves(pass.changeNote, results);
};

/** Checks the outcome of calls that got no response, and retries the ones that had no effect. */
const settle = async (
  ports: RestartPorts,
  { pass, unsettled }: { pass: Pass; unsettled: readonly Found[] },
): Promise<void> => {
  const moves = await moved(unsettled, async ({ service, from }) =>
    settled(from, {
      found: await ports.ecs.wasDeployedSince(service, new Date(from.changedAt)),
      now: ports.clock.now(),
    }),
  );
  await call(ports, { pass, due: madeInto('due', await storeMoves(pass.changeNote, moves)) });
};

const madeInto = (state: Restart['state'], moves: readonly (Found & Move)[]): readonly Found[] =>
  moves
    .filter(({ to }) => to.state === state)
    .map(({ name, service, noted, to }) => ({ name, service, noted, from: to }));
