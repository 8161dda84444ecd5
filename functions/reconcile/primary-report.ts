import type { Region } from '../contract/region.ts';
import { getMissedInvocationGapMs, getProbeIntervalMs } from '../decision/heartbeat.ts';
import type { PassAssessment } from '../health/assess-observation.ts';
import { evaluateAvailability } from '../health/availability.ts';
import { getSignalsFromObservation } from '../health/signals.ts';
import { determineSituation } from '../health/situation.ts';
import { isAuthError } from '../shared/redis-errors.ts';
import { formatDuration } from '../shared/time.ts';
import { describeLocalAuthFailure } from '../state/local-region.ts';
import type { PlanInput } from './action.ts';

/*
 * A standby whose secret is stale or unreadable, or whose `TouchCache` fails, can neither read its own cache nor write
 * to the primary, so it cannot tell a healthy primary from an outage. The primary Region can report its last test write.
 *
 * Invariant: that report only affects pages. It never changes the evidence, which is all that `decide` reads.
 */

type AssessedPass = Pick<PlanInput, 'observation' | 'assessment'>;

/**
 * Returns the primary Region if this Region's inability to check is the only sign of an outage. If a test write was
 * sent, the primary must have rejected its credentials, so that a failed write is never excused by an earlier one.
 */
export const findPrimaryToQuery = ({ observation, assessment: { evidence } }: AssessedPass): Region | undefined => {
  const { touchResult } = observation;
  const cannotCheck =
    touchResult.outcome !== 'answered' ||
    (describeLocalAuthFailure(touchResult) !== undefined && isAuthError(touchResult.value.remote?.refusal));
  // Only a standby pages `StandbyDown` in place of the outage.
  if (!cannotCheck || evidence.roles.here !== 'SECONDARY' || evidence.separated !== undefined) return undefined;
  // `testWriteReason` is set if the roles or the parameters disagree about the primary.
  const { write, data, testWriteReason } = getSignalsFromObservation(observation, evidence);
  const isInconclusive = write ? write.outcome === 'inconclusive' : testWriteReason === undefined;
  return isInconclusive && data?.verdict !== 'stopped' ? evidence.roles.primary : undefined;
};

/** Counts a recent write in the primary Region as a delegated test write, which a client alarm still contradicts. */
export const withPrimaryReport = (
  { observation, assessment }: AssessedPass,
  { primary, ageMs }: { readonly primary: Region; readonly ageMs: number | undefined },
): PassAssessment => {
  // `Probe` may start at any second of a minute, so two writes can be two minutes apart with `economy`.
  const maxAgeMs = getMissedInvocationGapMs(getProbeIntervalMs(observation.datastore));
  if (ageMs === undefined || ageMs > maxAgeMs) return assessment;
  const { evidence } = assessment;
  const detail = `${primary} reports that its own test write succeeded ${formatDuration(ageMs)} ago`;
  const signals = getSignalsFromObservation(observation, evidence);
  const availability = evaluateAvailability({ ...signals, write: { outcome: 'passedThere', detail } });
  return availability.state === 'served'
    ? { evidence, health: determineSituation({ evidence, published: primary, availability }) }
    : assessment;
};
