import { expect, test } from '@jest/globals';
import { cachingSecrets, secrets } from '../../../../functions/aws/secrets.ts';
import type { Access } from '../../../../functions/contract/config.ts';
import type { PublishedEndpoint } from '../../../../functions/contract/published-endpoint.ts';
import type { Target, TouchRequest, TouchResponse } from '../../../../functions/contract/touch.ts';
import type { Ports } from '../../../../functions/ports.ts';
import { type TouchOptions, touchCaches } from '../../../../functions/state/io/touch-caches.ts';
import { markVerified } from '../../../../functions/state/targets.ts';
import { createSecretsManager } from '../../../../sandbox/aws/services/secretsmanager.ts';
import { realClock } from '../../../../sandbox/clock.ts';
import { shardLook } from '../../../support/readings.ts';
import { configWith, east, endpointOf, memberView, now, sessions, west } from '../../../support/sessions.ts';
import { account, frontWorld } from '../../aws/front-world.ts';

const parameter = markVerified({ primaryRegion: east, primary: endpointOf(east), port: 6379 } as PublishedEndpoint);

/**
 * Runs checks from us-west-2 with the real adapter, starting on a five-minute boundary. Both caches and the secret
 * start with the password `old`.
 */
const setUp = ({ adapter = cachingSecrets, auth }: { adapter?: typeof secrets; auth?: Access['auth'] } = {}) => {
  const manager = createSecretsManager({ clock: realClock, account });
  const store = (value: string) => manager.putSecret(west, 'sessions', value);
  const access = { tls: true, auth: auth ?? { secret: { [west]: store('old') } } };
  const { world, calls } = frontWorld([manager]);
  const state = { seconds: 0, local: ['old'], remote: ['old'], isPrimaryLost: false, tried: [] as unknown[] };
  const clock = { ...world.clock, now: () => new Date(now + state.seconds * 1000) };
  const login = adapter({ ...world, clock, settings: { ...world.settings, config: configWith({ access }) } });

  const refusalOf = ({ credentials }: Target, taken: string[]) =>
    auth || taken.includes(String(credentials?.password)) ? undefined : { refusal: 'WRONGPASS' };
  const write = (target: Target) => {
    const refused = refusalOf(target, state.remote);
    if (state.isPrimaryLost) return { reach: 'unreachable', wrote: false } as const;
    return { reach: 'alive', wrote: !refused, ...refused } as const;
  };
  const touchCache = async (_: string, { local, remote }: TouchRequest): Promise<TouchResponse> => {
    if (local) state.tried.push(local.target.credentials?.password);
    return {
      seenAt: now,
      ...(local && { local: { reach: 'alive', shards: [shardLook(refusalOf(local.target, state.local))] } }),
      ...(remote && { remote: write(remote.target) }),
    };
  };
  const ports = { functions: { touchCache } as Ports['functions'], secrets: login };
  const order = {
    localRegion: west,
    name: 'sessions',
    datastore: { ...sessions, access },
    member: memberView(west, 'SECONDARY'),
  };
  const check = (more: Partial<TouchOptions> = {}) => touchCaches(ports, { ...order, parameter, ...more });
  return { state, store, check, login, reads: () => calls().length };
};

const isRefused = (result: unknown) => JSON.stringify(result).includes('WRONGPASS');

test.each([
  [0, 299, 1],
  [0, 300, 2],
  [299, 300, 2],
])(
  'periodic checks at %i s and %i s after a five-minute boundary read the secret %i times',
  async (first, next, count) => {
    const { state, check, reads } = setUp();
    for (state.seconds of [first, next]) await check();
    expect(reads()).toBe(count);
  },
);

test('the secret is read for every check in a run, and whenever a periodic function is asked for credentials', async () => {
  const run = setUp({ adapter: secrets });
  await run.check();
  await run.check();
  expect(run.reads()).toBe(2);

  const { check, store, login } = setUp();
  await check();
  store('new');
  expect(await login.credentials('sessions', west)).toEqual({ password: 'new' });
});

test.each([
  ['the local cache', { local: ['new'], remote: ['old', 'new'] }, {}],
  ['the primary', { local: ['old', 'new'], remote: ['new'] }, {}],
  [
    'the primary, in a write that its own Region makes,',
    { local: ['old', 'new'], remote: ['new'] },
    { delegate: true },
  ],
])('if %s rejects the cached password, the same check succeeds with the new one', async (_, taken, order) => {
  const { state, store, check } = setUp();
  await check(order);
  store('new');
  Object.assign(state, taken);
  const result = await check(order);
  await check(order);
  expect([result.outcome, isRefused(result)]).toEqual(['answered', false]);
  expect(state.tried).toEqual(['old', 'old', 'new', 'new']);
});

test('a password that is rejected, and still in the secret, is reported by the first check and tried once', async () => {
  const { state, check } = setUp();
  await check();
  state.local = ['new'];
  expect(isRefused(await check())).toBe(true);
  expect(state.tried).toEqual(['old', 'old']);
});

test('a secret that became unreadable is detected when its five-minute cache period ends', async () => {
  const { state, store, check } = setUp();
  await check();
  store('{"password": ');
  expect(await check()).toMatchObject({ outcome: 'answered' });
  state.seconds = 300;
  expect(await check()).toMatchObject({ outcome: 'unknown', detail: expect.stringContaining('only the AUTH token') });
});

test('in an outage, a check does not use cached credentials: an unreadable secret is detected immediately and stays unreadable', async () => {
  const { state, store, check } = setUp();
  await check();
  store('{"password": ');
  for (state.isPrimaryLost of [true, false]) expect(await check()).toMatchObject({ outcome: 'unknown' });
});

test('an IAM token is signed again for each check', async () => {
  const { state, check } = setUp({ auth: { iam: { user: 'failover' } } });
  for (state.seconds of [0, 10]) await check();
  expect(state.tried).toEqual([expect.stringContaining('T120000Z'), expect.stringContaining('T120010Z')]);
});
