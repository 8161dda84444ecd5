import { expect, test } from '@jest/globals';
import type { Outage } from '../../../functions/contract/journal.ts';
import { probe } from '../../../functions/handlers/probe.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { probeMemory, recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import { dataArrives, fails, publishedAs, really, setAutomationSwitch } from '../../support/run.ts';
import { ago, configWith, east, endpointOf, instant, now, outside, west } from '../../support/sessions.ts';

type Input = Parameters<ReturnType<typeof probe>>[0];
const look = (it: Stage, input: Input = { looks: 1 }) => probe(it.ports, it.settings)(input);
const values = ({ metrics }: Stage) => Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
const memoryOf = ({ ports }: Stage) => ports.journal.probes.get('sessions');

test.each<[what: string, published: object, remembered: object, happen: Change]>([
  [
    'as SECONDARY with the primary lost',
    { ProbeRan: 1, DataArriving: 0, PrimaryReachable: 0 },
    { role: 'SECONDARY', badSince: expect.any(Number) },
    () => {},
  ],
  [
    'as a healthy SECONDARY',
    { ProbeRan: 1, DataArriving: 1, PrimaryReachable: 1 },
    { primaryReachedAt: now },
    (it) => {
      it.reality.dark.clear();
      dataArrives(it);
      delete memoryOf(it)?.badSince;
    },
  ],
  [
    'as SECONDARY at the end of an outage',
    { ProbeRan: 1, DataArriving: 1 },
    { primaryReachedAt: now },
    (it) => {
      it.reality.dark.clear();
      dataArrives(it);
    },
  ],
  ['as a new PRIMARY', { ProbeRan: 1, DataArriving: 1 }, { role: 'PRIMARY' }, really({ primary: west })],
  [
    'as a cluster that has just left its group',
    { ProbeRan: 1, DataArriving: 1 },
    { role: 'PRIMARY' },
    really({ separated: west }),
  ],
  [
    'as PRIMARY again',
    { ProbeRan: 1 },
    { role: 'PRIMARY' },
    (it) => {
      really({ primary: west })(it);
      Object.assign(memoryOf(it) ?? {}, { role: 'PRIMARY' });
    },
  ],
  ['with no memory of the primary', { ProbeRan: 1 }, {}, ({ ports }) => ports.journal.probes.clear()],
  ['without a response from TouchCache', {}, {}, fails('functions.touchCache')],
  ['without its own role', {}, {}, ({ reality }) => reality.dark.add(west)],
  ['as a PRIMARY that does not accept the heartbeat', {}, {}, really({ primary: west, promotion: 'refuses-writes' })],
])('a check %s publishes %j', async (_, published, remembered, happen) => {
  const it = stage();
  happen(it);
  expect(await look(it)).toEqual({ looked: 1 });
  expect(values(it)).toEqual(published);
  expect(memoryOf(it)).toMatchObject(remembered);
  if (!('ProbeRan' in published)) expect(it.lines[0]).toMatchObject({ message: 'check saw nothing' });
});

const since = instant(ago(300));
const outage = { since, downSince: since, told: [{ topic: 'held:', at: since }], incidents: ['HELD'], revision: 1 };
const inOutage =
  (parts: Partial<Outage>): Change =>
  ({ ports }) =>
    ports.journal.updateOutage('sessions', { from: undefined, to: { ...outage, ...parts } });
const paged =
  (reason: string): Change =>
  ({ ports }) => {
    const standing = [{ reason, detail: 'd', firstSeenAt: since, lastSeenAt: since, pagedAt: since }];
    return ports.journal.writeReconcile({ datastore: 'sessions', sawItselfSecondary: true, attempts: 0, standing });
  };

test.each<[counts: boolean, what: string, happen: Change]>([
  [true, 'its outage has an incident', inOutage({})],
  [true, 'the standby is paged as down', paged('StandbyDown')],
  [true, 'an old primary is paged as not demoted', paged('NotDemoted')],
  [false, 'nothing was paged', () => {}],
  [false, 'the outage has ended', inOutage({ downSince: undefined })],
  [false, 'its incident is resolved', inOutage({ incidents: [] })],
  [false, 'the incident is that of an earlier outage', inOutage({ since: instant(ago(10)) })],
  [false, 'another problem is paged', paged('RecordConflict')],
])('a blind check counts as ProbeRan: %s, if %s', async (counts, _, happen) => {
  const it = stage();
  await happen(it);
  fails('functions.touchCache')(it);
  await look(it);
  expect('ProbeRan' in values(it)).toBe(counts);
});

test('after an outage, PrimaryReachable waits one look for DataArriving, and no longer', async () => {
  const it = stage();
  it.reality.dark.clear();
  await look(it);
  expect(values(it)).toEqual({ ProbeRan: 1, DataArriving: 0 });
  await look(it);
  expect(values(it)).toEqual({ ProbeRan: 1, DataArriving: 0, PrimaryReachable: 1 });
});

test('after a gap between two checks, the outage counts from the new check', async () => {
  for (const [seconds, badSince] of [
    [130, ago(200)],
    [131, now],
  ] as const) {
    const it = stage();
    it.ports.journal.probes.set('sessions', probeMemory({ lookedAt: ago(seconds), badSince: ago(200) }));
    await look(it);
    expect([seconds, memoryOf(it)?.badSince]).toEqual([seconds, badSince]);
  }
});

/** The last check reached the primary. */
const lately: Change = ({ ports }) => ports.journal.probes.set('sessions', probeMemory({ badSince: undefined }));
const longAgo: Change = ({ ports }) => ports.journal.probes.set('sessions', probeMemory({ badSince: ago(60) }));
test.each<[runs: number, what: string, happen: readonly Change[]]>([
  [1, 'a failed check is followed by another one', [lately]],
  [0, 'the outage is a minute old: other runs were started for it', [longAgo]],
  [0, 'the automation switch is off', [lately, setAutomationSwitch('off')]],
  [0, 'the automation switch is unreadable', [lately, setAutomationSwitch('?')]],
  [0, 'data arrives', [lately, dataArrives]],
])('Probe starts %d runs if %s', async (runs, _, happen) => {
  const it = stage();
  for (const change of happen) change(it);
  await look(it);
  expect(it.started).toHaveLength(runs);
});

test.each([
  [2, 5],
  [7, 8],
])('after a bad check of %d s, the second one starts %d s after the first', async (tookSeconds, apartSeconds) => {
  const it = stage();
  lately(it);
  const starts: number[] = [];
  it.hooks.before('functions.touchCache', () => {
    starts.push(it.reality.now);
    really({ now: it.reality.now + tookSeconds * 1000 })(it);
  });
  await look(it);
  expect(starts).toEqual([now, now + apartSeconds * 1000]);
});

test('only the Region of the primary writes the heartbeat', async () => {
  for (const [primary, beat] of [
    [west, true],
    ['us-east-1', false],
  ] as const) {
    const it = stage();
    really({ primary })(it);
    const beats: unknown[] = [];
    const { functions } = it.ports;
    const touchCache: typeof functions.touchCache = (name, request) => {
      beats.push(request.local?.beat);
      return functions.touchCache(name, request);
    };
    await look({ ...it, ports: { ...it.ports, functions: { ...functions, touchCache } } });
    expect([...new Set(beats)]).toEqual([beat]);
  }
});

test.each([
  [west, [endpointOf(west)]],
  [east, []],
])("without ElastiCache's API, and with %s published, the heartbeat goes to %j", async (published, hosts) => {
  const it = stage();
  const { functions, topology } = it.ports;
  const beaten: string[] = [];
  const dark = async () => ({ outcome: 'dark', detail: 'no answer' }) as const;
  const touchCache: typeof functions.touchCache = (name, request) => {
    if (request.local?.beat) beaten.push(request.local.target.host);
    return functions.touchCache(name, request);
  };
  publishedAs(recordOf(published, 2))(it);
  const ports = {
    ...it.ports,
    functions: { ...functions, touchCache },
    topology: { ...topology, readGroup: dark, readMember: dark },
  };
  await look({ ...it, ports });
  expect([...new Set(beaten)]).toEqual(hosts);
  expect(values(it)).toEqual({});
});

test('Probe runs as many checks per minute as the profile specifies, at fixed times', async () => {
  const it = stage();
  it.hooks.before('functions.touchCache', () => really({ now: it.reality.now + 3000 })(it));
  expect(await look(it, {})).toEqual({ looked: 6 });
  expect(it.reality.now).toBe(now + 53_000);
  expect(it.metrics[0]).toMatchObject({ dimensions: { Datastore: 'sessions' }, highResolution: true });

  const economy = stage({ config: configWith({ profile: 'economy' }) });
  expect(await look(economy, {})).toEqual({ looked: 1 });
  expect(economy.metrics[0]).toMatchObject({ highResolution: false });
});

test('a failed check is logged, does not count as ProbeRan, and does not stop the next check', async () => {
  for (const call of ['journal.writeProbe', 'journal.readProbe']) {
    const it = stage();
    let first = true;
    it.hooks.before(call, () => {
      if (!first) return;
      first = false;
      throw new Error(`${call} failed once`);
    });
    expect(await look(it, { looks: 2 })).toEqual({ looked: 1 });
    expect(it.lines).toMatchObject([
      { message: 'check failed', fields: { reason: expect.stringContaining(`${call} failed once`) } },
    ]);
    expect(it.metrics.filter(({ name }) => name === 'ProbeRan')).toHaveLength(1);
  }
});

const queueUrl = 'https://sqs.us-west-2.amazonaws.com/111122223333/checks';
const iso = (at: number): string => new Date(at).toISOString();
const queuedAt =
  (queueDueAt: number): Change =>
  ({ ports }) =>
    ports.journal.probes.set('sessions', probeMemory({ badSince: ago(200), queueDueAt }));

test('while the queue delivers, the scheduled invocation only queues the checks of the next minute', async () => {
  const it = stage({ queueUrl });
  queuedAt(ago(20))(it);
  expect(await look(it, { scheduledAt: iso(ago(42.5)) })).toEqual({ looked: 0 });
  expect(it.queued).toEqual(
    [17.5, 27.5, 37.5, 47.5, 57.5, 67.5].map((s) => ({ body: iso(ago(-s)), delaySeconds: s + 0.5 })),
  );
  expect([it.reality.now, it.metrics]).toEqual([now, []]);
});

test.each<[what: string, scheduledAt: string, happen: readonly Change[]]>([
  ['no message ever came', iso(now), []],
  ['the last message is older than 20 s', iso(now), [queuedAt(ago(21))]],
  ['SQS rejects the messages', iso(now), [queuedAt(now), fails('queue.send')]],
  ['all checks of its minute are past', iso(ago(110)), [queuedAt(now)]],
  ['its time is far ahead', iso(ago(-3600)), [queuedAt(now)]],
  ['its time is invalid', '<aws.scheduler.scheduled-time>', [queuedAt(now)]],
])('the scheduled invocation runs a minute of checks itself if %s', async (_, scheduledAt, happen) => {
  const it = stage({ queueUrl });
  for (const change of happen) change(it);
  expect(await look(it, { scheduledAt })).toEqual({ looked: 6 });
  expect(memoryOf(it)?.queueSilentSince).toBe(now);
});

test('without a queue and with the economy profile, Probe checks immediately and does not report a missing queue', async () => {
  for (const [it, looked] of [
    [stage(), 6],
    [stage({ queueUrl, config: configWith({ profile: 'economy' }) }), 1],
  ] as const) {
    expect(await look(it, { scheduledAt: iso(now) })).toEqual({ looked });
    expect(memoryOf(it)).not.toHaveProperty('queueSilentSince');
  }
});

test.each<[checks: number, what: string, body: string, happen: Change]>([
  [1, 'is due', iso(now), queuedAt(ago(10))],
  [1, 'is 10 s late', iso(ago(10)), queuedAt(ago(20))],
  [1, 'follows a record that lies in the future', iso(now), queuedAt(ago(-3600))],
  [0, 'is 11 s late', iso(ago(11)), queuedAt(ago(21))],
  [0, 'came before', iso(ago(3)), queuedAt(ago(3))],
  [0, 'was overtaken by the next one', iso(ago(10)), queuedAt(now)],
  [0, 'contains no time', '{}', queuedAt(ago(10))],
])('a message triggers %d checks if it %s', async (checks, _, body, happen) => {
  const it = stage({ queueUrl });
  happen(it);
  await look(it, { Records: [{ body }] });
  expect(it.metrics.filter(({ name }) => name === 'ProbeRan')).toHaveLength(checks);
  expect(it.queued).toEqual([]);
  if (checks > 0) expect(memoryOf(it)?.queueDueAt).toBe(Date.parse(body));
});

test('Probe does not check anything in a Region without a member', async () => {
  expect(await look(stage({ region: outside }))).toEqual({ looked: 0 });
});
