import type { Evidence } from '../contract/evidence.ts';
import type { Assessment, Outcome } from '../contract/execution.ts';
import { minuteMs, timeOf } from '../shared/time.ts';
import { type Availability, availabilityFromEvidence } from './availability.ts';
import { verdictOf } from './confirmations.ts';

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
    ? availabilityOf(assessment.evidence)
    : { state: 'unknown', detail: `this run last looked at ${timeOf(Date.parse(assessment.assessedAt))}` };
};

/** What the evidence shows, with two reservations if it shows that clients are served. */
const availabilityOf = (evidence: Evidence): Availability => {
  const { roles, dataArriving, here } = evidence;
  const found = availabilityFromEvidence(evidence);
  if (found.state !== 'served') return found;
  // A test write that just failed is stronger evidence than data that arrived before it.
  if (verdictOf(evidence, 'ownReach') === 'down')
    return { state: 'unknown', detail: `a write from ${here} just failed, and ${dataArriving.detail}` };
  // If this Region has no parameter, clients that read only this Region find no primary.
  return roles.expected === undefined ? { ...found, misled: [here] } : found;
};
