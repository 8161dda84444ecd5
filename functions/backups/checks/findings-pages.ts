import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { Page } from '../../paging/pages/page.ts';
import { problemsOverPage } from '../../paging/pages/problems-over.ts';
import { rowOf, wakes } from '../../problems/problem.ts';
import { ended } from '../../shared/sentence.ts';
import { storedAdvice } from '../../shared/stored-advice.ts';
import { describe, type Lasting } from './findings.ts';

type Place = { readonly datastore: string; readonly region: Region };

/** The page for findings from the routine checks. */
export const findingsPage = (place: Place, problem: Lasting): Page => {
  const { datastore: cache, region } = place;
  const { reason, findings } = problem;
  const isAboutRestore = reason === 'RestoreWouldFail';
  // gdf does not start a restore in a Region that has no restore settings.
  const isConfigured = !findings.some(({ subject }) => subject === 'refuge');
  return {
    kind: 'difference',
    ...place,
    headline: reason,
    clients: { state: 'unaffected' },
    summary: `Problem: ${isAboutRestore ? `a restore in ${region} would fail` : rowOf(problem).summary}.`,
    todo: findings[0] ? storedAdvice(findings[0].todo) : rowOf(problem).todo,
    facts: [
      ...findings.map((each, index) => storedAdvice(index === 0 ? ended(each.detail) : describe(each))),
      'This page repeats daily.',
    ],
    requests:
      isAboutRestore && isConfigured
        ? [{ why: 'To check again', region, machine: names.restore, input: { cache, dryRun: true } }]
        : [],
    about: [reason],
    opens: `DIFFERENCE/${reason}`,
    wakes: wakes(problem),
  };
};

/** The page for resolved findings from the routine checks. */
export const findingsOverPage = (place: Place, reasons: readonly string[], remaining: readonly string[]): Page =>
  problemsOverPage({ ...place, clients: { state: 'unaffected' }, about: ['Restore findings'] })(reasons, remaining);
