import { clusterSettings } from '../aws/cluster-settings.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { records } from '../aws/records.ts';
import { secrets } from '../aws/secrets.ts';
import { subscribers } from '../aws/subscribers.ts';
import { topology } from '../aws/topology.ts';
import { ClaimLost } from '../contract/errors.ts';
import type { Decision, GuardViolation, SwitchoverEvidence } from '../contract/evidence.ts';
import { type Assessment, isDryRun, type Run } from '../contract/execution.ts';
import { getGameDayTarget } from '../contract/game-day-setup.ts';
import { gameDayRequester } from '../contract/request.ts';
import { StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { applyRecentDecline, isSeparationRequested, proposePromotion } from '../decision/approval.ts';
import { listUnreachableMembers } from '../decision/assess.ts';
import { chooseNextState, decide, findApprovalReason } from '../decision/decide.ts';
import { getRemainingPersistenceMs, maxPersistenceWaitMs } from '../decision/replication.ts';
import { planCalls } from '../failover/dry-run.ts';
import { readDnsBlocker, readPlannedDns } from '../failover/io/planned-dns.ts';
import { assessWithDns } from '../health/assess-observation.ts';
import { evaluateAvailability } from '../health/availability.ts';
import { type EvidencePorts, observeOutage } from '../health/io/gather.ts';
import { getSignalsFromEvidence } from '../health/signals.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import type { PlannedDns } from '../publication/dns-blockers.ts';
import { getCurrentReadiness } from '../readiness/io/run-checks.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { resumeReplicas } from '../state/io/write-pause.ts';
import { listLocalShards } from '../state/local-region.ts';
import { createLock, throwIfRedriven } from '../state/lock.ts';
import { getDatastore, type Observation } from '../state/observation.ts';
import { getObservedPause } from '../state/write-pause.ts';
import { tryFence } from '../switchover/io/fence.ts';

/**
 * Task state `AssessHealth`: reads all sources concurrently and passes the evidence to a pure decision function.
 *
 * Changes only its own lock, which other runs may take while this run waits for evidence or approval. For a switchover,
 * it also writes an expiring key. It unpauses this Region's nodes if they have been demoted. Safe to retry.
 */
export const assessHealth =
  (ports: EvidencePorts & Pick<Ports, 'clusterSettings' | 'log' | 'records' | 'subscribers'>, settings: Settings) =>
  async ({ state: { run, assessment: previous }, redrive }: StepInput): Promise<Assessment> => {
    throwIfRedriven({ run, redrive });
    const datastore = getDatastore(settings.config, run.datastore);
    const observation = await observeOutage(ports, settings, run);
    // A paused replica is behind, and would not receive a switchover's marker.
    if (getObservedPause(observation) && listLocalShards(observation.touchResult).some(({ role }) => role === 'slave'))
      await resumeReplicas(ports, observation, valueOrUndefined(observation.member));
    const plannedDnsRead = isDryRun(run) ? readPlannedDns(ports, observation) : undefined;
    const trial =
      run.mode === 'switchover'
        ? await runSwitchoverChecks(ports, { run, observation, planned: plannedDnsRead })
        : undefined;
    const evidence = assessWithDns(observation, {
      ...run,
      trial,
      changeSince: previous?.changeSince,
      failingSince: previous?.evidence.badSince,
    });
    const initialDecision = decide(evidence, datastore.policy, ports.clock.now().getTime());
    const decision = applyRecentDecline(initialDecision, {
      request: observation.incident.approval,
      terms: proposePromotion(run.datastore, { decision: initialDecision, evidence }),
      trigger: run.trigger,
      failingSince: evidence.badSince,
      seconds: datastore.policy.approval,
      now: ports.clock.now(),
    });
    const isAlmostPersistent =
      findApprovalReason(evidence, decision.waived) === undefined &&
      getRemainingPersistenceMs(evidence, datastore, ports.clock.now().getTime()) <= maxPersistenceWaitMs;
    const wouldCancelSeparationRequest =
      run.claim === 'contended' && isSeparationRequested(observation.incident.approval, ports.clock.now());
    const next = wouldCancelSeparationRequest ? 'close' : chooseNextState(decision, run, isAlmostPersistent);
    logDecision(ports, { run, decision, switchNote: evidence.switchNote });
    await updateLock(ports, run, next);
    return {
      assessedAt: ports.clock.now().toISOString(),
      ...(evidence.change && { changeSince: evidence.change.since }),
      next,
      decision,
      evidence,
      ...(plannedDnsRead && {
        plan: planCalls(observation, await plannedDnsRead, run),
        readiness: [
          ...(await getCurrentReadiness(ports, {
            settings,
            observation,
            state: observation.state,
            isAvailable: evaluateAvailability(getSignalsFromEvidence(evidence)).state === 'served',
          })),
        ],
      }),
    };
  };

interface SwitchoverTrial {
  readonly run: Run;
  readonly observation: Observation;
  /** The Route 53 read that a dry run makes anyway. */
  readonly planned: Promise<PlannedDns> | undefined;
}

/**
 * Runs the tests that only a switchover needs: the fence, and whether DNS clients could follow. Writes are not paused
 * during these tests. An unreachable member already blocks the run, so in that case nothing is tested.
 */
const runSwitchoverChecks = async (
  ports: EvidencePorts & Pick<Ports, 'records'>,
  { run, observation, planned: plannedDnsRead }: SwitchoverTrial,
): Promise<Omit<SwitchoverEvidence, 'dark'>> => {
  const isAllowed = run.allowStaleDns === true;
  if (listUnreachableMembers(observation).length > 0) return { dns: { isAllowed } };
  // A game day must end in the home Region, whatever has happened to DNS since it started.
  const isFailback =
    run.requestedBy === gameDayRequester && getGameDayTarget(observation.datastore) !== observation.localRegion;
  const [fence, dnsBlocker] = await Promise.all([
    run.fence === false ? {} : tryFence(ports, { observation, execution: run.execution.id }),
    isFailback
      ? undefined
      : readDnsBlocker(ports, { observation, planned: plannedDnsRead ?? readPlannedDns(ports, observation) }),
  ]);
  return { ...fence, dns: { isAllowed, ...(dnsBlocker !== undefined && { obstacle: dnsBlocker }) } };
};

/**
 * Logs the requester, the decision, and every guard with its reason, whether or not it was overridden. The log is the
 * history of all decisions.
 */
const logDecision = (
  { log }: Pick<Ports, 'log'>,
  { run, decision, switchNote }: { run: Run; decision: Decision; switchNote: string | undefined },
): void => {
  const { action, reason, objections, waived } = decision;
  const formatGuards = (guards: readonly GuardViolation[]) =>
    guards.map((violation) => `${violation.guard}: ${violation.reason}`);
  const { datastore, requestedBy } = run;
  const logContext = { datastore, execution: run.execution.name, requestedBy, action, reason, switchNote };
  log.info('decided', { ...logContext, objections: formatGuards(objections), waived: formatGuards(waived) });
};

/**
 * A run that is waiting for evidence or approval lets other runs take its lock. A run that would promote either holds
 * the lock exclusively or stops here.
 */
const updateLock = async ({ journal, clock }: EvidencePorts, run: Run, next: Assessment['next']): Promise<void> => {
  const { datastore, claim: lockState, execution } = run;
  const owner = execution.id;
  if (lockState === 'held' && next !== 'close') {
    if (await journal.setPreemptible(datastore, owner, next !== 'promote' && next !== 'switch')) return;
    throw new ClaimLost(`another run took over ${datastore} while this run was waiting`);
  }
  if (lockState !== 'contended' || next !== 'promote') return;
  const { claim: currentLock } = await journal.readIncident(datastore);
  const newLock = createLock(owner, clock.now());
  const isLockAvailable = currentLock === undefined || currentLock.yielding || currentLock.owner === owner;
  if (!isLockAvailable || !(await journal.acquireLock(datastore, { lock: newLock, from: currentLock })))
    throw new ClaimLost(
      `${currentLock?.owner ?? 'another run'} holds the lock on ${datastore} and is no longer waiting`,
    );
};

export const assessHealthStep = step(
  StepInput,
  { clock, clusterSettings, functions, journal, log, monitoring, parameters, records, secrets, subscribers, topology },
  assessHealth,
);
export const handler = toLambdaHandler(assessHealthStep);
