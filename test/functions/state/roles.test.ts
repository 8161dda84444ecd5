import { expect, test } from '@jest/globals';
import { assessEvidence } from '../../../functions/decision/assess.ts';
import { findPreferredTarget } from '../../../functions/decision/candidate.ts';
import { decide } from '../../../functions/decision/decide.ts';
import type { CompetitorReport } from '../../../functions/decision/recheck.ts';
import { checkCompetingRegion, listCompetingRegions } from '../../../functions/decision/recheck.ts';
import { findEpochMissingFromJournal } from '../../../functions/state/journal-behind.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { assessRoles, describeAgreedMismatch } from '../../../functions/state/roles.ts';
import type { CallResult, GroupView } from '../../../functions/views.ts';
import { answered, failed, primaryLost, probeMemory, recordOf, witnessAnswer } from '../../support/readings.ts';
import { ago, east, groupView, now, outside, west } from '../../support/sessions.ts';
import { memory } from '../../support/standing.ts';
import { lostForThird, third, threeSessions, threeView } from '../../support/three-regions.ts';

const withRoles = (here: string, there: string): GroupView => ({
  ...groupView(east),
  members: groupView(east).members.map((it) => ({ ...it, role: it.region === west ? here : there })),
});
const views = (own: CallResult<GroupView>, other: CallResult<GroupView> = failed('dark')) => ({
  groups: new Map([
    [east, other],
    [west, own],
  ]),
});
const own = answered(groupView(east));
const primary = answered(groupView(west));
const publishedAt = (counter: number, region: string) => ({
  published: new Map([[west, answered(recordOf(region, counter))]]),
});

/** us-west-2 reports itself as the primary. us-east-1 is unreachable, and was published at epoch 7. */
const disagree = { disagree: [expect.any(String)] };
const successor = { ...views(primary), ...publishedAt(7, east) };

test.each<[what: string, expected: object, parts: Partial<Observation>]>([
  ['an unreachable Region has no vote', { primary: east, here: 'SECONDARY', disagree: [] }, views(own)],
  ['one that responds agrees', { primary: east, here: 'SECONDARY', disagree: [] }, views(own, own)],
  ['one that responds disagrees', { disagree: ['us-east-1 reports us-west-2'] }, views(own, primary)],
  ['one reports no primary', { disagree: ['us-east-1 reports no PRIMARY'] }, views(own, answered(withRoles('x', 'y')))],
  [
    'with two primaries, none counts',
    { primary: undefined, here: 'PRIMARY' },
    views(answered(withRoles('PRIMARY', 'PRIMARY'))),
  ],
  [
    'no Region reports a primary',
    { primary: undefined, here: 'SECONDARY' },
    views(answered(withRoles('SECONDARY', 'SECONDARY'))),
  ],
  ['an unreadable view is ignored', { primary: undefined, here: 'unknown' }, views(failed('dark'), own)],
  ['another cluster here is not ours', { here: 'unknown' }, { datastore: { ...threeSessions, replicationGroups: {} } }],
  [
    'a third Region published itself',
    { disagree: [expect.stringContaining('eu-west-1 has published itself')] },
    publishedAt(7, outside),
  ],
  ['the lost primary published itself', { disagree: [] }, publishedAt(7, east)],
  ['an unreachable Region published itself after this primary', disagree, successor],
  [
    'an unreachable Region published itself, and this one was promoted since',
    { disagree: [] },
    { ...successor, state: memory(7) },
  ],
  [
    'an unreachable Region published itself, and this one was SECONDARY before',
    { disagree: [expect.any(String)] },
    { ...successor, state: memory(6) },
  ],
  [
    'an unreachable Region published itself before this one',
    { disagree: [] },
    { ...successor, recordEpoch: answered({ counter: 8, region: west }) },
  ],
])('who is primary: %s', (_, expected, parts) => {
  expect({ primary: undefined, ...assessRoles(primaryLost(parts), undefined) }).toMatchObject(expected);
});

const epoch = (counter: number, region: string) => ({ counter, region });
const journal = (counter: number, region: string) => ({
  incident: { datastore: 'sessions', epoch: epoch(counter, region) },
});
const byHand = answered(recordOf(west, 3, { byHand: true }));
test.each<[found: number | undefined, what: string, parts: Partial<Observation>]>([
  [3, 'a local epoch is published above it', { ...publishedAt(3, west), ...journal(2, west) }],
  [3, 'a local epoch is published, and it is empty', { ...publishedAt(3, west), incident: { datastore: 'sessions' } }],
  [2, 'a local epoch is published alongside the DNS record', { recordEpoch: answered(epoch(2, west)) }],
  [undefined, 'it knows the local epoch', { ...publishedAt(3, west), ...journal(3, west) }],
  [undefined, 'another Region published a higher one', { ...publishedAt(9, east), ...journal(1, west) }],
  [undefined, 'an operator published the local one', { published: new Map([[west, byHand]]) }],
])('the journal is missing epoch %s if %s', (found, _, parts) => {
  expect(findEpochMissingFromJournal(primaryLost(parts))).toEqual(found && epoch(found, west));
});

const { policy } = threeSessions;
const turn = policy.persistence + policy.grace + policy.promotion;
const judge = (parts: Partial<Observation>, badFor = 60) => {
  const observation = lostForThird({ probe: probeMemory({ badSince: ago(badFor) }), ...parts });
  return decide(assessEvidence(observation, { trigger: 'automatic', override: [] }), policy, now).action;
};
const groups = (region: string, look: CallResult<GroupView>) => ({
  groups: new Map([...lostForThird().groups, [region, look]]),
});
const told = (look: Observation['witness'] extends ReadonlyMap<string, infer L> ? L : never) => ({
  witness: new Map([...lostForThird().witness, [west, look]]),
});
const unfit = answered(threeView(east, { memberships: { [west]: 'disassociating' } }));
const westDark = groups(west, failed('dark'));
const copied = { published: new Map([[third, answered(recordOf(west, 2))]]) };

/** us-west-2 is preferred, and eu-central-1 is next. */
test.each<[first: string, later: string, what: string, parts: Partial<Observation>]>([
  ['promote', 'promote', 'in the preferred Region itself', { localRegion: west }],
  ['wait', 'ask', 'the preferred Region is healthy', {}],
  [
    'ask',
    'ask',
    'it is unreachable from both this Region and the witness',
    { ...westDark, ...told(answered(witnessAnswer())) },
  ],
  ['wait', 'ask', 'it is unreachable from here only: there may be a network partition', westDark],
  [
    'wait',
    'ask',
    'it is unreachable from here, and the witness cannot tell',
    { ...westDark, ...told(failed('unknown')) },
  ],
  ['wait', 'ask', 'it rejects the request', groups(west, failed('refused'))],
  ['ask', 'ask', 'it is not a full member, as seen from here', groups(third, unfit)],
  ['ask', 'ask', 'it is not a full member in its own view', groups(west, unfit)],
  ['wait', 'wait', 'it is being promoted', groups(west, answered(threeView(east, { status: 'modifying' })))],
  ['hold', 'hold', 'it was promoted', groups(west, answered(threeView(west)))],
  ['hold', 'hold', 'it was promoted, as the DNS record says', { recordEpoch: answered(epoch(2, west)) }],
  ['hold', 'hold', 'it was promoted, as was copied here', copied],
])(
  "a Region that is not preferred decides %s, and after the preferred Region's turn %s: %s",
  (first, later, _, parts) => {
    expect([judge(parts), judge(parts, turn)]).toEqual([first, later]);
    expect(judge(parts, turn - 0.001)).toBe(first);
  },
);

test('if Regions see different members, only one Region may promote itself', () => {
  const members = threeView(east).members.filter(({ region }) => region !== west);
  const split = lostForThird(groups(third, answered({ ...threeView(east), members })));
  expect(findPreferredTarget(split)).toBe(west);
  const alone = { ...split, groups: new Map([...split.groups, [west, failed('dark')]]) };
  expect(findPreferredTarget(alone)).toBe(third);
  expect(findPreferredTarget({ ...split, groups: new Map() })).toBeUndefined();
});

const view = (of: string, status = 'available') => answered(threeView(of, { status }));
const publishes = (counter: number, region: string) => ({ published: answered(recordOf(region, counter)) });
test.each<
  [
    stopped: string | undefined,
    what: string,
    report: Partial<CompetitorReport>,
    before?: CallResult<GroupView> | 'none',
  ]
>([
  [undefined, 'nothing was heard', {}],
  [undefined, 'it is unreachable, and its record too', { group: failed('dark'), published: failed('dark') }],
  [undefined, 'nothing is new', { group: view(east), ...publishes(1, east) }],
  [undefined, 'it publishes nothing', { published: answered(undefined) }],
  [west, 'another Region is PRIMARY', { group: view(west) }],
  [undefined, 'it was PRIMARY when it was assessed', { group: view(west) }, view(west)],
  ['no single Region', 'no Region is PRIMARY', { group: view('nowhere') }],
  ['modifying', 'a change began', { group: view(east, 'modifying') }],
  [
    'modifying',
    'a change is in progress, and the Region was not read before',
    { group: view(east, 'modifying') },
    'none',
  ],
  [undefined, 'the change was already assessed', { group: view(east, 'modifying') }, view(east, 'modifying')],
  ['2 us-west-2', 'it published a higher epoch', { group: failed('dark'), ...publishes(2, west) }],
])('right before a promotion, the other Region stops it with "%s": %s', (stopped, _, report, before = view(east)) => {
  const known = before === 'none' ? { groups: new Map() } : groups(west, before);
  const found = checkCompetingRegion(lostForThird(known), {
    competingRegion: west,
    from: east,
    group: failed('unknown'),
    published: failed('unknown'),
    ...report,
  });
  expect(found).toEqual(stopped === undefined ? undefined : expect.stringContaining(stopped));
  expect(listCompetingRegions(lostForThird(), east)).toEqual([west]);
});

test.each([
  [true, 'reports the new primary', answered(groupView(west))],
  [false, 'reports itself as the primary', answered(groupView(east))],
  [false, 'is unreachable', failed('dark')],
])('the parameter is known to be outdated: %s, if the published Region %s', (isAgreed, _, theirs) => {
  const groups = new Map([
    [west, answered(groupView(west))],
    [east, theirs],
    [outside, failed('dark')],
  ]);
  expect(describeAgreedMismatch(primaryLost({ groups }), west) !== undefined).toBe(isAgreed);
});
