import { expect, test } from '@jest/globals';
import { isPromotionComplete } from '../../../functions/reconcile/promotion-complete.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { east, west } from '../../support/sessions.ts';

const parameter = recordOf(west, 2);
const record = 'cache.example.internal';
const seeing = ({ cname = getTargetHost(parameter), epoch = parameter.epoch }) =>
  answered({ names: [{ name: record, cname }], local: { shards: [{ announcement: { epoch } }] } });
const complete = {
  action: { kind: 'settled', parameter },
  state: 'served',
  datastore: { dns: { record }, announcePrimary: true },
  incident: { intent: { kind: 'promote' } },
  touchResult: seeing({}),
};

test.each([
  [true, 'the record and the key point to the primary', {}],
  [true, 'neither is configured', { datastore: { dns: 'none' }, touchResult: failed('dark') }],
  [false, 'the record points to the old primary', { touchResult: seeing({ cname: 'old.example.com' }) }],
  [false, 'the key points to the old primary', { touchResult: seeing({ epoch: recordOf(east, 1).epoch }) }],
  [false, 'the lookup failed', { touchResult: failed('dark') }],
  [false, 'clients may be unable to write', { state: 'unknown' }],
  [false, 'a run is in progress', { action: { kind: 'hold' } }],
  [false, 'nothing is published', { action: { kind: 'settled' } }],
  [false, 'this Region was never promoted', { incident: { intent: { kind: 'first' } } }],
  [false, 'this Region has never published', { incident: {} }],
])('a promotion is complete: %s, if %s', (expected, _, changes) => {
  const { action, state, ...observation } = { ...complete, ...changes };
  const pass = { action, observation, assessment: { health: { availability: { state } } } };
  expect(isPromotionComplete(pass as never)).toBe(expected);
});
