import { expect, test } from '@jest/globals';
import type { Run } from '../../../functions/contract/execution.ts';
import { buildGdfExecutionName } from '../../../functions/contract/execution-name.ts';
import { gameDayRequester } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { buildRunOutcome } from '../../../functions/failover/outcome.ts';
import { getRunSuppressionReason } from '../../../functions/paging/should-page.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { aRun, executionOf } from '../../support/run.ts';
import { instant, now, west } from '../../support/sessions.ts';

const dryByGdf = executionOf(buildGdfExecutionName('sessions', { id: '20261123T120000Z-1', isDryRun: true }));

test.each<[silence: string | undefined, what: string, run: Partial<Run>]>([
  [undefined, 'an operator started it', { trigger: 'manual' }],
  ['GdfShowsIt', 'gdf shows its plan', { trigger: 'manual', mode: 'dry-run', execution: dryByGdf }],
  ['GameDayReports', 'a game day starts it again', { trigger: 'planned', requestedBy: gameDayRequester }],
  ['ReconcilePages', 'it is automatic, although clients cannot write', {}],
])('the reason for not paging a run that changed nothing: %s, where %s', (...[silence, , run]) => {
  const state = { run: aRun(run), assessment: assessmentOf() };
  expect(getRunSuppressionReason(state, buildRunOutcome(state, { region: west, closedAt: instant(now) }))).toBe(
    silence,
  );
});

test.each<[silence: string | undefined, what: string, parts: Partial<RunState>]>([
  [undefined, 'an operator declined it', { unapproved: { Error: 'ApprovalDeclined' } }],
  ['ReconcilePages', 'nobody answered it', { unapproved: { Error: 'States.Timeout' } }],
  ['ReconcilePages', 'its last check stopped it', { stopped: { Error: 'PlanChanged' } }],
])('the reason for not paging an automatic run in an outage: %s, where %s', (silence, _, parts) => {
  const state = { run: aRun(), assessment: assessmentOf(), ...parts };
  expect(getRunSuppressionReason(state, buildRunOutcome(state, { region: west, closedAt: instant(now) }))).toBe(
    silence,
  );
});
