import { startRun } from '../../failover/io/start-run.ts';
import { recoveredPage } from '../../paging/pages/difference.ts';
import { lastPagedAt } from '../../problems/memory.ts';
import { getProblemDefinition, isDaily, type Problem } from '../../problems/problem.ts';
import { dnsDiffers } from '../../publication/dns-change.ts';
import { dnsClientsAfterPass } from '../../publication/dns-clients.ts';
import { type FlagInput, flagDifference } from '../../publication/flag.ts';
import { reconcileFlag } from '../../publication/io/flag.ts';
import { nudge } from '../../publication/io/nudge.ts';
import { newClaim, reconcileOwner } from '../../state/claim.ts';
import { queryReleases } from '../../state/io/query-releases.ts';
import { findObsoleteRequestOwner } from '../approval-request.ts';
import { listPassProblems } from '../differences.ts';
import { editedParameters, movedRecord } from '../external-changes.ts';
import { flappingPrimary } from '../flapping.ts';
import { getIntentProgress } from '../memory.ts';
import type { AppliedPass, ObservedPass, Pass, PlannedPass, ReconcilePorts, Retrigger } from '../pass.ts';
import { planReconcile } from '../plan.ts';
import { withSuccessor } from '../replaced.ts';
import { planRetrigger } from '../retrigger.ts';
import { failedDifference, forbiddenDifference, heldDifference, noticeDifference } from '../unsettled.ts';
import { announceSuccessor, keepAnnounced } from './announce.ts';
import { applyAction } from './apply.ts';
import { awaitPromotion, awaitReplacedRegion, awaitSuccessor } from './await-regions.ts';
import { fetchCauses } from './fetch-causes.ts';
import { logPageFailure, pageFinished, pageOutage } from './page-outage.ts';
import { pageAdopted, pageEmptied, pageProblems } from './page-problems.ts';

/**
 * Runs one pass over one observed datastore. It takes at most one action, and returns the action's kind or the reason
 * for a difference. A pass is safe to repeat and safe to stop at any point.
 */
export const reconcileDatastore = async (
  ports: ReconcilePorts,
  pass: Pass,
  observed: ObservedPass,
): Promise<string> => {
  const action = planReconcile(observed);
  const applied = await apply(ports, pass, { ...observed, action });
  await page(ports, pass, applied);
  // No run pages an external promotion. The next pass does, once it has confirmed that clients can write.
  if (action.kind === 'adopt' && applied.hasPublished && !pass.follows)
    await nudge(ports, { regions: [pass.settings.region], follow: true, datastore: pass.name });
  await awaitRegions(ports, pass, observed);
  const hasActed = action.kind !== 'settled' && action.kind !== 'hold';
  const first = applied.problems.find(
    (problem) => !(hasActed && isDaily(problem) && problem.reason !== 'AutomationOff'),
  );
  return first ? (first.error ?? first.reason) : action.kind;
};

const apply = async (ports: ReconcilePorts, pass: Pass, planned: PlannedPass): Promise<AppliedPass> => {
  const { observation, memory } = planned;
  const { kind } = planned.action;
  await recordFindings(ports, planned);
  const [{ left, repaired = [] }, announced] = await Promise.all([
    settle(ports, pass, planned),
    announceSuccessor(ports, planned),
  ]);
  const retrigger = await startIfDown(ports, planned);
  const [{ unsettled, ...followed }, unannounced, releases, causes] = await Promise.all([
    reconcileDns(ports, pass, { ...planned, unsettled: left }),
    keepAnnounced(ports, planned),
    queryReleases(ports.functions.usesClockEpochsIn, { ...observation, known: memory, now: observation.readAt }),
    fetchCauses(ports, planned),
  ]);
  const problems = listPassProblems(planned, {
    unsettled,
    unannounced,
    obstacles: causes.obstacles,
    now: ports.clock.now(),
  });
  return {
    ...followed,
    hasPublished: unsettled === undefined && (kind === 'finish' || kind === 'adopt'),
    problems: [
      ...withSuccessor(planned, { problems, announced }),
      ...flappingPrimary(planned),
      ...repaired,
      ...editedParameters(planned),
    ],
    retrigger,
    releases,
    causes,
  };
};

/** Records this pass's findings on the lock and the intent, for later decisions. */
const recordFindings = async ({ journal, clock }: ReconcilePorts, planned: PlannedPass): Promise<void> => {
  const { name, incident } = planned.observation;
  const now = clock.now();
  const obsoleteRequestOwner = findObsoleteRequestOwner(planned, now.getTime());
  if (obsoleteRequestOwner !== undefined)
    await journal.recordObsoleteRequest(name, obsoleteRequestOwner, now.toISOString());
  if (incident.intent) await journal.recordProgress(name, incident.intent.epoch, getIntentProgress(planned));
};

interface Settlement {
  /** The remaining difference: the reason that the action was not applied, or a reminder. */
  readonly left: Problem | undefined;
  /** The problems that the action repaired but that must still be reported. */
  readonly repaired?: readonly Problem[];
}

/** Applies the planned action. */
const settle = async (ports: ReconcilePorts, pass: Pass, planned: PlannedPass): Promise<Settlement> => {
  const { action, observation, memory } = planned;
  if (action.kind === 'hold') return { left: heldDifference(observation, action) };
  try {
    const undone = await applyAction(ports, { ...planned, action, pass });
    if (undone !== undefined) return { left: forbiddenDifference(observation, { kind: action.kind, undone }) };
    // If `JournalBehind` was paged, its resolution is paged like any other difference's.
    if (action.kind === 'adopt' && action.recovered !== undefined && !lastPagedAt(memory, 'JournalBehind'))
      await ports.pager.page(recoveredPage(observation, action.recovered)).catch(logPageFailure(ports));
    // If the intent was published before, it was paged at the time, and only the parameter has been lost since.
    if (action.kind === 'finish' && !observation.incident.intent?.publishedAt) await pageFinished(ports, observation);
    const notice = action.kind === 'settled' ? action.notice : undefined;
    return { left: notice && noticeDifference(observation, notice), repaired: movedRecord(planned) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const left = failedDifference(observation, error);
    if (!left) ports.log.info('deferred to the next pass', { datastore: pass.name, reason: String(error) });
    return { left };
  }
};

interface SettledPass extends PlannedPass {
  /** The problem that the pass could not resolve. */
  readonly unsettled: Problem | undefined;
}

/**
 * Keeps the `dns.takeover` flag correct, and records which DNS clients are about to pick up the pass's changes. Call it
 * after writing the parameter and starting any due run, so that S3 cannot delay either. Never rejects.
 */
const reconcileDns = async (ports: ReconcilePorts, pass: Pass, settled: SettledPass): Promise<SettledPass> => {
  const { observation, assessed, action, unsettled } = settled;
  if (action.kind === 'hold' && action.reason === 'RunAtWork') return settled;
  const hasChangeFailed = unsettled !== undefined && getProblemDefinition(unsettled).explains === 'record';
  const input = { observation, accepted: getAcceptedEndpoint(settled), hasChangeFailed };
  const flag = await reconcileFlag(ports, input);
  if (flag.kind !== 'untouched') ports.log.info('flag', { datastore: pass.name, ...flag });

  const { situation, evidence } = assessed;
  const isRecordChanged =
    action.kind === 'settled' && (!unsettled || isDaily(unsettled)) && dnsDiffers(observation, action.parameter);
  const changed = flag.kind === 'raised' || flag.kind === 'removed' ? flag.kind : undefined;
  const dns = evidence.dns && dnsClientsAfterPass(evidence.dns, { isRecordChanged, flag: changed });
  const availability = { ...situation.availability, ...(situation.availability.dns && { dns }) };
  return {
    ...settled,
    assessed: { evidence, situation: { ...situation, availability } },
    unsettled: flagDifference(input, { deployment: pass.settings.config, dns, flag }) ?? unsettled,
  };
};

const getAcceptedEndpoint = ({ action }: SettledPass): FlagInput['accepted'] => {
  if (action.kind === 'settled' || action.kind === 'copy') return action.parameter;
  return action.kind === 'hold' ? undefined : 'published';
};

const page = async (ports: ReconcilePorts, pass: Pass, applied: AppliedPass): Promise<void> => {
  const outage = await pageOutage(ports, pass, applied);
  const emptiedNotedAt = await pageEmptied(ports, { ...applied, settings: pass.settings }, outage);
  const adoptionNotedAt = await pageAdopted(ports, applied);
  await pageProblems(ports, { ...applied, settings: pass.settings, emptiedNotedAt, adoptionNotedAt }, outage);
  await closeDeadRun(ports, pass, applied);
};

/**
 * A pass that was started by one of these waits skips all of them. Otherwise, two Regions could keep triggering each
 * other indefinitely.
 */
const awaitRegions = async (ports: ReconcilePorts, { follows }: Pass, observed: ObservedPass): Promise<void> => {
  if (follows) return;
  await awaitPromotion(ports, observed);
  await awaitReplacedRegion(ports, observed.observation);
  await awaitSuccessor(ports, observed.observation);
};

/** Starts a failover run if one is due, and returns the retry state to store. */
const startIfDown = async (ports: ReconcilePorts, observed: ObservedPass): Promise<Retrigger> => {
  const { start, memory } = planRetrigger(observed, ports.clock.now());
  if (start && memory.downSince)
    await startRun(ports, {
      datastore: observed.observation.name,
      since: new Date(memory.downSince),
      attempt: memory.attempts,
      detail: `${observed.assessed.situation.detail}; failed checks`,
    });
  return memory;
};

/** Releases a dead run's lock if it has not changed. If the run died after publishing, also sends its page. */
const closeDeadRun = async (
  ports: ReconcilePorts,
  pass: Pass,
  { observation, assessed, owner }: ObservedPass,
): Promise<void> => {
  const { claim: dead, intent } = observation.incident;
  if (!dead || owner !== 'dead') return;
  const claim = newClaim(reconcileOwner(pass.requestId), ports.clock.now());
  if (!(await ports.journal.claim(pass.name, { claim, from: dead }))) return;
  await ports.journal.release(pass.name, claim.owner);
  if (intent?.owner === dead.owner && intent.publishedAt && assessed.evidence.roles.here === 'PRIMARY')
    await pageFinished(ports, observation, assessed.situation.availability.dns);
};
