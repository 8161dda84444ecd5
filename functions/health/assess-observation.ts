import type { Evidence } from '../contract/evidence.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import { type AssessmentContext, assessEvidence } from '../decision/assess.ts';
import { observeDnsClients } from '../publication/dns-clients.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';
import { evaluateAvailability } from './availability.ts';
import { getSignalsFromObservation } from './signals.ts';
import { determineSituation, type Situation } from './situation.ts';

/** Builds the evidence for a decision and adds the hosts that DNS clients resolve, which only pages and reports use. */
export const assessWithDns = (observation: Observation, context: AssessmentContext): Evidence => {
  const dns = observeDnsClients(observation);
  return { ...assessEvidence(observation, context), ...(dns && { dns }) };
};

/** The findings of one `Reconcile` pass, assessed in the same way as for an automatic failover run. */
export interface PassAssessment {
  readonly evidence: Evidence;
  readonly health: Situation;
}

/** Assesses an observation outside a failover run. `state` is the stored state of `Reconcile`. Pure and total. */
export const assessObservation = (observation: Observation, state: ReconcileMemory | undefined): PassAssessment => {
  const evidence = assessWithDns(
    { ...observation, state },
    { trigger: 'automatic', override: [], changeSince: state?.changingSince },
  );
  const published = getHighestEpochParameter(observation)?.primaryRegion;
  const availability = evaluateAvailability(getSignalsFromObservation(observation, evidence));
  return { evidence, health: determineSituation({ evidence, published, availability }) };
};
