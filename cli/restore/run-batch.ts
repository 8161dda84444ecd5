import { gdf } from '../../functions/contract/advice.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { sentenceOf } from '../../functions/shared/sentence.ts';
import { typedIn } from '../audience.ts';
import { pause } from '../in-turns.ts';
import type { Offer } from '../move/move.ts';
import { secondsText } from '../runs/step-lines.ts';
import type { Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { hang, type Line } from '../text.ts';
import { OutcomeUnknown, UsageError } from '../usage-error.ts';
import { type Batch, type Phase, type Progress, type Row, sameCommand } from './batch.ts';
import { noteLines, offerLines, offersOf } from './notes.ts';

const betweenStartsMs = 1000;

/** Executes the plans in parallel and returns the results in the same order. Caches do not wait for each other. */
export const runBatch = async (session: Session, batch: Batch, plans: readonly Row[]): Promise<readonly Row[]> => {
  const starting = plans.filter(({ outcome }) => outcome === 'planned');
  const phases = new Map<Row, Phase>(starting.map((plan) => [plan, 'waiting']));
  const width = Math.max(...plans.map(({ name }) => name.length));
  const beganAt = Date.now();
  const progressOf = (plan: Row): Progress => {
    let last: string | undefined;
    return {
      enter: (phase) => void phases.set(plan, phase),
      say: (text) => {
        const time = { text: secondsText(Math.round((Date.now() - beganAt) / 1000)), style: 'dim' } as const;
        if (text !== last) terminal.say([time, `  ${plan.name.padEnd(width)}  `, hang, text]);
        last = text;
      },
    };
  };
  const runOne = async (plan: Row): Promise<Row> => {
    if (!plan.run) return plan;
    const turn = starting.indexOf(plan);
    if (turn > 0) await pause(session, turn * betweenStartsMs);
    const progress = progressOf(plan);
    const result = await plan.run(progress).catch((error: unknown) => failed(plan, error));
    progress.enter('ended');
    progress.say(result.summary);
    if ([...phases.values()].some((phase) => phase !== 'ended')) reportEarly(session, result, progress);
    return { ...result, runs: { ...plan.runs, ...result.runs } };
  };
  // This listener runs before those of the individual runs, which are unaware of the other caches.
  const leave = (): void => {
    terminal.say('', ...interruptedLines(session, batch, phases));
    process.exit(130);
  };
  process.prependOnceListener('SIGINT', leave);
  return Promise.all(plans.map(runOne)).finally(() => process.off('SIGINT', leave));
};

/** Reports a result immediately, so that the user can act on it while the other caches finish, which can take hours. */
const reportEarly = (session: Session, row: Row, progress: Progress): void => {
  if (!row.ok) terminal.say(...noteLines(session, [row]), ...offerLines(session, offersOf(session, [row])), '');
  else if (row.hasWarnings)
    progress.say(`for the remaining steps, run: ${typedIn(session, gdfCommand('status', row.name))}`);
};

const failed = ({ name, region, id }: Row, error: unknown): Row => {
  if (!(error instanceof UsageError)) throw error;
  const summary = error instanceof OutcomeUnknown ? 'result unknown' : 'not started';
  return { name, region, id, outcome: 'failed', ok: false, summary, notes: [sentenceOf(error.message)] };
};

const phaseTexts: readonly (readonly [Phase, string])[] = [
  ['waiting', 'Not started'],
  ['starting', 'May have started'],
  ['backingUp', 'Stopped before the restore'],
  ['restoring', 'The run will continue without gdf'],
  ['movingClients', 'The clients may have moved'],
  ['ended', 'Finished'],
];

/** Describes the state of each cache after Ctrl-C and how to continue. Pure. */
const interruptedLines = (session: Session, batch: Batch, phases: ReadonlyMap<Row, Phase>): readonly Line[] => {
  const namesIn = (wanted: Phase): readonly string[] =>
    [...phases].flatMap(([{ name }, phase]) => (phase === wanted ? name : []));
  const states = phaseTexts.flatMap(([phase, text]) =>
    namesIn(phase).length > 0 ? `${text}: ${namesIn(phase).join(', ')}.` : [],
  );
  if (batch.fresh) states.push('No more clients will be moved until you run gdf again. Keep your writers stopped.');
  if (!batch.request.test) return [...states, ...offerLines(session, [['To resume', sameCommand(batch)]])];
  // Repeating the same command would rerun the completed tests, and AWS charges for each one.
  const names = namesIn('waiting');
  const rest: readonly Offer[] = names.length > 0 ? [['To start the others', sameCommand({ ...batch, names })]] : [];
  return [...states, ...offerLines(session, [...rest, ['To see the test results', gdf('history')]])];
};
