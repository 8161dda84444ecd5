import type { Group, ModelContext } from './model.ts';

/**
 * Each member Region's view of one Global Datastore. A change is visible immediately in the Region that made it, and
 * propagates between Regions that can reach each other. An unreachable or partitioned Region keeps its last state until
 * it is reachable again.
 */
export class Views {
  readonly #core: Pick<ModelContext, 'clock' | 'network' | 'delays'>;
  readonly #states = new Map<string, Group>();
  readonly #propagating = new Set<string>();
  #closed = false;

  constructor(core: Pick<ModelContext, 'clock' | 'network' | 'delays'>, group: Group) {
    this.#core = core;
    for (const { region } of group.members) this.#states.set(region, group);
    const stop = core.network.onChange(() => {
      if (this.#closed) stop();
      else this.#propagate();
    });
  }

  /**
   * Returns this Region's view. Undefined if the group is deleted or has no member in this Region, according to that
   * view.
   */
  of(region: string): Group | undefined {
    const group = this.#states.get(region);
    if (group?.status === 'deleted') return undefined;
    return group?.members.some((member) => member.region === region) ? group : undefined;
  }

  tell(region: string, group: Group): void {
    for (const member of group.members) if (!this.#states.has(member.region)) this.#states.set(member.region, group);
    this.#states.set(region, group);
    this.#propagate();
  }

  /** Stops listening to the network. */
  close(): void {
    this.#closed = true;
  }

  #propagate(): void {
    for (const region of this.#states.keys())
      if (!this.#propagating.has(region) && this.#findNewerState(region)) this.#schedule(region);
  }

  #schedule(region: string): void {
    const { clock, delays } = this.#core;
    if (delays.viewConvergence === 0) this.#adopt(region);
    else {
      this.#propagating.add(region);
      clock.after(delays.viewConvergence, () => this.#adopt(region));
    }
  }

  #adopt(region: string): void {
    this.#propagating.delete(region);
    const latest = this.#findNewerState(region);
    if (!latest) return;
    this.#states.set(region, latest);
    this.#propagate();
  }

  /** Returns the latest state among the Regions that can reach this Region, if it is newer than the local state. */
  #findNewerState(region: string): Group | undefined {
    let latest = this.#states.get(region);
    for (const [other, group] of this.#states)
      if (this.#core.network.reaches(other, region) && group.version > (latest?.version ?? 0)) latest = group;
    return latest === this.#states.get(region) ? undefined : latest;
  }
}
