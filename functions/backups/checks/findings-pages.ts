import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { Page } from '../../paging/pages/page.ts';
import { buildProblemsResolvedPage } from '../../paging/pages/problems-resolved.ts';
import { getProblemDefinition, opensIncident } from '../../problems/problem.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { parseStoredAdvice } from '../../shared/stored-advice.ts';
import { formatRestoreFinding, type PersistentFindings } from './findings.ts';

type PageContext = { readonly datastore: string; readonly region: Region };

/** The page for findings from the routine checks. */
export const buildFindingsPage = (context: PageContext, problem: PersistentFindings): Page => {
  const { datastore: cache, region } = context;
  const { reason, findings } = problem;
  const wouldRestoreFail = reason === 'RestoreWouldFail';
  // gdf does not start a restore in a Region that has no restore settings.
  const isConfigured = !findings.some(({ subject }) => subject === 'refuge');
  return {
    kind: 'difference',
    ...context,
    headline: reason,
    clients: { state: 'unaffected' },
    summary: `Problem: ${wouldRestoreFail ? `a restore in ${region} would fail` : getProblemDefinition(problem).summary}.`,
    action: findings[0] ? parseStoredAdvice(findings[0].todo) : getProblemDefinition(problem).action,
    facts: [
      ...findings.map((finding, index) =>
        parseStoredAdvice(index === 0 ? withFullStop(finding.detail) : formatRestoreFinding(finding)),
      ),
      'This page repeats daily.',
    ],
    requests:
      wouldRestoreFail && isConfigured
        ? [{ label: 'To check again', region, stateMachine: names.restore, input: { cache, dryRun: true } }]
        : [],
    runbookSections: [reason],
    opensKey: `DIFFERENCE/${reason}`,
    opensIncident: opensIncident(problem),
  };
};

/** The page for resolved findings from the routine checks. */
export const buildFindingsResolvedPage = (
  context: PageContext,
  reasons: readonly string[],
  remaining: readonly string[],
): Page =>
  buildProblemsResolvedPage({ ...context, clients: { state: 'unaffected' }, runbookSections: ['Restore findings'] })(
    reasons,
    remaining,
  );
