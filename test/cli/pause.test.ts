import { expect, test } from '@jest/globals';
import { describeAutomationSwitch, outlastsPause } from '../../cli/inspect/datastore/switch-text.ts';
import { parseUntil } from '../../cli/operate/pause/until.ts';
import { answered, now } from '../support/region-reports.ts';

const parameterOf = (value: object | string) => ({
  value: typeof value === 'string' ? value : JSON.stringify(value),
  version: 1,
});

test.each([
  [{ automation: 'approve', by: 'grace' }, 'auto', true],
  [{ automation: 'off', until: '2026-11-23T14:00:01Z' }, 'auto', true],
  ['approve', undefined, true],
  ['nonsense', 'auto', true],
  [{ automation: 'off', until: '2026-11-23T14:00:00Z' }, 'auto', false],
  ['approve', 'approve', false],
  ['auto', 'approve', false],
] as const)('the switch %j with %s deployed outlasts a pause until 14:00: %s', (value, configured, isLost) => {
  expect(outlastsPause({ configured, read: answered(parameterOf(value)) }, '2026-11-23T14:00:00.000Z')).toBe(isLost);
});

test('a switch is described with its owner, end time and reason', () => {
  const value = { automation: 'approve', by: 'grace', until: '2026-11-24T10:00:00+01:00', reason: 'link flaps' };
  expect(describeAutomationSwitch(parameterOf(value), now)).toBe(
    'approve, set by grace, until 2026-11-24 09:00:00 UTC: link flaps',
  );
});

test.each([
  ['30m', '2026-11-23T12:30:00.000Z'],
  ['2H', '2026-11-23T14:00:00.000Z'],
  ['1h30m', '2026-11-23T13:30:00.000Z'],
  ['1.5h', '2026-11-23T13:30:00.000Z'],
  ['30d', '2026-12-23T12:00:00.000Z'],
  ['2026-11-25', '2026-11-25T00:00:00.000Z'],
  ['2026-11-23T18:00+01:00', '2026-11-23T17:00:00.000Z'],
  ['2026-11-24 09:00:00 UTC', '2026-11-24T09:00:00.000Z'],
])('a pause until %s ends at %s', (text, instant) => {
  expect(parseUntil(text, new Date(now))).toBe(instant);
});

test.each([
  ['tomorrow', 'is not a valid time. Use 30m'],
  ['2 hours', "'2 hours' is not a valid time. Use 2h."],
  ['2026-11-24T10:00', 'Use 2026-11-24T10:00Z'],
  ['2026-11-31', 'is not a valid time'],
  ['2026-11-23T11:59Z', 'is not in the future'],
  ['31d', 'more than 30 days'],
])('a pause until %s is rejected with "%s"', (text, why) => {
  expect(() => parseUntil(text, new Date(now))).toThrow(why);
});
