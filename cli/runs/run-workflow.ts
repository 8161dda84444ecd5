import type { Advice } from '../../functions/contract/advice.ts';
import type { Config } from '../../functions/contract/config.ts';
import { clientsLine } from '../../functions/paging/lead/lead.ts';
import type { Page } from '../../functions/paging/pages/page.ts';
import { errorMessage, remedyOf } from '../../functions/shared/errors.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { shownIn } from '../audience.ts';
import { gdf } from '../programs.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal.ts';
import type { Line } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { flagOf } from './check-request.ts';
import { type End, type EndedRun, followRun, type Step } from './follow-run.ts';
import { startRun } from './start-run.ts';
import { stepPrinter } from './step-lines.ts';

/** The input of a workflow, as docs/console.md shows it. */
export type Request = Readonly<Record<string, unknown>>;

/** The result of a run. `held`: it changed nothing. For a dry run: a real run would hold. */
export type Result = 'done' | 'held' | 'failed';

/** A workflow, and how to read its runs. */
export interface Workflow {
  readonly machine: string;
  /** Its runs are the backups of a move. */
  readonly isFresh?: boolean;
  /** The time between two reads of a run's history. */
  readonly pollMs?: number;
  /** The result of a state in one line. Undefined for states that need no line. `flags` are those of the session. */
  readonly detailOf: (step: Step, flags: string) => Advice | undefined;
  /** Called for every step, before its line is printed. */
  readonly onStep?: (step: Step) => void;
  readonly resultOf: (run: EndedRun) => Result;
  /** How the run ended, in a sentence or two. Undefined if it has no result. */
  readonly verdictOf: (run: EndedRun, config: Config) => Advice | undefined;
  /** The page about the run, as data. */
  readonly pageOf: (session: Session, run: EndedRun) => Promise<Page>;
}

/** The same workflow for one run among many. Its states get no lines. */
export const quietly = (workflow: Workflow, pollMs: number): Workflow => ({
  ...workflow,
  pollMs,
  detailOf: () => undefined,
});

/** The end of a verdict, if the page has a task. */
export const leftToDo = 'Something is left to do: see above.';

export interface Ended {
  readonly result: Result;
  readonly page: Page;
  /** The last line of the output, because the first lines of the page scroll away. */
  readonly verdict: Line;
  /** The execution's own output. */
  readonly output: unknown;
  /** The input of the last state. */
  readonly state: unknown;
}

/** Starts a workflow in a Region, and reports its states until it ends. Throws `UsageError` if it rejects the request. */
export const runWorkflow = async (
  session: Session,
  { workflow, region, request }: { readonly workflow: Workflow; readonly region: string; readonly request: Request },
): Promise<Ended> => {
  const arn = await startRun(session, { region, machine: workflow.machine, isFresh: workflow.isFresh }, request);
  return watchRun(session, { workflow, arn, isDry: request.dryRun === true });
};

/** Reports the states of a run until it ends. It leaves out the steps before the first that `beginsAt` accepts. */
export const watchRun = async (session: Session, { workflow, arn, isDry, beginsAt }: Watched): Promise<Ended> => {
  const printStep = stepPrinter((step) => {
    workflow.onStep?.(step);
    const detail = workflow.detailOf(step, session.flags);
    return detail && shownIn(session, detail);
  });
  let hasBegun = false;
  const onStep = (step: Step): void => {
    hasBegun ||= beginsAt?.(step) ?? true;
    if (hasBegun) printStep(step);
  };
  const what = isDry ? 'The dry run, which changes nothing,' : 'The run';
  const run = await interruptible(
    `${what} continues without gdf. To see how it ends: ${gdf} history${isDry ? ' --all' : ''}${session.flags}`,
    () => followRun(session, { executionArn: arn, pollMs: workflow.pollMs }, onStep),
  );
  refuseWrongRequest(run.end, arn);
  const page = await workflow.pageOf(session, run);
  const output = run.end.output ?? { ...run.end, execution: arn };
  const result = workflow.resultOf(run);
  const text =
    workflow.verdictOf(run, session.config) ?? `The ${isDry ? 'dry run' : 'run'} failed. ${clientsLine(page.clients)}`;
  return { result, page, verdict: { text: shownIn(session, text), style: styles[result] }, output, state: run.state };
};

interface Watched {
  readonly workflow: Workflow;
  readonly arn: string;
  readonly isDry?: boolean;
  readonly beginsAt?: (step: Step) => boolean;
}

const styles = { done: 'strong', held: 'warn', failed: 'bad' } as const;

/** The workflow rejected the request itself. gdf has checked its members, so only an older release rejects one as unknown. */
const refuseWrongRequest = ({ error, cause }: End, arn: string): void => {
  if (error !== 'InvalidRequest' && error !== 'UnknownDatastore') return;
  const message = errorMessage({ Error: error, Cause: cause });
  const [, member] = /^the input: Unrecognized keys?: "(\w+)"/.exec(message) ?? [];
  if (member === undefined) throw new UsageError(message);
  const region = arn.split(':')[3];
  throw new UsageError(
    `${region} runs an older release, which has no ${flagOf(member)}: upgrade it. Nothing was changed`,
  );
};

/** The page for a run that ended without an outcome, from what its execution shows. */
export const failedPage = ({ flags }: Pick<Session, 'flags'>, { arn, end }: EndedRun, section: string): Page => {
  // A run that could not start has the reason in its output.
  const [, name, cause] = /^(\w+): (.*)$/s.exec(String(Object(end.output).reason)) ?? [];
  const error = { Error: name ?? end.error ?? end.status, Cause: cause ?? end.cause };
  return {
    kind: 'failed',
    datastore: undefined,
    region: arn.split(':')[3] ?? '',
    clients: { state: 'unchecked', detail: `\`${gdf} status${flags}\` shows it` },
    todo: remedyOf(error.Error) ?? 'Read the cause below, and the history of the execution.',
    facts: [storedAdvice(`${error.Error}: ${errorMessage(error)}`)],
    execution: arn,
    about: [section],
  };
};
