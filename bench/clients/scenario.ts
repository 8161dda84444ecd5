import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { pollUntil } from '../../sandbox/drill/poll-until.ts';
import { SandboxError } from '../../sandbox/world/options.ts';
import { countersIn, key } from '../../test/clients/multi-db/stage.ts';
import type { Writer } from '../../test/clients/multi-db/writer.ts';
import { type Datastore, datastore, east, west } from './datastore.ts';
import { type ClientPhase, type ClientResults, findSteadyWritesStart } from './judge.ts';
import type { Client } from './libraries.ts';

export const outageMs = 12_000;
/** With default settings, some libraries fail back to the first member after two minutes. */
const afterOutageMs = 120_000;
export const stalePrimaryMs = 30_000;
/** The time that writers have to resume writing after the key changes. */
const afterChangeMs = 15_000;
const timeoutMs = 180_000;

type Writers = ReadonlyMap<Client, Writer>;

interface RunningScenario extends Datastore {
  /** These processes write throughout the scenario. */
  readonly running: Writers;
}

const waitAtMost = (ms: number, condition: () => boolean | Promise<boolean>): Promise<boolean> => {
  const end = Date.now() + ms;
  return pollUntil(condition, { isTimedOut: () => Date.now() > end });
};

const waitFor = async (description: string, condition: () => boolean | Promise<boolean>): Promise<void> => {
  if (!(await waitAtMost(timeoutMs, condition))) throw new SandboxError(`timed out waiting for ${description}`);
};

const allWrite = (since: number, ...groups: readonly Writers[]): boolean =>
  groups
    .flatMap((group) => [...group.values()])
    .every(({ written }) => findSteadyWritesStart(written, since) !== undefined);

const filterPrograms = (writers: Writers): Writers => new Map([...writers].filter(([{ kind }]) => kind === 'program'));

/**
 * Starts one process per second, beginning with the programs. On two cores, they would starve each other if they all
 * started together.
 */
const startAll = async ({ start }: Datastore, clients: Iterable<Client>): Promise<Writers> => {
  const { program = [], defaults = [] } = Object.groupBy(clients, ({ kind }) => kind);
  const writers = new Map<Client, Writer>();
  for (const client of [...program, ...defaults]) {
    if (writers.size > 0) await wait(1_000);
    writers.set(client, start(client));
  }
  return writers;
};

const stopAll = (writers: Writers): void => {
  for (const writer of writers.values()) writer.stop();
};

/** Waits until a new epoch for this Region first appears on a member after `since`, and returns that time. */
const waitForKey = async ({ firstShown }: Datastore, region: string, since: number): Promise<number> => {
  const shownAt = () => [...firstShown].find(([value, at]) => value.endsWith(` ${region}`) && at >= since)?.[1];
  await waitFor(`the key to point to ${region}`, () => shownAt() !== undefined);
  return Number(shownAt());
};

const isLinked = async (redis: Redis): Promise<boolean> =>
  (await redis.info('replication')).includes('master_link_status:up');

const acceptsConnections = ({ options: { host, port = 0 } }: Redis): Promise<boolean> => {
  const socket = connect({ host, port, signal: AbortSignal.timeout(100) });
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
};

const outage = async (scenario: RunningScenario): Promise<ClientPhase> => {
  const { world, running, firstShown } = scenario;
  const startedAt = Date.now();
  world.blackout(east);
  const [fresh] = await Promise.all([startAll(scenario, running.keys()), wait(outageMs)]);
  world.heal(east);
  // The sandbox takes a moment to start listening again, which must not count against the clients.
  await waitFor(`${east} to accept connections`, () => acceptsConnections(scenario.eastRedis));
  const recoveredAt = Date.now();
  await waitAtMost(afterOutageMs, () => allWrite(recoveredAt, running, fresh));
  stopAll(fresh);
  if (firstShown.size > 1) throw new SandboxError('the short outage caused a failover: run this on an idle machine');
  // The functions must detect that replication has resumed, or they would block the next failover.
  await wait(Math.max(0, recoveredAt + 30_000 - Date.now()));
  return { startedAt, recoveredAt, endedAt: Date.now(), fresh };
};

/** Waits for the writers to follow a move to `region` that is just starting. */
const move = async (scenario: RunningScenario, region: string): Promise<ClientPhase> => {
  const startedAt = Date.now();
  const fresh = await startAll(scenario, scenario.running.keys());
  const recoveredAt = await waitForKey(scenario, region, startedAt);
  await waitAtMost(afterChangeMs, () => allWrite(recoveredAt, scenario.running, fresh));
  stopAll(fresh);
  return { startedAt, recoveredAt, endedAt: Date.now(), fresh };
};

const failover = (scenario: RunningScenario): Promise<ClientPhase> => {
  scenario.world.blackout(east);
  return move(scenario, west);
};

/**
 * Clients can reach the old primary again. It cannot reach the new primary, so it still accepts writes and its key
 * points to itself.
 */
const stalePrimary = async (scenario: RunningScenario): Promise<ClientPhase> => {
  const startedAt = Date.now();
  scenario.world.heal(east);
  scenario.world.cut(east, west);
  await scenario.eastRedis.ping();
  const [fresh] = await Promise.all([startAll(scenario, scenario.running.keys()), wait(stalePrimaryMs)]);
  stopAll(fresh);
  return { startedAt, recoveredAt: startedAt, endedAt: Date.now(), fresh };
};

/** Fails back to the home Region. A run that starts too soon after the Region recovers is held, so it is retried. */
const switchover = async (scenario: RunningScenario): Promise<ClientPhase> => {
  const { world, eastRedis } = scenario;
  await waitFor(`${east} to replicate from ${west}`, () => isLinked(eastRedis));
  const input = { datastore, mode: 'switchover' };
  const hasMoved = async (): Promise<boolean> => {
    const { output = '{}' } = await world.execution(await world.startExecution(east, input));
    return JSON.parse(output).outcome !== 'held' || wait(5_000, false);
  };
  const [act] = await Promise.all([move(scenario, east), waitFor('a switchover', hasMoved)]);
  return act;
};

/** Damages the key on the primary and waits until the functions have repaired it. Only the programs read the key. */
const damage = async (scenario: RunningScenario, corrupt: (redis: Redis) => Promise<unknown>): Promise<ClientPhase> => {
  const { eastRedis } = scenario;
  const before = await eastRedis.get(key);
  const startedAt = Date.now();
  await corrupt(eastRedis);
  const repair = waitFor('the key to be repaired', async () => (await eastRedis.get(key)) === before).then(Date.now);
  const [fresh, recoveredAt] = await Promise.all([startAll(scenario, filterPrograms(scenario.running).keys()), repair]);
  await waitAtMost(afterChangeMs, () => allWrite(recoveredAt, fresh));
  stopAll(fresh);
  return { startedAt, recoveredAt, endedAt: Date.now(), fresh };
};

/** Runs every phase in real time. Each phase starts and stops its own new processes. */
export const runClientScenario = async (stage: Datastore, clients: readonly Client[]): Promise<ClientResults> => {
  const { world, eastRedis, westRedis } = stage;
  const startedAt = await waitForKey(stage, east, 0);
  const scenario = { ...stage, running: await startAll(stage, clients) };
  await waitFor('every client to write', () => allWrite(0, scenario.running));
  // `Probe` must observe the heartbeat advancing before it can detect that replication has stopped.
  await wait(Math.max(0, startedAt + 25_000 - Date.now()));
  const acts = {
    outage: await outage(scenario),
    failover: await failover(scenario),
    untold: await stalePrimary(scenario),
  };
  const countersBeforeDemotion = { east: await countersIn(eastRedis), west: await countersIn(westRedis) };
  world.mend(east, west);
  const later = {
    switchover: await switchover(scenario),
    deleted: await damage(scenario, (redis) => redis.del(key)),
    nonsense: await damage(scenario, (redis) => redis.set(key, 'nonsense')),
  };
  stopAll(scenario.running);
  return {
    running: scenario.running,
    phases: { ...acts, ...later },
    countersBeforeDemotion,
    finalCounters: await countersIn(eastRedis),
  };
};
