import { expect, test } from '@jest/globals';
import type { Datastore } from '../../../functions/contract/config.ts';
import type { GameDayMove, GameDayState, SimulatedOutage } from '../../../functions/contract/game-day.ts';
import { buildRunOutcome } from '../../../functions/failover/outcome.ts';
import { getOutageResult } from '../../../functions/game-day/outage.ts';
import { buildOutageStartPage } from '../../../functions/game-day/outage-pages.ts';
import { buildGameDayPage } from '../../../functions/game-day/page.ts';
import { buildGameDayReport, type VerdictFacts } from '../../../functions/game-day/verdict.ts';
import { describeGameDayPause } from '../../../functions/paging/lead/game-day.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { composed, messageOf } from '../../support/printed.ts';
import { aRun } from '../../support/run.ts';
import { east, west } from '../../support/sessions.ts';
import { at, call, execution, heldAt, ms, promoted } from './an-outage.ts';

const day = {
  ...{ datastore: 'sessions', outage: true, home: east, away: west, openedAt: at(-3), endsAt: at(9000) },
  execution: { id: 'a-day', name: 'a-day', startedAt: at(-3) },
};
const homeAgain = {
  soak: { isOver: true, pause: 60, writes: 3, failed: 0, until: at(305) },
  movedHome: { isOver: true, execution, attempt: 1, isMoved: true, isLossless: true, outageMs: 40_000 },
};
const judged = (state: Omit<GameDayState, 'day'>, facts: Partial<VerdictFacts> = {}) => {
  const usual = {
    criteria: { outage: 52 },
    policy: { persistence: 120, cooldown: 3600 },
    primary: east,
    closedAt: at(500),
  };
  const report = buildGameDayReport({ day, ...state }, { ...usual, ...facts });
  const page = buildGameDayPage({ report, state: { day, ...state }, region: west });
  return { report, page, ...messageOf(page) };
};
const passed = { movedAway: getOutageResult(promoted()), ...homeAgain };

test('the verdict has the duration of each phase, and its criterion excludes persistence and approval time', () => {
  const { report, body } = judged(passed);
  expect(report.verdict).toBe('passed');
  expect(body).toContain('detected 9 s, decided 122 s, approved 9 s, promoted 40 s, published 1 s. No acknowledged');
  expect(judged(passed, { criteria: { outage: 51 } }).report.reason).toMatch(/^not met: clients wait for the failover/);
});

test('without an approval request or a recorded start, the whole outage counts', () => {
  const movedAway = getOutageResult(promoted({ askedAt: undefined, detectedAt: undefined }));
  expect(judged({ ...passed, movedAway }).report.criteria[0]?.value).toBe('181 s');
  const early = getOutageResult(promoted({ askedAt: undefined, detectedAt: at(-1) }));
  expect(judged({ ...passed, movedAway: early }).body).toContain('Outage: detected 0 s, decided 140 s, promoted 40 s');
});

test.each<[string, Partial<VerdictFacts>, boolean]>([
  ['lasts', {}, true],
  ['was acknowledged', { isAcknowledged: true }, false],
  ['has ended', { closedAt: at(3740) }, false],
])('if the cooldown %s, the page has the command that ends it: %#', (_, facts, hasCommand) => {
  const { body } = judged(passed, facts);
  expect([body.includes('gdf acknowledge sessions'), body.includes('This page requires no action')]).toEqual([
    hasCommand,
    !hasCommand,
  ]);
});

const givenUp = (end: NonNullable<GameDayMove['end']>, secondary = {}): SimulatedOutage =>
  heldAt(30, { givenUp: { end, detail: 'the cause' }, secondary });

test.each<[SimulatedOutage, boolean, RegExp, boolean]>([
  [
    givenUp('ReplicationWentOn'),
    true,
    /could not be simulated\n.*could not be simulated: the cause.\nNothing was moved/s,
    false,
  ],
  [
    givenUp('Declined', { isCaughtUp: true }),
    true,
    /The cache accepts writes.*The cause.\nNo acknowledged writes were lost/s,
    false,
  ],
  [
    givenUp('Declined'),
    false,
    /Cannot confirm that clients can write: no test write.*may be real.*Nothing was promoted. It is unknown whether the caches kept/s,
    true,
  ],
  [givenUp('LimitPassed'), true, /A real failover may be delayed in the same way/, true],
  [promoted({ call }), true, /promotion has not finished.*may be lost.*gdf switchover/s, true],
  [
    promoted({ fence: { broken: 'a write passed' } }),
    true,
    /through the parameter in us-west-2 succeeded.*will not fail back.*may be lost.*gdf acknowledge/s,
    true,
  ],
])(
  'an outage that does not reach the soak fails, and opens an incident unless everything is healthy: %#',
  (held, isServed, text, wakes) => {
    const { report, page, subject, body } = judged({ movedAway: { ...getOutageResult(held), isServed } });
    expect(`${subject}\n${body}`).toMatch(text);
    expect([report.verdict, report.criteria, page.opensIncident]).toEqual(['failed', [], wakes]);
  },
);

test('a game day that crashes during the pause warns about a loss, but one that crashes earlier does not', () => {
  const error = { Error: 'States.Timeout' };
  const movedAway = { isOver: false, execution: '', attempt: 1, held: heldAt(30) };
  expect([{ movedAway, error }, { error }].map((state) => judged(state).body.includes('may be lost'))).toEqual([
    true,
    false,
  ]);
});

test('the first page says how long writes will pause, how to abort, and who started the game day', () => {
  const first = (more: object, gameDays?: object) =>
    messageOf(buildOutageStartPage({ ...day, ...more }, { gameDays, policy: { freeze: 180 } } as Datastore));
  const { body, pager } = first({ requestedBy: 'ada', reason: 'May' }, { outageLimit: 420 });
  expect(body).toMatch(/within 420 s.*more than 180 s.*Do not stop.*gdf pause sessions\n.*started by ada: May\./s);
  expect(pager.toOpen).toBeUndefined();
  expect(first({}).body).toContain('The game day was started.');
});

test('other pages name the game day while it pauses writes, and for three minutes more', () => {
  const pause = { gameDay: 'a-day', since: at(0), until: at(100), givesUpAt: at(240) };
  expect([99, 100, 281].map((seconds) => describeGameDayPause(pause, ms(seconds)).join())).toEqual([
    expect.stringMatching(/This outage is caused by game day.* will time out at 12:04:00/),
    expect.stringContaining('Any later outage is real'),
    '',
  ]);
});

test("declining during a game day's pause does not lead to an offer to fail over", () => {
  const offers = (error: string, isGameDay: boolean) => {
    const state = { run: aRun(), assessment: assessmentOf({}, 'ask'), unapproved: { Error: error } };
    const outcome = buildRunOutcome(state, { region: west, closedAt: at(99) });
    return buildRunOutcomePage({ outcome, state, availability: { state: 'unserved', detail: 'd' }, isGameDay }).requests
      ?.length;
  };
  expect([offers('ApprovalDeclined', true), offers('ApprovalDeclined', false), offers('States.Timeout', true)]).toEqual(
    [0, 1, 1],
  );
});

test('no page says that the outage has ended while the primary is still paused', () => {
  const gameDay = { pause: { gameDay: 'a-day', since: at(0), until: at(100) }, now: ms(99) };
  expect(composed({ ...judged(passed).page, kind: 'over', gameDay }).line).toMatch(
    /^Clients cannot write: a game day is still pausing/,
  );
});
