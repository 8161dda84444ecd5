import { expect, test } from '@jest/globals';
import type { PlanInput, ReconcileAction } from '../../../functions/reconcile/action.ts';
import { updateRoleState } from '../../../functions/reconcile/pass-state.ts';
import { formatEpoch } from '../../../functions/shared/epoch.ts';
import { acceptsWrites } from '../../../functions/state/local-region.ts';
import { maxExecutionMs } from '../../../functions/state/lock.ts';
import type { PublishedResult } from '../../../functions/state/observation.ts';
import { answered, failed, recordOf, shardLook, touchAnswer } from '../../support/readings.ts';
import { claimBy } from '../../support/run.ts';
import {
  ago,
  east,
  endpointOf,
  groupView,
  instant,
  memberView,
  now,
  outside,
  sessions,
  west,
} from '../../support/sessions.ts';
import type { Facts } from '../../support/standing.ts';
import { held, intent, memory, noted, observation, promoted, seen, step, writing } from '../../support/standing.ts';

/** Formats a step as text: the action and its epoch, or the reason why nothing is done. */
const formatStep = (it: ReconcileAction): string => {
  if (it.kind === 'hold') return it.reason;
  if (it.kind === 'finish') return `finish ${formatEpoch(it.epoch)}`;
  return it.kind === 'copy' ? `copy ${formatEpoch(it.parameter.epoch)}` : it.kind;
};
type Row = readonly [step: string, what: string, facts: Facts, standing?: Partial<PlanInput>];

const [east1, west2, east5] = [recordOf(east, 1), recordOf(west, 2), recordOf(east, 5)];
const epoch = (counter: number, region: string) => ({ counter, region });
const highest = (counter: number, region: string) => ({ recordEpoch: answered(epoch(counter, region)) });
const incident = (parts: object) => ({ incident: { datastore: 'sessions', ...parts } });
const published = (...all: readonly (readonly [string, PublishedResult])[]) => ({ rest: { published: new Map(all) } });
const dead = { intentOwner: 'dead' } as const;
const silent = { touchResult: writing(false) };
/** Every Region reports us-west-2 as the primary. */
const agreed = { own: seen(west), other: seen(west) };
/** The run is dead, and this Region has since observed itself as SECONDARY. */
const later = { ...dead, state: { ...memory(2), secondaryAtEpoch: epoch(2, west) } };
const none = { mine: 'none', theirs: 'none' } as const;
const nothing = { localRegion: east, ...none };
const call = intent(2);
const called = (parts: object = {}) => ({ ...promoted, rest: noted(intent(2, parts)) });
const claimed = (owner: string, yielding: boolean) => claimBy(owner, { yielding });
const withClaim = (owner: string, yielding = false) => ({
  ...promoted,
  rest: incident({ claim: claimed(owner, yielding) }),
});

/** This Region's own recorded call, together with the claim of a run that only waits. */
const beside = (owner: string) => ({
  ...promoted,
  rest: incident({ ...noted(call).incident, claim: claimed(owner, true) }),
});

const rivalPromoted = (ageMs: number): Facts => ({
  localRegion: east,
  ...published([east, answered(east1)], [west, answered({ ...west2, promotedAt: instant(now - ageMs) })]),
});

const settled: readonly Row[] = [
  ['settled', 'the published primary is the primary', {}],
  [
    'settled',
    'the published primary is the primary, but another Region has an older record',
    { ...agreed, mine: west2 },
  ],
  ['settled', 'no endpoint is published, and another Region is the primary', { mine: 'none', theirs: 'none' }],
  [
    'RolesUnclear',
    'no parameter has the epoch with which this secondary was published',
    { rest: noted(intent(2, { publishedAt: instant(now) })) },
  ],
  [
    'settled',
    'an unreadable parameter may have that epoch',
    { theirs: 'dark', rest: noted(intent(2, { publishedAt: instant(now) })) },
  ],
  ['settled', 'the journal has a higher epoch of the same primary', { rest: incident({ epoch: epoch(5, east) }) }],
  ['first', 'nothing was ever published, and every Region agrees', nothing],
  [
    'RolesUnclear',
    'nothing was ever published, and another Region reports another primary',
    { ...nothing, other: seen(west) },
  ],
  [
    'PrimaryUnpublished',
    'nothing was ever published, and another Region is not responding',
    { ...nothing, other: failed('dark'), theirs: 'dark' },
  ],
  [
    'PrimaryUnpublished',
    'nothing was ever published, and the parameter in another Region cannot be read',
    { ...nothing, theirs: 'dark' },
  ],
  [
    'PrimaryUnpublished',
    'nothing was ever published, and the DNS name does not resolve',
    { ...nothing, rest: { recordEpoch: failed('unknown') } },
  ],
  ['TakesNoWrites', 'nothing was ever published, and a shard does not accept writes', { ...nothing, rest: silent }],
  ['Unreadable', 'the local parameter cannot be read', { mine: 'dark' }],
  ['Unreadable', 'the local parameter was not read', published([east, answered(east1)])],
  ['Unreadable', 'the local API is not responding', { own: failed('dark') }],
  ['Unreadable', 'the local API was not asked', { rest: { groups: new Map() } }],
  ['RolesUnclear', 'there is no primary', { own: seen('nowhere') }],
  ['NotAMember', 'this Region is not a member', { own: answered({ ...groupView(east), members: [] }) }],
  ['NotAMember', 'it is not configured', { rest: { datastore: { ...sessions, replicationGroups: {} } } }],
  ['PrimaryUnpublished', 'the primary is not the published Region', { mine: west2, theirs: west2 }],
];

const ownCall: readonly Row[] = [
  ['finish 2 us-west-2', 'its run died before the publication', called(), dead],
  ['finish 2 us-west-2', 'its run ended a moment ago', called(), { owner: 'ended', intentOwner: 'ended' }],
  [
    'finish 2 us-west-2',
    'its run ended a moment ago, and has the claim',
    { ...called(), rest: { incident: { ...called().rest.incident, claim: claimBy('run-1') } } },
    { owner: 'ended', intentOwner: 'ended' },
  ],
  ['RunAtWork', 'its run may still be running', called()],
  ['adopt', 'its call was rejected, and someone promoted it later', called({ refusedAt: instant(now) }), later],
  ['adopt', 'its call is too old to have worked', called({ calledAt: instant(now - 3_600_001) }), later],
  [
    'adopt',
    'it is so old that Step Functions forgot its run',
    called({ calledAt: instant(now - maxExecutionMs - 1) }),
    { ...later, intentOwner: 'unknown' },
  ],
  [
    'finish 2 us-west-2',
    'it is old, and was seen to work',
    called({ calledAt: instant(now - 3_600_001), verifiedAt: instant(now - 3_500_000) }),
    later,
  ],
  [
    'finish 2 us-west-2',
    'it is old, and was found without its keys',
    called({ calledAt: instant(now - 3_600_001), foundEmptyAt: instant(now) }),
    later,
  ],
  ['RunAtWork', 'its run is still running', called(), { intentOwner: 'alive' }],
  ['TakesNoWrites', 'a shard does not accept writes', { ...promoted, rest: { ...noted(intent(2)), ...silent } }, dead],
  [
    'finish 2 us-west-2',
    'it was published, and Parameter Store still gives the value from before',
    { own: seen(west), other: seen(west), rest: noted(intent(2, { publishedAt: instant(now) })) },
    dead,
  ],
  ['RolesUnclear', 'it was published', called({ publishedAt: instant(now) }), dead],
  ['settled', 'another Region is the primary', { rest: noted(intent(2)) }, dead],
  ['RolesUnclear', 'a higher epoch exists', { ...promoted, rest: { ...noted(call), ...highest(3, east) } }, dead],
  ['RolesUnclear', 'it was for another Region', called({ to: east }), dead],
  [
    'finish 2 us-west-2',
    'it comes from a clock that is a minute ahead',
    called({ calledAt: instant(now + 60_000) }),
    dead,
  ],
  ['RolesUnclear', 'it is from the future, so it is forged', called({ calledAt: instant(now + 60_001) }), dead],
  ['RolesUnclear', 'a promotion by Reconcile: forged', called({ owner: 'reconcile/1' }), dead],
  ['finish 2 us-west-2', 'an adoption by Reconcile', called({ owner: 'reconcile/1', kind: 'adopt' }), dead],
  ['finish 2 us-west-2', 'its run is waiting for approval', beside('run-1')],
  ['RunAtWork', 'another run is waiting for approval', beside('run-9')],
];

const byHand = { ...west2, byHand: true as const };
const publishedManually = { ...promoted, mine: byHand };
const misled = { ...agreed, mine: recordOf(east, 9), theirs: recordOf(east, 9) };
const behind = incident({ epoch: epoch(1, west) });
const west3 = recordOf(west, 3);
const adopted: readonly Row[] = [
  ['adopt', 'it was SECONDARY at the highest epoch', promoted, { state: memory(1) }],
  ['RolesUnclear', 'it was SECONDARY long before', { ...promoted, mine: east5 }, { state: memory(4) }],
  ['adopt', 'it was SECONDARY before all records', { ...promoted, mine: 'none' }, { state: memory(undefined) }],
  ['adopt', 'it was SECONDARY at an epoch that is gone', promoted, { state: memory(9) }],
  ['RolesUnclear', 'it was never seen SECONDARY', promoted, { state: memory(undefined, false) }],
  ['RolesUnclear', 'nothing is remembered', promoted],
  ['RolesUnclear', 'another Region reports another primary', { ...promoted, other: seen(east) }, { state: memory(1) }],
  ['TakesNoWrites', 'a shard does not accept writes', { ...promoted, rest: silent }, { state: memory(1) }],
  [
    'TakesNoWrites',
    'TouchCache fails',
    { ...promoted, rest: { touchResult: failed('unknown') } },
    { state: memory(1) },
  ],
  ['RunAtWork', 'a run is in progress', withClaim('run-1'), { owner: 'alive', state: memory(1) }],
  ['RunAtWork', 'a run may be in progress', withClaim('run-1'), { owner: 'unknown', state: memory(1) }],
  [
    'RunAtWork',
    'a function of a run that ended may be in progress',
    withClaim('run-1'),
    { owner: 'ended', state: memory(1) },
  ],
  ['adopt', 'the run is dead', withClaim('run-1'), { owner: 'dead', state: memory(1) }],
  ['adopt', 'the run only waits', withClaim('run-1', true), { owner: 'alive', state: memory(1) }],
  ['adopt', 'an operator published it', publishedManually],
  ['adopt', 'an operator edited it, and not its copy', { ...agreed, mine: { ...west2, port: 1 }, theirs: west2 }],
  [
    'TakesNoWrites',
    'an operator published it, and a shard does not accept writes',
    { ...publishedManually, rest: silent },
  ],
  [
    'RolesUnclear',
    'an operator published it, and another Region disagrees',
    { ...publishedManually, other: seen(east) },
  ],
  [
    'copy 5 us-east-1',
    'an operator published it, and another Region was promoted',
    { ...publishedManually, other: seen(east), theirs: east5 },
  ],
  ['adopt', 'every Region reports it as the primary, although another is published at a higher epoch', misled],
  ['PrimaryUnpublished', 'the views may be older than the promotion of another Region', rivalPromoted(41_000)],
  ['adopt', 'every Region still reports it long after the promotion of another Region', rivalPromoted(90_000)],
  [
    'adopt',
    'every Region reports it, though no record is left',
    { ...agreed, ...none, rest: incident({ epoch: epoch(3, east) }) },
  ],
  ['adopt', 'every Region reports it, though its journal was lost', { ...misled, rest: highest(8, west) }],
  ['RolesUnclear', 'one Region is not responding', { ...misled, other: failed('dark') }],
  ['PrimaryUnpublished', 'change in progress', { ...misled, other: answered(groupView(west, 'modifying')) }],
  [
    'adopt',
    'its journal was lost, and every Region reports it',
    { ...agreed, mine: west3, theirs: west3, rest: behind },
  ],
  ['adopt', 'its journal and its record were lost', { ...agreed, mine: 'none', theirs: west3, rest: behind }],
  [
    'JournalBehind',
    'its journal was lost, and one Region is not responding',
    { ...agreed, other: failed('dark'), mine: west3, rest: behind },
  ],
  [
    'TakesNoWrites',
    'its journal was lost, and its cache is down',
    { ...agreed, mine: west3, theirs: west3, rest: { ...behind, ...silent } },
  ],
  [
    'Unconfirmed',
    'a change is in progress, and the Region with a higher epoch points to this one',
    { ...agreed, other: answered(groupView(west, 'modifying')), mine: east1, theirs: east5 },
  ],
  ['JournalBehind', 'its journal was lost, and another Region is the primary', { mine: west3, rest: behind }],
  [
    'copy 5 us-east-1',
    'its journal was lost, and another Region was promoted',
    { mine: west3, theirs: east5, rest: behind },
  ],
];

/** us-west-2 was promoted and published. us-east-1, the old primary, still publishes itself. */
const moved = { ...agreed, localRegion: east, mine: east1, theirs: west2 };
const kept = { ...agreed, other: failed('dark'), mine: west2, theirs: recordOf(west, 5) };
const editedElsewhere = { ...kept, theirs: { ...recordOf(west, 5), port: 1 } };
const third = (theirs: PublishedResult) =>
  published([outside, answered(recordOf(east, 9))], [east, theirs], [west, answered(east1)]);
const done = intent(2, { publishedAt: instant(now) });
const replaced = { own: seen(west), mine: 'none', theirs: east1 } as const;
const copied: readonly Row[] = [
  ['copy 2 us-west-2', "that Region's API confirms it", moved],
  [
    'copy 2 us-west-2',
    "that Region's API confirms it, against the view of an old primary",
    { ...moved, own: seen(east) },
  ],
  [
    'copy 2 us-west-2',
    "that Region's API confirms it, while the local API is unreachable",
    { ...moved, own: failed('dark') },
  ],
  ['copy 2 us-west-2', 'no endpoint is published here', { ...moved, mine: 'none' }],
  ['Unconfirmed', "that Region's API is unreachable", { ...moved, other: failed('dark') }],
  ['Unconfirmed', 'its Region was not read', { theirs: recordOf(outside, 9) }],
  ['Unconfirmed', 'only a third Region has it, and its own Region publishes nothing', third(answered(undefined))],
  [
    'Unconfirmed',
    'only a third Region has it, and its own Region has a lower epoch',
    third(answered(recordOf(east, 3))),
  ],
  ['Unconfirmed', 'only a third Region has it, and its own Region cannot be read', third(failed('dark'))],
  [
    'PrimaryUnpublished',
    'both Regions report this one as the primary, but it is not accepting writes yet',
    { ...agreed, mine: west2, theirs: recordOf(east, 5), rest: { touchResult: writing(false) } },
  ],
  ['copy 1 us-east-1', 'someone edited the copy here', { mine: { ...east1, port: 1 } }],
  [
    'settled',
    'someone edited the copy here, and the primary is not responding',
    { mine: { ...east1, port: 1 }, theirs: 'dark' },
  ],
  ['copy 5 us-west-2', 'it is the local record, which was lost here', kept],
  ['copy 5 us-west-2', 'it is the local record, and nothing is left here', { ...kept, mine: 'none' }],
  ['adopt', 'it is an edited copy of the local record, which is older here', editedElsewhere],
  ['adopt', 'it is an edited copy of the local record, and nothing is left here', { ...editedElsewhere, mine: 'none' }],
  ['Unconfirmed', 'it is the local record, and another Region is the primary', { ...kept, own: seen(east) }],
  ['finish 2 us-west-2', 'the local one replaced it, and was deleted', { ...replaced, rest: noted(done) }],
  [
    'RolesUnclear',
    'a third Region replaced it',
    { ...replaced, own: seen(east), rest: incident({ epoch: epoch(2, outside) }) },
  ],
];

/** This Region's parameter was overwritten with text that is not a valid record. */
const garbled = { outcome: 'unknown', detail: 'no record', garbled: true } as const;
const overwritten = (theirs: Facts['theirs'], facts: Facts = {}): Facts => {
  const there: PublishedResult =
    typeof theirs === 'object' ? answered(theirs) : theirs === 'none' ? answered(undefined) : failed('dark');
  return {
    ...facts,
    rest: {
      ...facts.rest,
      published: new Map<string, PublishedResult>([
        [east, there],
        [west, garbled],
      ]),
    },
  };
};
const own4 = { ...agreed, rest: noted(intent(4, { publishedAt: instant(now) })) };
const journaled = incident({ epoch: epoch(2, west) });
const mended: readonly Row[] = [
  ['copy 1 us-east-1', 'the primary publishes itself', overwritten(east1)],
  ['Unconfirmed', 'the primary is not responding', overwritten(east1, { other: failed('dark') })],
  ['finish 4 us-west-2', 'it is the primary, by its own call', overwritten('dark', { ...own4, other: failed('dark') })],
  ['finish 4 us-west-2', 'it is the primary by its own call, alongside an older copy', overwritten(west2, own4)],
  [
    'finish 4 us-west-2',
    'it is the primary by its own call, alongside an intact copy',
    overwritten(recordOf(west, 4), own4),
  ],
  [
    'copy 2 us-west-2',
    'it is the primary without a call, alongside a copy',
    overwritten(west2, { ...agreed, rest: journaled }),
  ],
  ['adopt', 'it is the primary without a call or a copy', overwritten(east1, agreed), { state: memory(1) }],
  ['PrimaryUnpublished', 'nothing else is published: it is not the first time', overwritten('none', agreed)],
];

const check = (expected: string, _: string, facts: Facts, standing: Partial<PlanInput> = {}): void =>
  expect(formatStep(step(facts, standing))).toBe(expected);
test.each<Row>(settled)('Reconcile results in %s if %s', check);
test.each<Row>(ownCall)('Reconcile results in %s for a promotion call of this Region: %s', check);
test.each<Row>(adopted)('Reconcile results in %s for a primary that an operator promoted: %s', check);
test.each<Row>(copied)('Reconcile results in %s for a higher epoch from another Region: %s', check);
test.each<Row>(mended)('Reconcile results in %s for an overwritten parameter: %s', check);

test('Reconcile copies a record only from the Region that publishes itself, or says what is missing', () => {
  const odd = recordOf(west, 2, { primary: 'somewhere.else.example.com' });
  const all = published([outside, answered(odd)], [west, answered(west2)], [east, answered(east1)]);
  expect(step({ ...moved, ...all })).toEqual({ kind: 'copy', parameter: west2 });
  expect(step(third(failed('dark')))).toMatchObject({
    detail: expect.stringContaining('its own parameter does not confirm it'),
  });
  expect(step({ ...moved, other: failed('dark') })).toMatchObject({ detail: expect.stringContaining('its own API') });
});

/** N15: the local view of PRIMARY may be stale if another Region has been promoted since. */
test.each([
  ['settled', 'it points here', east, false],
  ['settled', 'it points elsewhere, and writes succeed', west, true],
  ['TakesNoWrites', 'it points elsewhere, and writes fail', west, false],
])('Reconcile results in %s for the DNS record if %s', (expected, _, leadsTo, wrote) => {
  const names = [{ name: 'sessions.example.internal', outcome: 'found' as const, cname: endpointOf(leadsTo), txt: [] }];
  const shards = [shardLook({ role: 'master', wrote })];
  const touchResult = answered(touchAnswer({ local: { reach: 'alive', shards }, names }));
  expect(formatStep(step({ localRegion: east, rest: { touchResult, ...highest(1, east) } }))).toBe(expected);
});

test('the DNS record is not changed while the cluster of the primary cannot be read', () => {
  const right = { ...agreed, mine: west2, theirs: west2 };
  expect(step(right)).toEqual({ kind: 'settled', parameter: west2 });
  expect(step({ ...right, rest: { member: failed('dark') } })).toEqual({ kind: 'settled', parameter: undefined });
});

test.each([
  [true, 2, [true, true]],
  [false, 2, [true, false]],
  [false, 2, [true]],
  [false, 0, []],
])('a cluster accepts writes: %s, with %d shards whose writes succeeded %j', (expected, count, wrote) => {
  const shards = Array.from({ length: count }, (_, at) => ({ id: `${at}`, status: 'available' }));
  const looks = wrote.map((it, at) => shardLook({ shard: `${at}`, wrote: it }));
  const touchResult = answered(touchAnswer({ local: { reach: 'alive', shards: looks } }));
  const member = answered({ ...memberView(west, 'PRIMARY'), shards });
  expect(acceptsWrites(observation({ rest: { member, touchResult } }))).toBe(expected);
  expect(acceptsWrites(observation({ rest: { member: failed('dark'), touchResult } }))).toBe(false);
});

test('a SECONDARY Region remembers the highest epoch that it has read', () => {
  const at4 = { sawItselfSecondary: true, secondaryAtEpoch: epoch(4, east) };
  expect(updateRoleState(undefined, observation({ rest: highest(4, east) }))).toEqual(at4);
  expect(updateRoleState(undefined, observation({ mine: 'none', theirs: 'none' }))).toEqual({
    sawItselfSecondary: true,
  });
  expect(updateRoleState(memory(4), observation({ ...promoted, mine: recordOf(east, 9) }))).toEqual(at4);
  for (const own of [failed('dark'), answered({ ...groupView(east), members: [] })])
    expect(updateRoleState(undefined, observation({ own }))).toEqual({ sawItselfSecondary: false });
});

test('the DNS record follows the record of the primary, and not the edited copy of another Region', () => {
  const edited = { ...west2, primary: 'typo.example.com' };
  const { rest } = published([east, answered(edited)], [west, answered(west2)]);
  expect(step({ ...agreed, rest: { ...rest, ...noted(done) } })).toEqual({ kind: 'settled', parameter: west2 });
});

test('a Region that was promoted after the highest epoch is published while the status is still modifying', () => {
  const facts = { ...agreed, other: answered(groupView(west, 'modifying')), mine: east1, theirs: east5 };
  expect([4, 5].map((counter) => formatStep(step(facts, { state: memory(counter) })))).toEqual([
    'Unconfirmed',
    'adopt',
  ]);
});

test.each([
  ['hold', undefined],
  ['hold', 899],
  ['finish', 900],
])('a new primary without keys leads to "%s" if that was found %s s ago', (kind, seconds) => {
  const shards = [shardLook({ role: 'master', wrote: true, keys: 0, heartbeat: undefined })];
  const found = { ...intent(2), ...(seconds && { foundEmptyAt: instant(ago(seconds)) }) };
  const rest = { ...noted(found), touchResult: answered(touchAnswer({ local: { reach: 'alive', shards } })) };
  expect(step({ ...promoted, rest }, { intentOwner: 'dead', state: memory(1) }).kind).toBe(kind);
});

test('a lost parameter is not restored while the primary does not accept writes', () => {
  const facts = { own: seen(west), other: seen(west), mine: 'none', theirs: recordOf(west, 2) } as const;
  expect(step({ ...facts, rest: { touchResult: writing(false) } })).toEqual(held('TakesNoWrites'));
});

test('an edited copy stays while the API of the primary does not confirm the original', () => {
  expect(step({ other: failed('dark'), mine: recordOf(east, 1, { port: 1 }) }).kind).not.toBe('copy');
});

test('during a change, a primary that was a secondary under another epoch is not published automatically', () => {
  const changing = answered(groupView(west, 'modifying'));
  expect(step({ own: changing, other: changing }, { state: memory(2) })).toEqual(held('PrimaryUnpublished'));
});
