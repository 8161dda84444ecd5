import type { Datastore } from '../../../functions/contract/config.ts';
import { Outcome } from '../../../functions/contract/execution.ts';
import {
  type GameDayMove,
  GameDayReport,
  GameDayState,
  type OutageReport,
} from '../../../functions/contract/game-day.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { formatReadinessLines, isReady, readReadiness } from '../../inspect/datastore/datastore-readiness.ts';
import { terminal } from '../../output/terminal.ts';
import { followRun } from '../../runs/follow-run.ts';
import { formatPageForTerminal } from '../../runs/page-lines.ts';
import { type FinishedRun, type Request, runWorkflow, type Workflow } from '../../runs/run-workflow.ts';
import { failoverWorkflow } from '../failover/move-primary.ts';
import { handleGameDayOutage } from '../game-day/game-day-outage.ts';
import { gameDayWorkflow } from '../game-day/run-game-day.ts';
import { longPauseLimit, longPauseMs } from './answers.ts';
import { withApprovalRequired } from './require-approval.ts';
import type { watchGroup } from './watch-group.ts';

/** The datastore under trial and the person who runs the trial. */
export interface Trial {
  readonly session: Session;
  readonly name: string;
  readonly datastore: Datastore;
  readonly home: Region;
  readonly standby: Region;
  /** The deployed `outageLimit`. */
  readonly limit: number;
  readonly requestedBy: string;
  readonly yes: true | undefined;
}

/** Each step adds its observations, so that a failed trial can still report partial results. */
export interface Findings {
  readiness?: Outcome['readiness'];
  readonly runs: RunState[];
  outage?: GameDayMove | undefined;
  verdicts?: {
    readonly gameDay?: GameDayReport['verdict'] | undefined;
    readonly gameDayWithOutage?: GameDayReport['verdict'] | undefined;
    readonly outage?: OutageReport | undefined;
  };
}

type GroupWatcher = ReturnType<typeof watchGroup>;

const printHeading = (step: number, text: string): void =>
  terminal.printMessage('', { text: `${step} of 4: ${text}`, style: 'strong' });

/** The findings that running the trial resolves. */
const resolvedByTrial: readonly string[] = ['RehearsalOverdue', 'PromotionUntried'];

/** Right after a deployment, `Reconcile` needs a few passes to complete its first check. */
const waitForFirstCheck = async (session: Session, namedDatastore: NamedDatastore, region: Region) => {
  const deadline = Date.now() + 3 * minuteMs;
  for (let isFirst = true; ; isFirst = false) {
    const readiness = await readReadiness(session, namedDatastore, region);
    if (readiness.checkedAt !== undefined || readiness.failure || Date.now() > deadline) return readiness;
    if (isFirst) terminal.printMessage(`Waiting for the first check in ${region}.`);
    await pause(session, 5000);
  }
};

/** Runs the read-only steps. Returns whether a game day can follow. */
export const runPreflightChecks = async (trial: Trial, findings: Findings): Promise<boolean> => {
  const { session, name, datastore, home, standby: targetRegion } = trial;
  printHeading(1, 'readiness for a failover');
  const results = await Promise.all(
    [home, targetRegion].map((region) => waitForFirstCheck(session, [name, datastore], region)),
  );
  for (const { findings: regionFindings, ...rest } of results)
    terminal.printMessage(
      ...formatReadinessLines(session, {
        ...rest,
        findings: regionFindings.filter(({ reason }) => !resolvedByTrial.includes(reason)),
      }),
    );
  if (!results.every((result) => isReady(result, Date.now()))) return false;

  printHeading(2, 'a switchover dry run');
  const request = { datastore: name, mode: 'switchover', dryRun: true };
  const { result, page, output, state } = await runWorkflow(session, {
    workflow: failoverWorkflow,
    region: targetRegion,
    request,
  });
  findings.readiness = parseLenient(Outcome, output)?.readiness;
  if (result === 'done') return true;
  const isEmpty = parseLenient(RunState, state)?.assessment?.evidence.target.faultCodes?.includes('NoKeys');
  const emptyCacheMessage = `An empty cache is never promoted. Write one key to each shard of ${name} in ${home}, and start the trial again.`;
  terminal.printMessage('', ...(isEmpty ? [emptyCacheMessage] : formatPageForTerminal(page, session)));
  return false;
};

/** Runs the steps of a trial until one fails. */
export const runTrialSteps = async (
  trial: Trial,
  { findings, watcher }: { findings: Findings; watcher: GroupWatcher },
) => {
  const { session, name, datastore, standby: targetRegion, limit, requestedBy, yes } = trial;
  await waitUntilAvailable(session, watcher);
  if (!(await runPreflightChecks(trial, findings))) return;

  printHeading(3, 'a game day');
  const basicGameDay = await runGameDayStep(trial, { findings, workflow: gameDayWorkflow, request: {} });
  findings.verdicts = { gameDay: basicGameDay.report?.verdict };
  if (basicGameDay.report?.verdict !== 'passed') return;

  printHeading(4, 'a game day with an outage');
  await waitUntilAvailable(session, watcher);
  const minPauseMs = limit >= longPauseLimit ? longPauseMs : undefined;
  if (minPauseMs)
    terminal.printMessage(
      'This outage lasts ten minutes. Do not approve the failover when it pages you: gdf shows the request afterwards.',
    );
  const { onStep, finish } = handleGameDayOutage(session, { requestedBy, approval: yes ? 'give' : 'ask', minPauseMs });
  const approvalOptions = {
    name,
    region: targetRegion,
    configured: datastore.policy.automation,
    requestedBy,
    ms: limit * 1000 + 5 * minuteMs,
  };
  const { report, state } = await withApprovalRequired(session, approvalOptions, () =>
    runGameDayStep(trial, { findings, workflow: { ...gameDayWorkflow, onStep }, request: { outage: true } }).finally(
      finish,
    ),
  );
  findings.outage = state?.movedAway;
  findings.verdicts = { ...findings.verdicts, gameDayWithOutage: report?.verdict, outage: report?.outage };
};

interface GameDayStep {
  readonly findings: Findings;
  readonly workflow: Workflow;
  readonly request: Request;
}

/** A blocked game day pages the on-call engineer, so a game day starts only after its dry run has passed. */
const runGameDayStep = async (
  { session, name, standby: region, requestedBy }: Trial,
  { findings, workflow, request }: GameDayStep,
) => {
  const plan = {
    workflow,
    region,
    request: { datastore: name, soak: 0, reason: 'a trial', requestedBy, ...request },
  };
  const dryRunResult = await retryDryRun(session, plan);
  const finishedRun = dryRunResult.result === 'done' ? await runWorkflow(session, plan) : dryRunResult;
  terminal.printMessage('', ...formatPageForTerminal(finishedRun.page, session));
  const report = parseLenient(GameDayReport, finishedRun.output);
  for (const executionArn of report?.executions ?? []) {
    const state = parseLenient(RunState, (await followRun(session, { executionArn }, () => {})).state);
    if (state) findings.runs.push(state);
  }
  return { report, state: parseLenient(GameDayState, finishedRun.state) };
};

/** After a switchover, the Regions need up to a minute to agree. */
const retryDryRun = async (session: Session, plan: Parameters<typeof runWorkflow>[1]): Promise<FinishedRun> => {
  const workflow = { ...plan.workflow, describeStep: () => undefined };
  for (let attempt = 1; ; attempt++) {
    const dryRunResult = await runWorkflow(session, { ...plan, workflow, request: { ...plan.request, dryRun: true } });
    if (dryRunResult.result !== 'held' || attempt === 4) return dryRunResult;
    if (attempt === 1) terminal.printMessage('The game day cannot start yet. Retrying for one minute.');
    await pause(session, 20_000);
  }
};

/** A game day waits for the same length of time before its failback. */
const maxModifyingMs = 15 * minuteMs;

/** ElastiCache rejects a promotion until the previous one has settled. */
const waitUntilAvailable = async (session: Session, watcher: GroupWatcher): Promise<void> => {
  const deadline = Date.now() + maxModifyingMs;
  await pause(session, 3000);
  if (watcher.isModifying()) terminal.printMessage('Waiting for the Global Datastore to become available again.');
  while (watcher.isModifying() && Date.now() < deadline) await pause(session, 1000);
};
