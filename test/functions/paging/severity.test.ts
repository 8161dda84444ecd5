import { expect, test } from '@jest/globals';
import type { Outage } from '../../../functions/contract/journal.ts';
import { getEscalationTime, getOutageSeverity, trackOutageSeverity } from '../../../functions/paging/severity.ts';
import { instant, now, west } from '../../support/sessions.ts';

test('an outage is more severe if the Region is unresponsive, if clients cannot write, and if that is true everywhere', () => {
  const of = (state: 'served' | 'unknown' | 'unserved', isUnreachable = false, where?: string) =>
    getOutageSeverity({ state, detail: 'd', ...(where && { where }) }, { isUnreachable });
  const all = [of('served'), of('unknown'), of('unknown', true), of('unserved', true, west), of('unserved')];
  expect(all).toEqual([0, 1, 2, 3, 4]);
});

/**
 * Returns the minute in which the outage got worse. Each digit is the severity in one minute. The page was sent in
 * minute 1.
 */
const worseAfter = (minutes: string, topic?: string): number | undefined => {
  const told = topic === undefined ? [] : [{ topic, at: instant(now + 60_000) }];
  let outage: Outage = { since: instant(now), told, revision: 1 };
  for (const [minute, digit] of [...minutes].entries())
    outage = trackOutageSeverity(outage, { severity: Number(digit), now: now + minute * 60_000 });
  const since = getEscalationTime(outage);
  return since && (since - now) / 60_000;
};

test.each<[rule: string, minutes: string, topic: string | undefined, since: number | undefined]>([
  ['an unchanged severity is not paged again', '1111', 'held:', undefined],
  ['a higher severity is paged again', '11122', 'held:', 3],
  ['there is no escalation before the first page', '11122', undefined, undefined],
  ['there is no escalation if the page already had that severity', '1222', 'held:', undefined],
  ['there is no escalation if a run detected it one pass earlier', '1122', 'question', undefined],
  ['there is no escalation once the severity has dropped', '11121', 'held:', undefined],
  ['a flapping state is escalated once', '2211221122', 'held:', undefined],
  ['after ten calmer minutes, it is escalated again', `22${'1'.repeat(12)}2`, 'held:', 14],
])('%s', (_, minutes, topic, since) => {
  expect(worseAfter(minutes, topic)).toBe(since);
});
