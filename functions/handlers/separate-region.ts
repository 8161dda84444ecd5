import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { separation } from '../aws/separation.ts';
import { topology } from '../aws/topology.ts';
import { getReplicationGroupId } from '../contract/config-regions.ts';
import { ClaimLost, PlanChanged, SwitchedOff } from '../contract/errors.ts';
import type { SeparationResult } from '../contract/execution.ts';
import { StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { parseApproval, proposeSeparation, validateApproval } from '../decision/approval.ts';
import { requireFreshEvidence } from '../decision/recheck.ts';
import { findSeparationBlocker } from '../failover/separation.ts';
import { assessWithDns } from '../health/assess-observation.ts';
import { type EvidencePorts, observeDatastore } from '../health/io/gather.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { callHadNoEffect } from '../shared/errors.ts';
import { describeSwitch, getObservedAutomation, mayAct } from '../state/automation-switch.ts';
import { requireOwnIntent } from '../state/io/preconditions.ts';
import { throwIfRedriven } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';

type HandlerPorts = EvidencePorts & Pick<Ports, 'separation'>;

/**
 * Task state `SeparateRegion`: the last resort, which requires both the policy's permission and an approval. It
 * re-reads all evidence. If nothing blocks it, this Region's cluster leaves its Global Datastore so that it can accept
 * writes independently.
 *
 * The write that consumes the approval also records the call, and then ElastiCache is called once. The call is never
 * resent, even by a second invocation for the same execution. `CheckPromotion` reads the result.
 */
export const separateRegion =
  (ports: HandlerPorts, settings: Settings) =>
  async ({ state, redrive }: StepInput): Promise<SeparationResult> => {
    throwIfRedriven({ run: state.run, redrive });
    const { run } = state;
    const { region } = settings;
    const datastore = getDatastore(settings.config, run.datastore);
    const previousEvidence = state.assessment?.evidence;
    const approval = parseApproval(state.separationApproval);
    // The outage was confirmed before the promotion and does not need to be confirmed again, but any sign that it has
    // ended stops the separation. The witness and the client alarms are used only to measure the loss in the same way
    // as the approval request did.
    const observation = await observeDatastore(ports, {
      localRegion: region,
      name: run.datastore,
      datastore,
      witnessRegion: settings.config.witness,
      purpose: 'publication',
    });
    const intent = requireOwnIntent(observation.incident, run);
    if (intent.separateCalledAt)
      return { epoch: intent.epoch, calledAt: intent.separateCalledAt, approvedBy: approval.approvedBy };

    if (run.trigger === 'automatic' && !mayAct(observation.automation))
      throw new SwitchedOff(
        `the automation switch for ${run.datastore} is ${describeSwitch(getObservedAutomation(observation))}`,
      );
    const evidence = assessWithDns(observation, { ...run, failingSince: previousEvidence?.badSince });
    const blocker = findSeparationBlocker(observation, evidence, { intent, failure: state.check?.failure });
    if (blocker !== undefined) throw new PlanChanged(`approved, but ${blocker}`);
    const proposedTerms = proposeSeparation(run.datastore, { epoch: intent.epoch, evidence });
    const now = requireFreshEvidence(evidence, ports.clock.now());
    const request = validateApproval(approval, {
      run,
      request: observation.incident.approval,
      pendingChange: proposedTerms,
      now,
    });

    const calledAt = now.toISOString();
    if (!(await ports.journal.setPreemptible(run.datastore, run.execution.id, false)))
      throw new ClaimLost(`another run took over ${run.datastore}`);
    if (!(await ports.journal.recordSeparation(run.datastore, intent.epoch, { calledAt, approval: request })))
      throw new ClaimLost(`the separation of ${region} can be requested only by the run that holds the lock`);
    try {
      // Recording the call may have taken so long that the evidence is too old.
      requireFreshEvidence(evidence, ports.clock.now());
      await ports.separation.separate({
        globalReplicationGroupId: datastore.globalReplicationGroupId,
        replicationGroupId: getReplicationGroupId(datastore, region),
      });
    } catch (error) {
      const separateRefusedAt = ports.clock.now().toISOString();
      // If this write also fails, the call's error is the more useful one.
      if (callHadNoEffect(error))
        await ports.journal.recordProgress(run.datastore, intent.epoch, { separateRefusedAt }).catch(() => undefined);
      throw error;
    }
    return { epoch: intent.epoch, calledAt, approvedBy: approval.approvedBy };
  };

export const separateRegionStep = step(
  StepInput,
  { clock, functions, journal, monitoring, parameters, secrets, separation, topology },
  separateRegion,
);
export const handler = toLambdaHandler(separateRegionStep);
