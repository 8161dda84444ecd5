import { executions } from '../aws/executions.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { PlanChanged } from '../contract/errors.ts';
import type { Promotion } from '../contract/execution.ts';
import type { Fence } from '../contract/fence.ts';
import { StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { decide } from '../decision/decide.ts';
import { buildPlanChangedError } from '../decision/recheck.ts';
import { promoteOnce, toPromotionOutput } from '../failover/io/promote.ts';
import { assessWithDns } from '../health/assess-observation.ts';
import { type EvidencePorts, observeOutage } from '../health/io/gather.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { readOwnerStateOrUnknown } from '../state/io/lock-owner.ts';
import { throwIfRedriven } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';
import { raiseFence } from '../switchover/io/fence.ts';
import { callWhileFenced } from '../switchover/io/hold-fence.ts';

/**
 * Task state `SwitchOver`: moves a healthy primary to this Region. It re-reads all evidence, pauses writes to the
 * primary until every acknowledged write has replicated to this Region, and then calls ElastiCache once. The call is
 * never resent. After any failure, `CheckPromotion` reads the result.
 *
 * Everything is read before writes are paused, because the test writes would otherwise be paused too, which would look
 * like an outage.
 */
export const switchOver =
  (ports: EvidencePorts & Pick<Ports, 'executions' | 'log'>, settings: Settings) =>
  async ({ state: { run, assessment }, redrive }: StepInput): Promise<Promotion> => {
    throwIfRedriven({ run, redrive });
    const { policy } = getDatastore(settings.config, run.datastore);
    const observation = await observeOutage(ports, settings, run);
    const recordedIntent = observation.incident.intent;
    const owner = run.execution.id;
    if (recordedIntent?.owner === owner && !recordedIntent.refusedAt)
      return toPromotionOutput(recordedIntent, observation.readAt);

    // The replication lag that the trial's marker showed. The fence's marker also has to arrive.
    const trial = { lag: assessment?.evidence.move?.lag };
    const evidence = assessWithDns(observation, { ...run, changeSince: assessment?.changeSince, trial });
    const decision = decide(evidence, policy, ports.clock.now().getTime());
    if (decision.action !== 'promote') throw buildPlanChangedError(decision.action, decision);
    const lastCheck = { decision, evidence };

    // A stopped run must not move anything, but this function keeps running after the execution is stopped.
    const throwIfRunStopped = async (): Promise<void> => {
      const state = await readOwnerStateOrUnknown(ports, observation.incident.claim);
      if (state !== 'alive')
        throw new PlanChanged(
          state === 'unknown' ? 'Step Functions does not report whether this run was stopped' : 'this run was stopped',
        );
    };
    const requestPromotion = async (fenced?: { fence: Fence; beforeCall: () => Promise<void> }) => {
      // An operator may have stopped the run because clients are waiting.
      await throwIfRunStopped();
      return promoteOnce(ports, { kind: 'switchover', owner, observation, evidence, ...fenced });
    };
    if (run.fence === false) return { ...toPromotionOutput(await requestPromotion(), observation.readAt), lastCheck };
    await throwIfRunStopped();
    // After a throttled call, the previous attempt's marker may still be present, and proves nothing for this attempt.
    const activeFence = await raiseFence(ports, { observation, mark: `${owner}/${observation.readAt}` });
    const { intent, fence } = await callWhileFenced(ports, {
      subject: observation,
      raised: activeFence,
      call: (beforeCall) => requestPromotion({ fence: activeFence, beforeCall }),
    });
    return { ...toPromotionOutput(intent, observation.readAt), fence, lastCheck };
  };

export const switchOverStep = step(
  StepInput,
  { clock, executions, functions, journal, log, monitoring, parameters, secrets, topology },
  switchOver,
);
export const handler = toLambdaHandler(switchOverStep);
