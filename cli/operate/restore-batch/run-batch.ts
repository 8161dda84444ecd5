import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { gdf } from '../../../functions/contract/advice.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { toSentence } from '../../../functions/shared/sentence.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { terminal } from '../../output/terminal.ts';
import { indented, type Line } from '../../output/text.ts';
import { OutcomeUnknown, UsageError } from '../../output/usage-error.ts';
import { createProgressPrinter } from '../../runs/step-lines.ts';
import {
  type Batch,
  type BatchProgress,
  type BatchRow,
  getRowNames,
  type Phase,
  rebuildBatchCommand,
} from './batch.ts';
import { formatBatchNoteLines, formatSuggestions, listRowSuggestions } from './notes.ts';

const startIntervalMs = 1000;

/** Executes the plans in parallel and returns the results in the same order. Caches do not wait for each other. */
export const runBatch = async (
  session: Session,
  batch: Batch,
  plans: readonly BatchRow[],
): Promise<readonly BatchRow[]> => {
  const pendingPlans = plans.filter(({ outcome }) => outcome === 'planned');
  const phases = new Map<BatchRow, Phase>(pendingPlans.map((plan) => [plan, 'waiting']));
  const printProgress = createProgressPrinter(getRowNames(plans));
  const createProgress = (plan: BatchRow): BatchProgress => ({
    enter: (phase) => void phases.set(plan, phase),
    printMessage: (text) => printProgress(plan.name, text),
  });
  const executePlan = async (plan: BatchRow): Promise<BatchRow> => {
    if (!plan.run) return plan;
    const position = pendingPlans.indexOf(plan);
    if (position > 0) await pause(session, position * startIntervalMs);
    const progress = createProgress(plan);
    const result = await plan.run(progress).catch((error: unknown) => buildFailedRow(plan, error));
    progress.enter('ended');
    progress.printMessage(result.summary);
    if ([...phases.values()].some((phase) => phase !== 'ended')) reportEarly(session, result, progress);
    return { ...result, runs: { ...plan.runs, ...result.runs } };
  };
  // This listener runs before those of the individual runs, which are unaware of the other caches.
  const onInterrupt = (): void => {
    terminal.printMessage('', ...formatInterruptedLines(session, batch, phases));
    process.exit(130);
  };
  process.prependOnceListener('SIGINT', onInterrupt);
  return Promise.all(plans.map(executePlan)).finally(() => process.off('SIGINT', onInterrupt));
};

/** Reports a result immediately, so that the user can act on it while the other caches finish, which can take hours. */
const reportEarly = (session: Session, row: BatchRow, progress: BatchProgress): void => {
  if (!row.ok && !row.needsCutover)
    terminal.printMessage(
      '',
      `${row.name}:`,
      ...formatBatchNoteLines(session, [row]).map(indented),
      ...formatSuggestions(session, listRowSuggestions(session, [row])),
      '',
    );
  else if (row.hasWarnings || !row.ok)
    progress.printMessage(
      `for the remaining steps, run: ${formatForTerminal(session, gdfCommand('status', row.name))}`,
    );
};

const buildFailedRow = ({ name, region, id }: BatchRow, error: unknown): BatchRow => {
  if (!(error instanceof UsageError)) throw error;
  const summary = error instanceof OutcomeUnknown ? 'result unknown' : 'not started';
  return { name, region, id, outcome: 'failed', ok: false, summary, notes: [toSentence(error.message)] };
};

const phaseTexts: readonly (readonly [Phase, string])[] = [
  ['waiting', 'Not started'],
  ['starting', 'May have started'],
  ['restoring', 'The run will continue without gdf'],
  ['ended', 'Finished'],
];

/** Describes the state of each cache after Ctrl-C and how to continue. Pure. */
const formatInterruptedLines = (
  session: Session,
  batch: Batch,
  phases: ReadonlyMap<BatchRow, Phase>,
): readonly Line[] => {
  const listNamesInPhase = (targetPhase: Phase): readonly string[] =>
    [...phases].flatMap(([{ name }, phase]) => (phase === targetPhase ? name : []));
  const states = phaseTexts.flatMap(([phase, text]) =>
    listNamesInPhase(phase).length > 0 ? `${text}: ${listNamesInPhase(phase).join(', ')}.` : [],
  );
  if (!batch.request.test)
    return [...states, ...formatSuggestions(session, [['To resume', rebuildBatchCommand(batch)]])];
  // Repeating the same command would rerun the completed tests, and AWS charges for each one.
  const names = listNamesInPhase('waiting');
  const remainingSuggestions: readonly SuggestedCommand[] =
    names.length > 0 ? [['To start the others', rebuildBatchCommand({ ...batch, names })]] : [];
  return [
    ...states,
    ...formatSuggestions(session, [...remainingSuggestions, ['To see the test results', gdf('history')]]),
  ];
};
