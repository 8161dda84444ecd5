import { expect, test } from '@jest/globals';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { getSignalsFromObservation } from '../../../functions/health/signals.ts';
import { formatClientsLine } from '../../../functions/paging/lead/headline.ts';
import { observeDnsClients } from '../../../functions/publication/dns-clients.ts';
import { listEditedParameters } from '../../../functions/reconcile/external-changes.ts';
import { buildPassState } from '../../../functions/reconcile/pass-state.ts';
import { toNoticeProblem } from '../../../functions/reconcile/unresolved.ts';
import { chooseRunEpoch } from '../../../functions/state/next-epoch.ts';
import { foreign, judged } from '../../support/edits.ts';
import { passOver } from '../../support/pass.ts';
import { answered, failed, recordOf, touchAnswer } from '../../support/readings.ts';
import { aloneView, clockCounter, east, endpointOf, groupView, instant, now, west } from '../../support/sessions.ts';
import { type Facts, held, intent, noted, seen, step, writing } from '../../support/standing.ts';

const separated = recordOf(west, 2, { separated: true });
const edited = { ...separated, primary: foreign };
const published = noted(intent(2, { publishedAt: instant(now) }));
const repair = { kind: 'adopt', previous: expect.objectContaining({ primaryRegion: west, separated: true }) };
const reminder = expect.objectContaining({ kind: 'settled' });

/** This Region is us-west-2, whose cluster has left its Global Datastore. */
test.each<[string, object, Facts]>([
  ['its own host is edited', repair, { mine: edited }],
  [
    'its host is edited, and it is no longer marked as separated',
    repair,
    { mine: recordOf(west, 2, { primary: foreign }) },
  ],
  [
    'its host is edited, and a shard does not accept writes',
    held('TakesNoWrites'),
    { mine: edited, rest: { touchResult: writing(false) } },
  ],
  ['the other Region has a higher foreign host', repair, { theirs: recordOf(east, 9, { primary: foreign }) }],
  ['the other Region can repair its own copy', reminder, { theirs: edited }],
  [
    'its parameter cannot be read',
    held('Unreadable'),
    { mine: 'dark', theirs: recordOf(east, 9, { primary: foreign }) },
  ],
  [
    'it was never published, so no repair brings it clients',
    held('NotAMember'),
    { mine: recordOf(west, 2, { primary: foreign }), rest: noted(intent(2)) },
  ],
])('an edit in a separated Region: %s', (_, expected, given) => {
  const rest = { member: answered(aloneView(west)), ...published, ...given.rest };
  const facts: Facts = { own: failed('refused'), mine: separated, theirs: 'dark', ...given, rest };
  expect(step({ rest: judged(facts, { [west]: aloneView(west) }) })).toEqual(expected);
});

const [promotedAt, region] = [instant(now - 60_000), 'ap-south-1'];
const real = recordOf(west, 2, { promotedAt });
const higher = recordOf(west, 9, { primary: foreign });
const adopt = (at: string | undefined) => ({
  kind: 'adopt',
  previous: { primaryRegion: west, primary: expect.any(String), promotedAt: at },
});
const modifying = answered(groupView(west, 'modifying'));
const adopted = noted(intent(2, { kind: 'adopt', publishedAt: instant(now) }));

/** This Region is us-west-2, the primary, and published under epoch 2. */
test.each<[string, object, Facts]>([
  ['its own host is edited', adopt(promotedAt), { mine: { ...real, primary: foreign } }],
  ['that under a higher epoch, during a change', adopt(promotedAt), { mine: higher, own: modifying }],
  ['that, while the standby is lost', adopt(instant(now)), { mine: higher, other: failed('dark'), theirs: 'dark' }],
  ['that, after an adoption', adopt(undefined), { mine: higher, theirs: recordOf(east, 1), rest: adopted }],
  [
    'it points to a Region without a member',
    adopt(promotedAt),
    { mine: { ...higher, primaryRegion: region, epoch: { counter: 9, region } } },
  ],
  ['the standby has a higher epoch', adopt(promotedAt), { theirs: higher }],
  [
    'the standby has a higher epoch and reports itself as the primary',
    held('RolesUnclear'),
    { theirs: higher, other: seen(east) },
  ],
  ['the standby can repair its own copy', reminder, { theirs: { ...real, primary: foreign } }],
])('an edit, as the primary sees it: %s', (_, expected, given) => {
  const facts = {
    own: seen(west),
    other: seen(west),
    mine: real,
    theirs: real,
    ...given,
    rest: { ...published, ...given.rest },
  };
  expect(step({ rest: judged(facts) })).toEqual(expected);
});

test.each([
  [1, { kind: 'copy', parameter: recordOf(east, 1) }],
  [2, held('Unconfirmed')],
])('a standby whose copy is edited under epoch %i copies only what outranks that', (counter, expected) => {
  expect(step({ rest: judged({ mine: recordOf(east, counter, { primary: foreign }) }) })).toEqual(expected);
});

test('a refuted value does not block a failover and is outranked by it, and its clients count as misled', () => {
  const observation = judged({
    mine: recordOf(west, clockCounter + 9, { primary: foreign, separated: true }),
    rest: noted(intent(1)),
  });
  const { evidence } = assessObservation(observation, undefined);
  expect([evidence.separated, evidence.unjournaled]).toEqual([undefined, undefined]);
  expect([evidence.proposedEpoch?.counter, chooseRunEpoch(observation, []).counter]).toEqual([
    clockCounter + 10,
    clockCounter + 10,
  ]);
  expect(getSignalsFromObservation(judged({ theirs: higher }), evidence).misdirectedRegions).toEqual([east]);
});

test.each<[string, number, Facts, Parameters<typeof judged>[1]?]>([
  ['a true value', 0, {}],
  ['an edit in another Region', 0, { theirs: recordOf(east, 1, { primary: foreign }) }],
  ['a refuted value', 1, { localRegion: east, mine: recordOf(west, 2) }],
  [
    'a foreign host that cannot be refuted now',
    1,
    { mine: recordOf(east, 1, { reader: foreign }) },
    { [east]: undefined },
  ],
])('%s is %i problems of this Region', (_, count, facts, described = {}) => {
  expect(listEditedParameters(passOver(judged(facts, described)))).toHaveLength(count);
});

test('a pass stores that TLS was published and when the plain parameters matched, and later edits are judged by that', () => {
  const { reported: _, ...seenNow } = judged({});
  const observation = { ...seenNow, datastore: { ...seenNow.datastore, plainParameters: true }, hasPublishedTls: true };
  const state = buildPassState(
    passOver(observation, { copies: { isOutOfSync: false, syncedAt: instant(now - 2000) } }),
  );
  expect(state).toMatchObject({ hasPublishedTls: true, plainSyncedAt: instant(now - 2000) });

  const differing = [
    { name: '/failover/sessions/url', actual: { value: foreign, version: 1, changedAt: new Date(now - 1000) } },
  ];
  const copies = { isOutOfSync: true, differing, publishedAt: new Date(now) };
  const pass = passOver({ ...observation, hasPublishedTls: false }, { state, copies });
  expect(listEditedParameters(pass)).toMatchObject([{ reason: 'ParameterEdited', of: 'plain' }]);
});

test('no page presents an unknown host as the DNS target', () => {
  const names = [{ name: 'sessions.example.internal', outcome: 'found' as const, cname: 'old.host', txt: [] }];
  const facts = {
    mine: recordOf(east, 2, { primary: foreign }),
    rest: { touchResult: answered(touchAnswer({ names })) },
  };
  expect(observeDnsClients(judged(facts))?.endpoint).toBe(endpointOf(east));
});

test.each([
  [1, 'read only the parameter in us-east-1'],
  [2, 'read the parameter in us-east-1'],
])('with an edit under epoch %i, a page makes an exception for the clients that %s', (counter, words) => {
  const theirs = recordOf(west, counter, { primary: foreign });
  const { health } = assessObservation(judged({ own: seen(west), other: seen(west), mine: real, theirs }), undefined);
  expect(formatClientsLine(health.availability)).toContain(`that ${words}`);
});

const secondsSince2026 = (at: number) => Math.floor((at - Date.parse('2026-01-01T00:00:00Z')) / 1000);

test.each([
  ['a move ten minutes ago', now - 600_000, now - 600_000],
  ['a false epoch', now + 600_000, undefined],
])('if no parameter is left, the cooldown follows from the epoch of %s', (_, at, expected) => {
  const incident = { datastore: 'sessions', epoch: { counter: secondsSince2026(at), region: east } };
  const { evidence } = assessObservation(judged({ mine: 'none', theirs: 'dark', rest: { incident } }), undefined);
  expect(evidence.lastPromotedAt).toBe(expected);
});

test.each([
  ['is the primary of the Global Datastore', seen(east), [east]],
  ['cannot be read', failed('dark'), undefined],
])('a page offers to publish a separated Region again only if that is safe: it %s', (_, other, regions) => {
  const value = recordOf(east, 1, { separated: true });
  const observation = judged({ mine: value, theirs: value, other });
  const action = step({ rest: observation });
  const notice = action.kind === 'settled' && action.notice;
  expect(notice && toNoticeProblem(observation, notice).requests?.map((each) => each.region)).toEqual(regions);
});
