import { expect, test } from '@jest/globals';
import type { Retrigger } from '../../../functions/reconcile/pass.ts';
import { isFreshStart, scheduleNextRun } from '../../../functions/reconcile/retrigger.ts';
import { ago, instant, now } from '../../support/sessions.ts';

const at = (
  before: Retrigger | undefined,
  { outage = 'seen' as 'seen' | 'not' | 'unknown', mayStart = true, isReady = false, seconds = 0 } = {},
) => scheduleNextRun(before, { outage, mayStart, isReady, now: new Date(now + seconds * 1000) });
const before = { downSince: instant(ago(600)), attempts: 5, lastAttemptAt: instant(ago(900)) };

test.each([
  ['something blocks a promotion', false, [0, 1, 3, 7, 15, 30, 45, 60]],
  ['nothing blocks a promotion', true, [...Array(12).keys(), 13, 17, 25, 40, 55]],
])('during an outage, runs start immediately and then at growing intervals, if %s', (_, isReady, minutes) => {
  const starts: number[] = [];
  let memory: Retrigger | undefined;
  for (let minute = 0; minute <= 62; minute++) {
    const step = at(memory, { isReady, seconds: minute * 60 });
    memory = step.state;
    if (step.start) starts.push(minute);
  }
  expect(starts).toEqual(minutes);
  expect(memory).toMatchObject({ downSince: instant(now), attempts: minutes.length });
});

test.each([
  ['something forbids a run', { mayStart: false }],
  ['a check cannot tell', { outage: 'unknown' as const }],
])('while %s, no run starts, and the start of the outage is remembered', (_, facts) => {
  expect(at(before, facts)).toEqual({ start: false, state: before });
  expect(at(undefined, facts)).toMatchObject({ start: false, state: { attempts: 0 } });
  expect(at(before).start).toBe(true);
});

test('after a recovery, the next outage again starts runs immediately', () => {
  expect(at(before, { outage: 'not' })).toEqual({ start: false, state: { attempts: 0 } });
  expect(at({ attempts: 0 })).toMatchObject({ start: true, state: { downSince: instant(now), attempts: 1 } });
});

test('a run counts as a fresh start if it is the first one in two minutes', () => {
  const started = (ms: number): Retrigger => ({ attempts: 1, lastAttemptAt: instant(now + ms) });
  expect(isFreshStart({ attempts: 0 }, started(0))).toBe(true);
  expect(isFreshStart(started(0), started(120_001))).toBe(true);
  expect(isFreshStart(started(0), started(60_000))).toBe(false);
  expect(isFreshStart(started(0), started(0))).toBe(false);
});

test('an attempt with a time in the future does not stop new runs', () => {
  const noted = (ms: number) => at({ attempts: 1, lastAttemptAt: instant(now + ms) }).start;
  expect([noted(60_000), noted(60_001)]).toEqual([false, true]);
});

test.each<[start: boolean, prospect: string, last: string | undefined, seconds: number, noted: string]>([
  [true, 'promote', 'hold', 60, 'promote'],
  [true, 'ask', undefined, 60, 'ask'],
  [false, 'promote', 'hold', 10, 'hold'],
  [false, 'promote', 'promote', 60, 'promote'],
  [false, 'hold', 'ask', 60, 'hold'],
])(
  'a pause ends: %s, if a run would %s, the last prospect was %s, and it began %d s ago',
  (start, prospect, last, seconds, noted) => {
    const paused = { ...before, lastAttemptAt: instant(ago(seconds)), prospect: last };
    const look = { outage: 'seen', mayStart: true, isReady: false, prospect, now: new Date(now) } as const;
    expect(scheduleNextRun(paused, look)).toMatchObject({ start, state: { prospect: noted } });
  },
);
