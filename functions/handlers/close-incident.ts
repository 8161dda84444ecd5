import { bus } from '../aws/bus.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { isDryRun, type Outcome } from '../contract/execution.ts';
import { rehearsed } from '../contract/game-day-setup.ts';
import { type RunState, StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { withSummary } from '../contract/summary.ts';
import { isOpenRequest } from '../decision/approval.ts';
import { outcomeOf } from '../failover/outcome.ts';
import { summaryOf } from '../failover/summary.ts';
import { whoCanWrite } from '../health/availability.ts';
import { readLaterChecks } from '../health/io/read-later-checks.ts';
import { isOutdated, servedSinceAssessment, signsAtClose } from '../health/signs-at-close.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll, pageOnce } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { isPausing } from '../paging/lead/game-day.ts';
import { type OutcomePageInput, outcomePage, wasServed } from '../paging/pages/run-outcome.ts';
import { whyRunIsSilent } from '../paging/should-page.ts';
import { logSilence } from '../paging/silence.ts';
import type { Ports } from '../ports.ts';
import { dnsClientsAfter } from '../publication/dns-clients.ts';
import { nudge } from '../publication/io/nudge.ts';
import { isRedriven } from '../state/claim.ts';
import { datastoreOf } from '../state/observation.ts';

type Used = Pick<Ports, 'bus' | 'clock' | 'functions' | 'journal' | 'log' | 'pager'>;

/**
 * Task state `CloseIncident`: tells people and machines the result of the run, keeps a note, and releases the claim.
 *
 * May be retried, but people may then be told twice. The page comes first, and a failure of one way never stops the
 * next. If neither people nor machines could be told, the state fails and `AskForHelp` tries. Otherwise the output says
 * who was not told. A claim that was not released ends with the execution.
 */
export const closeIncident =
  (ports: Used, { region, config }: Settings) =>
  async ({ state, redrive }: StepInput): Promise<Outcome> => {
    const { bus, clock, journal, log } = ports;
    const { run } = state;
    const closedAt = clock.now().toISOString();
    const outcome = outcomeOf(state, { region, closedAt });
    const datastore = datastoreOf(config, run.datastore);
    const { replicationGroups } = datastore;
    const dns = dnsClientsAfter(state, datastore);
    const others = Object.keys(replicationGroups).filter((other) => other !== region);
    const settings = { cooldownSeconds: datastore.policy.cooldown, fewerWakes: config.fewerWakes };
    const silence = whyRunIsSilent(state, outcome);
    if (silence) logSilence(ports, { datastore: run.datastore, about: 'run', reason: silence });
    const isPaged = silence === undefined;
    const { notified, failed } = await notifyAll(log, {
      ...(isPaged && {
        people: () => pageOutcome(ports, { state, outcome, others, dns, ...settings }),
      }),
      machines: () => bus.emit({ type: 'Failover Closed', detail: { ...outcome, execution: run.execution.id } }),
      journal: async () => {
        if (isDeclined(state)) await journal.noteDecline(run.datastore, run.execution.id, closedAt);
        await noteEnd(journal, state, outcome);
        if (state.promotion?.outcome === 'requested' && state.verification)
          await journal.keep(run.datastore, rehearsed.promotion, closedAt);
      },
      // After a redrive, a function from before it may still be at work. The claim stays until that function is proven
      // to have ended.
      ...(!isRedriven({ run, redrive }) && { nextRun: () => giveBack(journal, state, outcome) }),
    });
    // `Reconcile` pages what has held this run, and must not wait for its next minute.
    if (!isPaged && run.trigger === 'automatic' && run.claim === 'held')
      await nudge(ports, { regions: [region], datastore: run.datastore });
    // If nobody needs to be paged, a failing EventBridge is no reason to ask people for help.
    if (failed.some(({ way }) => way === 'people') && !notified.includes('machines'))
      throw new Error('neither SNS nor EventBridge took the message');
    const untold = failed.map(({ way, reason }) => `${way} could not be notified: ${reason}`);
    const output = { ...outcome, degraded: [...outcome.degraded, ...untold] };
    return withSummary(summaryOf(output, state), output);
  };

/**
 * Frees the claim, and withdraws this run's question, which nobody can answer any more. If this run had taken the claim
 * from a run that asks people, that run gets it back, because its question is still open.
 */
const giveBack = async (
  journal: Ports['journal'],
  { run, approval, unapproved, separationApproval, separationError }: RunState,
  { outcome, closedAt }: Outcome,
): Promise<void> => {
  await journal.release(run.datastore, run.execution.id);
  if (approval ?? unapproved ?? separationApproval ?? separationError)
    await journal.withdraw(run.datastore, run.execution.id, closedAt);
  if (outcome !== 'held') return;
  const { approval: open, claim: taken } = await journal.readIncident(run.datastore);
  // Either that run still has its claim, or somebody else is at work.
  if (taken || !isOpenRequest(open, Date.parse(closedAt)) || open.owner === run.execution.id) return;
  const claim = { owner: open.owner, since: open.askedAt, yielding: true };
  await journal.claim(run.datastore, { claim, from: undefined });
};

/** If the run changed something, everything that it knew is kept for good, because a report is made from it. */
const noteEnd = (journal: Ports['journal'], state: RunState, outcome: Outcome): Promise<void> => {
  const { datastore, execution } = state.run;
  return outcome.outcome === 'held' || outcome.outcome === 'planned'
    ? journal.note(datastore, execution.name, JSON.stringify(outcome))
    : journal.keep(datastore, execution.name, JSON.stringify({ ...outcome, state }));
};

/** People said no. The journal remembers this, so that they are not asked the same again in a minute. */
const isDeclined = ({ unapproved }: RunState): boolean => unapproved?.Error === 'ApprovalDeclined';

/** What was done, and answers to people, are told at once. */
const pageOutcome = async (ports: Used, facts: Omit<OutcomePageInput, 'availability' | 'outage'>): Promise<void> => {
  const { state, outcome } = facts;
  const { run, assessment, promotion } = state;
  const isHeld = outcome.outcome === 'held' || outcome.outcome === 'planned';
  const evidence = assessment?.evidence;
  // A switchover moves only a healthy primary, so it neither begins an outage nor replaces a lost Region.
  const isNoOutage = wasServed(evidence) || run.trigger === 'planned';
  // `promotion` is absent if the answer to the call was lost.
  const replaced = promotion?.from ?? evidence?.roles.primary;
  // The promotion took effect while people were asked about a separation, and nobody answered. `Reconcile` has already
  // published it and told people.
  const wasAnswered = state.separationApproval !== undefined || state.separationError?.Error === 'ApprovalDeclined';
  const wasDoneBefore = !isHeld && state.separationError !== undefined && !wasAnswered;
  const reasons = outcome.objections.map(({ guard }) => guard).join(',') || (outcome.heldBy ?? '');
  const later =
    isHeld && isOutdated(assessment, ports.clock.now()) ? await readLaterChecks(ports.journal, run.datastore) : {};
  await pageOnce(ports, {
    datastore: run.datastore,
    topic: isHeld ? `held:${reasons}` : 'over',
    skipsDeduplication: !wasDoneBefore,
    since: isDryRun(run) || isNoOutage ? undefined : evidence?.badSince,
    replaced: isHeld || isNoOutage || outcome.outcome === 'adopted' ? undefined : replaced,
    movingSince: run.trigger === 'planned' && !isHeld ? Date.parse(run.openedAt) : undefined,
    page: (outage, servedSince, pause) => {
      const availability = whoCanWrite(
        signsAtClose(assessment, {
          ...later,
          servedSince: servedSinceAssessment(servedSince, assessment),
          now: ports.clock.now(),
          heldBy: outcome.heldBy,
        }),
      );
      const named = run.trigger === 'planned' ? undefined : outage;
      const isGameDay = isPausing(pause, ports.clock.now().getTime());
      return outcomePage({ ...facts, availability, outage: named, isGameDay });
    },
  });
};

export const closeIncidentStep = step(StepInput, { bus, clock, functions, journal, log, pager }, closeIncident);
export const handler = deployed(closeIncidentStep);
