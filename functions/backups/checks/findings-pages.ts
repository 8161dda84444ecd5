import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { Page } from '../../paging/pages/page.ts';
import { problemsResolvedPage } from '../../paging/pages/problems-resolved.ts';
import { getProblemDefinition, opensIncident } from '../../problems/problem.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { storedAdvice } from '../../shared/stored-advice.ts';
import { formatRestoreFinding, type PersistentFindings } from './findings.ts';

type PageContext = { readonly datastore: string; readonly region: Region };

/** The page for findings from the routine checks. */
export const findingsPage = (context: PageContext, problem: PersistentFindings): Page => {
  const { datastore: cache, region } = context;
  const { reason, findings } = problem;
  const isAboutRestore = reason === 'RestoreWouldFail';
  // gdf does not start a restore in a Region that has no restore settings.
  const isConfigured = !findings.some(({ subject }) => subject === 'refuge');
  return {
    kind: 'difference',
    ...context,
    headline: reason,
    clients: { state: 'unaffected' },
    summary: `Problem: ${isAboutRestore ? `a restore in ${region} would fail` : getProblemDefinition(problem).summary}.`,
    todo: findings[0] ? storedAdvice(findings[0].todo) : getProblemDefinition(problem).todo,
    facts: [
      ...findings.map((each, index) =>
        storedAdvice(index === 0 ? withFullStop(each.detail) : formatRestoreFinding(each)),
      ),
      'This page repeats daily.',
    ],
    requests:
      isAboutRestore && isConfigured
        ? [{ why: 'To check again', region, machine: names.restore, input: { cache, dryRun: true } }]
        : [],
    about: [reason],
    opens: `DIFFERENCE/${reason}`,
    wakes: opensIncident(problem),
  };
};

/** The page for resolved findings from the routine checks. */
export const findingsResolvedPage = (
  context: PageContext,
  reasons: readonly string[],
  remaining: readonly string[],
): Page =>
  problemsResolvedPage({ ...context, clients: { state: 'unaffected' }, about: ['Restore findings'] })(
    reasons,
    remaining,
  );
