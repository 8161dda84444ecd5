import { setTimeout as wait } from 'node:timers/promises';
import { CloudWatchClient, PutMetricDataCommand } from '@aws-sdk/client-cloudwatch';
import { type AttributeValue, DynamoDBClient, GetItemCommand } from '@aws-sdk/client-dynamodb';
import { expect } from '@jest/globals';
import { Redis } from 'ioredis';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { buildRunRecord } from '../../sandbox/checkers/run-record.ts';
import { checkAll, describeViolation } from '../../sandbox/checkers.ts';
import { clientErrors, noWorldDelays, startWorld, type World, type WorldOptions } from '../../sandbox/world.ts';
import { eventually } from './eventually.ts';

export { watch } from './watch.ts';

export const east = 'us-east-1';
export const west = 'us-west-2';
export const witness = 'eu-west-1';
export const datastore = 'sessions';

/**
 * The demo's Regions after a healthy minute: us-east-1 is published everywhere, data arrives, and us-west-2 reaches the
 * primary. Schedules and alarms act only when a test triggers them.
 */
export const settledWorld = async (options: WorldOptions = {}): Promise<World> => {
  const world = await startWorld({ delays: noWorldDelays, schedules: 'never', ...options });
  await settle(world);
  return world;
};

const settle = async (world: World): Promise<void> => {
  await applicationWrites(world);
  await reconcile(world, east);
  await reconcile(world, west);
  await look(world, [east, west]);
  world.advance(10_000);
  await look(world, [east, west]);
};

/** Stores an application's keys in the Region that accepts writes. They are replicated to the other Region. */
const applicationWrites = async (world: World): Promise<void> => {
  const writer = world.elasticache.writer('ldgnf-sessions')?.region;
  const host = `127.0.${world.regions.indexOf(String(writer)) + 1}.1`;
  const client = new Redis({ host, port: world.redis.get(datastore)?.port ?? 0 });
  try {
    await client.mset(Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`session:${index}`, 'somebody'])));
  } finally {
    client.disconnect();
  }
};

/**
 * Stops the world, and checks that the test left no running execution, no server process and no guarantee violation
 * behind.
 */
export const stop = async (world: World): Promise<void> => {
  const pids = [...world.redis.values()].flatMap((servers) => servers.pids());
  const running = runningExecutions(world);
  const violations = checkAll(buildRunRecord(world, { alarmsOnDemand: true })).map(describeViolation);
  await world.stop();
  expect(running).toEqual([]);
  expect(violations).toEqual([]);
  expect(pids.filter(isAlive)).toEqual([]);
};

const runningExecutions = ({ history }: World): string[] => {
  const running = new Set<string>();
  for (const { kind, name, detail } of history.entries)
    if (kind === 'execution') running[name === 'RUNNING' ? 'add' : 'delete'](String(detail?.execution));
  return [...running];
};

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

/** Runs `Probe` once in each Region, in this order, so that a heartbeat is written before it is read. */
export const look = async (world: World, regions: readonly string[]): Promise<void> => {
  for (const region of regions)
    expect(await world.invoke(region, 'Probe', { looks: 1 })).toMatchObject({ payload: { looked: 1 } });
};

/**
 * Keeps `Probe` running in both Regions during an action, as its schedule would. On a busy machine, a single check is
 * out of date before a new process has read it.
 */
export const whileProbing = async <T>(world: World, action: () => Promise<T>): Promise<T> => {
  await look(world, [east, west]);
  const result = action();
  const finished = result.then(() => true);
  while (!(await Promise.race([finished, wait(5000, false, { ref: false })]))) await look(world, [east, west]);
  return result;
};

/** Runs `Reconcile` once, and returns its result for the demo's datastore. */
export const reconcile = async (world: World, region: string): Promise<string> => {
  const { payload, functionError } = await world.invoke(region, 'Reconcile', {});
  expect([functionError, payload]).toEqual([undefined, expect.anything()]);
  return String(Reflect.get(Object(payload), datastore));
};

/** Reports client errors in the Region of the client alarm. */
const countErrors = async (world: World): Promise<void> => {
  const { Namespace, ...metric } = clientErrors(datastore);
  const command = new PutMetricDataCommand({ Namespace, MetricData: [{ ...metric, Value: 5, StorageResolution: 1 }] });
  await world.client(CloudWatchClient, witness).send(command);
};

/**
 * Loses the primary Region and waits until us-west-2 has taken over. This runs in real time, because functions at work
 * would time out if the clock were set forward. Meanwhile the scheduled functions keep running, and clients keep
 * failing.
 */
export const failOver = async (world: World): Promise<void> => {
  world.blackout(east);
  await outageUntil(world, () => published(world, west)?.primaryRegion === west);
};

/** Keeps the checks of us-west-2 running and the clients failing, while us-east-1 is lost. */
export const outageUntil = async (world: World, isOver: () => boolean): Promise<void> => {
  const round = async (): Promise<boolean> => {
    if (isOver()) return true;
    await countErrors(world);
    world.evaluateAlarms(witness);
    await look(world, [west]);
    // After a promotion, a pass would poll for the lost Region for 45 s.
    if (!isOver()) await reconcile(world, west);
    return false;
  };
  await eventually(round, { everyMs: 1000 });
};

/** Returns the endpoint that clients read in a Region. */
export const published = (world: World, region: string): PublishedEndpoint | undefined => {
  const text = world.ssm.value(region, `/failover/${datastore}/endpoint`);
  return text === undefined ? undefined : PublishedEndpoint.parse(JSON.parse(text));
};

/** Runs the workflow to completion. If the last `Probe` check is older than its schedule allows, `Probe` runs first. */
export const run = async (world: World, region: string, input: unknown) => {
  const { lookedAt } = await probeMemory(world, region);
  const stale = lookedAt !== undefined && world.clock.now() - Number(lookedAt.N) > 12_000;
  if (stale) await look(world, [region]);
  return world.execution(await world.startExecution(region, input));
};

/** Returns a Region's `Probe` state, as stored in its journal. */
const probeMemory = async (world: World, region: string): Promise<Record<string, AttributeValue>> => {
  const Key = { datastore: { S: datastore }, item: { S: 'probe' } };
  const command = new GetItemCommand({ TableName: refIn(world, region, 'AWS::DynamoDB::Table'), Key });
  const { Item = {} } = await world.client(DynamoDBClient, region).send(command);
  return Item;
};

/** The name or ARN of a Region's deployed resource of that type. */
export const refIn = (world: World, region: string, type: string): string => {
  const resources = world.stacks.filter((stack) => stack.region === region).flatMap((stack) => stack.resources);
  return resources.find((resource) => resource.type === type)?.ref ?? '';
};
