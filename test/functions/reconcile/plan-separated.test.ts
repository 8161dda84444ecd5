import { expect, test } from '@jest/globals';
import type { PlanInput } from '../../../functions/reconcile/action.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { aloneView, east, groupView, instant, memberView, now, west } from '../../support/sessions.ts';
import type { Facts } from '../../support/standing.ts';
import { held, intent, memory, noted, seen, step, writing } from '../../support/standing.ts';

const separated = recordOf(west, 2, { separated: true });
const east3 = recordOf(east, 3);
const copy = { kind: 'copy', parameter: east3 };
const called = intent(2, { separateCalledAt: instant(now) });
const done = noted({ ...called, publishedAt: instant(now) });
const garbled = { outcome: 'unknown', detail: 'no record', garbled: true } as const;
const finish = { kind: 'finish', epoch: called.epoch };
/** Nothing is written, and operators are reminded that they must rebuild the Global Datastore. */
const reminded = (...facts: string[]) => ({
  kind: 'settled',
  parameter: separated,
  notice: expect.objectContaining({ reason: 'Separated', detail: expect.stringContaining(facts.join()) }),
});
/** The old Global Datastore without the separated member. */
const remains = (primary: string) => {
  const view = groupView(primary, 'primary-only');
  return answered({ ...view, members: view.members.filter(({ region }) => region !== west) });
};
const silent = { touchResult: writing(false) };
const joined = { member: answered(memberView(west, 'SECONDARY')) };
const byHand = { ...separated, byHand: true as const };
type Row = readonly [what: string, expected: object, facts: Facts, standing?: Partial<PlanInput>];

/**
 * This Region is us-west-2, whose cluster left its Global Datastore. us-east-1 is dark. The run that separated the
 * cluster is dead, unless a row says otherwise.
 */
test.each<Row>([
  ['its run died after the call: finished', finish, { rest: noted(called) }],
  ['its run died, and it still sees the group', finish, { own: remains(east), rest: noted(called) }],
  [
    'its run died, and a shard does not accept writes',
    held('TakesNoWrites'),
    { rest: { ...noted(called), ...silent } },
  ],
  ['its run is in progress', held('RunAtWork'), { rest: noted(called) }, { intentOwner: 'alive' }],
  ['another was promoted since', copy, { other: seen(east), theirs: east3, rest: noted(called) }],
  ['it left without us', held('NotAMember'), {}],
  ['it left after our promotion, and without our call', held('NotAMember'), { rest: noted(intent(2)) }],
  [
    'it left after our promotion, and sees no group',
    held('NotAMember'),
    { own: answered({ status: 'available', members: [] }) },
  ],
  ['it is published', reminded('accepts writes independently'), { mine: separated, rest: done }],
  ['its parameter was overwritten', finish, { rest: { ...done, published: new Map([[west, garbled]]) } }],
  ['an operator published it', { kind: 'adopt' }, { mine: byHand }],
  [
    'an operator published it, and a shard does not accept writes',
    held('TakesNoWrites'),
    { mine: byHand, rest: silent },
  ],
  [
    'it is a member, but not the primary',
    held('PrimaryUnpublished'),
    { mine: separated, own: seen(east), rest: joined },
  ],
  ['an operator has rebuilt with it', reminded('still published'), { mine: separated, own: seen(west), rest: joined }],
])('Reconcile in a separated Region: %s', (_, expected, facts, standing = { intentOwner: 'dead' }) => {
  const rest = { member: answered(aloneView(west)), ...facts.rest };
  expect(step({ own: failed('refused'), other: failed('dark'), theirs: 'dark', ...facts, rest }, standing)).toEqual(
    expected,
  );
});

const known = (member: ReturnType<typeof memberView>) => ({ separatedMembers: new Map([[west, answered(member)]]) });
const secondary = { state: { ...memory(2), secondaryAtEpoch: separated.epoch } };
const ownCall = noted(intent(1, { to: east, epoch: { counter: 1, region: east } }));

/**
 * This Region is us-east-1, which has recovered and is PRIMARY of the remaining Global Datastore. Clients must not be
 * pointed to it again.
 */
test.each<Row>([
  ['it copies the separated record, against its own view', { kind: 'copy', parameter: separated }, {}],
  ['the other cluster is still a member', held('Unconfirmed'), { rest: known(memberView(west, 'SECONDARY')) }],
  [
    'the other Region is unreachable',
    held('Unconfirmed'),
    { rest: { separatedMembers: new Map([[west, failed('dark')]]) } },
  ],
  [
    'the other Region still sees the group, and its cluster cannot be read',
    held('Unconfirmed'),
    { other: remains(east), rest: { separatedMembers: new Map([[west, failed('refused')]]) } },
  ],
  ['the other Region was not asked', held('Unconfirmed'), { rest: { separatedMembers: undefined } }],
  ['the record does not say separated', held('Unconfirmed'), { theirs: recordOf(west, 2) }],
  ['it was SECONDARY at that epoch', reminded('PRIMARY of'), { mine: separated }, secondary],
  ['it has its own call', reminded('PRIMARY of'), { mine: separated, rest: ownCall }, { intentOwner: 'dead' }],
  ['it is SECONDARY', reminded('hosts what remains'), { mine: separated, own: remains(west) }],
])('Reconcile in the old primary of a separated datastore: %s', (_, expected, facts, standing = {}) => {
  const back = {
    localRegion: east,
    own: remains(east),
    other: failed('refused'),
    mine: recordOf(east, 1),
    theirs: separated,
  };
  const rest = { member: answered(memberView(east, 'PRIMARY')), ...known(aloneView(west)), ...facts.rest };
  expect(step({ ...back, ...facts, rest }, standing)).toEqual(expected);
});
