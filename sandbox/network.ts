import type { Place } from './aws/service.ts';
import type { History } from './history.ts';

/** The kinds of traffic between locations. `cache` is from functions to caches, and `clients` is from applications. */
export type Traffic = 'api' | 'cache' | 'replication' | 'clients' | 'dns';

/**
 * The state of one direction of a link: open, silently cut, or slow and lossy (lost packets are retransmitted, as in
 * TCP).
 */
export type LinkState = 'open' | 'cut' | { readonly latencyMs: number; readonly lossRate: number };

/**
 * An impairment of one direction between two locations, for some or all traffic. A location's link to itself can also
 * be impaired.
 */
export interface LinkFault {
  readonly from: Place;
  readonly to: Place;
  /** @default all traffic */
  readonly traffic?: readonly Traffic[];
  readonly state: Exclude<LinkState, 'open'>;
}

/**
 * The network location of Route 53's control plane. AWS runs it in us-east-1, so by default it fails with that Region.
 * Its data plane, the DNS server, is available everywhere.
 * https://docs.aws.amazon.com/whitepapers/latest/aws-fault-isolation-boundaries/global-services.html
 */
export const route53Place = 'route53';
const route53Region = 'us-east-1';

/**
 * Tracks reachability between locations. Whole Regions can be unreachable, links can be cut, and single directions can
 * be impaired for some traffic.
 *
 * `cells` is a table in memory that is shared with the functions' worker threads, so that a cut immediately affects a
 * socket that is about to connect. The table only reflects impairments that cut all traffic. Its rows and columns are
 * the Regions in order, Route 53's control plane, then `outside`.
 */
export class Network {
  readonly regions: readonly string[];
  readonly places: readonly Place[];
  /** `cells[from * places.length + to]` is 1 if packets get through. */
  readonly cells: Uint8Array;
  readonly #blackouts = new Set<string>();
  readonly #cuts = new Set<string>();
  readonly #impairments = new Set<LinkFault>();
  #route53: 'shares-fate' | 'up' | 'down' = 'shares-fate';
  readonly #history: History;
  readonly #listeners = new Set<() => void>();

  constructor(regions: readonly string[], history: History) {
    this.regions = regions;
    this.places = [...regions, route53Place, 'outside'];
    this.cells = new Uint8Array(new SharedArrayBuffer(this.places.length ** 2)).fill(1);
    this.#history = history;
  }

  /** Whether packets get through in this direction, for the specified traffic or else for any traffic. */
  reaches(from: Place, to: Place, traffic?: Traffic): boolean {
    if (traffic !== undefined) return this.way(from, to, traffic) !== 'cut';
    return this.cells[this.#index(from) * this.places.length + this.#index(to)] === 1;
  }

  /** Returns the state of one direction for one kind of traffic. Impairments are cumulative. */
  way(from: Place, to: Place, traffic: Traffic): LinkState {
    if (!this.reaches(from, to)) return 'cut';
    let combinedState: Exclude<LinkState, 'cut'> = 'open';
    for (const fault of this.#impairments) {
      if (fault.from !== from || fault.to !== to || fault.traffic?.includes(traffic) === false) continue;
      if (fault.state === 'cut') return 'cut';
      combinedState = combinedState === 'open' ? fault.state : combineImpairments(combinedState, fault.state);
    }
    return combinedState;
  }

  isUnreachable(region: string): boolean {
    return this.#blackouts.has(region);
  }

  /** Takes a whole Region down: all inbound, outbound and internal traffic is blocked. */
  blackout(region: string): void {
    this.#index(region);
    this.#blackouts.add(region);
    this.#apply('blackout', { region });
  }

  /** Ends a Region's blackout and removes all cuts and impairments on its links. */
  heal(region: string): void {
    this.#index(region);
    this.#blackouts.delete(region);
    for (const cut of this.#cuts) if (cut.split('|').includes(region)) this.#cuts.delete(cut);
    for (const fault of this.#impairments)
      if (fault.from === region || fault.to === region) this.#impairments.delete(fault);
    this.#apply('heal', { region });
  }

  /** Cuts the link between two locations in both directions. */
  cut(a: Place, b: Place): void {
    this.#index(a);
    this.#index(b);
    this.#cuts.add(toLinkKey(a, b));
    this.#apply('cut', { a, b });
  }

  mend(a: Place, b: Place): void {
    this.#index(a);
    this.#index(b);
    this.#cuts.delete(toLinkKey(a, b));
    this.#apply('mend', { a, b });
  }

  /** Applies several one-way impairments atomically. The returned function removes those that still exist. */
  impair(faults: readonly LinkFault[]): () => void {
    for (const { from, to } of faults) [from, to].map((place) => this.#index(place));
    const copies = faults.map((fault) => ({ ...fault }));
    for (const fault of copies) this.#impairments.add(fault);
    this.#update(() => {
      for (const fault of copies) this.#record(...toImpairmentEntry(fault));
    });
    return () => {
      const removedFaults = copies.filter((fault) => this.#impairments.delete(fault));
      if (removedFaults.length === 0) return;
      this.#update(() => {
        for (const fault of removedFaults) this.#record(...toRepairEntry(fault));
      });
    };
  }

  /** Sets whether Route 53's control plane fails with us-east-1 (the default), or is up or down independently. */
  setRoute53(state: 'shares-fate' | 'up' | 'down'): void {
    this.#route53 = state;
    this.#apply(`route53 ${state}`, {});
  }

  /** Calls back after every change until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #apply(name: string, detail: Record<string, unknown>): void {
    this.#update(() => this.#record(name, detail));
  }

  #record(name: string, detail: Record<string, unknown>): void {
    this.#history.append({ kind: 'fault', name, detail });
  }

  /** Updates the table first, then the history, then the listeners. */
  #update(record: () => void): void {
    const cutDirections = new Set<string>();
    for (const { from, to, traffic, state } of this.#impairments)
      if (state === 'cut' && traffic === undefined) cutDirections.add(`${from}>${to}`);
    for (const from of this.places)
      for (const to of this.places) {
        const areBothUp = !this.#isDown(from) && !this.#isDown(to);
        const isOpen = areBothUp && !this.#cuts.has(toLinkKey(from, to)) && !cutDirections.has(`${from}>${to}`);
        this.cells[this.#index(from) * this.places.length + this.#index(to)] = isOpen ? 1 : 0;
      }
    record();
    for (const listener of this.#listeners) listener();
  }

  #isDown(place: Place): boolean {
    if (place !== route53Place) return this.#blackouts.has(place);
    return this.#route53 === 'shares-fate' ? this.#blackouts.has(route53Region) : this.#route53 === 'down';
  }

  #index(place: Place): number {
    const index = this.places.indexOf(place);
    if (index < 0) throw new RangeError(`unknown location ${place}; expected one of ${this.places.join(', ')}`);
    return index;
  }
}

const toLinkKey = (a: Place, b: Place): string => [a, b].sort().join('|');

const combineImpairments = (
  first: Exclude<LinkState, string>,
  second: Exclude<LinkState, string>,
): Exclude<LinkState, string> => ({
  latencyMs: first.latencyMs + second.latencyMs,
  lossRate: 1 - (1 - first.lossRate) * (1 - second.lossRate),
});

type FaultEntry = [name: string, detail: Record<string, unknown>];

const toImpairmentEntry = ({ from, to, traffic, state }: LinkFault): FaultEntry =>
  state === 'cut' && traffic === undefined
    ? ['cut-one-way', { from, to }]
    : ['impaired', { from, to, traffic: traffic ?? 'all', way: state }];

const toRepairEntry = ({ from, to, traffic, state }: LinkFault): FaultEntry =>
  state === 'cut' && traffic === undefined
    ? ['mend-one-way', { from, to }]
    : ['repaired', { from, to, traffic: traffic ?? 'all', way: state }];
