import { print } from '../../../functions/contract/advice.ts';
import { Outcome } from '../../../functions/contract/execution.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { formatGuardViolation } from '../../../functions/paging/pages/lines.ts';
import { formatDuration, minuteMs } from '../../../functions/shared/time.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { terminal, withInterruptWarning } from '../../output/terminal.ts';
import { runToEnd } from '../../runs/run-to-end.ts';
import type { Request } from '../../runs/run-workflow.ts';

const maxWaitMs = 30 * minuteMs;
const dryRunIntervalMs = 20_000;

/**
 * Guards that fire temporarily while the Global Datastore is being modified, because the Regions take time to agree and
 * the new secondary must load its data.
 */
const transientGuards: readonly Guard[] = ['ChangeInProgress', 'RolesUnclear', 'TargetUnfit', 'LagTooHigh'];

interface WaitOptions {
  readonly region: string;
  readonly request: Request;
  readonly wait?: true | undefined;
  readonly yes?: true | undefined;
}

/**
 * Offers to wait if the dry run with this output is blocked only by a Global Datastore modification. Returns whether it
 * waited.
 */
export const waitForChange = async (session: Session, options: WaitOptions, output: unknown): Promise<boolean> => {
  const change = findTransientBlockers(output).find(({ guard }) => guard === 'ChangeInProgress');
  if (!change) return false;
  terminal.printMessage('', { text: print(session.config, formatGuardViolation(change)), style: 'warn' });
  if (!(await confirmWait(options))) return false;
  terminal.printMessage(`Waiting up to ${formatDuration(maxWaitMs)} for the change to finish. Press Ctrl-C to stop.`);
  await withInterruptWarning('No switchover was started. Nothing changed.', () => repeatDryRun(session, options));
  return true;
};

/** A script that did not ask to wait gets an immediate result. */
const confirmWait = async ({ wait, yes }: WaitOptions): Promise<boolean> => {
  if (wait) return true;
  if (!yes)
    return /^(y(es)?)?$/i.test(
      await terminal.ask('Wait for the change to finish? You will be asked to confirm afterwards. [Y/n] '),
    );
  terminal.printMessage('To wait for the change to finish, add --wait.');
  return false;
};

const repeatDryRun = async (session: Session, { region, request }: WaitOptions): Promise<void> => {
  const deadline = Date.now() + maxWaitMs;
  while (Date.now() < deadline) {
    await pause(session, dryRunIntervalMs);
    const { end } = await runToEnd(session, { region, request: { ...request, dryRun: true } });
    if (findTransientBlockers(end.output).length === 0) return;
  }
};

/** Returns a dry run's blockers if all of them may clear with time. */
const findTransientBlockers = (output: unknown): Outcome['objections'] => {
  const blockers = parseLenient(Outcome, output)?.objections ?? [];
  return blockers.every(({ guard }) => transientGuards.includes(guard)) ? blockers : [];
};
