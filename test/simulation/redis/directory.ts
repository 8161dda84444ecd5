import type { Place } from '../../../sandbox/aws/service.ts';
import type { Cluster } from './cluster.ts';
import type { Node } from './node.ts';
import type { Names } from './paths.ts';
import { nameUnknown } from './refusals.ts';
import type { Surroundings } from './surroundings.ts';
import { silence } from './travel.ts';

const longestChain = 8;

/**
 * Finds the node for a name or address: ElastiCache's own names, and others that lead to them by CNAME. Nothing is
 * cached.
 */
export class Directory {
  readonly #doors: Map<string, () => Node>;
  readonly #names: Names;
  readonly #around: Surroundings;

  constructor(clusters: readonly Cluster[], names: Names, around: Surroundings) {
    this.#doors = new Map(clusters.flatMap((cluster) => [...cluster.doors]));
    this.#names = names;
    this.#around = around;
  }

  add({ doors }: Cluster): void {
    for (const [name, node] of doors) this.#doors.set(name, node);
  }

  remove({ doors }: Cluster): void {
    for (const [name] of doors) this.#doors.delete(name);
  }

  /**
   * The node that a host points to now. Rejects as `getaddrinfo` does. Never settles if the resolver does not respond.
   */
  async find(host: string, from: Place): Promise<Node> {
    let name = canonical(host);
    for (let hop = 0; hop < longestChain; hop += 1) {
      const door = this.#doors.get(name);
      if (this.silent(from, host)) return silence();
      if (door) return door();
      const [next] = await this.#names.cname(name, from).catch(() => Promise.reject(nameUnknown(host)));
      if (next === undefined) break;
      name = canonical(next);
    }
    throw nameUnknown(host);
  }

  /** Whether the resolver of a place does not respond. An IP address needs no resolver. */
  silent(from: Place, host?: string): boolean {
    if (host !== undefined && /^[\d.]+$/.test(host)) return false;
    return this.#around.paths.connects(from, from, 'dns') === 'cut';
  }
}

const canonical = (name: string): string => name.toLowerCase().replace(/\.$/, '');
