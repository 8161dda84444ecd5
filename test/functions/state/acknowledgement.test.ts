import { expect, test } from '@jest/globals';
import { assessAcknowledgement, mistakenAcknowledgement } from '../../../functions/state/acknowledgement.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { ago, east, instant, west } from '../../support/sessions.ts';

/** us-east-1 was promoted ten minutes ago, and is published at epoch 4. */
const promotedAt = instant(ago(600));
const record = recordOf(east, 4, { promotedAt });
const known = { published: new Map([[west, answered(record)]]), highest: record.epoch, lastPromotedAt: ago(600) };
const right = { epoch: 4, region: east, promotedAt, by: 'ada' };

const weighed = (value: unknown, parts: Partial<typeof known> | { highest: undefined } = {}) => {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return assessAcknowledgement(answered({ value: text, version: 1 }), { ...known, ...parts });
};

test('an acknowledgement of the published promotion is accepted, with the name of its author', () => {
  expect(weighed(right)).toEqual({ by: 'ada' });
});

test.each([
  ['a byte-order mark', `\uFEFF${JSON.stringify(right)}\r\n`],
  ['no milliseconds', { ...right, promotedAt: promotedAt.replace('.000Z', 'Z') }],
  ['an offset', { ...right, promotedAt: promotedAt.replace('T11:50:00.000Z', 'T12:50:00.000+01:00') }],
])('an acknowledgement with %s is accepted too', (_, value) => {
  expect(weighed(value)).toEqual({ by: 'ada' });
});

test.each([
  [
    'that is no acknowledgement',
    'acknowledged',
    /is invalid: it is not JSON; expected {"epoch":4,"region":"us-east-1"/,
  ],
  ['of an earlier promotion', { ...right, epoch: 3 }, undefined],
  ['that counts', right, undefined],
])('people are told only of a mistaken acknowledgement, tried with one %s', (_, value, told) => {
  const acknowledged = answered({ value: typeof value === 'string' ? value : JSON.stringify(value), version: 1 });
  const problem = mistakenAcknowledgement({ ...known, acknowledged }, weighed(value));
  if (told) expect(problem).toMatch(told);
  else expect(problem).toBeUndefined();
});

test.each<[what: string, told: RegExp, value: unknown, parts?: Parameters<typeof weighed>[1]]>([
  ['of an older epoch', /epoch 3 us-east-1/, { ...right, epoch: 3 }],
  ['of an epoch that is still to come', /epoch 5 us-east-1/, { ...right, epoch: 5 }],
  ['of another Region', /epoch 4 us-west-2/, { ...right, region: west }],
  ['of another time', /promotion at/, { ...right, promotedAt: instant(ago(601)) }],
  ['while another Region was promoted later', /promotion at/, right, { lastPromotedAt: ago(5) }],
  ['of a record without a time', /no known time/, right, { published: new Map([[west, answered(recordOf(east, 4))]]) }],
  ['while a higher epoch is readable', /not published/, right, { highest: { counter: 5, region: west } }],
  ['while no epoch is readable', /not published/, right, { highest: undefined }],
  ['while no record is readable', /not published/, right, { published: new Map() }],
  ['without a name', /by: /, { ...right, by: undefined }],
  ['with the name of nobody', /by: /, { ...right, by: 'YOUR NAME' }],
  ['with an unknown member', /until/, { ...right, until: 'ever' }],
  ['that is no JSON', /JSON/, 'yes'],
  ['that is no object', /the value: /, '4'],
])('an acknowledgement %s is refused with a reason', (_, told, value, parts = {}) => {
  expect(weighed(value, parts)).toEqual({ problem: expect.stringMatching(told) });
});

test('a missing acknowledgement is no problem, and an unreadable one is refused', () => {
  expect(assessAcknowledgement(undefined, known)).toBeUndefined();
  expect(assessAcknowledgement(answered(undefined), known)).toBeUndefined();
  expect(assessAcknowledgement(failed('dark'), known)).toHaveProperty('problem');
});
