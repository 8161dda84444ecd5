import { gdf } from '../../../functions/contract/advice.ts';
import { pluralise } from '../../../report/format.ts';
import { mapThrottled } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { createRestoreLister } from '../../inspect/cache/read-cache.ts';
import { assertValidCredentials } from '../../output/failure.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import type { Prompter } from '../../output/prompts.ts';
import { withInterruptWarning } from '../../output/terminal.ts';
import { indented, type Line } from '../../output/text.ts';
import {
  describeChange,
  formatFailback,
  formatPipelineLines,
  formatPlanTable,
  formatProgress,
  formatRemedies,
  formatResultTable,
  formatWarnings,
  getOutcome,
  type Outcome,
  type Phase,
  toCleanupJson,
} from './cleanup-lines.ts';
import { decideCleanup } from './decide.ts';
import { readEvidence } from './read-clusters.ts';
import { type CleanupRow, removeWhenIdle } from './remove-when-idle.ts';
import { selectCandidates, selectClusters } from './select.ts';

interface CleanupRequest {
  /** Caches and cluster IDs. Empty for all caches. */
  readonly names: readonly string[];
  readonly dryRun?: true | undefined;
}

/** Each check lists the running restores, and Step Functions has a low rate limit for that. */
const startIntervalMs = 2000;

/** Deletes the clusters that clients no longer use. Safe to stop and to repeat. Returns the exit status. */
export const cleanUp = async (
  session: Session,
  { names, dryRun }: CleanupRequest,
  prompter: Prompter,
): Promise<number> => {
  const plan = await planCleanup(session, names);
  const count = (rows: readonly CleanupRow[], phase: Phase, ...outcomes: readonly Outcome[]): number =>
    rows.filter((row) => outcomes.includes(getOutcome(row, phase))).length;
  const finish = (rows: readonly CleanupRow[], phase: Phase, lines: readonly Line[]): number => {
    if (session.output === 'text') prompter.print(...lines);
    else prompter.printData(toCleanupJson(session, rows, phase));
    return count(rows, phase, 'skipped', 'failed', ...(phase === 'result' ? (['deleting'] as const) : [])) > 0 ? 1 : 0;
  };
  if (plan.length === 0) return finish(plan, 'plan', ['There are no unused clusters.']);

  const planLines = [
    ...formatPlanTable(session, plan),
    ...formatWarnings(session, plan, 'plan'),
    ...formatPipelineLines(session, plan),
    ...formatRemedies(session, plan, 'plan'),
  ];
  const hasPlanned = count(plan, 'plan', 'planned') > 0;
  if (dryRun || count(plan, 'plan', 'planned', 'deleting') === 0) {
    const text = hasPlanned ? `Dry run: ${describeChange(plan, 'would')} Nothing changed.` : 'Nothing was deleted.';
    // biome-ignore lint/plugin: It repeats the operator's request.
    const command = formatForTerminal(session, gdf(['cleanup', ...names].join(' ')));
    const start = hasPlanned ? ['', 'To start the deletion:', indented(command)] : [];
    return finish(plan, 'plan', [...planLines, ...start, '', { text, style: 'strong' }]);
  }
  prompter.printMessage(...planLines, '');
  if (hasPlanned) await prompter.confirm(describeChange(plan, 'will'), 'delete');
  const rows = await withInterruptWarning(
    'Snapshots and deletions that have started will finish, but no further deletion starts. To continue, run the same command again. It takes new snapshots.',
    () => removeClusters(session, plan, prompter),
  );
  const deleted = count(rows, 'result', 'deleted');
  const retryHint = deleted < rows.length ? ' You can run this command again at any time.' : '';
  return finish(rows, 'result', [
    '',
    ...formatResultTable(session, rows),
    ...formatWarnings(session, rows, 'result'),
    ...formatRemedies(session, rows, 'result'),
    ...formatFailback(session, rows),
    '',
    { text: `Deleted ${deleted} of ${pluralise(rows.length, 'cluster')}.${retryHint}`, style: 'strong' },
  ]);
};

const planCleanup = async (session: Session, names: readonly string[]): Promise<readonly CleanupRow[]> => {
  const runs = createRestoreLister(session);
  const reads = selectClusters(session.config, names, session.flags).map((selection) =>
    readEvidence(session, selection, runs),
  );
  const evidence = (await Promise.all(reads)).flat();
  assertValidCredentials(
    session,
    evidence.map(({ region, view }) => [region, view] as const),
  );
  return selectCandidates(session.config, { names, evidence }).map((candidate) => ({
    candidate,
    decision: decideCleanup(candidate),
  }));
};

const removeClusters = (session: Session, plan: readonly CleanupRow[], prompter: Prompter): Promise<CleanupRow[]> =>
  mapThrottled(session, { items: plan, ms: startIntervalMs }, async (row) => {
    if (row.decision.action === 'skip' || row.decision.action === 'absent') return row;
    let previous: CleanupRow | undefined;
    return removeWhenIdle(session, row, (progress) => {
      if (!previous || getStep(progress) !== getStep(previous) || getRemainingMs(progress) > getRemainingMs(previous))
        prompter.printMessage(formatProgress(session, progress));
      previous = progress;
    });
  });

const getStep = ({ decision, failure, snapshot }: CleanupRow): string =>
  [snapshot?.name, failure?.code ?? ('code' in decision ? decision.code : decision.action)].join();

/** This grows only if the wait has started again. */
const getRemainingMs = ({ decision }: CleanupRow): number => ('remainingMs' in decision ? decision.remainingMs : 0);
