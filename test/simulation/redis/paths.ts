import type { Place } from '../../../sandbox/aws/service.ts';
import type { LinkState, Network, Traffic } from '../../../sandbox/network.ts';

export type { LinkState, Traffic } from '../../../sandbox/network.ts';

/**
 * The network as the model uses it. Each direction is checked separately for each message, so a request may arrive
 * although its answer does not. `cache` is what functions send to caches, `clients` is what applications send.
 */
export interface Paths {
  readonly connects: (from: Place, to: Place, traffic: Traffic) => LinkState;
  /** Calls `listener` after every change, so that held messages can continue. The returned function ends this. */
  readonly onChange: (listener: () => void) => () => void;
}

/**
 * Resolves names other than the caches' own, as private zones answer them in a place. Rejects with the codes of
 * node:dns.
 */
export interface Names {
  readonly cname: (name: string, from: Place) => Promise<readonly string[]>;
  readonly txt: (name: string, from: Place) => Promise<readonly string[]>;
}

/** The paths of a world's network. */
export const pathsOf = (network: Network): Paths => ({
  connects: (from, to, traffic) => network.way(from, to, traffic),
  onChange: (listener) => network.onChange(listener),
});

/** All places reach each other without delay. */
export const openPaths: Paths = { connects: () => 'open', onChange: () => () => {} };

/** Only the caches' own names exist. */
export const noNames: Names = {
  cname: (name) => Promise.reject(noSuchName('queryCname', name)),
  txt: (name) => Promise.reject(noSuchName('queryTxt', name)),
};

const noSuchName = (syscall: string, hostname: string): Error =>
  Object.assign(new Error(`${syscall} ENOTFOUND ${hostname}`), { code: 'ENOTFOUND', syscall, hostname });
