import type { Assessment, Outcome } from '../contract/execution.ts';
import type { Outage, ProbeMemory } from '../contract/journal.ts';
import { lastMovedAt } from '../decision/heartbeat.ts';
import { durationOf, minuteMs, timeOf } from '../shared/time.ts';
import { type Signs, whoCanWrite } from './availability.ts';
import { signsOf } from './signs.ts';

/**
 * The greatest age of an assessment that can say whether clients are served. An older one proves nothing, because the
 * primary may be lost by now.
 */
const freshMs = 30_000;
/** The greatest age of an assessment whose outage still counts. */
const recentMs = 2 * minuteMs;

const ageMs = ({ assessedAt }: Assessment, now: Date): number => now.getTime() - Date.parse(assessedAt);

/** Whether only later checks can say who can write. */
export const isOutdated = (assessment: Assessment | undefined, now: Date): boolean =>
  assessment !== undefined && ageMs(assessment, now) >= freshMs;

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

/** What an assessment that is too old still tells people. */
const lastCheck = ({ assessedAt, evidence }: Assessment): string => {
  const { state, where } = whoCanWrite(signsOf(evidence));
  return state === 'unserved'
    ? `${where ? `those in ${where}` : 'they'} could not at the last check of this run, at ${timeOf(assessedAt)}`
    : `this run last checked at ${timeOf(assessedAt)}`;
};

/** What `Probe` and `Reconcile` have stored while a run waited. A part that could not be read is missing. */
export interface LaterChecks {
  readonly probe?: ProbeMemory | undefined;
  readonly outage?: Outage | undefined;
}

/** With the profile `economy`, `Probe` checks once a minute. */
const probeIsLiveMs = 1.5 * minuteMs;

/**
 * The signs of an old assessment in which clients could not write, if every check since has failed in the same way. The
 * checks of `Probe` cannot see the primary's Region come back behind a cut link. `Reconcile` notes that as an easing.
 */
const stillFailing = ({ assessedAt, evidence }: Assessment, { probe, outage, now }: LaterChecks & { now: Date }) => {
  if (probe?.role !== 'SECONDARY' || now.getTime() - probe.lookedAt > probeIsLiveMs) return undefined;
  const { badSince = now.getTime() } = probe;
  const isSilent = badSince <= Date.parse(assessedAt);
  // The primary may have returned since that check.
  const dated = (detail: string): string => `${detail} (last check at ${timeOf(probe.lookedAt)})`;
  const detail = dated(`no data has arrived for ${durationOf(now.getTime() - (lastMovedAt(probe) || badSince))}`);
  const signs = signsOf(isSilent ? { ...evidence, dataArriving: { ...evidence.dataArriving, detail } } : evidence);
  const isRefused = probe.failedWrite?.to === signs.primary && probe.failedWrite.refusal === signs.write?.refusal;
  const isAsGrave = outage !== undefined && outage.worst?.easedSince === undefined;
  if (!(isSilent || isRefused) || !isAsGrave || whoCanWrite(signs).state !== 'unserved') return undefined;
  const { write } = signs;
  return write?.refusal === undefined ? signs : { ...signs, write: { ...write, detail: dated(write.detail) } };
};

interface Close extends LaterChecks, Pick<Outcome, 'heldBy'> {
  readonly servedSince: string | undefined;
  readonly now: Date;
}

/** The signs for a run that makes no more assessments: what was noted since, or its last assessment while that holds. */
export const signsAtClose = (assessment: Assessment | undefined, close: Close): Signs => {
  const { servedSince, now, heldBy } = close;
  const none = { here: 'this Region', primary: 'the primary' };
  // The journal notes the end of an outage as soon as the clients of the parameter can write.
  if (servedSince !== undefined)
    return {
      ...none,
      isDnsUnknown: true,
      write: { outcome: 'passed', detail: `the outage ended at ${timeOf(servedSince)}` },
    };
  if (assessment === undefined) return { ...none, unclear: 'this run made no check' };
  // Whoever took the claim may have published another primary since the assessment.
  const outdated = { ...none, unclear: lastCheck(assessment) };
  if (heldBy === 'ClaimLost') return outdated;
  if (isOutdated(assessment, now)) return stillFailing(assessment, close) ?? outdated;
  const { here, roles } = assessment.evidence;
  const signs = signsOf(assessment.evidence);
  // Data that arrived before a failed write says nothing about the time after it.
  if (signs.write?.outcome === 'cutOff' && signs.data?.verdict === 'arriving')
    return { ...signs, data: { ...signs.data, verdict: 'unknown' } };
  // If this Region has no parameter, clients that read only this Region find no primary.
  return roles.expected === undefined ? { ...signs, misled: [here] } : signs;
};
