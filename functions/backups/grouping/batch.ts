import type { CompletedCacheMove } from '../situation/after-cutover.ts';
import type { Situation } from '../situation/situation.ts';

/** With several caches, a pass collects the pages that may share an incident and sends them when it ends. */
export interface PageBatch {
  /** The caches in other Regions: their Region is not responding, or connections to them time out. */
  readonly outages: DeferredOutage[];
  /** The caches in this Region to which connections time out. */
  readonly timeouts: DeferredOutage[];
  readonly moves: DeferredMove[];
}

/**
 * Sends a cache's individual page and records it in the journal. The page remains due in every pass until it has been
 * sent.
 */
export type SendPage = (options: { readonly isQuiet: boolean }) => Promise<unknown>;

/** A cache whose outage may have the same cause as others. */
export interface DeferredOutage {
  readonly name: string;
  readonly downSince: string;
  readonly isTimeout: boolean;
  readonly read: () => Promise<Situation>;
  /** Set if its page is due. */
  readonly send: SendPage | undefined;
}

/** A cache whose clients left this Region while it was unreachable. */
export interface DeferredMove extends CompletedCacheMove {
  readonly send: SendPage;
}
