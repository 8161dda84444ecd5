import { expect, test } from '@jest/globals';

import type { Stage } from '../../../support/ports.ts';
import { stage } from '../../../support/ports.ts';
import { recordOf } from '../../../support/readings.ts';
import { afterCall, publishedAs, setAutomationSwitch, unclaimed } from '../../../support/run.ts';
import { configWith, east, endpointOf, instant, now, outside, west } from '../../../support/sessions.ts';
import { advanceOneMinute, calm, runReconcilePass } from './a-pass.ts';

const name = 'sessions.example.internal';
const cname = { name, type: 'CNAME' as const, ttl: 5, values: [endpointOf(west)], isUnsupported: false };
const epoch = { ...cname, name: `_failover.${name}`, type: 'TXT' as const, values: [`"2 ${west}"`] };
const alarm = { name: 'sessions-client-errors', state: 'OK', kind: 'metric', recent: [], children: [] } as const;

/** us-west-2 is the primary, published in the parameters and in DNS. */
const served = (): Stage => {
  const it = afterCall(calm(), { publishedAt: instant(now) });
  it.reality.primary = west;
  publishedAs(recordOf(west, 2))(it);
  publishedAs(recordOf(west, 2), east)(it);
  unclaimed(it);
  it.ports.records.sets.splice(0, 9, cname, epoch);
  it.alarms.set(outside, [alarm]);
  return it;
};
const pagesSentIn = async (it: Stage, minutes: number): Promise<readonly string[]> => {
  for (let minute = 0; minute < minutes; minute += 1) {
    await runReconcilePass(it);
    advanceOneMinute(it);
  }
  return it.pages.map(({ body }) => body);
};

test('no page is sent while the next failover would work', async () => {
  expect(await pagesSentIn(served(), 130)).toEqual([]);
});

test('a record that could not follow a failover is paged once a day, and once when it is corrected', async () => {
  const it = served();
  it.ports.records.sets.splice(0, 1, { ...cname, isUnsupported: true });
  const [told, ...more] = await pagesSentIn(it, 130);
  expect([told, more]).toEqual([
    expect.stringMatching(/RecordConflict: .*simple records are changed\. It would not follow/),
    [],
  ]);
  it.ports.records.sets.splice(0, 1, cname);
  expect((await pagesSentIn(it, 10)).slice(1)).toEqual([expect.stringContaining('This page requires no action')]);
});

test('a DNS record that points to a member that was never published is not a conflict', async () => {
  const it = served();
  it.ports.records.sets.splice(0, 1, { ...cname, values: [endpointOf(east)] });
  expect((await pagesSentIn(it, 10)).filter((body) => body.includes('RecordConflict'))).toEqual([]);
});

test("an active warning does not open an incident or keep another difference's incident open", async () => {
  const it = calm();
  it.alarms.set(outside, []);
  setAutomationSwitch('nonsense')(it);
  await pagesSentIn(it, 4);
  setAutomationSwitch('auto')(it);
  await pagesSentIn(it, 5);
  const key = 'failover/sessions/us-west-2/DIFFERENCE/SwitchUnreadable';
  expect(it.pages.map(({ pager }) => pager)).toEqual([
    { toResolve: [] },
    { toOpen: { key, closedBy: 'page' }, toResolve: [] },
    { toResolve: [key] },
  ]);
});

test('operators are notified of a protected record', async () => {
  const it = served();
  Object.assign(it.ports.records, { protected: async () => [name] });
  expect(await pagesSentIn(it, 3)).toEqual([
    expect.stringMatching(/RecordConflict: .*protected from changes in Route 53/),
  ]);
});

test('a missing client alarm is reported by the Region whose failover it would confirm', async () => {
  const it = calm();
  it.alarms.set(outside, []);
  expect(await pagesSentIn(it, 3)).toEqual([
    expect.stringContaining('there is no alarm sessions-client-errors in eu-west-1'),
  ]);
});

test.each<[reason: string, what: string, spoil: (it: Stage) => unknown]>([
  [
    'NobodyIsPaged',
    'nobody has confirmed a subscription',
    ({ ports }) => Object.assign(ports.subscribers, { count: async () => 0 }),
  ],
  [
    'WitnessSilent',
    'the witness fails',
    ({ ports }) => Object.assign(ports.functions, { witness: () => Promise.reject(new Error('x')) }),
  ],
  ['TriggerDisabled', 'the alarm that starts a failover is gone', ({ alarms }) => alarms.delete(west)],
])('operators are notified of %s if %s', async (reason, _, spoil) => {
  const it = calm();
  spoil(it);
  expect(await pagesSentIn(it, 13)).toEqual([expect.stringContaining(`${reason}: `)]);
});

test('a primary that has been away from its home Region for a day is reported by its current Region', async () => {
  const it = served();
  it.reality.now += 25 * 3_600_000;
  Object.assign(it.settings, { config: configWith({ gameDays: { home: east, soak: 10, criteria: { outage: 180 } } }) });
  expect(await pagesSentIn(it, 130)).toEqual([
    expect.stringContaining(`the primary is ${west}, but its home Region is ${east}`),
  ]);
});

test('a correct record that does not resolve is reported after ten minutes', async () => {
  const it = served();
  const { touchCache } = it.ports.functions;
  const absent = [name, epoch.name].map((each) => ({ name: each, outcome: 'absent' as const, txt: [] }));
  Object.assign(it.ports.functions, {
    touchCache: async (...ask: Parameters<typeof touchCache>) => ({ ...(await touchCache(...ask)), names: absent }),
  });
  expect(await pagesSentIn(it, 9)).toEqual([]);
  expect(await pagesSentIn(it, 3)).toEqual([
    expect.stringMatching(/RecordUnresolved: .* is correct in Z0SESSIONS0EXAMPLE/),
  ]);
});

test.each([
  ['ThrottlingException: Rate exceeded', []],
  ['AccessDenied: not authorized', [expect.stringContaining('AccessDenied')]],
])(
  'operators are told that a client alarm is unreadable only if they must act on "%s" (case %#)',
  async (detail, told) => {
    const it = calm();
    Object.assign(it.ports.monitoring, {
      readAlarms: async () => ({ outcome: 'refused', code: detail.split(':')[0], detail }),
    });
    expect(await pagesSentIn(it, 3)).toEqual(told);
  },
);

test('the record is still checked if its protection cannot be read', async () => {
  const it = served();
  it.ports.records.sets.splice(0, 1, { ...cname, ttl: 3600 });
  Object.assign(it.ports.records, { protected: () => Promise.reject(new Error('unknown operation')) });
  await runReconcilePass(it);
  expect(it.ports.records.sets.find((set) => set.name === name)?.ttl).toBe(5);
});

test('during an outage, no time is spent on checks for the next failover', async () => {
  const it = stage();
  let reads = 0;
  Object.assign(it.ports.subscribers, { count: async () => ++reads });
  await runReconcilePass(it);
  expect(reads).toBe(0);
});

const subjectsIn = async (it: Stage, minutes: number): Promise<readonly string[]> => {
  const known = it.pages.length;
  await pagesSentIn(it, minutes);
  return it.pages.slice(known).map(({ subject }) => subject.replace(/^.*: /, ''));
};

test('an unresponsive shard and its recovery are each paged within 15 minutes, even while another finding persists', async () => {
  const it = calm();
  it.alarms.set(outside, []);
  expect(await subjectsIn(it, 2)).toEqual(['ClientAlarmMissing']);
  const { journal } = it.ports;
  const { readProbe } = journal;
  const withShard = (isSilent: boolean) => async (name: string) => {
    const probe = await readProbe(name);
    const movedAt = it.reality.now;
    const shards = [
      { ...probe?.shards[0], offsetMovedAt: movedAt },
      { shard: '5', offsetMovedAt: isSilent ? now : movedAt },
    ];
    return { ...probe, shards };
  };
  Object.assign(journal, { readProbe: withShard(true) });
  expect([await subjectsIn(it, 13), await subjectsIn(it, 70)]).toEqual([['ShardNotReplicated'], []]);
  Object.assign(journal, { readProbe: withShard(false) });
  expect(await subjectsIn(it, 7)).toEqual(['ShardNotReplicated resolved']);
  expect(it.pages.at(-1)?.body).toContain('Still open: ClientAlarmMissing.');
});

test('a check that keeps failing is paged and does not hide other findings', async () => {
  const it = calm();
  it.alarms.set(outside, []);
  Object.assign(it.ports.subscribers, { count: () => Promise.reject(new Error('denied')) });
  expect(await subjectsIn(it, 32)).toEqual(['ClientAlarmMissing', 'CheckFailed']);
});

test.each([
  ['its Reconcile fails', () => Promise.reject(new Error('throttled'))],
  ['its topic has no subscriber', async () => [{ reason: 'NobodyIsPaged', detail: 'no subscription' }]],
])('the primary pages on behalf of a standby that cannot, because %s', async (_, listFailoverBlockers) => {
  const it = served();
  Object.assign(it.ports.functions, { listFailoverBlockers });
  expect(await subjectsIn(it, 12)).toEqual(['StandbySilent']);
});
