import type { Datastore } from '../contract/config.ts';
import type { Page } from '../domain/pages/page.ts';
import type { Settings } from '../middleware/settings.ts';
import type { Ports } from '../ports.ts';
import type { Failing } from './while-failing.ts';

/** The ports that `Reconcile` needs. */
export type ReconcilePorts = Omit<Ports, 'bus' | 'rehearsal' | 'separation'>;

/** The work of one invocation of `Reconcile` on one datastore. */
export interface Pass {
  readonly settings: Settings;
  readonly name: string;
  readonly datastore: Datastore;
  /** Unique per invocation. The owner of the claim is named after it. */
  readonly requestId: string;
  /** This turn was started by one that had waited for a promotion, and does not wait itself. */
  readonly follows?: boolean | undefined;
  /** The failures of the turns before this one, if they failed. */
  readonly failing?: Failing | undefined;
}

/** What `Reconcile` found but could not settle, and what people should know about it. */
export interface Difference extends Pick<Page, 'requests' | 'commands'> {
  readonly reason: string;
  readonly detail: string;
  /** Further lines for the page. */
  readonly facts?: readonly string[];
  /** How long the difference may last before it is paged, because it may pass by itself. */
  readonly pageAfterMs: number;
  /** People know it already, so it is paged only once a day. */
  readonly isReminder?: boolean;
}
