import * as z from 'zod';
import { bus } from '../aws/bus.ts';
import { journal } from '../aws/journal.ts';
import { ExecutionInput, isDryRun } from '../contract/execution.ts';
import { isGdfDryRun } from '../contract/execution-name.ts';
import { CaughtError, RunState } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { readLaterChecks } from '../health/io/read-later-checks.ts';
import { getRecoveryAfterAssessment, isAssessmentOutdated, isAssessmentRecent } from '../health/signals-at-close.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll, pageOnce } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { buildSeparationCommand } from '../paging/pages/lines.ts';
import { renderPage } from '../paging/pages/page.ts';
import { buildPromotionCommand, buildRunFailurePage, hasRecoveredWithoutRun } from '../paging/pages/run-failed.ts';
import type { Ports } from '../ports.ts';
import { getRemedy } from '../shared/errors.ts';
import { getLockOwner, isRedriven } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';

/** Whether an operator responded to an approval request in this run, and is therefore waiting for the result. */
const hasOperatorResponded = ({ approval, separationApproval }: Partial<RunState>): boolean =>
  approval !== undefined || separationApproval !== undefined;

const PartialState = RunState.partial();

/** The run may have failed because of a malformed member, so that member must not prevent the page too. */
const dropMalformed = (state: unknown): unknown => {
  const members = Object(state);
  const malformed = Object.entries(PartialState.shape).flatMap(([name, schema]) =>
    schema.safeParse(members[name]).success ? [] : name,
  );
  const wellFormed = Object.entries(members).filter(([name]) => !malformed.includes(name));
  return { ...Object.fromEntries(wellFormed), datastore: members.run?.datastore ?? members.datastore, malformed };
};

/** Everything that the workflow collected before it failed. If the first state failed, that is only the request. */
export const AskForHelpInput = z.object({
  state: z.preprocess(
    dropMalformed,
    PartialState.extend({
      error: CaughtError.default({ Error: 'UnknownError' }),
      datastore: z.unknown().optional(),
      malformed: z.array(z.string()).optional(),
    }),
  ),
  execution: ExecutionInput,
});

type HandlerPorts = Pick<Ports, 'bus' | 'clock' | 'journal' | 'log' | 'pager'>;

/**
 * Task state `AskForHelp`: reports what was done, what was not done, and what to do next.
 *
 * It notifies SNS, then EventBridge, then the journal. One failure never blocks the next step, but the state fails if
 * both SNS and EventBridge fail. Safe to retry. It also releases the lock, so that `Reconcile` can finish the work or
 * start a new run.
 */
export const askForHelp =
  (ports: HandlerPorts, { region, config }: Settings) =>
  async ({ state, execution }: z.infer<typeof AskForHelpInput>): Promise<{ told: string[] }> => {
    const { bus, clock, journal, log, pager } = ports;
    const datastore = findConfiguredName(state, Object.keys(config.datastores));
    const owner = state.run?.execution.id ?? getLockOwner(execution);
    const [incident, laterChecks] = await Promise.all([
      datastore === undefined ? undefined : journal.readIncident(datastore).catch(() => 'unreadable' as const),
      datastore !== undefined && isAssessmentOutdated(state.assessment, clock.now())
        ? readLaterChecks(journal, datastore)
        : {},
    ]);
    const recordedIntent = incident === 'unreadable' ? undefined : incident?.intent;
    const intent = incident === 'unreadable' ? incident : recordedIntent?.owner === owner ? recordedIntent : undefined;
    const recoveredAt = incident === 'unreadable' ? undefined : incident?.outage?.servedSince;
    const servedSince = getRecoveryAfterAssessment(recoveredAt, state.assessment);
    const buildPage = (outage: string | undefined) =>
      buildRunFailurePage({
        region,
        execution: execution.id,
        datastore,
        error: state.error,
        remedy: getRemedy(state.error.Error),
        state,
        intent,
        recoveredAt: servedSince,
        later: laterChecks,
        now: clock.now(),
        manualPromotion:
          datastore === undefined ? undefined : buildPromotionCommand(getDatastore(config, datastore), region),
        lastResort:
          datastore === undefined ? undefined : buildSeparationCommand(getDatastore(config, datastore), region),
        outage,
      });
    const { notified } = await notifyAll(log, {
      people: async () => {
        if (isGdfDryRun(execution.name) && (!state.run || isDryRun(state.run))) return;
        await (datastore === undefined
          ? pager.page(buildPage(undefined))
          : pageOnce(ports, {
              datastore,
              topic: hasRecoveredWithoutRun({ recoveredAt: servedSince, intent })
                ? 'over'
                : `failed:${state.error.Error}`,
              // `Reconcile` starts the next run within minutes, so the same failure is paged only once an hour.
              skipsDeduplication: state.run?.trigger !== 'automatic' || hasOperatorResponded(state),
              since: isAssessmentRecent(state.assessment, clock.now())
                ? state.assessment?.evidence.badSince
                : undefined,
              page: buildPage,
            }));
      },
      machines: () =>
        bus.emit({
          type: 'Failover Failed',
          detail: { datastore, region, execution: execution.id, error: state.error.Error },
        }),
      journal: async () => {
        if (datastore === undefined) return;
        await journal.note(datastore, execution.name, renderPage(buildPage(undefined), config).body);
      },
      nextRun: async () => {
        // After a redrive, a function from the earlier attempt may still be running. The lock is kept until that
        // function is known to have ended.
        if (datastore === undefined || (state.run && isRedriven({ run: state.run, redrive: execution.redrive })))
          return;
        await journal.release(datastore, owner);
        // This run can no longer receive a response, and its open approval request would block other runs.
        if (incident === 'unreadable' || incident?.approval?.owner === owner)
          await journal.withdraw(datastore, owner, clock.now().toISOString());
      },
    });
    if (!notified.includes('people') && !notified.includes('machines'))
      throw new Error('neither SNS nor EventBridge accepted the message');
    return { told: notified };
  };

const findConfiguredName = (
  { run, datastore }: z.infer<typeof AskForHelpInput>['state'],
  configuredNames: readonly string[],
): string | undefined => configuredNames.find((name) => name === (run?.datastore ?? datastore));

export const askForHelpStep = step(AskForHelpInput, { bus, clock, journal, log, pager }, askForHelp);
export const handler = toLambdaHandler(askForHelpStep);
