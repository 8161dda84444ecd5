import { warnIfOtherIsDeployed } from '../deployed.ts';
import type { ChangeOptions, Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { confirm } from './dialogue.ts';
import { pageLines } from './page-lines.ts';
import { type Ended, type Request, runWorkflow, type Workflow } from './run-workflow.ts';

/** The options of a command that starts a run. `request` has the input's members besides the datastore or cache. */
export type RunOptions = ChangeOptions & { readonly request: Request };

/** A run to start, and the change that people confirm. */
export interface Plan {
  readonly workflow: Workflow;
  readonly region: string;
  readonly request: Request;
  /** The name that people type to confirm. */
  readonly name: string;
  readonly change: string;
  /** What people must know beside the dry run, before they confirm. */
  readonly warnings?: (() => Promise<readonly Line[]>) | undefined;
  /** May wait until what holds the dry run with this output has passed. Says whether it did. */
  readonly waitOut?: ((output: unknown) => Promise<boolean>) | undefined;
}

/** Shows what a run would do, and changes nothing. Returns the exit status. */
export const rehearse = async (session: Session, plan: Omit<Plan, 'name' | 'change'>): Promise<number> => {
  const rehearsed = await dryRun(session, plan);
  return conclude(session, rehearsed, rehearsed.result === 'done' ? await plan.warnings?.() : []);
};

/** Starts a run, follows it, and prints its result. Returns the exit status. */
export const runAndPrint = async (session: Session, plan: Omit<Plan, 'name' | 'change'>): Promise<number> =>
  conclude(session, await runWorkflow(session, plan));

/** Shows what a run would do. If nothing holds it and people confirm, starts it. Returns the exit status. */
export const rehearseThenRun = async (session: Session, plan: Plan, yes: true | undefined): Promise<number> => {
  terminal.say('First a dry run, which changes nothing:');
  const first = await dryRun(session, plan);
  const hasWaited = first.result === 'held' && (await plan.waitOut?.(first.output));
  const rehearsed = hasWaited ? await dryRun(session, plan) : first;
  if (rehearsed.result !== 'done') return conclude(session, rehearsed);
  terminal.say('', ...pageLines(rehearsed.page, session), '', ...((await plan.warnings?.()) ?? []));
  if (!yes) await confirm(plan.change, plan.name);
  return runAndPrint(session, plan);
};

const dryRun = async (session: Session, plan: Omit<Plan, 'name' | 'change'>): Promise<Ended> => {
  const [ended] = await Promise.all([
    runWorkflow(session, { ...plan, request: { ...plan.request, dryRun: true } }),
    warnIfOtherIsDeployed(session, plan.region),
  ]);
  return ended;
};

/** Prints the result, with the warnings before its verdict. Returns the exit status. */
export const conclude = (
  session: Session,
  { page, verdict, output, result }: Ended,
  warnings: readonly Line[] = [],
): number => {
  const isJson = session.output === 'json';
  if (isJson) terminal.printData(output);
  else terminal.print('', ...pageLines(page, session), '');
  terminal.say(...warnings);
  if (!isJson) terminal.print(verdict);
  return result === 'done' ? 0 : 1;
};
