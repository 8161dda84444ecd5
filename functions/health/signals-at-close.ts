import type { Assessment, Outcome } from '../contract/execution.ts';
import type { Outage, ProbeMemory } from '../contract/journal.ts';
import { lastMovedAt } from '../decision/heartbeat.ts';
import { formatDuration, formatTime, minuteMs } from '../shared/time.ts';
import { type AvailabilitySignals, evaluateAvailability } from './availability.ts';
import { signalsFromEvidence } from './signals.ts';

/**
 * The maximum age of an assessment that can show whether clients can write. An older one proves nothing, because the
 * primary may have failed since.
 */
const freshMs = 30_000;
/** The maximum age of an assessment whose outage still counts. */
const recentMs = 2 * minuteMs;

const ageMs = ({ assessedAt }: Assessment, now: Date): number => now.getTime() - Date.parse(assessedAt);

/** Whether the assessment is too old to show whether clients can write. */
export const isAssessmentOutdated = (assessment: Assessment | undefined, now: Date): boolean =>
  assessment !== undefined && ageMs(assessment, now) >= freshMs;

/** Whether a run's assessment is recent enough for its outage to count. */
export const isAssessmentRecent = (assessment: Assessment | undefined, now: Date): boolean =>
  assessment !== undefined && ageMs(assessment, now) < recentMs;

/** Returns `servedSince` if it was recorded after the run's last assessment. An earlier record may be out of date. */
export const servedSinceAssessment = (
  servedSince: string | undefined,
  assessment: Assessment | undefined,
): string | undefined =>
  servedSince !== undefined && assessment !== undefined && servedSince > assessment.assessedAt
    ? servedSince
    : undefined;

/** Describes what an outdated assessment can still tell operators. */
const describeLastCheck = ({ assessedAt, evidence }: Assessment): string => {
  const { state, where } = evaluateAvailability(signalsFromEvidence(evidence));
  return state === 'unserved'
    ? `${where ? `those in ${where}` : 'they'} could not when this run last checked, at ${formatTime(assessedAt)}`
    : `this run last checked at ${formatTime(assessedAt)}`;
};

/** The state that `Probe` and `Reconcile` stored while a run was waiting. A part that could not be read is absent. */
export interface LaterChecks {
  readonly probe?: ProbeMemory | undefined;
  readonly outage?: Outage | undefined;
}

/** With the `economy` profile, `Probe` checks once a minute. */
const probeIsLiveMs = 1.5 * minuteMs;

/**
 * Returns the signals from an old assessment in which clients could not write, if every check since has failed in the
 * same way. `Probe` cannot detect the primary Region recovering behind a network partition. `Reconcile` records that as
 * a drop in severity.
 */
const signalsIfStillFailing = (
  { assessedAt, evidence }: Assessment,
  { probe, outage, now }: LaterChecks & { now: Date },
) => {
  if (probe?.role !== 'SECONDARY' || now.getTime() - probe.lookedAt > probeIsLiveMs) return undefined;
  const { badSince = now.getTime() } = probe;
  const isSilent = badSince <= Date.parse(assessedAt);
  // The primary may have recovered since that check.
  const withCheckTime = (detail: string): string => `${detail} (last check at ${formatTime(probe.lookedAt)})`;
  const detail = withCheckTime(
    `no data has arrived for ${formatDuration(now.getTime() - (lastMovedAt(probe) || badSince))}`,
  );
  const signals = signalsFromEvidence(
    isSilent ? { ...evidence, dataArriving: { ...evidence.dataArriving, detail } } : evidence,
  );
  const isRejected = probe.failedWrite?.to === signals.primary && probe.failedWrite.refusal === signals.write?.refusal;
  const isStillAsSevere = outage !== undefined && outage.worst?.easedSince === undefined;
  if (!(isSilent || isRejected) || !isStillAsSevere || evaluateAvailability(signals).state !== 'unserved')
    return undefined;
  const { write } = signals;
  return write?.refusal === undefined
    ? signals
    : { ...signals, write: { ...write, detail: withCheckTime(write.detail) } };
};

interface CloseContext extends LaterChecks, Pick<Outcome, 'heldBy'> {
  readonly servedSince: string | undefined;
  readonly now: Date;
}

/**
 * Returns the signals for a run that will not assess again: the state recorded since its last assessment, or that
 * assessment while it is still valid.
 */
export const signalsAtClose = (assessment: Assessment | undefined, close: CloseContext): AvailabilitySignals => {
  const { servedSince, now, heldBy } = close;
  const noSignals = { here: 'this Region', primary: 'the primary' };
  // The journal records the end of an outage as soon as clients that read the parameter can write.
  if (servedSince !== undefined)
    return {
      ...noSignals,
      isDnsUnknown: true,
      write: { outcome: 'passed', detail: `the outage ended at ${formatTime(servedSince)}` },
    };
  if (assessment === undefined) return { ...noSignals, unclear: 'this run did not perform a check' };
  // The run that took the lock may have published a different primary since the assessment.
  const outdated = { ...noSignals, unclear: describeLastCheck(assessment) };
  if (heldBy === 'ClaimLost') return outdated;
  if (isAssessmentOutdated(assessment, now)) return signalsIfStillFailing(assessment, close) ?? outdated;
  const { here, roles } = assessment.evidence;
  const signals = signalsFromEvidence(assessment.evidence);
  // Data that arrived before a failed write says nothing about the time after it.
  if (signals.write?.outcome === 'cutOff' && signals.data?.verdict === 'arriving')
    return { ...signals, data: { ...signals.data, verdict: 'unknown' } };
  // If this Region has no parameter, clients that only read this Region cannot find a primary.
  return roles.expected === undefined ? { ...signals, misled: [here] } : signals;
};
