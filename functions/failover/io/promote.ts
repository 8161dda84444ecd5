import type { ApprovalRequest } from '../../contract/approval.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { withCode } from '../../contract/error-code.ts';
import { ClaimLost, PlanChanged, PromotionThrottled } from '../../contract/errors.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Promotion } from '../../contract/execution.ts';
import type { Fence } from '../../contract/fence.ts';
import { fromStoredFence, type Intent, isPromotion, toStoredFence } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { getExpectedLoss } from '../../decision/data-loss.ts';
import { isSeparating } from '../../decision/promoted.ts';
import { checkCompetingRegion, listCompetingRegions, requireFreshEvidence } from '../../decision/recheck.ts';
import type { Ports } from '../../ports.ts';
import { attempt } from '../../shared/call-result.ts';
import { isRejectedCall, isSafeToRetry } from '../../shared/errors.ts';
import { formatTime } from '../../shared/time.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { endPauseForRun, type PausePorts } from '../../state/io/write-pause.ts';
import { createLock } from '../../state/lock.ts';
import { chooseRunEpoch } from '../../state/next-epoch.ts';
import type { Observation } from '../../state/observation.ts';
import {
  findUnplannedMoveTime,
  getHighestEpochParameter,
  listPublishedHosts,
} from '../../state/published-parameter.ts';

type PromotionPorts = PausePorts & Pick<Ports, 'parameters' | 'topology'>;

interface PromotionDecision {
  readonly kind: 'promote' | 'switchover' | 'adopt';
  readonly owner: string;
  readonly observation: Observation;
  readonly evidence: Evidence;
  /** The request that was approved. This promotion consumes it. */
  readonly approval?: ApprovalRequest | undefined;
  /** The fence that pauses writes during the call. */
  readonly fence?: Fence;
  /** Runs once the call has been recorded. If it rejects, the call is not sent. */
  readonly beforeCall?: () => Promise<void>;
}

/**
 * Accepts the epoch and records the call in one conditional write, then calls ElastiCache once. An adoption does not
 * call ElastiCache. Throws `ClaimLost` or `PlanChanged` if this run may no longer promote, in which case no call was
 * sent.
 */
export const promoteOnce = async (ports: PromotionPorts, decision: PromotionDecision): Promise<Intent> => {
  const { kind, owner, observation, evidence, approval, fence } = decision;
  const { localRegion, name } = observation;
  const from = evidence.roles.primary ?? localRegion;
  if (!(await lockExclusively(ports, decision))) throw new ClaimLost(`another run took over ${name}`);
  if (kind !== 'adopt') {
    throwIfSeparating(decision, ports.clock.now());
    await throwIfOtherRegionPromoted(ports, { observation, from });
  }
  const { lossBoundMs } = evidence.target;
  const epoch = chooseRunEpoch(observation, evidence.override);
  const movedAt = findUnplannedMoveTime(observation.incident.intent, getHighestEpochParameter(observation));
  const intent: Intent = {
    kind,
    epoch,
    owner,
    from,
    to: epoch.region,
    replaces: listPublishedHosts(observation),
    calledAt: requireFreshEvidence(evidence, ports.clock.now()).toISOString(),
    ...(kind === 'promote' && lossBoundMs !== undefined && { lossBoundMs }),
    ...(kind === 'promote' && { loss: getExpectedLoss(evidence) }),
    ...(fence && toStoredFence(fence)),
    ...(kind === 'adopt' && observation.ahead),
    ...(kind === 'adopt' && movedAt && { movedAt }),
  };
  if (!(await ports.journal.accept(name, intent, approval)))
    throw new ClaimLost(`epoch ${epoch.counter} of ${name} was taken by another run`);
  // The new epoch is in the journal, so `Reconcile` will not pause this Region again.
  await endPauseForRun(ports, observation);
  if (!isPromotion(intent)) return intent;
  await decision.beforeCall?.().catch(async (error: unknown) => {
    await ports.journal.recordProgress(name, epoch, { refusedAt: ports.clock.now().toISOString() });
    throw error;
  });
  // Recording the call may have taken so long that the evidence is now too old. `CheckPromotion` will then find that
  // the recorded call had no effect.
  requireFreshEvidence(evidence, ports.clock.now());
  await callOnce(ports, { observation, epoch });
  return intent;
};

/**
 * Another run may have taken the lock while this run was waiting for approval. If that run is only waiting, the
 * approved run takes the lock back. `accept` checks that no newer request has replaced the approved one.
 */
const lockExclusively = (
  { journal, clock }: PromotionPorts,
  { observation, owner, approval }: PromotionDecision,
): Promise<boolean> => {
  const { name, incident } = observation;
  const { claim: currentLock } = incident;
  if (!approval || !currentLock?.yielding || currentLock.owner === owner)
    return journal.setPreemptible(name, owner, false);
  const lock = createLock(owner, clock.now());
  return journal.acquireLock(name, { lock, from: currentLock });
};

/**
 * No run may promote this Region while it is being separated, regardless of waivers. The promotion's journal record
 * would overwrite the separation's, and the separated cluster's endpoint would never be published. After an hour, the
 * decision is left to an operator. The member's status proves nothing, because ElastiCache may report `associated`
 * until the cluster has left.
 */
const throwIfSeparating = (
  { observation: { localRegion, incident }, evidence: { change } }: PromotionDecision,
  now: Date,
): void => {
  const { intent } = incident;
  if (change && isSeparating(intent, now.getTime()) && intent.to === localRegion)
    throw new PlanChanged(
      `${localRegion} may be leaving its Global Datastore: the separation was requested at ${formatTime(intent.separateCalledAt)}, and no run will promote it for an hour after that`,
    );
};

/**
 * A call that ElastiCache rejects or throttles had no effect, and is recorded as such. The workflow retries a throttled
 * call after another check and with a new epoch. After any other failure, `CheckPromotion` reads the result.
 */
const callOnce = async (
  { topology, journal, clock }: PromotionPorts,
  { observation: { localRegion, name, datastore }, epoch }: { observation: Observation; epoch: Epoch },
): Promise<void> => {
  const { globalReplicationGroupId, replicationGroups } = datastore;
  try {
    await topology.promote({
      globalReplicationGroupId,
      replicationGroupId: getReplicationGroupId({ replicationGroups }, localRegion),
    });
  } catch (error) {
    if (!(error instanceof Error) || !isRejectedCall({ Error: error.name })) throw error;
    const recordRejection = () => journal.recordProgress(name, epoch, { refusedAt: clock.now().toISOString() });
    if (!isSafeToRetry(error.name)) {
      // Operators must learn about the rejection even if the journal write also fails.
      await attempt(recordRejection);
      throw error;
    }
    await recordRejection();
    throw new PromotionThrottled(`${error.name}: ${error.message}`, { cause: error });
  }
};

/** Builds the workflow state's output for a recorded call. */
export const toPromotionOutput = (intent: Intent, readAt: number): Promotion => {
  const { kind, epoch, from, calledAt } = intent;
  const fence = fromStoredFence(intent);
  return {
    outcome: kind === 'adopt' ? 'already-primary' : 'requested',
    epoch,
    from,
    calledAt,
    evidenceReadAt: new Date(readAt).toISOString(),
    ...(fence && { fence }),
  };
};

/**
 * Checks the other Regions that could take over one last time, immediately before the epoch is accepted. While this
 * Region waits for approval, an operator may promote another Region, or the preferred Region may promote itself. Throws
 * `PlanChanged` if another Region was faster. An unreachable Region only costs one short timeout. With two members,
 * there is no other Region to check.
 */
const throwIfOtherRegionPromoted = async (
  ports: Pick<Ports, 'topology' | 'parameters'>,
  { observation, from }: { observation: Observation; from: Region },
): Promise<void> => {
  const { name, datastore } = observation;
  await Promise.all(
    listCompetingRegions(observation, from).map(async (competingRegion) => {
      const [group, published] = await Promise.all([
        ports.topology.readGroup(competingRegion, datastore.globalReplicationGroupId),
        readRegionParameter(ports, { region: competingRegion, name }),
      ]);
      const conflict = checkCompetingRegion(observation, { competingRegion, from, group, published });
      if (conflict) throw new PlanChanged(withCode('NoLongerNeeded', `another Region was faster. ${conflict}`));
    }),
  );
};
