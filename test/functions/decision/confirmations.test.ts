import { expect, test } from '@jest/globals';
import type { Datastore } from '../../../functions/contract/config.ts';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { assessClientAlarms } from '../../../functions/decision/client-alarms.ts';
import { assessPrimaryApi, assessTestWrite } from '../../../functions/decision/confirmations.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { AlarmView, CallResult, GroupView } from '../../../functions/views.ts';
import { answered, failed, primaryLost, probeMemory, touchAnswer, witnessAnswer } from '../../support/readings.ts';
import { ago, east, groupView, metricAlarm, outside, sessions, west } from '../../support/sessions.ts';

const day = 24 * 3600;
const touched = (parts: Partial<TouchResponse>) => ({ touchResult: answered(touchAnswer(parts)) });
const remote = (parts: Partial<NonNullable<TouchResponse['remote']>>) =>
  touched({ remote: { reach: 'alive', wrote: false, ...parts } });
const delegated = (parts: Parameters<typeof remote>[0]) => remote({ ...parts, delegatedTo: east });
const silent = { reach: 'unreachable' as const };
const reached = (secondsAgo: number, badSince?: number) => ({
  probe: probeMemory({
    primaryReachedAt: ago(secondsAgo),
    badSince: badSince === undefined ? undefined : ago(badSince),
  }),
});
const networked = (parts: Partial<Datastore['network'][string]>) => {
  const network = Object.fromEntries(
    Object.entries(sessions.network).map(([region, it]) => [region, { ...it, ...parts }]),
  );
  return { datastore: { ...sessions, network } };
};
const controlled = networked({ control: { host: 'control.example.internal', port: 443 } });

test.each<[verdict: string, why: string, parts: Partial<Observation>, more?: object]>([
  ['down', 'the published primary is not responding, and everything else does', {}],
  ['down', 'it is not responding, and no reason is given', remote({ reach: 'unreachable' })],
  ['up', 'a write succeeded', remote({ wrote: true })],
  [
    'up',
    'it rejects the write: alive',
    remote({ refusal: 'READONLY' }),
    { code: 'WritesRefused', refusal: 'READONLY' },
  ],
  ['up', 'it rejects our credentials', remote({ refusal: 'NOAUTH' }), { code: 'LoginRefused' }],
  ['down', 'its host does not exist', remote({ reach: 'unreachable', code: 'NoSuchHost' }), { code: 'NoSuchHost' }],
  ['up', 'it responds', remote({})],
  ['unknown', 'the response is inconclusive', remote({ reach: 'unknown' })],
  ['unknown', 'no primary is published in this Region', touched({ remote: undefined })],
  ['unknown', 'this network has no path to others', networked({ reachesOthers: false })],
  ['unknown', 'only delegated writes have passed', { probe: probeMemory({ wasDelegated: true }) }],
  ['up', 'a delegated write succeeded', delegated({ wrote: true }), { isDelegated: true }],
  ['up', 'it is rejected', delegated({ refusal: 'OOM' }), { isDelegated: true, code: 'WritesRefused', refusal: 'OOM' }],
  ['unknown', 'it reaches no cache', delegated(silent), { isDelegated: true, code: 'FailsThere' }],
  ['unknown', 'it never did', { ...delegated(silent), ...reached(2 * day) }, { isDelegated: true }],
  ['unknown', 'the Region of the primary is not responding', delegated({ reach: 'unknown' }), { isDelegated: true }],
  ['unknown', 'this Region has no network', { datastore: { ...sessions, network: {} } }],
  ['unknown', 'TouchCache fails', { touchResult: failed('dark') }],
  ['unknown', 'Probe remembers nothing', { probe: undefined }],
  ['unknown', 'the primary was never reached', { probe: probeMemory({ primaryReachedAt: undefined }) }],
  ['down', 'it was reached within a day', reached(day)],
  ['unknown', 'it was reached more than a day ago', reached(day + 0.001)],
  ['down', 'it was reached within a day before it became bad', reached(4 * day, 3 * day)],
  ['unknown', 'it was reached more than a day before it became bad', reached(4 * day + 0.001, 3 * day)],
  [
    'unknown',
    'the self-test fails: its cache is not responding',
    touched({ local: { reach: 'unreachable', shards: [] } }),
  ],
  ['unknown', 'the self-test fails: there is no cache here', touched({ local: undefined })],
  ['unknown', 'the self-test fails: the control is not responding', { ...touched({ control: silent }), ...controlled }],
  ['unknown', 'the self-test fails: the control target was not asked', controlled],
  ['down', 'the self-test passes', { ...touched({ control: { reach: 'alive' } }), ...controlled }],
])('a write to the published primary gives the verdict %s: %s', (verdict, _, parts, more = {}) => {
  const found = assessTestWrite(primaryLost(parts));
  expect(found).toEqual({ by: 'ownReach', verdict, outside: false, detail: expect.any(String), ...more });
});

const asked = (
  there: CallResult<GroupView>,
  here: CallResult<GroupView> = answered(groupView(east)),
): Partial<Observation> => ({
  groups: new Map([
    [east, there],
    [west, here],
  ]),
});
const says = (api: 'alive' | 'dark' | 'unknown') => ({ witness: new Map([[east, answered(witnessAnswer({ api }))]]) });

test.each<[verdict: string, why: string, parts: Partial<Observation>, primary?: string | undefined]>([
  ['down', 'unreachable from here and from the witness', {}],
  ['up', 'it responds here', asked(answered(groupView(east)))],
  ['up', 'it rejects here: alive', asked(failed('refused'))],
  ['up', 'it responds to the witness', says('alive')],
  ['unknown', 'the witness cannot tell', says('unknown')],
  ['unknown', 'there is no witness', { witness: new Map() }],
  ['unknown', 'the witness fails', { witness: new Map([[east, failed('unknown')]]) }],
  ['unknown', 'the local response is inconclusive', asked(failed('unknown'))],
  ['unknown', "the self-test fails: this Region's own API is unreachable", asked(failed('dark'), failed('dark'))],
  ['unknown', 'the self-test fails: the local API was not asked', { groups: new Map([[east, failed('dark')]]) }],
  ['unknown', 'this Region is the primary', {}, west],
  ['unknown', 'there is no primary', {}, 'none'],
])("the primary Region's API is %s: %s", (verdict, _, parts, primary = east) => {
  const found = assessPrimaryApi(primaryLost(parts), primary === 'none' ? undefined : primary);
  expect(found).toMatchObject({ by: 'primaryApi', verdict, outside: true });
});

const alarm = (parts: Parameters<typeof metricAlarm>[1] = {}): AlarmView => metricAlarm('errors', parts);
const aged = (seconds: number, periodSeconds?: number) =>
  alarm({ periodSeconds, recent: [{ at: new Date(ago(seconds)), value: 9 }] });
const composite = (state: AlarmView['state'], ...children: AlarmView[]) => ({
  alarm: answered(alarm({ state, kind: 'composite', recent: [] })),
  children: answered(children),
});
const view = (...clientAlarms: Observation['clientAlarms'][number][]) =>
  assessClientAlarms(primaryLost({ clientAlarms }));

test.each<[verdict: string, why: string, seen: AlarmView | ReturnType<typeof composite> | undefined]>([
  ['down', 'ALARM over fresh data that breach', alarm()],
  ['up', 'a forced ALARM over data that do not breach', alarm({ breaches: false })],
  ['unknown', 'ALARM from an anomaly detection band, which cannot be verified', alarm({ breaches: 'unknown' })],
  ['unknown', 'a forced ALARM without data', alarm({ recent: [] })],
  ['down', 'data of three minutes', aged(180)],
  ['unknown', 'older data', aged(180.001)],
  ['down', 'data of three long periods', aged(900, 300)],
  ['unknown', 'data older than three long periods', aged(900.001, 300)],
  ['up', 'OK', alarm({ state: 'OK' })],
  ['unknown', 'INSUFFICIENT_DATA', alarm({ state: 'INSUFFICIENT_DATA' })],
  ['unknown', 'a log alarm in ALARM', alarm({ kind: 'log', recent: [] })],
  ['unknown', 'a log alarm that is OK', alarm({ kind: 'log', state: 'OK', recent: [] })],
  ['unknown', 'a composite over a log alarm', composite('ALARM', alarm({ kind: 'log', recent: [] }))],
  ['unknown', 'there is no such alarm', undefined],
  ['down', 'a composite in ALARM, with a child that is down', composite('ALARM', alarm({ state: 'OK' }), alarm())],
  ['unknown', 'a forced composite', composite('ALARM', alarm({ state: 'OK' }))],
  ['unknown', 'a composite and its child, both forced', composite('ALARM', alarm({ breaches: false }))],
  ['unknown', 'a composite of composites', composite('ALARM', alarm({ kind: 'composite' }))],
  ['unknown', 'a composite whose children were not read', { ...composite('ALARM'), children: failed('dark') as never }],
  ['unknown', 'a composite with INSUFFICIENT_DATA', composite('INSUFFICIENT_DATA', alarm())],
  ['up', 'a composite that is OK', composite('OK', alarm())],
])('the client alarm gives the verdict %s: %s', (verdict, _, seen) => {
  const found = view({ region: outside, ...(seen && 'alarm' in seen ? seen : { alarm: answered(seen) }) });
  expect(found).toEqual({ by: 'clientView', verdict, outside: true, detail: expect.any(String) });
});

const seenIn = (alarm: CallResult<AlarmView>) => ({ here: { region: west, alarm }, there: { region: outside, alarm } });
const down = seenIn(answered(alarm()));
const fine = seenIn(answered(alarm({ state: 'OK' })));
const dark = seenIn(failed('dark'));
test.each([
  ['one that is down is enough', 'down', false, [down.here, fine.there]],
  ['the one from outside counts', 'down', true, [down.here, down.there]],
  ['one that responds counts before one that does not', 'up', true, [dark.here, fine.there]],
  ['a missing one is inconclusive', 'unknown', false, []],
] as const)('with several client alarms, %s', (_, verdict, isOutside, alarms) => {
  expect(view(...alarms)).toMatchObject({ verdict, outside: isOutside });
});

test('a primary that accepts the write on only some shards counts as rejecting writes', () => {
  expect(assessTestWrite(primaryLost(remote({ detail: 'shard 1 is lost' }))).code).toBe('WritesRefused');
});

test('without a network path and a published primary, the test write confirms nothing', () => {
  const parts = { ...networked({ reachesOthers: false }), ...touched({ remote: undefined }) };
  expect(assessTestWrite(primaryLost(parts)).verdict).toBe('unknown');
});

test('without a witness, an unreachable API confirms nothing', () => {
  const alone = primaryLost({ hasWitness: false, witness: new Map() });
  expect(assessPrimaryApi(alone, east)).toMatchObject({ verdict: 'unknown', code: 'DarkHere' });
});
