import type { Publication, Report, TimelineEvent } from './contract.ts';

/** What a drill saw from outside AWS: its clients, its servers, and its own actions. Times are in Unix milliseconds. */
export interface Observed {
  /** The start of the drill: the loss of a Region, or a request. */
  readonly origin: { readonly at: number; readonly what: string };
  readonly happenings: readonly TimelineEvent[];
  readonly clients: readonly ObservedClient[];
  /** The age of the primary's newest heartbeat in the Region that takes over, at each check. */
  readonly heartbeats: readonly { readonly at: number; readonly ageMs: number }[];
  readonly record?: Publication | undefined;
  readonly checks: Report['checks'];
  readonly simulated: readonly string[];
}

export interface ObservedClient {
  readonly name: string;
  /**
   * Whether the client has the settings that docs/clients.md recommends. A client without them shows what they prevent.
   */
  readonly isSetUp: boolean;
  readonly acknowledged: number;
  readonly lost: number;
  readonly writes: readonly { readonly at: number; readonly region: string }[];
  /** From the last write that one Region acknowledged to the first write that the next Region acknowledged. */
  readonly waits: readonly { readonly from: number; readonly to?: number | undefined }[];
}
