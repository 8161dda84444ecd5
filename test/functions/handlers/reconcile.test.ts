import { expect, test } from '@jest/globals';
import { reconcile } from '../../../functions/handlers/reconcile.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import { fails, promotedIntent, publishedAs } from '../../support/run.ts';
import { ago, config, east, instant, outside, sessions, west } from '../../support/sessions.ts';
import { advanceOneMinute, calm } from '../reconcile/io/a-pass.ts';

const two = { ...config, datastores: { carts: sessions, sessions } };
const invocation = { requestId: 'request-1', signal: new AbortController().signal };
const run = (it: Stage) => reconcile(it.ports, it.settings)({}, invocation);

test('Reconcile returns one word for each datastore', async () => {
  const it = stage();
  it.reality.dark.clear();
  expect(await run(it)).toEqual({ sessions: 'settled' });
});

test('an error in one datastore does not stop the others, and fails the invocation at the end', async () => {
  const it = stage({ config: two });
  const { journal } = it.ports;
  const broken: typeof journal = {
    ...journal,
    readIncident: async (name) => {
      if (name === 'carts') throw new Error('carts is broken');
      return journal.readIncident(name);
    },
  };
  await expect(run({ ...it, ports: { ...it.ports, journal: broken } })).rejects.toThrow('carts is broken');
  expect(journal.reconciles.has('sessions')).toBe(true);
});

test('if several datastores wait for promotions, Reconcile invokes itself once for each, and these invocations start no others', async () => {
  const it = stage({ config: two });
  const promotedAt = it.reality.now + 30_000;
  const intent = { ...promotedIntent, calledAt: instant(ago(10)) };
  for (const datastore of ['carts', 'sessions']) it.ports.journal.incidents.set(datastore, { datastore, intent });
  it.endings.set(intent.owner, { state: 'ended', at: new Date(ago(5)) });
  it.hooks.before(`topology.readGroup ${west}`, () => {
    if (it.reality.now >= promotedAt) it.reality.primary = west;
  });
  const started: object[] = [];
  Object.assign(it.ports.functions, { triggerReconcile: async (_: string, input: object) => void started.push(input) });
  const take = reconcile(it.ports, it.settings);

  await take({ follow: true, datastore: 'carts' }, invocation);
  expect([started, it.reality.primary]).toEqual([[], east]);
  await take({}, invocation);
  expect(new Set(started)).toEqual(new Set(['carts', 'sessions'].map((datastore) => ({ follow: true, datastore }))));
  expect(await take({ follow: true, datastore: 'carts' }, invocation)).toEqual({ carts: 'finish' });
  expect(started).toHaveLength(2);
});

test('the pass that is started in a recovered Region does not start another, so two Regions cannot trigger each other indefinitely', async () => {
  const it = stage();
  it.reality.dark.clear();
  publishedAs(recordOf(east, 1), east)(it);
  const started: object[] = [];
  Object.assign(it.ports.functions, { triggerReconcile: async (_: string, input: object) => void started.push(input) });
  const pass = (input = {}) => {
    const outage = { since: instant(ago(3600)), told: [], replaced: east, revision: 1 };
    it.ports.journal.incidents.set('sessions', { datastore: 'sessions', outage });
    return reconcile(it.ports, it.settings)(input, invocation);
  };
  await pass();
  await pass(started[0]);
  expect(started).toHaveLength(1);
});

test('if the journal is unreadable during an outage, operators get hourly advice and a page when the outage ends', async () => {
  const it = stage();
  const take = reconcile(it.ports, it.settings);
  const minutes = async (count: number) => {
    for (let minute = 0; minute < count; minute += 1) {
      await take({}, invocation).catch(() => {});
      advanceOneMinute(it);
    }
  };
  await minutes(1);
  fails('journal.readIncident')(it);
  await minutes(3);
  expect(it.pages).toEqual([]);
  await minutes(60);
  expect(it.pages).toMatchObject([
    {
      subject: 'HELP: sessions in us-west-2: this Region cannot fail over',
      body: expect.stringContaining('aws elasticache'),
    },
  ]);
  it.hooks.before('journal.readIncident', () => {});
  it.reality.dark.clear();
  await minutes(4);
  expect(it.pages.slice(1)).toMatchObject([{ subject: 'OK: sessions in us-west-2: ServiceUnavailable resolved' }]);
});

test('a pass that fails after finding that clients can write does not observe a second time', async () => {
  const it = calm();
  const take = reconcile(it.ports, it.settings);
  fails('journal.writeReconcile')(it);
  let observations = 0;
  const { readMember } = it.ports.topology;
  Object.assign(it.ports.topology, {
    readMember: (...asked: Parameters<typeof readMember>) => {
      observations += Number(asked[0] === west);
      return readMember(...asked);
    },
  });
  for (let minute = 0; minute < 8; minute += 1) {
    await expect(take({}, invocation)).rejects.toThrow();
    advanceOneMinute(it);
  }
  expect(observations).toBe(8);
});

test('Reconcile remembers the acknowledgement of another Region', async () => {
  const it = stage();
  const given = { epoch: 1, region: east, promotedAt: instant(ago(600)), by: 'ada' };
  it.reality.dark.clear();
  it.ports.parameters.set(east, '/failover/sessions/acknowledged', JSON.stringify(given));
  await run(it);
  it.reality.dark.add(east);
  await run(it);
  expect(it.ports.journal.reconciles.get('sessions')?.acknowledgements).toEqual([{ readIn: east, given }]);
});

test('Reconcile does nothing in a Region without members', async () => {
  expect(await run(stage({ region: outside }))).toEqual({});
});

test('another Region gets a response even if the incident cannot be read', async () => {
  const { ports, settings } = stage();
  const journal = { ...ports.journal, readIncident: () => Promise.reject(new Error('the item is broken')) };
  const answer = await reconcile({ ...ports, journal }, settings)(
    { about: 'deployment', datastore: 'sessions' },
    invocation,
  );
  expect(answer).toHaveProperty('inability');
});
