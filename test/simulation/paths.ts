import type { Place } from '../../sandbox/aws/service.ts';
import type { Clock } from '../../sandbox/clock.ts';
import type { LinkFault, Network } from '../../sandbox/network.ts';
import type { LinkQuality, Path } from '../stage/stage.ts';
import { breakNetwork, type Places, shapeNamed } from './partitions/shapes.ts';
import type { LinkState, Paths, Traffic } from './redis/paths.ts';

const kinds = ['api', 'cache', 'replication', 'clients'] as const satisfies readonly Path[];

interface Broken {
  readonly ends: readonly [Place, Place];
  readonly path: Path | undefined;
  readonly lift: () => void;
}

/** The network faults that a scenario injects, by link and kind of traffic, and how each is ended. */
export class WorldPaths implements Paths {
  readonly #network: Network;
  readonly #isolated: readonly Place[];
  readonly #broken = new Set<Broken>();

  /** `isolated`: Regions whose functions never reach a cache in another Region. No healing changes that. */
  constructor(network: Network, isolated: readonly Place[] = []) {
    this.#network = network;
    this.#isolated = isolated;
  }

  readonly connects = (from: Place, to: Place, traffic: Traffic): LinkState =>
    traffic === 'cache' && from !== to && this.#isolated.includes(from) ? 'cut' : this.#network.way(from, to, traffic);

  readonly onChange = (listener: () => void): (() => void) => this.#network.onChange(listener);

  reaches(from: Place, to: Place, traffic: Traffic): boolean {
    return this.connects(from, to, traffic) !== 'cut';
  }

  cut(a: Place, b: Place, path?: Path): void {
    if (path === undefined) {
      this.#network.cut(a, b);
      this.#broken.add({ ends: [a, b], path, lift: () => this.#network.mend(a, b) });
    } else this.#impair([a, b], path, bothWays(a, b, { traffic: [path], state: 'cut' }));
  }

  /** Loses what `from` sends to `to`, and nothing in the other direction. */
  cutOneWay(from: Place, to: Place, path?: Path): void {
    this.#impair([from, to], path, [{ from, to, ...(path && { traffic: [path] }), state: 'cut' }]);
  }

  quality(a: Place, b: Place, { loss = 0, delayMs = 0 }: LinkQuality, path?: Path): void {
    this.mend(a, b, path);
    if (loss === 0 && delayMs === 0) return;
    const state = { latencyMs: delayMs, lossRate: loss };
    this.#impair([a, b], path, bothWays(a, b, { traffic: path ? [path] : kinds, state }));
  }

  /** Mends a link for one kind of traffic, or for all of it. */
  mend(a: Place, b: Place, path?: Path): void {
    for (const broken of [...this.#broken])
      if (broken.ends.includes(a) && broken.ends.includes(b) && (path === undefined || path === broken.path))
        this.#lift(broken);
  }

  /** Partitions the network in a named shape, until the returned function or `healAll` is called. */
  breakInShape(name: string, { clock, places }: { clock: Clock; places: Places }): () => void {
    const lift = breakNetwork(shapeNamed(name), { network: this.#network, clock, places });
    const broken = { ends: ['', ''] as const, path: undefined, lift };
    this.#broken.add(broken);
    return () => this.#lift(broken);
  }

  healAll(): void {
    for (const region of this.#network.regions) if (this.#network.isUnreachable(region)) this.#network.heal(region);
    for (const broken of [...this.#broken]) this.#lift(broken);
    this.#network.setRoute53('shares-fate');
  }

  #impair(ends: Broken['ends'], path: Path | undefined, faults: readonly LinkFault[]): void {
    this.#broken.add({ ends, path, lift: this.#network.impair(faults) });
  }

  #lift(broken: Broken): void {
    if (this.#broken.delete(broken)) broken.lift();
  }
}

const bothWays = (a: Place, b: Place, harm: Pick<LinkFault, 'traffic' | 'state'>): readonly LinkFault[] => [
  { from: a, to: b, ...harm },
  { from: b, to: a, ...harm },
];
