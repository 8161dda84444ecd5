import type { Assessment, Outcome } from '../contract/execution.ts';
import { minuteMs, timeOf } from '../shared/time.ts';
import type { Availability } from './availability.ts';
import { availabilityFromEvidence } from './availability.ts';

/**
 * The greatest age of an assessment that can say whether clients are served. An older one proves nothing, because the
 * primary may be lost by now.
 */
const freshMs = 30_000;
/** The greatest age of an assessment whose outage still counts. */
const recentMs = 2 * minuteMs;

const ageMs = ({ assessedAt }: Assessment, now: Date): number => now.getTime() - Date.parse(assessedAt);

/** Whether a run's assessment is recent enough for its outage to count. */
export const isRecent = (assessment: Assessment | undefined, now: Date): boolean =>
  assessment !== undefined && ageMs(assessment, now) < recentMs;

/** `servedSince`, if it was noted after the run's last assessment. An earlier note may be out of date. */
export const servedSinceAssessment = (
  servedSince: string | undefined,
  assessment: Assessment | undefined,
): string | undefined =>
  servedSince !== undefined && assessment !== undefined && servedSince > assessment.assessedAt
    ? servedSince
    : undefined;

/**
 * Whether clients are served, for a run that makes no more assessments. The answer comes from what was noted since, or
 * from the run's last assessment.
 */
export const availabilityAtClose = (
  assessment: Assessment | undefined,
  {
    servedSince,
    now,
    heldBy,
  }: { readonly servedSince: string | undefined; readonly now: Date } & Pick<Outcome, 'heldBy'>,
): Availability => {
  if (servedSince !== undefined)
    return { state: 'served', detail: `they have been since ${timeOf(Date.parse(servedSince))}` };
  if (assessment === undefined) return { state: 'unknown', detail: 'this run did not look' };
  // Whoever took the claim may have published another primary since the assessment.
  return heldBy !== 'ClaimLost' && ageMs(assessment, now) < freshMs
    ? unlessUnpublished(unlessCutOff(availabilityFromEvidence(assessment.evidence), assessment), assessment)
    : { state: 'unknown', detail: `this run last looked at ${timeOf(Date.parse(assessment.assessedAt))}` };
};

/** If this Region publishes no record, clients that read only its parameter find no primary. */
const unlessUnpublished = (service: Availability, { evidence: { roles, here } }: Assessment): Availability =>
  service.state === 'served' && roles.expected === undefined ? { ...service, misled: [here] } : service;

/** A test write that just failed is stronger evidence than data that arrived before it. */
const unlessCutOff = (
  service: Availability,
  { evidence: { confirmations, dataArriving, here } }: Assessment,
): Availability =>
  service.state === 'served' && confirmations.some(({ by, verdict }) => by === 'ownReach' && verdict === 'down')
    ? { state: 'unknown', detail: `a write from ${here} just failed, and ${dataArriving.detail}` }
    : service;
