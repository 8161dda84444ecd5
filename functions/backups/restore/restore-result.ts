import type { BackedUpCache } from '../../contract/backups.ts';
import type { PageRequest } from '../../contract/message.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import type { CaughtError } from '../../contract/run-state.ts';
import { isBlocking } from '../../problems/problem.ts';
import { isSiblingInUse } from '../clusters.ts';
import { findReasonToSkipCutover } from './client-location.ts';
import { reportsClientWrites } from './notes.ts';

/** What the result of a restore or its dry run means. */

/** A report, plus the facts that it contains only as text. */
export interface RestoreResult extends RestoreReport {
  readonly error: CaughtError | undefined;
  /**
   * Set if the run restored a copy of this datastore's cluster. Clients follow the datastore, and no request can change
   * that.
   */
  readonly sourceDatastore: string | undefined;
  /** Undefined if the cache is no longer in the configuration. */
  readonly configured?: BackedUpCache | undefined;
  /** The run ended without moving clients, and there was no evidence that they could write. */
  readonly isDown: boolean;
  /** The run ended without moving clients, whose cluster receives their writes although its health checks time out. */
  readonly hasClientWrites?: boolean;
  /** The error code that the clients' cluster returned at that time, if it still has its data. */
  readonly errorCode: string | undefined;
  /** The other restores that could end the outage, as of the start of the run. */
  readonly alternatives: readonly PageRequest[];
}

/** Whether a restore's only blockers are findings, which do not stop a real run. */
export const isBlockedOnlyByFindings = ({
  obstacles,
  findings = [],
}: Pick<RestoreReport, 'obstacles' | 'findings'>): boolean =>
  obstacles.length > 0 && obstacles.length === findings.filter(isBlocking).length;

/** Whether a restore would move the clients if nothing changes in the meantime. */
export const wouldCutOver = (result: RestoreReport & Pick<RestoreResult, 'sourceDatastore'>): boolean => {
  const { inUse, servedBy, sourceDatastore, asked } = result;
  return inUse
    ? !findReasonToSkipCutover({ ...result, ...asked, hadClientWrites: reportsClientWrites(result) }, inUse)
    : servedBy === undefined && sourceDatastore === undefined;
};

/** Whether the run works on the other cluster in the clients' Region. */
export const isInClientsRegion = ({ region, replicationGroupId: id, inUse, asked }: RestoreReport): boolean =>
  !asked?.test && isSiblingInUse({ region, id }, inUse);

/** Whether the run only created its cluster, as requested, and there is no sign that clients need it. */
export const isAwaitingRequestedCutover = ({ outcome, obstacles, asked, isDown }: RestoreResult): boolean =>
  outcome === 'held' && obstacles.length === 0 && asked?.keepClients === true && !isDown;

/** A request does not say whether it is a step of a planned move, but such a step always specifies its backup. */
export const mayBePlannedMove = (result: RestoreResult): boolean =>
  isAwaitingRequestedCutover(result) && result.asked?.backup !== undefined;

/** Whether a dry run shows a restore that would only duplicate a running restore of the same cluster. */
export const wouldDuplicateRestore = ({
  outcome,
  isBesideRun,
  asked,
}: Pick<RestoreResult, 'outcome' | 'isBesideRun' | 'asked'>): boolean =>
  outcome === 'planned' && isBesideRun === true && !asked?.existing;
