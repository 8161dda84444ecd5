import { advice } from '../../contract/advice.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { buildProblemsResolvedPage } from '../../paging/pages/problems-resolved.ts';
import { getProblemDefinition, opensIncident } from '../../problems/problem.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { parseStoredAdvice } from '../../shared/stored-advice.ts';
import { formatRestoreFinding, type PersistentFindings } from './findings.ts';

interface PageContext {
  readonly datastore: string;
  readonly region: Region;
  /** The cache, or the datastore that it is a copy of, if the journal does not rule out an outage. */
  readonly mayBeDown?: string | undefined;
}

const getVerdict = ({ mayBeDown }: PageContext): Page['clients'] => ({ state: mayBeDown ? 'unchecked' : 'unaffected' });

/** The page for findings from the routine checks. */
export const buildFindingsPage = (context: PageContext, problem: PersistentFindings): Page => {
  const { datastore: cache, region } = context;
  const { reason, findings } = problem;
  const wouldRestoreFail = reason === 'RestoreWouldFail';
  // gdf does not start a restore in a Region that has no restore settings.
  const isConfigured = !findings.some(({ subject }) => subject === 'refuge');
  const isPasswordRejected = findings.some(({ subject }) => subject === 'password');
  return {
    kind: 'difference',
    datastore: cache,
    region,
    headline: reason,
    // Clients may have the old password too.
    clients: isPasswordRejected ? { state: 'unchecked' } : getVerdict(context),
    summary: `Problem: ${wouldRestoreFail ? `a restore in ${region} would fail` : getProblemDefinition(problem).summary}.`,
    action: findings[0] ? parseStoredAdvice(findings[0].todo) : getProblemDefinition(problem).action,
    facts: [
      ...findings.map((finding, index) =>
        parseStoredAdvice(index === 0 ? withFullStop(finding.detail) : formatRestoreFinding(finding)),
      ),
      getProblemDefinition(problem).isPagedOnce
        ? 'This page is not repeated.'
        : `This page repeats ${wouldRestoreFail ? 'daily' : 'after a day, and then less often'}.`,
    ],
    requests:
      wouldRestoreFail && isConfigured
        ? [{ label: 'To check again', region, stateMachine: names.restore, input: { cache, dryRun: true } }]
        : [],
    runbookSections: [reason],
    opensKey: `DIFFERENCE/${reason}`,
    opensIncident: opensIncident(problem),
    // A new finding joins the incident of the earlier ones.
    problemSince: findings.map(({ since }) => since).toSorted()[0],
  };
};

/** The page for resolved findings from the routine checks. */
export const buildFindingsResolvedPage = (
  context: PageContext,
  reasons: readonly string[],
  remaining: readonly string[],
): Page => {
  const { mayBeDown, datastore, region } = context;
  const buildPage = buildProblemsResolvedPage({
    datastore,
    region,
    clients: getVerdict(context),
    runbookSections: ['Restore findings'],
  });
  return {
    ...buildPage(reasons, remaining),
    ...(mayBeDown && {
      action: advice`${mayBeDown} may be down. For the next step, run: ${gdfCommand('status', mayBeDown)}`,
    }),
  };
};
