import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { getProblemSuppressionReason, suppressionReasons } from '../../../functions/paging/suppression.ts';
import { aProblem } from '../../support/problem.ts';
import { instant, now } from '../../support/sessions.ts';

test('the README has a row for each reason for not paging', () => {
  const rows = readFileSync('functions/paging/README.md', 'utf8').match(/(?<=^\| `)\w+(?=` \| [^|]+\|$)/gm);
  expect(rows?.toSorted()).toEqual(suppressionReasons.toSorted());
});

test.each([
  ['AlreadyPaged', aProblem('A')],
  ['OtherPageTells', aProblem('B', { isMuted: true })],
  ['NotLasting', aProblem('B')],
])('a problem that is not due is suppressed with %s', (reason, problem) => {
  expect(getProblemSuppressionReason(problem, [{ reason: 'A', lastSeenAt: instant(now), pagedAt: instant(now) }])).toBe(
    reason,
  );
});
