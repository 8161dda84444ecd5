import type { Assessment, Outcome } from '../contract/execution.ts';
import type { Outage, ProbeMemory } from '../contract/journal.ts';
import { getLastProgressTime } from '../decision/heartbeat.ts';
import { formatDuration, formatTime, minuteMs } from '../shared/time.ts';
import { type AvailabilitySignals, evaluateAvailability } from './availability.ts';
import { getSignalsFromEvidence } from './signals.ts';

/**
 * The maximum age of an assessment that can show whether clients can write. An older one proves nothing, because the
 * primary may have failed since.
 */
const maxFreshAgeMs = 30_000;
/** The maximum age of an assessment whose outage still counts. */
const maxRecentAgeMs = 2 * minuteMs;

const getAgeMs = ({ assessedAt }: Assessment, now: Date): number => now.getTime() - Date.parse(assessedAt);

/** Whether the assessment is too old to show whether clients can write. */
export const isAssessmentOutdated = (assessment: Assessment | undefined, now: Date): boolean =>
  assessment !== undefined && getAgeMs(assessment, now) >= maxFreshAgeMs;

/** Whether a run's assessment is recent enough for its outage to count. */
export const isAssessmentRecent = (assessment: Assessment | undefined, now: Date): boolean =>
  assessment !== undefined && getAgeMs(assessment, now) < maxRecentAgeMs;

/** Returns `servedSince` if it was recorded after the run's last assessment. An earlier record may be out of date. */
export const getRecoveryAfterAssessment = (
  servedSince: string | undefined,
  assessment: Assessment | undefined,
): string | undefined =>
  servedSince !== undefined && assessment !== undefined && servedSince > assessment.assessedAt
    ? servedSince
    : undefined;

/** Describes what an outdated assessment can still tell operators. */
const describeLastCheck = ({ assessedAt, evidence }: Assessment): string => {
  const { state, where } = evaluateAvailability(getSignalsFromEvidence(evidence));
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
const maxProbeAgeMs = 1.5 * minuteMs;

/**
 * Returns the signals from an old assessment in which clients could not write, if every check since has failed in the
 * same way. `Probe` cannot detect the primary Region recovering behind a network partition. `Reconcile` records that as
 * a drop in severity.
 */
const getSignalsIfStillFailing = (
  { assessedAt, evidence }: Assessment,
  { probe, outage, now }: LaterChecks & { now: Date },
) => {
  if (probe?.role !== 'SECONDARY' || now.getTime() - probe.lookedAt > maxProbeAgeMs) return undefined;
  const { badSince = now.getTime() } = probe;
  const hasNoNewData = badSince <= Date.parse(assessedAt);
  // The primary may have recovered since that check.
  const withCheckTime = (detail: string): string => `${detail} (last check at ${formatTime(probe.lookedAt)})`;
  const detail = withCheckTime(
    `no data has arrived for ${formatDuration(now.getTime() - (getLastProgressTime(probe) || badSince))}`,
  );
  const signals = getSignalsFromEvidence(
    hasNoNewData ? { ...evidence, dataArriving: { ...evidence.dataArriving, detail } } : evidence,
  );
  const isRejected =
    probe.failedWrite?.to === signals.primary && probe.failedWrite.refusal === signals.write?.errorCode;
  const isStillAsSevere = outage !== undefined && outage.worst?.easedSince === undefined;
  if (!(hasNoNewData || isRejected) || !isStillAsSevere || evaluateAvailability(signals).state !== 'unserved')
    return undefined;
  const { write } = signals;
  return write?.errorCode === undefined
    ? signals
    : { ...signals, write: { ...write, detail: withCheckTime(write.detail) } };
};

interface CloseContext extends LaterChecks, Pick<Outcome, 'heldBy'> {
  readonly recoveredAt: string | undefined;
  readonly now: Date;
}

/**
 * Returns the signals for a run that will not assess again: the state recorded since its last assessment, or that
 * assessment while it is still valid.
 */
export const getSignalsAtClose = (assessment: Assessment | undefined, context: CloseContext): AvailabilitySignals => {
  const { recoveredAt, now, heldBy } = context;
  const noSignals = { localRegion: 'this Region', primary: 'the primary' };
  // The journal records the end of an outage as soon as clients that read the parameter can write.
  if (recoveredAt !== undefined)
    return {
      ...noSignals,
      isDnsUnknown: true,
      write: { outcome: 'passed', detail: `the outage ended at ${formatTime(recoveredAt)}` },
    };
  if (assessment === undefined) return { ...noSignals, testWriteReason: 'this run did not perform a check' };
  // The run that took the lock may have published a different primary since the assessment.
  const outdatedSignals = { ...noSignals, testWriteReason: describeLastCheck(assessment) };
  if (heldBy === 'ClaimLost') return outdatedSignals;
  if (isAssessmentOutdated(assessment, now)) return getSignalsIfStillFailing(assessment, context) ?? outdatedSignals;
  const { here, roles } = assessment.evidence;
  const signals = getSignalsFromEvidence(assessment.evidence);
  // Data that arrived before a failed write says nothing about the time after it.
  if (signals.write?.outcome === 'cutOff' && signals.data?.verdict === 'arriving')
    return { ...signals, data: { ...signals.data, verdict: 'unknown' } };
  // If this Region has no parameter, clients that only read this Region cannot find a primary.
  return roles.expected === undefined ? { ...signals, misdirectedRegions: [here] } : signals;
};
