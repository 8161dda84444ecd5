import { expect, test } from '@jest/globals';
import type { Restart, RestartRecord } from '../../../functions/contract/restarts.ts';
import { formatServiceState, getServiceState, listServiceStates } from '../../../functions/restart/service-state.ts';
import type { CallResult } from '../../../functions/views.ts';
import { recordOf } from '../../support/readings.ts';
import { east, endpointOf, west } from '../../support/sessions.ts';
import { after, aNote, answer, aRestart, at, noAnswer, web } from './fixtures.ts';

const noted = (region: string, restart?: Partial<Restart>, checkedAt = at(0)) =>
  answer(
    aNote({
      checkedAt,
      hosts: { sessions: { address: `${endpointOf(region)}:6379`, changedAt: at(0), publishedAt: at(0) } },
      services: restart ? { 'production/web': { restart: aRestart(restart) } } : {},
    }),
  );
const linesOf = (note: CallResult<RestartRecord | undefined>, published = [recordOf(west, 2)]) =>
  listServiceStates({
    regions: [{ region: east, services: [web], note }],
    published: published[0],
    now: after(450),
  }).map(formatServiceState);

test.each<[string, CallResult<RestartRecord | undefined>]>([
  ['does not need a restart', noted(west)],
  ['is restarting: ECS is about to be called', noted(west, { state: 'due' })],
  ['is restarting: ECS was called', noted(west, {})],
  ['is restarting: half way', noted(west, { progress: 'half way' })],
  ['is stuck: why', noted(west, { stuck: { reason: 'Stalled', detail: 'why' } })],
  [
    'has the new endpoint: all old tasks stopped within 200 s of the change',
    noted(west, { state: 'follows', at: at(200) }),
  ],
  ['is in an unknown state: Restart has not run in that Region recently', noted(west, { state: 'follows' }, at(-1))],
  [`is behind: new tasks in that Region still get ${endpointOf(east)}`, noted(east, { state: 'follows' })],
  ['is in an unknown state: Restart has not run in that Region recently', noted(west, {}, at(-1))],
  ['is in an unknown state: Restart has not run in that Region recently', noted(east, { state: 'follows' }, at(-1))],
  ['is in an unknown state: Restart has not recorded a host', answer(aNote())],
  ['is in an unknown state: Restart has not recorded a host', answer(undefined)],
  ['is in an unknown state: its Region is not responding', noAnswer],
  ['is in an unknown state: the Restart record cannot be read: no', { outcome: 'refused', detail: 'no' }],
])('against the highest epoch, a service %s', (words, note) =>
  expect(linesOf(note)).toEqual([expect.stringContaining(`production/web in us-east-1 ${words}`)]),
);

test('without a published host, nothing is known', () =>
  expect(linesOf(noted(west, { state: 'follows' }), [])).toEqual([expect.stringContaining('is in an unknown state')]));

test('the state of a service without tasks stays, and its findings come with it', () => {
  const findings = [{ reason: 'RestartRisky', detail: 'why' }];
  const note = answer({ ...noted(west).value, services: { 'production/web': { isIdle: true as const, findings } } });
  const regions = [{ region: east, services: [web], note }];
  expect(listServiceStates({ regions, published: recordOf(west, 2), now: after(0) })).toMatchObject([
    { state: 'unchanged', detail: 'it has no tasks', isIdle: true, findings },
  ]);
});

test("a finding about one of a service's caches does not affect the others", () => {
  const [own, shared] = ['own', 'shared'].map((detail) => ({ reason: 'RestartWouldFail', detail }));
  const findings = [{ ...own, cache: 'sessions' }, { ...own, cache: 'carts' }, shared];
  const note = answer({ ...noted(west).value, services: { 'production/web': Object({ findings }) } });
  const regions = [{ region: east, services: [web], note }];
  expect(listServiceStates({ regions, published: recordOf(west, 2), now: after(0) })[0]?.findings).toEqual([
    own,
    shared,
  ]);
});

test('a hard-coded host does not hide why a service is stuck', () => {
  const restart = aRestart({ stuck: { reason: 'Stalled', detail: 'why' } });
  expect(getServiceState({ restart, otherHost: 'X has it' })).toEqual({ state: 'stuck', detail: 'why' });
});
