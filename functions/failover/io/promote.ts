import type { ApprovalRequest } from '../../contract/approval.ts';
import { groupIdIn } from '../../contract/config-regions.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { withCode } from '../../contract/error-code.ts';
import { ClaimLost, PlanChanged, PromotionThrottled } from '../../contract/errors.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Promotion } from '../../contract/execution.ts';
import type { Fence } from '../../contract/fence.ts';
import { fenceOf, type Intent, isPromotion, toNote } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { expectedLoss } from '../../decision/data-loss.ts';
import { isSeparating } from '../../decision/promoted.ts';
import { nowIfFresh, overtakenBy, rivalsOf } from '../../decision/recheck.ts';
import type { Ports } from '../../ports.ts';
import { attempt } from '../../shared/call-result.ts';
import { isRefusal, provesSafeToRepeat } from '../../shared/errors.ts';
import { timeOf } from '../../shared/time.ts';
import { newClaim } from '../../state/claim.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import { epochOfRun } from '../../state/next-epoch.ts';
import type { Observation } from '../../state/observation.ts';
import { publishedHosts } from '../../state/published-parameter.ts';

type Used = Pick<Ports, 'clock' | 'journal' | 'parameters' | 'topology'>;

interface Decided {
  readonly kind: 'promote' | 'switchover' | 'adopt';
  readonly owner: string;
  readonly observation: Observation;
  readonly evidence: Evidence;
  /** The request that people approved. This promotion uses it up. */
  readonly approval?: ApprovalRequest | undefined;
  /** The fence that holds writes back during the call. */
  readonly fence?: Fence;
}

/**
 * Accepts the epoch and notes the call in one conditional write, then calls ElastiCache once. An adoption calls
 * nothing. Throws `ClaimLost` or `PlanChanged` if this run may no longer promote. Then nothing was called.
 */
export const promoteOnce = async (ports: Used, decided: Decided): Promise<Intent> => {
  const { kind, owner, observation, evidence, approval, fence } = decided;
  const { here, name } = observation;
  const from = evidence.roles.primary ?? here;
  if (!(await claimExclusively(ports, decided))) throw new ClaimLost(`another run took ${name} over`);
  if (kind !== 'adopt') {
    stopWhileSeparating(decided, ports.clock.now());
    await stopIfOvertaken(ports, { observation, from });
  }
  const { lossBoundMs } = evidence.target;
  const epoch = epochOfRun(observation, evidence.override);
  const intent: Intent = {
    kind,
    epoch,
    owner,
    from,
    to: epoch.region,
    replaces: publishedHosts(observation),
    calledAt: nowIfFresh(evidence, ports.clock.now()).toISOString(),
    ...(kind === 'promote' && lossBoundMs !== undefined && { lossBoundMs }),
    ...(kind === 'promote' && { loss: expectedLoss(evidence) }),
    ...(fence && toNote(fence)),
    ...(kind === 'adopt' && observation.ahead),
  };
  if (!(await ports.journal.accept(name, intent, approval)))
    throw new ClaimLost(`epoch ${epoch.counter} of ${name} was taken by another run`);
  if (!isPromotion(intent)) return intent;
  // Noting the call may have taken so long that the evidence is too old. `CheckPromotion` then finds out that the noted
  // call had no effect.
  nowIfFresh(evidence, ports.clock.now());
  await callOnce(ports, { observation, epoch });
  return intent;
};

/**
 * While people were asked, another run could take the claim. If that run only waits, the run that people approved takes
 * the claim back. `accept` checks that no newer request has replaced the approved one.
 */
const claimExclusively = ({ journal, clock }: Used, { observation, owner, approval }: Decided): Promise<boolean> => {
  const { name, incident } = observation;
  const { claim: found } = incident;
  if (!approval || !found?.yielding || found.owner === owner) return journal.setYielding(name, owner, false);
  const claim = newClaim(owner, clock.now());
  return journal.claim(name, { claim, from: found });
};

/**
 * No run may promote this Region while it is being separated, whatever the run waives. The note of the promotion would
 * replace the note of the separation, and then nobody would publish the separated cluster. After an hour, people
 * decide. The member's status proves nothing: ElastiCache may show `associated` until the cluster has left.
 */
const stopWhileSeparating = ({ observation: { here, incident }, evidence: { change } }: Decided, now: Date): void => {
  const { intent } = incident;
  if (change && isSeparating(intent, now.getTime()) && intent.to === here)
    throw new PlanChanged(
      `${here} may be leaving its Global Datastore: that was called at ${timeOf(intent.separateCalledAt)}, and no run promotes it within an hour`,
    );
};

/**
 * A call that ElastiCache refuses or throttles had no effect, and is noted so. After a throttled one the workflow tries
 * again, after another check and under a new epoch. After any other failure, `CheckPromotion` reads the result.
 */
const callOnce = async (
  { topology, journal, clock }: Used,
  { observation: { here, name, datastore }, epoch }: { observation: Observation; epoch: Epoch },
): Promise<void> => {
  const { globalReplicationGroupId, replicationGroups } = datastore;
  try {
    await topology.promote({ globalReplicationGroupId, replicationGroupId: groupIdIn({ replicationGroups }, here) });
  } catch (error) {
    if (!(error instanceof Error) || !isRefusal({ Error: error.name })) throw error;
    const note = () => journal.noteProgress(name, epoch, { refusedAt: clock.now().toISOString() });
    if (!provesSafeToRepeat(error.name)) {
      // If the journal fails too, people must still learn of the refusal.
      await attempt(note);
      throw error;
    }
    await note();
    throw new PromotionThrottled(`${error.name}: ${error.message}`, { cause: error });
  }
};

/** The output of the workflow's state for a noted call. */
export const promotionOf = (intent: Intent, readAt: number): Promotion => {
  const { kind, epoch, from, calledAt } = intent;
  const fence = fenceOf(intent);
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
 * The last check of the other Regions that could take over, right before the epoch is accepted. While people answer
 * in this Region, a person may promote another one, or the preferred Region may promote itself. Throws `PlanChanged` if
 * another Region was faster. A dark Region costs its own short deadline. With two members, there is no Region to ask.
 */
const stopIfOvertaken = async (
  ports: Pick<Ports, 'topology' | 'parameters'>,
  { observation, from }: { observation: Observation; from: Region },
): Promise<void> => {
  const { name, datastore } = observation;
  await Promise.all(
    rivalsOf(observation, from).map(async (rival) => {
      const [group, published] = await Promise.all([
        ports.topology.readGroup(rival, datastore.globalReplicationGroupId),
        readPublishedIn(ports, { region: rival, name }),
      ]);
      const overtaken = overtakenBy(observation, { rival, from, group, published });
      if (overtaken) throw new PlanChanged(withCode('NoLongerNeeded', `another Region was faster. ${overtaken}`));
    }),
  );
};
