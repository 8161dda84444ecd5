// The injected faults and what the clients observed. Times are in milliseconds since the epoch. Nodes are identified by
// address.

/** A direct client is the control: it shows how the servers and the machine behave without a proxy. */
export type ConnectionMode = 'proxy' | 'direct';

/** Visitors and callers write once per connection. A visitor then stays idle, while a caller reconnects. */
export type Role = 'writer' | 'reader' | 'subscriber' | 'blocker' | 'visitor' | 'caller';

interface ClientIdentity {
  readonly client: string;
  readonly role: Role;
  readonly mode: ConnectionMode;
}

export interface Connection extends ClientIdentity {
  readonly openedAt: number;
  /** Undefined until a node has responded. */
  node?: string;
  /** Set only if the remote side closed the connection. */
  endedAt?: number;
}

/** A response to a command, or a message to a subscriber. */
export interface Call extends ClientIdentity {
  readonly at: number;
  readonly node: string;
  /** The value, if the command was a write. */
  readonly write?: string | undefined;
  readonly error?: string;
}

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** A time span that applies to one node. */
export interface NodeSpan extends Span {
  readonly node: string;
}

/**
 * The effects of a fault on the datastore. At `to`, the primary is responding, and both the key and the DNS name point
 * to it.
 */
export interface Fault extends Span {
  /** The primary was not responding, and no other primary had been announced. */
  readonly silent?: NodeSpan;
  /** Set only if another Region was promoted during that time. */
  readonly promotedAt?: number;
  /**
   * The primary was replaced. `from` is the first signal that a proxy can detect. After `to`, all signals are accurate.
   */
  readonly replaced?: NodeSpan;
  /** Only the DNS name changed, not the key. */
  readonly isAddressChange?: true;
  /** The old primary became a replica while a proxy could still be using it. */
  readonly demoted?: NodeSpan;
  /**
   * A stale DNS response pointed away from this node to a master with the same key. A proxy cannot tell which one is
   * correct.
   */
  readonly misled?: NodeSpan;
}

/** A fault, plus any reloads and connection bursts during it. */
export interface Episode extends Fault {
  readonly title: string;
  /** The primary after the episode. */
  readonly primary: string;
  readonly reloadsAt: readonly number[];
  /** The number of clients that had not received a response by the end of the episode. */
  readonly pendingClients: number;
}

export interface History {
  readonly staleReads: boolean;
  readonly episodes: readonly Episode[];
  readonly connections: readonly Connection[];
  readonly calls: readonly Call[];
  /** The writes that exist on the final primary. */
  readonly stored: ReadonlySet<string>;
}
