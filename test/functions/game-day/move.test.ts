import { expect, test } from '@jest/globals';
import type { GameDayMove } from '../../../functions/contract/game-day.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { evaluateMove } from '../../../functions/game-day/move.ts';
import type { EffectiveAutomation } from '../../../functions/state/automation-switch.ts';
import { ago, instant, now } from '../../support/sessions.ts';

const changingFor = (seconds: number) => ({ attempt: 80, changing: { attempts: 79, since: instant(ago(seconds)) } });

test.each<[isOver: boolean, guard: Guard, before: Partial<GameDayMove>, switchNow: EffectiveAutomation['automation']]>([
  [false, 'LagTooHigh', { attempt: 4 }, 'auto'],
  [true, 'LagTooHigh', { attempt: 5 }, 'auto'],
  [true, 'OutageInProgress', {}, 'auto'],
  [true, 'AutomationOff', {}, 'off'],
  [true, 'AutomationOff', {}, 'observe'],
  // The run could not read the automation switch.
  [false, 'AutomationOff', { attempt: 39 }, 'unreadable'],
  [false, 'AutomationOff', { attempt: 39 }, 'approve'],
  [false, 'RolesUnclear', { attempt: 39 }, 'auto'],
  [true, 'RolesUnclear', { attempt: 40 }, 'auto'],
  [false, 'ChangeInProgress', changingFor(899), 'auto'],
  [true, 'ChangeInProgress', changingFor(900), 'auto'],
  // Attempts that failed because of a read error or a change in progress do not count towards another cause.
  [false, 'LagTooHigh', { attempt: 12, unread: 11 }, 'auto'],
  [true, 'LagTooHigh', { attempt: 12, unread: 7 }, 'auto'],
  [false, 'LagTooHigh', changingFor(900), 'auto'],
])(
  'a move is abandoned: %s, if %s blocks it after %j and the automation switch is %s',
  (isOver, guard, parts, automation) => {
    const held = { outcome: 'held' as const, objections: [{ guard, reason: 'any words' }], closedAt: instant(now) };
    const previous = { execution: 'arn', attempt: 1, isOver: false, ...parts };
    expect(evaluateMove(held, { previous, automation })).toMatchObject({ isOver, isMoved: false });
  },
);

test('a failback held by AlreadyPrimary is retried only while the other Region still publishes itself', () => {
  const objections = [{ guard: 'AlreadyPrimary' as const, reason: 'it is' }];
  const output = { outcome: 'held' as const, objections, closedAt: '2026-11-23T12:00:00.000Z' };
  const previous = { execution: 'a-run', attempt: 1, isOver: false };
  const isOver = (isStandbyStillPublished: boolean) =>
    evaluateMove(output, { previous, automation: 'auto', isStandbyStillPublished }).isOver;
  expect([isOver(true), isOver(false)]).toEqual([false, true]);
});
