import { expect, test } from '@jest/globals';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import { outcomeOf } from '../../../functions/failover/outcome.ts';
import { shouldPage } from '../../../functions/paging/should-page.ts';
import { assessmentOf, policy } from '../../support/evidence.ts';
import { aRun } from '../../support/run.ts';
import { ago, instant, now, west } from '../../support/sessions.ts';

test.each<[isPaged: boolean, what: string, facts: Partial<Evidence>]>([
  [true, 'clients cannot write', {}],
  [false, 'the outage has not lasted for the persistence', { badSince: ago(119) }],
  [false, 'another Region was promoted during this outage', { lastPromotedAt: ago(60) }],
  [false, 'this Region is the primary', { roles: { here: 'PRIMARY', disagree: [] } }],
])('people are paged about an automatic run that held: %s, where %s', (isPaged, _, facts) => {
  const state = { run: aRun({ trigger: 'automatic', claim: 'held' }), assessment: assessmentOf(facts) };
  const outcome = outcomeOf(state, { region: west, closedAt: instant(now) });
  expect(shouldPage(state, outcome, policy)).toBe(isPaged);
});
