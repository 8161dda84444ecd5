import { expect, test } from '@jest/globals';
import type { GameDayState } from '../../../functions/contract/game-day.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { moveOf } from '../../../functions/game-day/move.ts';
import { gameDayPage } from '../../../functions/game-day/page.ts';
import { rehearsalsPassed, rehearsed, reportOf } from '../../../functions/game-day/verdict.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';

const run = 'arn:aws:states:us-west-2:111122223333:execution:failover:a-run';
const lossless = { outcome: 'lossless', rtoMs: 40_000, reason: 'all is here' } as const;
const moved = moveOf(lossless, { execution: run, attempt: 1, isOver: false });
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
  reportOf({ ...passed, ...state }, { criteria: { outage: 60 }, primary, closedAt: instant(now) });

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
  ['it never moved', { movedAway: undefined }, /moves away/],
])('a game day fails if %s', (_, state, why) => {
  expect(reported(state)).toMatchObject({ verdict: 'failed', reason: expect.stringMatching(why) });
});

test('a game day fails if the primary did not return to its home Region', () => {
  expect(reported({}, west)).toMatchObject({ verdict: 'failed', reason: 'not met: the primary is at home again' });
});

const heldBy = (guard: Guard, reason = 'r') => ({ outcome: 'held' as const, objections: [{ guard, reason }] });
test.each<[Guard, number, boolean, reason: string]>([
  ['LagTooHigh', 1, false, 'r'],
  ['LagTooHigh', 5, true, 'r'],
  ['OutageInProgress', 1, true, 'r'],
  ['AutomationOff', 1, true, 'r'],
  // In the words of the releases that another Region may run.
  ['AutomationOff', 39, false, 'the switch cannot be read, which counts as off'],
  ['RolesUnclear', 39, false, 'r'],
  ['RolesUnclear', 40, true, 'r'],
])('a move that was held by %s at attempt %i is given up: %s', (guard, attempt, isOver, reason) => {
  const before = { execution: run, attempt, isOver: false };
  expect(moveOf(heldBy(guard, reason), before)).toMatchObject({ isOver, isMoved: false });
});

test('runs that could not read something do not count against a move that is held for another reason', () => {
  const before = { execution: run, attempt: 12, isOver: false };
  expect(moveOf(heldBy('LagTooHigh'), { ...before, unread: 11 })).toMatchObject({
    isOver: false,
  });
  expect(moveOf(heldBy('LagTooHigh'), { ...before, unread: 7 })).toMatchObject({
    isOver: true,
  });
});

test.each([
  [899, false],
  [900, true],
])('a move that has met a changing Global Datastore for %i s is given up: %s', (seconds, isOver) => {
  const objections = [{ guard: 'ChangeInProgress' as const, reason: 'the datastore is modifying' }];
  const before = {
    execution: run,
    attempt: 80,
    isOver: false,
    changing: { attempts: 79, since: instant(ago(seconds)) },
  };
  expect(moveOf({ outcome: 'held', objections, closedAt: instant(now) }, before)).toMatchObject({ isOver });
  expect(moveOf(heldBy('LagTooHigh'), before)).toMatchObject({ isOver: false });
});

test('the page of a game day that ended in the other Region says what held the return, not that clients are served', () => {
  const detail = 'OutageInProgress: us-west-2 does not answer';
  const state = { ...passed, movedHome: { ...moved, isMoved: false, detail } };
  const page = gameDayPage({ report: reported(state, west), state, region: west });
  expect(page.clients).toMatch(/^Whether clients can write now was not checked\. They could write to us-west-2/);
  expect(page.facts).toContain(`The move to us-east-1 did not succeed: ${detail}.`);
  expect(gameDayPage({ report: reported({}), state: passed, region: west }).clients).toMatch(
    /^Clients are served: us-east-1/,
  );
});

test('the page of a failed game day does not deny that the primary may have moved', () => {
  const movedAway = moveOf(undefined, { execution: run, attempt: 1, isOver: false });
  const state = { ...passed, movedAway, soak: undefined, movedHome: undefined };
  const { clients, facts } = gameDayPage({ report: reported(state, west), state, region: west });
  expect(clients).toMatch(/not checked: the move to us-west-2 did not succeed\.$/);
  expect(facts).toContain('The move to us-west-2 did not succeed: the run failed: see its execution.');
});

const failed = { Error: 'TimeoutError' };
test.each<[string, Partial<GameDayState>, string, RegExp]>([
  [
    'the first move may have been started',
    { alarm: { isOver: true } as GameDayState['alarm'], movedAway: undefined, error: failed },
    east,
    /a run may still move the primary to us-west-2/,
  ],
  ['nothing was checked after the first move', {}, west, /not checked since the primary moved to us-west-2/],
  [
    'the move home is not over',
    { soak: passed.soak, movedHome: { ...moved, isOver: false, isMoved: false } },
    west,
    /not known: a run may still move the primary to us-east-1/,
  ],
])('the page of a game day says so if %s, and how to lead the primary home', (_, parts, primary, clients) => {
  const state = { ...passed, soak: undefined, movedHome: undefined, ...parts };
  const page = gameDayPage({ report: reported(state, primary), state, region: west });
  expect(page.clients).toMatch(clients);
  expect(page.requests).toHaveLength(1);
});

test('the page of a game day does not say that clients are served if the move home did not change DNS', () => {
  const degraded = ['the DNS record was not changed'];
  const state = { ...passed, movedHome: moveOf({ ...lossless, degraded }, moved) };
  expect(gameDayPage({ report: reported(state), state, region: west })).toMatchObject({
    clients: expect.stringMatching(/^Clients of the parameter can write: .* DNS can is not known/),
    todo: expect.stringContaining('left undone'),
    facts: expect.arrayContaining(['In the move to us-east-1, the DNS record was not changed.']),
  });
});

const alarmed = { isOver: true, until: instant(now), pause: 0, writes: 30, failed: 0, alarm: 'errors' };
test.each<[verdict: string, what: string, state: Partial<GameDayState>, shown: string[]]>([
  ['passed', 'met every criterion', {}, [rehearsed.gameDay, rehearsed.alarm]],
  ['failed', 'raised a client alarm', { soak: alarmed }, [rehearsed.alarm]],
  ['held', 'did not begin', { day: { ...passed.day, held: 'why' }, alarm: undefined }, []],
  ['planned', 'is a dry run', { day: { ...passed.day, dryRun: true, requestedBy: 'ada' }, alarm: undefined }, []],
])('a game day is %s if it %s, and counts only for what it showed', (verdict, _, state, shown) => {
  const report = reported(state);
  expect([report.verdict, report.requestedBy]).toEqual([verdict, state.day?.requestedBy]);
  expect(rehearsalsPassed(report, { ...passed, ...state })).toEqual(shown);
});
