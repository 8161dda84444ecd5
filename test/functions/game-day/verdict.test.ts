import { expect, test } from '@jest/globals';
import type { GameDayState } from '../../../functions/contract/game-day.ts';
import { rehearsalKeys } from '../../../functions/contract/game-day-setup.ts';
import { evaluateMove } from '../../../functions/game-day/move.ts';
import { buildGameDayPage } from '../../../functions/game-day/page.ts';
import { buildGameDayReport, listPassedRehearsals } from '../../../functions/game-day/verdict.ts';
import { composed } from '../../support/printed.ts';
import { ago, config, east, instant, now, west } from '../../support/sessions.ts';

const run = 'arn:aws:states:us-west-2:111122223333:execution:failover:a-run';
const lossless = { outcome: 'lossless', rtoMs: 40_000, reason: 'all is here' } as const;
const firstRun = { previous: { execution: run, attempt: 1, isOver: false }, automation: 'auto' } as const;
const moved = evaluateMove(lossless, firstRun);
const degraded = evaluateMove({ ...lossless, degraded: ['the DNS record was not changed'] }, firstRun);
const passed = {
  day: {
    datastore: 'sessions',
    home: east,
    away: west,
    openedAt: instant(ago(600)),
    execution: { id: run, name: 'a-day' },
  },
  alarm: { passedMs: 20_000 },
  movedAway: moved,
  soak: { writes: 30, failed: 0, until: instant(ago(300)) },
  movedHome: moved,
} as unknown as GameDayState;
const reported = (state: Partial<GameDayState>, primary = east) =>
  buildGameDayReport(
    { ...passed, ...state },
    { criteria: { outage: 60 }, policy: { persistence: 120, cooldown: 3600 }, primary, closedAt: instant(now) },
  );

test('a game day passes if every criterion is met', () => {
  expect(reported({})).toMatchObject({ verdict: 'passed', primary: east, executions: [run, run] });
});

test.each<[string, Partial<GameDayState>, RegExp]>([
  ['no alarm arrived', { alarm: undefined }, /an alarm reaches ReceiveAlarm/],
  [
    'clients waited too long',
    { movedAway: { ...moved, outageMs: 60_001 } },
    /clients wait while the primary moves away/,
  ],
  ['a write may be lost', { movedHome: { ...moved, isLossless: false } }, /writes lost on the way home/],
  ['nothing was written', { soak: { ...passed.soak, writes: 0 } as GameDayState['soak'] }, /us-west-2 serves clients/],
  ['a move left a step undone', { movedAway: degraded }, /steps left undone on the way away/],
  ['it never moved', { movedAway: undefined }, /moves away/],
])('a game day fails if %s', (_, state, why) => {
  expect(reported(state)).toMatchObject({ verdict: 'failed', reason: expect.stringMatching(why) });
});

test('a game day fails if the primary did not return to its home Region', () => {
  expect(reported({}, west)).toMatchObject({ verdict: 'failed', reason: 'not met: the primary is at home again' });
});

test('the page for a game day that ended in the other Region reports what blocked the failback, not that clients can write', () => {
  const detail = 'OutageInProgress: us-west-2 is not responding';
  const state = { ...passed, movedHome: { ...moved, isMoved: false, detail } };
  const page = buildGameDayPage({ report: reported(state, west), state, region: west });
  expect(composed(page, config).line).toMatch(
    /^Write availability was not checked\. Before the failback, the cache in us-west-2 accepted writes/,
  );
  expect(page.facts).toContain(`The move to us-east-1 did not succeed: ${detail}.`);
  expect(composed(buildGameDayPage({ report: reported({}), state: passed, region: west }), config).line).toMatch(
    /^The cache accepts writes: us-east-1/,
  );
});

test('the page for a failed game day does not deny that the primary may have moved', () => {
  const movedAway = evaluateMove(undefined, firstRun);
  const state = { ...passed, movedAway, soak: undefined, movedHome: undefined };
  const { line, facts } = composed(buildGameDayPage({ report: reported(state, west), state, region: west }), config);
  expect(line).toMatch(/not checked: the move to us-west-2 did not succeed\.$/);
  expect(facts).toContain('The move to us-west-2 did not succeed: the run failed: see its execution.');
});

const failed = { Error: 'TimeoutError' };

test('an error after the soak mentions the failback', () => {
  const soak = { isOver: true, until: instant(now), pause: 60, writes: 3, failed: 0 };
  expect(reported({ soak, movedHome: undefined, error: failed }).reason).toMatch(/^during the move to us-east-1: /);
});

test.each<[string, Partial<GameDayState>, string, RegExp]>([
  [
    'the first move may have been started',
    { alarm: { isOver: true } as GameDayState['alarm'], movedAway: undefined, error: failed },
    east,
    /a run may still move the primary to us-west-2/,
  ],
  [
    'nothing was checked after the first move',
    {},
    west,
    /not checked: no test write was attempted after the move to us-west-2/,
  ],
  [
    'the failback has not finished',
    { soak: passed.soak, movedHome: { ...moved, isOver: false, isMoved: false } },
    west,
    /Cannot confirm that clients can write: a run may still move the primary to us-east-1/,
  ],
])('the game day page reports if %s, and explains how to fail back', (_, parts, primary, clients) => {
  const state = { ...passed, soak: undefined, movedHome: undefined, ...parts };
  const page = buildGameDayPage({ report: reported(state, primary), state, region: west });
  expect(composed(page, config).line).toMatch(clients);
  expect(page.requests).toHaveLength(1);
});

const soak = { isOver: true, until: instant(now), pause: 0, writes: 30, failed: 0 };
const alarmed = { ...soak, alarm: 'errors is in ALARM' };
const stayed = { movedHome: undefined };
const notBegun = { day: { ...passed.day, held: 'why' }, movedAway: undefined, soak: undefined, movedHome: undefined };
test.each<[what: string, state: Partial<GameDayState>, primary: string, clients: RegExp, todo: RegExp]>([
  ['did not begin', notBegun, east, /nothing was changed/, /^The game day did not start/],
  [
    'did not change DNS during the failback',
    { movedHome: degraded },
    east,
    /DNS record may be unable to reach the primary/,
    /^Fix the failures/,
  ],
  [
    'stayed away, and wrote there just now',
    { ...stayed, soak },
    west,
    /^The cache accepts writes: us-west-2/,
    /^Find out/,
  ],
  [
    'stayed away, and raised an alarm',
    { ...stayed, soak: alarmed },
    west,
    /Cannot confirm that clients can write: .*errors is in/,
    /^Find out/,
  ],
  [
    'stayed away, and lost writes',
    { ...stayed, soak: { ...soak, failed: 2 } },
    west,
    /Cannot confirm that clients can write: 2 of 30/,
    /^Find out/,
  ],
])('the page for a game day that %s says who can write, and what to do', (_, parts, primary, clients, todo) => {
  const state = { ...passed, ...parts };
  const page = buildGameDayPage({ report: reported(state, primary), state, region: west });
  expect([composed(page, config).line, page.action]).toEqual([
    expect.stringMatching(clients),
    expect.stringMatching(todo),
  ]);
});

test('the game day page lists the steps that a move did not complete, and opens an incident', () => {
  const state = { ...passed, movedHome: degraded };
  expect(buildGameDayPage({ report: reported(state), state, region: west })).toMatchObject({
    facts: expect.arrayContaining(['During the move to us-east-1, the DNS record was not changed.']),
    opensIncident: true,
  });
});

test.each<[verdict: string, what: string, state: Partial<GameDayState>, shown: string[]]>([
  ['passed', 'met every criterion', {}, [rehearsalKeys.gameDay, rehearsalKeys.alarm]],
  ['failed', 'raised a client alarm', { soak: alarmed }, [rehearsalKeys.alarm]],
  ['held', 'did not begin', { day: { ...passed.day, held: 'why' }, alarm: undefined }, []],
  ['planned', 'is a dry run', { day: { ...passed.day, dryRun: true, requestedBy: 'ada' }, alarm: undefined }, []],
])('a game day is %s if it %s, and counts only for what it showed', (verdict, _, state, shown) => {
  const report = reported(state);
  expect([report.verdict, report.requestedBy]).toEqual([verdict, state.day?.requestedBy]);
  expect(listPassedRehearsals(report, { ...passed, ...state })).toEqual(shown);
});

test.each([
  [false, moved],
  [true, degraded],
])(
  'after a move by someone else, a game day opens an incident only for its own faults: %s',
  (opensIncident, movedAway) => {
    const movedHome = { ...moved, isMoved: false, end: 'PromotedByOthers', detail: 'somebody moved it' } as const;
    const state = { ...passed, movedAway, movedHome };
    const page = buildGameDayPage({ report: reported(state), state, region: west });
    expect(page).toMatchObject({
      headline: 'failed',
      opensIncident,
      facts: expect.arrayContaining(['Somebody moved it.']),
    });
  },
);

const followed = { isOver: true, since: instant(ago(500)), followedMs: 200_000 };
const stuck = { isOver: true, since: instant(ago(500)), detail: 'web is stuck' };

test.each<[Partial<GameDayState>, string, RegExp]>([
  [
    { rollouts: { isOver: true, away: followed, home: followed } },
    'every criterion was met',
    /^The cache accepts writes/,
  ],
  [{ rollouts: { isOver: true, away: stuck, home: followed } }, 'follow the move away', /^The cache accepts writes/],
  [
    { rollouts: { isOver: true, away: followed, home: stuck } },
    'follow the move home',
    /Cannot confirm that clients can write: web is stuck/,
  ],
  [
    { movedHome: undefined },
    'follow the move away',
    /Cannot confirm that clients can write: the ECS services were not confirmed to have picked up the new endpoint/,
  ],
])(
  'with ECS services, a game day passes only if they pick up the new endpoint after both moves: %#',
  (parts, reason, clients) => {
    const state = { ...passed, ...parts, day: { ...passed.day, hasServices: true as const } };
    const report = reported(state);
    expect(report.reason).toContain(reason);
    expect(composed(buildGameDayPage({ report, state, region: west }), config).line).toMatch(clients);
  },
);
