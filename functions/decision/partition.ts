import type { Evidence } from '../contract/evidence.ts';
import type { Run } from '../contract/execution.ts';
import { isPlaceholder } from '../contract/placeholders.ts';
import { getSourceVerdict } from './confirmations.ts';

type OutageEvidence = Pick<Evidence, 'dataArriving' | 'confirmations'>;

/** Whether a test write fails in the primary's own Region. */
export const failsInPrimaryRegion = ({ confirmations }: OutageEvidence): boolean =>
  confirmations.some(({ code }) => code === 'FailsThere');

/**
 * Whether replication has stopped without any evidence that the primary itself has failed, from a witness, a client
 * alarm or a test write in its Region.
 */
export const mayBePartition = (evidence: OutageEvidence): boolean =>
  evidence.dataArriving.verdict === 'stopped' &&
  !failsInPrimaryRegion(evidence) &&
  getSourceVerdict(evidence, 'primaryApi') !== 'down' &&
  getSourceVerdict(evidence, 'clientView') !== 'down';

/**
 * Whether the primary's Region is known to be up, and nothing shows that its clients cannot write. A promotion could
 * then make two primaries, so an override or an approval that still contains a placeholder waives no guard. Otherwise
 * clients are waiting, and a placeholder must not delay the failover.
 */
export const mayPrimaryBeServing = (evidence: OutageEvidence): boolean =>
  mayBePartition(evidence) &&
  getSourceVerdict(evidence, 'primaryApi') === 'up' &&
  !evidence.confirmations.some(({ code }) => code === 'WritesRefused');

/** Whether a run's override has no effect, because it was not edited. An input may omit its name and reason. */
export const isOverrideIgnored = (
  { reason, requestedBy }: Pick<Run, 'reason' | 'requestedBy'>,
  evidence: OutageEvidence,
): boolean => [reason, requestedBy].some(isPlaceholder) && mayPrimaryBeServing(evidence);
