import { expect, test } from '@jest/globals';
import type { Session } from '../../cli/aws/session.ts';
import { formatGameDayImpact } from '../../cli/operate/evacuate/game-days.ts';
import { findUnpublishedCall } from '../../cli/runs/running-promotion.ts';
import { answered, dark, east, now, recordOf, reportOf, takingOver, west } from '../support/region-reports.ts';

const earlier = new Date(now - 600_000).toISOString();

test.each<[boolean, string, intent: object, report?: object]>([
  [true, 'was just called', {}],
  [true, 'is old, and the roles cannot be read', { calledAt: earlier }, { group: dark }],
  [true, 'was rejected and followed by a separation', { refusedAt: earlier, separateCalledAt: earlier }],
  [false, 'is old, and has moved nothing', { calledAt: earlier }],
  [false, 'was refused', { refusedAt: earlier }],
  [false, 'is in a parameter', {}, { published: answered(recordOf(west)) }],
  [false, 'cannot be read', {}, { incident: dark }],
])('whether gdf pause warns is %s for a promotion that %s', (...[warns, , intent, report]) => {
  const incident = answered({ ...takingOver, intent: takingOver.intent && { ...takingOver.intent, ...intent } });
  expect(findUnpublishedCall([reportOf(east), { ...reportOf(west), incident, ...report }], now) !== undefined).toBe(
    warns,
  );
});

test.each([
  [east, answered(undefined), /^$/],
  [east, dark, /Could not determine whether a game day will move the primary to us-east-1/],
])('gdf evacuate %s, with the game day %j, prints %s', (from, running, words) => {
  const session = { target: (region) => ({ region }) } as Session;
  const days = [{ name: 'sessions', standby: west, running }];
  expect(formatGameDayImpact(session, { from, names: [] }, days).join('')).toMatch(words);
});
