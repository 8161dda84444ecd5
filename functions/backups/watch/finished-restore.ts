import type { Outage } from '../../contract/journal.ts';
import type { ClusterRecord } from '../../contract/lineage.ts';
import { getTimestampAgeMs, minuteMs } from '../../shared/time.ts';
import { isAwaitingCutover } from './cluster-record.ts';

interface RestoreEvidence {
  /** The records of this Region's clusters. */
  readonly records: readonly ClusterRecord[];
  /** The cutover time in each parameter, read after the list of running restores. */
  readonly cutovers: readonly string[];
  /** When clients were moved to the cluster that the pass checked. */
  readonly movedAt: string | undefined;
  readonly now: number;
}

/** A later pass has adopted an older cutover, unless its parameter is wrong. */
const maxCutoverAgeMs = 2 * minuteMs;

/**
 * Whether a restore has created a cluster that awaits its cutover, or has moved the clients during this pass. A cluster
 * from before the outage does not show that anyone has responded.
 */
export const hasRestoreFinished = ({ since }: Outage, { records, cutovers, movedAt, now }: RestoreEvidence): boolean =>
  records.some((record) => isAwaitingCutover(record) && record.restored.openedAt >= since) ||
  cutovers.some((at) => at !== movedAt && getTimestampAgeMs(at, now) < maxCutoverAgeMs);
