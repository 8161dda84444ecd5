import type { ClusterRecord, KeyLoss, PendingLossPage } from '../../contract/lineage.ts';
import { canonicalJson } from '../../state/published-parameter.ts';

/*
 * A key loss is stored before it is paged, because the cache may fill up again before the page can be sent. Its time
 * is part of its dedup key, so every attempt to page it must use the time of the check that found it.
 */

export type PendingLoss = KeyLoss & { readonly pendingPage: PendingLossPage };

/** Lists the losses that have not been paged yet, oldest first. */
export const listPendingLosses = ({ losses = [] }: ClusterRecord): readonly PendingLoss[] =>
  losses.filter((loss): loss is PendingLoss => loss.pendingPage !== undefined);

export const markLossPaged = (record: ClusterRecord, { at }: KeyLoss): ClusterRecord => ({
  ...record,
  losses: record.losses?.map((loss) => (loss.at === at ? { ...loss, pendingPage: undefined } : loss)),
});

/** A cluster's record in the journal, and with the changes that the journal has not accepted. */
export interface UnsavedCheck {
  readonly from: ClusterRecord;
  readonly to: ClusterRecord;
}

/** Applies an unsaved check to the stored record, unless another check or a cutover has superseded it. */
export const withUnsavedCheck = (stored: ClusterRecord, unsaved: UnsavedCheck | undefined): ClusterRecord =>
  unsaved && canonicalJson(pickContents(unsaved.from)) === canonicalJson(pickContents(stored))
    ? { ...stored, ...pickContents(unsaved.to) }
    : stored;

const pickContents = ({ shards, at, losses }: ClusterRecord): ClusterRecord => ({ shards, at, losses });
