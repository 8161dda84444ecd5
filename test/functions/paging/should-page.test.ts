import { expect, test } from '@jest/globals';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { Run } from '../../../functions/contract/execution.ts';
import { gdfExecutionName } from '../../../functions/contract/execution-name.ts';
import { gameDayRequester } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { outcomeOf } from '../../../functions/failover/outcome.ts';
import { shouldPage } from '../../../functions/paging/should-page.ts';
import { assessmentOf, confirmation, justPromotable, policy } from '../../support/evidence.ts';
import { aRun, executionOf } from '../../support/run.ts';
import { ago, instant, now, outside, west } from '../../support/sessions.ts';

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

const dryByGdf = executionOf(gdfExecutionName('sessions', { id: '20261123T120000Z-1', isDry: true }));
const api = (verdict: 'up' | 'down') => [confirmation('primaryApi', verdict), confirmation('clientView', 'up')];
const moved = { roles: { ...justPromotable.roles, expected: outside } };

test.each<[isPaged: boolean, what: string, run: Partial<Run>, facts?: Partial<Evidence>]>([
  [true, 'a person started it', { trigger: 'manual' }],
  [false, 'gdf shows its plan', { trigger: 'manual', mode: 'dry-run', execution: dryByGdf }],
  [false, 'a game day starts it again', { trigger: 'planned', requestedBy: gameDayRequester }],
  [false, 'another Region is the primary, and answers', {}, { ...moved, confirmations: api('up') }],
  [true, 'the API of the primary is silent, and nothing confirms that', {}, { confirmations: api('down') }],
  [false, 'the API of the primary answers, and clients may be served', {}, { confirmations: api('up') }],
])('people are paged about a run that changed nothing: %s, where %s', (...[isPaged, , run, facts]) => {
  const state = { run: aRun(run), assessment: assessmentOf(facts) };
  expect(shouldPage(state, outcomeOf(state, { region: west, closedAt: instant(now) }), policy)).toBe(isPaged);
});

test.each<[isPaged: boolean, what: string, parts: Partial<RunState>]>([
  [true, 'people declined it', { unapproved: { Error: 'ApprovalDeclined' } }],
  [false, 'nobody answered it', { unapproved: { Error: 'States.Timeout' } }],
  [false, 'its last check stopped it', { stopped: { Error: 'PlanChanged' } }],
])('people are paged about an automatic run in an outage: %s, where %s', (isPaged, _, parts) => {
  const state = { run: aRun(), assessment: assessmentOf(), ...parts };
  expect(shouldPage(state, outcomeOf(state, { region: west, closedAt: instant(now) }), policy)).toBe(isPaged);
});
