import { getExtraObservations } from '../advice/extra-observations.ts';
import { buildFactsFromEvidence } from '../advice/facts-from-evidence.ts';
import { getNextStep } from '../advice/next-step.ts';
import type { Outage } from '../contract/journal.ts';
import { type Cause, connectionTimeout, rejectedCredentials } from '../paging/causes.ts';
import { listOpenIncidents } from '../paging/incidents.ts';
import { listPagesSinceEnd } from '../paging/outage-log.ts';
import { getEscalationTime } from '../paging/severity.ts';
import type { Symptom } from '../paging/shared-incidents.ts';
import type { AppliedPass } from './pass.ts';

type AssessedPass = Pick<AppliedPass, 'observation' | 'assessment'>;

/**
 * Describes an outage whose page may share an incident, because it may affect only the health checks. Undefined for any
 * other outage, for one that has become worse, and for one that has an incident for another reason.
 */
export const getOutageSymptom = (pass: AssessedPass, outage: Outage): Symptom | undefined => {
  const { downSince: since } = outage;
  const role = listPagesSinceEnd(outage).at(-1)?.incident;
  const hasOtherIncident = role !== 'own' && listOpenIncidents(outage).length > 0;
  if (since === undefined || hasOtherIncident || getEscalationTime(outage) !== undefined) return undefined;
  const cause = getOutageCause(pass);
  const clients = pass.assessment.health.availability.state;
  return cause && { cause, cache: pass.observation.name, since, clients, role };
};

const getOutageCause = ({ observation, assessment }: AssessedPass): Cause | undefined => {
  const {
    evidence,
    health: { availability },
  } = assessment;
  // If the clusters have really failed, their standbys open an incident for each.
  if (availability.timeout === 'connect' && evidence.roles.here === 'PRIMARY') return connectionTimeout;
  const extraObservations = getExtraObservations(observation, assessment);
  const step = getNextStep(buildFactsFromEvidence(evidence, { availability, extraObservations }));
  return step.code === 'CorrectLogin' ? rejectedCredentials : undefined;
};
