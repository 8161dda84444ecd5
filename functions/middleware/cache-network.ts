import type { Target } from '../contract/touch.ts';

/** One node of a cache. `host` is the address to connect to, and certificates are verified against `servername`. */
export interface Node {
  readonly host: string;
  readonly port: number;
  readonly servername: string;
}

/**
 * A connection to one node. It is unusable after its first failure: nothing is queued, retried or reconnected. An
 * oversized value (larger than anything we write) does not fail the connection, and may be returned as an empty string.
 */
export interface CacheConnection {
  /** Sends one command. Rejects with the server's error reply, or with the cause of the connection failure. */
  readonly call: (command: string, ...args: readonly (string | number)[]) => Promise<unknown>;
  readonly close: () => void;
}

/** The function's single thread. Each connection uses CPU time on it, especially with TLS. */
export interface Thread {
  /** The time that the thread has spent working rather than waiting, in milliseconds. */
  readonly getBusyMs: () => number;
  /** Resolves once the thread has handled all input that has arrived. */
  readonly flush: () => Promise<void>;
}

/**
 * Abstracts all network access for `TouchCache` and `FenceCache`, so that a fake can replace the real servers. Every
 * method times out after 1 s.
 */
export interface CacheNetwork {
  /** Undefined in the simulator, which does not track CPU time. */
  readonly thread?: Thread;
  /** Connects with the TLS settings and credentials in `target`. Resolves once the node accepts commands. */
  readonly open: (node: Node, target: Target) => Promise<CacheConnection>;
  /** Resolves once the host has accepted a TCP connection. */
  readonly checkTcp: (host: string, port: number) => Promise<void>;
  /** Resolves a name. Rejects with an error that has a node:dns `code` (`ENOTFOUND`, `ENODATA`, `ESERVFAIL`, …). */
  readonly cname: (name: string) => Promise<readonly string[]>;
  readonly txt: (name: string) => Promise<readonly string[]>;
}
