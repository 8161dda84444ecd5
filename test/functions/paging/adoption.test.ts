import { expect, test } from '@jest/globals';
import { getStatements } from '../../../functions/contract/advice.ts';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import { unknownLossStatement } from '../../../functions/paging/pages/lines.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { messageOf } from '../../support/printed.ts';
import { aRun } from '../../support/run.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';
import { buildOutcomePage } from './a-page-of-each-kind.ts';

const epoch = { counter: 5, region: west };
const calledAt = instant(now);
const promotion = { outcome: 'already-primary', epoch, from: west, calledAt, evidenceReadAt: calledAt } as const;
const primary = { primary: west, here: 'PRIMARY', disagree: [] } satisfies Evidence['roles'];
const published = { roles: { ...primary, expected: west }, highestEpoch: epoch };

test.each<[what: string, promotedAt: string | undefined, facts: Partial<Evidence>, warns: boolean, moves: boolean]>([
  ['follows a promotion in the console', calledAt, { roles: { ...primary, expected: east } }, true, true],
  ['follows one, and the parameter here is lost', calledAt, { roles: primary }, true, true],
  ['repeats a recent publication, which may not have been paged', instant(ago(600)), published, true, false],
  ['repeats an old publication', instant(ago(7200)), published, false, false],
  ['publishes the first primary again', undefined, published, false, false],
  ['only restores a deleted parameter', calledAt, { roles: primary, highestEpoch: epoch }, false, false],
  ['makes the first publication', calledAt, { roles: primary, highestEpoch: undefined }, false, false],
])('the page for a run that promotes nothing, and %s', (...[, promotedAt, facts, warns, moves]) => {
  const state = { run: aRun({ trigger: 'manual' }), assessment: assessmentOf(facts), promotion };
  const page = buildOutcomePage({ outcome: 'adopted', epoch, promotedAt }, {}, { state });
  expect(page.facts.flatMap(getStatements).some(({ code }) => code === 'LossOpen')).toBe(warns);
  expect(messageOf(page).body.includes('review the plan before the next apply')).toBe(moves);
});

test('a run without an assessment warns of the promotion that it has published', () => {
  const page = buildOutcomePage(
    { outcome: 'adopted', epoch, promotedAt: calledAt },
    {},
    { state: { run: aRun(), promotion } },
  );
  expect(page.facts).toContain(unknownLossStatement);
});
