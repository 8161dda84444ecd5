import { spawnSync } from 'node:child_process';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { adminCredentials, Servers } from '../../bench/production/servers.ts';
import { eventually } from '../support/eventually.ts';
import { Driver, host, type Member, startMember } from './cluster/stage.ts';

const hasRedisPy = spawnSync('python3', ['-c', 'import redis; assert redis.VERSION >= (7, 4)']).status === 0;

/** The programs in docs/clients/cluster, against two real clusters that require TLS, a user and a password. */
const programs = {
  ioredis: [process.execPath, '--import', '../names.mjs', 'driver.mjs'],
  ...(hasRedisPy && { 'redis-py': ['python3', '-B', 'driver.py'] }),
};

const key = 'failover:primary';
const failure = (text: RegExp) => ({ error: expect.stringMatching(text) });

const statistic = async ({ primary }: Member, name: string): Promise<number> =>
  Number((await primary.info('all')).match(`${name}(\\d+)`)?.[1] ?? 0);

/** The second read proves that the program has processed the response to the first. */
const untilRead = async (member: Member): Promise<void> => {
  await member.primary.config('RESETSTAT');
  await eventually(async () => (await statistic(member, 'cmdstat_getrange:calls=')) >= 2);
};

/** Each rule starts with a new process and the epoch `9 us-east-1` in both members. */
const setScene = async (servers: Servers, [east, west]: readonly [Member, Member], driver: Driver) => {
  for (const [name, member] of Object.entries({ east, west })) {
    member.set({ isSilent: false, isSecondary: false });
    await member.entry.acl('SETUSER', adminCredentials.username, '+cluster');
    await member.primary.client('KILL', 'TYPE', 'NORMAL');
    await member.primary.pipeline().flushall().set(key, '9 us-east-1').set('shop:member', name).exec();
  }
  const members = { 'us-east-1': east.endpoint, 'us-west-2': west.endpoint };
  // The timeout is longer than the test timeout, so a program that waits for an unresponsive member fails the test.
  const usual = { members, ...adminCredentials, caFile: servers.certificate.caFile, timeoutMs: 600_000 };
  const connect = async (more = {}) =>
    expect((await driver.ask('connect', { ...usual, ...more })).error).toBeUndefined();
  const where = () => driver.ask('get', 'member');
  const untilLogged = (text: RegExp) => eventually(() => expect(driver.log).toMatch(text));
  const moveWest = async () => {
    await west.primary.set(key, '10 us-west-2');
    await untilLogged(/The primary moved to us-west-2/);
    expect(await where()).toEqual({ value: 'west' });
  };
  return { east, west, driver, connect, where, untilLogged, moveWest };
};

const rules: Record<string, (scene: Awaited<ReturnType<typeof setScene>>) => Promise<void>> = {
  'queries all members before the first command': async ({ east, west, connect, where }) => {
    // The counters are equal, so the Region breaks the tie.
    await west.primary.set(key, '9 us-west-2');
    west.set({ isSilent: true });
    const first = connect().then(where);
    await untilRead(east);
    west.set({ isSilent: false });
    expect(await first).toEqual({ value: 'west' });
  },

  'keeps its client unless a higher epoch points to another Region': async ({ east, west, driver, connect, where }) => {
    await connect();
    await driver.ask('keep');
    await east.primary.set(key, '10 us-east-1');
    await west.primary.set(key, Buffer.from('99 us-west-2\n\xff', 'latin1'));
    await Promise.all([east, west].map(untilRead));
    await east.primary.del(key);
    await west.primary.set(key, '9 us-west-2');
    await Promise.all([east, west].map(untilRead));
    expect(await driver.ask('incrWithKept', 'count')).toEqual({ value: 1 });
    await west.primary.set(key, '11 eu-west-1');
    await eventually(async () => expect(await where()).toEqual(failure(/eu-west-1, which is not among the members/)));
  },

  'ignores replies from an old primary that recovers without being demoted': async ({
    east,
    driver,
    connect,
    where,
    moveWest,
  }) => {
    await connect();
    await driver.ask('keep');
    const blocked = driver.ask('pop', 'jobs');
    await eventually(async () => (await statistic(east, 'blocked_clients:')) === 1);
    east.set({ isSilent: true });
    await east.primary.rpush('shop:jobs', 'job');
    const hung = driver.ask('incrWithKept', 'count');
    await moveWest();
    expect(await blocked).toEqual(failure(/moved/));
    east.set({ isSilent: false });
    expect(await hung).toEqual(failure(/moved|isn't ready|closed/));
    await untilRead(east);
    expect(await driver.ask('incrWithKept', 'count')).toEqual(failure(/moved|isn't ready|closed/));
    expect(await where()).toEqual({ value: 'west' });
  },

  'fails the commands of a client that never connected': async ({ east, driver, connect, untilLogged, moveWest }) => {
    await connect();
    await east.entry.acl('SETUSER', adminCredentials.username, '-cluster');
    const command = driver.ask('incr', 'count');
    // redis-py fails immediately. ioredis queues the command.
    await (driver.child.spawnfile === 'python3' ? command : untilLogged(/client of us-east-1: .*NOPERM/));
    const pipeline = driver.ask('pipeline', 'count');
    await (driver.child.spawnfile === 'python3' ? pipeline : driver.ask('keep'));
    await moveWest();
    for (const result of [command, pipeline]) expect(await result).toEqual(failure(/moved|cannot be connected/));
  },

  'starts while a member is down, and retries it': async ({ west, connect, where, untilLogged, moveWest }) => {
    west.set({ isSilent: true });
    await connect({ timeoutMs: 1000 });
    await untilLogged(/us-west-2: .*time/i);
    await eventually(async () => expect(await where()).toEqual({ value: 'east' }));
    west.set({ isSilent: false });
    await moveWest();
  },

  'reads the key on a secondary': async ({ east, west, connect, where }) => {
    await east.primary.del(key);
    await west.primary.set(key, '12 us-east-1');
    await eventually(async () => (await west.replica.get(key)) === '12 us-east-1');
    west.set({ isSecondary: true });
    await connect();
    expect(await where()).toEqual({ value: 'east' });
  },

  'reports why it has no primary': async ({ east, west, connect, where, untilLogged }) => {
    for (const { primary } of [east, west]) await primary.del(key);
    await east.primary.rpush(key, '9 us-east-1');
    for (const [options, cause] of [
      [{ password: 'wrong' }, /us-east-1.*invalid username-password/],
      [{ caFile: undefined }, /us-east-1.*certificate/],
      [{}, /us-east-1.*missing or garbled/],
    ] as const) {
      await connect(options);
      expect(await where()).toEqual(failure(cause));
      await untilLogged(cause);
    }
  },

  'leaves nothing running once it is closed': async ({ east, driver, connect, where }) => {
    await connect();
    const blocked = driver.ask('pop', 'jobs');
    await eventually(async () => (await statistic(east, 'blocked_clients:')) === 1);
    await driver.ask('close');
    for (const result of [blocked, where()]) expect(await result).toEqual(failure(/The cache is closed/));
    driver.child.stdin.end();
    await eventually(() => driver.child.exitCode === 0);
  },
};

let servers: Servers;
let stages: { readonly name: string; readonly command: readonly string[]; readonly members: [Member, Member] }[] = [];
const drivers: Driver[] = [];

beforeAll(async () => {
  servers = new Servers([host]);
  stages = await Promise.all(
    Object.entries(programs).map(async ([name, command]) => {
      const members = await Promise.all([startMember(servers), startMember(servers)]);
      return { name, command, members };
    }),
  );
});
afterEach(() => Promise.all(drivers.splice(0).map((driver) => driver.stop())));
afterAll(async () => {
  await servers.stop();
  await Promise.all(stages.flatMap(({ members }) => members.map(({ stop }) => stop())));
});

// The programs run each rule concurrently, because they mostly wait for their next read.
test.each(Object.entries(rules))(`${Object.keys(programs).join(', ')}: %s`, async (_, rule) => {
  const failures = stages.map(async ({ name, command, members }) => {
    const driver = new Driver(command);
    drivers.push(driver);
    return rule(await setScene(servers, members, driver)).catch(
      ({ stack }) => `${name} failed: ${stack}\n${driver.log}`,
    );
  });
  expect((await Promise.all(failures)).join('')).toBe('');
});

if (!hasRedisPy) test.skip('redis-py needs python3 with redis 7.4 or later', () => {});
