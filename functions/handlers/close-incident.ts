import { bus } from '../aws/bus.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { isDryRun, type Outcome } from '../contract/execution.ts';
import { rehearsalKeys } from '../contract/game-day-setup.ts';
import { type RunState, StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { withSummary } from '../contract/summary.ts';
import { isOpenRequest } from '../decision/approval.ts';
import { buildRunOutcome } from '../failover/outcome.ts';
import { summariseOutcome } from '../failover/summary.ts';
import { evaluateAvailability } from '../health/availability.ts';
import { readLaterChecks } from '../health/io/read-later-checks.ts';
import { isAssessmentOutdated, servedSinceAssessment, signalsAtClose } from '../health/signals-at-close.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll, pageOnce } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { isPausing } from '../paging/lead/game-day.ts';
import { type OutcomePageInput, outcomePage, wasServed } from '../paging/pages/run-outcome.ts';
import { getRunSilenceReason } from '../paging/should-page.ts';
import { logSilence } from '../paging/silence.ts';
import type { Ports } from '../ports.ts';
import { dnsClientsAfterRun } from '../publication/dns-clients.ts';
import { nudge } from '../publication/io/nudge.ts';
import { isRedriven } from '../state/claim.ts';
import { getDatastore } from '../state/observation.ts';

type HandlerPorts = Pick<Ports, 'bus' | 'clock' | 'functions' | 'journal' | 'log' | 'pager'>;

/**
 * Task state `CloseIncident`: sends the run's result to SNS and EventBridge, records it, and releases the lock.
 *
 * Safe to retry, although the page may then be sent twice. The page goes first, and one channel's failure never blocks
 * the next. If both SNS and EventBridge fail, the state fails and `AskForHelp` tries instead. Otherwise the output
 * lists the channels that failed. A lock that was not released ends with the execution.
 */
export const closeIncident =
  (ports: HandlerPorts, { region, config }: Settings) =>
  async ({ state, redrive }: StepInput): Promise<Outcome> => {
    const { bus, clock, journal, log } = ports;
    const { run } = state;
    const closedAt = clock.now().toISOString();
    const outcome = buildRunOutcome(state, { region, closedAt });
    const datastore = getDatastore(config, run.datastore);
    const { replicationGroups } = datastore;
    const dns = dnsClientsAfterRun(state, datastore);
    const others = Object.keys(replicationGroups).filter((other) => other !== region);
    const settings = { cooldownSeconds: datastore.policy.cooldown, fewerWakes: config.fewerWakes };
    const silence = getRunSilenceReason(state, outcome);
    if (silence) logSilence(ports, { datastore: run.datastore, about: 'run', reason: silence });
    const isPaged = silence === undefined;
    const { notified, failed } = await notifyAll(log, {
      ...(isPaged && {
        people: () => pageOutcome(ports, { state, outcome, others, dns, ...settings }),
      }),
      machines: () => bus.emit({ type: 'Failover Closed', detail: { ...outcome, execution: run.execution.id } }),
      journal: async () => {
        if (isDeclined(state)) await journal.recordDecline(run.datastore, run.execution.id, closedAt);
        await recordOutcome(journal, state, outcome);
        if (state.promotion?.outcome === 'requested' && state.verification)
          await journal.keep(run.datastore, rehearsalKeys.promotion, closedAt);
      },
      // After a redrive, a function from the earlier attempt may still be running. The lock is kept until that function
      // is known to have ended.
      ...(!isRedriven({ run, redrive }) && { nextRun: () => releaseLock(journal, state, outcome) }),
    });
    // `Reconcile` pages the reason that this run was held, and must not wait for its next scheduled pass.
    if (!isPaged && run.trigger === 'automatic' && run.claim === 'held')
      await nudge(ports, { regions: [region], datastore: run.datastore });
    // If no page is needed, an EventBridge failure is not a reason to fail the run.
    if (failed.some(({ way }) => way === 'people') && !notified.includes('machines'))
      throw new Error('neither SNS nor EventBridge accepted the message');
    const notificationFailures = failed.map(({ way, reason }) => `${way} could not be notified: ${reason}`);
    const output = { ...outcome, degraded: [...outcome.degraded, ...notificationFailures] };
    return withSummary(summariseOutcome(output, state), output);
  };

/**
 * Releases the lock and withdraws this run's approval request, which can no longer be answered. If this run took the
 * lock from a run that is waiting for approval, that run gets it back, because its request is still open.
 */
const releaseLock = async (
  journal: Ports['journal'],
  { run, approval, unapproved, separationApproval, separationError }: RunState,
  { outcome, closedAt }: Outcome,
): Promise<void> => {
  await journal.release(run.datastore, run.execution.id);
  if (approval ?? unapproved ?? separationApproval ?? separationError)
    await journal.withdraw(run.datastore, run.execution.id, closedAt);
  if (outcome !== 'held') return;
  const { approval: open, claim: taken } = await journal.readIncident(run.datastore);
  // Either that run still holds its lock, or another run is in progress.
  if (taken || !isOpenRequest(open, Date.parse(closedAt)) || open.owner === run.execution.id) return;
  const claim = { owner: open.owner, since: open.askedAt, yielding: true };
  await journal.claim(run.datastore, { claim, from: undefined });
};

/** If the run changed something, its full state is kept permanently, because reports are built from it. */
const recordOutcome = (journal: Ports['journal'], state: RunState, outcome: Outcome): Promise<void> => {
  const { datastore, execution } = state.run;
  return outcome.outcome === 'held' || outcome.outcome === 'planned'
    ? journal.note(datastore, execution.name, JSON.stringify(outcome))
    : journal.keep(datastore, execution.name, JSON.stringify({ ...outcome, state }));
};

/**
 * Whether the request was declined. The journal records that, so that the same request is not repeated a minute later.
 */
const isDeclined = ({ unapproved }: RunState): boolean => unapproved?.Error === 'ApprovalDeclined';

/** Changes, and responses to an operator's actions, are paged immediately. */
const pageOutcome = async (
  ports: HandlerPorts,
  facts: Omit<OutcomePageInput, 'availability' | 'outage'>,
): Promise<void> => {
  const { state, outcome } = facts;
  const { run, assessment, promotion } = state;
  const isHeld = outcome.outcome === 'held' || outcome.outcome === 'planned';
  const evidence = assessment?.evidence;
  // A switchover moves only a healthy primary, so it neither starts an outage nor replaces a Region that is down.
  const isNoOutage = wasServed(evidence) || run.trigger === 'planned';
  // `promotion` is absent if the response to the call was lost.
  const replaced = promotion?.from ?? evidence?.roles.primary;
  // The promotion took effect while a separation request was open and unanswered. `Reconcile` has already published and
  // paged it.
  const wasAnswered = state.separationApproval !== undefined || state.separationError?.Error === 'ApprovalDeclined';
  const wasDoneBefore = !isHeld && state.separationError !== undefined && !wasAnswered;
  const reasons = outcome.objections.map(({ guard }) => guard).join(',') || (outcome.heldBy ?? '');
  const later =
    isHeld && isAssessmentOutdated(assessment, ports.clock.now())
      ? await readLaterChecks(ports.journal, run.datastore)
      : {};
  await pageOnce(ports, {
    datastore: run.datastore,
    topic: isHeld ? `held:${reasons}` : 'over',
    skipsDeduplication: !wasDoneBefore,
    since: isDryRun(run) || isNoOutage ? undefined : evidence?.badSince,
    replaced: isHeld || isNoOutage || outcome.outcome === 'adopted' ? undefined : replaced,
    movingSince: run.trigger === 'planned' && !isHeld ? Date.parse(run.openedAt) : undefined,
    page: (outage, servedSince, pause) => {
      const availability = evaluateAvailability(
        signalsAtClose(assessment, {
          ...later,
          servedSince: servedSinceAssessment(servedSince, assessment),
          now: ports.clock.now(),
          heldBy: outcome.heldBy,
        }),
      );
      const outageStart = run.trigger === 'planned' ? undefined : outage;
      const isGameDay = isPausing(pause, ports.clock.now().getTime());
      return outcomePage({ ...facts, availability, outage: outageStart, isGameDay });
    },
  });
};

export const closeIncidentStep = step(StepInput, { bus, clock, functions, journal, log, pager }, closeIncident);
export const handler = deployed(closeIncidentStep);
