import { expect, test } from '@jest/globals';
import {
  assessAcknowledgement,
  isAcknowledgementFor,
  listAcknowledgementsToStore,
  validateAcknowledgement,
} from '../../../functions/state/acknowledgement.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { ago, east, instant, west } from '../../support/sessions.ts';

type Known = Parameters<typeof assessAcknowledgement>[0];

/** us-east-1 was promoted ten minutes ago, and is published at epoch 4. This is us-west-2. */
const promotedAt = instant(ago(600));
const record = recordOf(east, 4, { promotedAt });
const right = { epoch: 4, region: east, promotedAt, by: 'ada' };
const publishing = (...records: ReturnType<typeof recordOf>[]) => ({
  published: new Map(records.map((each, index) => [index === 0 ? west : east, answered(each)])),
});

const lost = failed('dark');
const readOf = (value: unknown) => {
  if (value === lost) return lost;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return answered(value === undefined ? undefined : { value: text, version: 1 });
};
const knowing = ({ own, other }: { own?: unknown; other?: unknown }, parts: Partial<Known> = {}): Known => ({
  localRegion: west,
  acknowledged: new Map([
    [east, readOf(other)],
    [west, readOf(own)],
  ]),
  recordEpoch: answered(undefined),
  ...publishing(record),
  ...parts,
});
const remembered = [{ readIn: east, given: right }];
const state = { sawItselfSecondary: true, acknowledgements: remembered };

test.each<[what: string, known: Known]>([
  ['of the published promotion', knowing({ own: right })],
  ['with a byte-order mark', knowing({ own: `\uFEFF${JSON.stringify(right)}\r\n` })],
  ['without milliseconds', knowing({ own: { ...right, promotedAt: promotedAt.replace('.000Z', 'Z') } })],
  [
    'with an offset',
    knowing({ own: { ...right, promotedAt: promotedAt.replace('T11:50:00.000Z', 'T12:50:00.000+01:00') } }),
  ],
  ['from before a switchover', knowing({ own: right }, publishing(recordOf(west, 5, { promotedAt })))],
  ['in another Region, alongside an invalid one here', knowing({ own: 'yes', other: right })],
  ['in a Region that is lost by now', knowing({ other: lost }, { state })],
])('an acknowledgement %s counts, with the name of its author', (_, known) => {
  expect(assessAcknowledgement(known)).toEqual({ by: 'ada' });
});

const later = { promotedAt: instant(ago(5)) };

test.each<[what: string, told: RegExp, own: unknown, parts?: Partial<Known>]>([
  ['of an epoch that is still to come', /epoch 5 us-east-1/, { ...right, epoch: 5 }],
  ['of another time', /promotion at/, { ...right, promotedAt: instant(ago(601)) }],
  ['of the promotion before', /promotion at/, right, publishing(recordOf(east, 6, later))],
  ['while a lower epoch has a later promotion', /promotion at/, right, publishing(record, recordOf(west, 3, later))],
  ['of a record without a time', /an unknown time/, right, publishing(recordOf(east, 4))],
  [
    'while a higher epoch is readable',
    /not been published/,
    right,
    { recordEpoch: answered({ counter: 5, region: west }) },
  ],
  ['while no record is readable', /not been published/, right, publishing()],
  ['without a name', /by: /, { ...right, by: undefined }],
  ['with a placeholder as the name', /by: /, { ...right, by: 'YOUR NAME' }],
  ['with an unknown member', /until/, { ...right, until: 'ever' }],
  ['that is not JSON', /JSON/, 'yes'],
  ['that is not an object', /the value: /, '4'],
  ['that cannot be read', /cannot be read/, lost],
])('an acknowledgement %s is rejected with a reason', (_, told, own, parts = {}) => {
  expect(assessAcknowledgement(knowing({ own }, parts))).toEqual({ problem: expect.stringMatching(told) });
});

test('the reason mentions another Region, and a lost Region is not a problem', () => {
  expect(assessAcknowledgement(knowing({ other: 'yes' }))).toEqual({
    problem: `in ${east} is invalid: it is not JSON`,
  });
  expect(assessAcknowledgement(knowing({ other: lost }))).toBeUndefined();
});

test.each<[what: string, known: Known, told?: RegExp]>([
  ['that is invalid', knowing({ own: 'yes' }), /it is not JSON; expected {"epoch":4,"region":"us-east-1"/],
  ['without a promotion', knowing({ own: right }, publishing(recordOf(east, 4))), /delete it/],
  ['of an earlier promotion', knowing({ own: right }, publishing(recordOf(east, 6, later)))],
  ['that another Region reports', knowing({ other: 'yes' })],
  ['alongside one that counts', knowing({ own: 'yes', other: right })],
])('only a mistaken acknowledgement is reported, tested with one %s', (_, known, told = undefined) => {
  const problem = validateAcknowledgement(known, assessAcknowledgement(known));
  expect(problem).toEqual(told && expect.stringMatching(told));
});

test.each<[what: string, known: Known, kept: unknown]>([
  ['is remembered', knowing({ own: right, other: right }), remembered],
  ['is kept while that Region is lost', knowing({ other: lost }, { state }), remembered],
  ['is forgotten once operators delete it', knowing({}, { state }), []],
  ['is forgotten once it is invalid', knowing({ other: 'yes' }, { state }), []],
])('the acknowledgement of another Region %s', (_, known, kept) => {
  expect(listAcknowledgementsToStore(known)).toEqual(kept);
});

test('a parameter acknowledges only the promotion that it specifies', () => {
  const promotedAt = instant(ago(600));
  const value = JSON.stringify({ epoch: 4, region: east, promotedAt, by: 'ada' });
  const parameters = [{ value, version: 1 }, { value: 'yes', version: 1 }, undefined];
  expect(parameters.map((each) => isAcknowledgementFor(each, promotedAt))).toEqual([true, false, false]);
  expect(isAcknowledgementFor(parameters[0], instant(ago(60)))).toBe(false);
});
