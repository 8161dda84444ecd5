import type { ClusterRef, Group, GroupStatus, Member, ModelContext } from './model.ts';
import { Views } from './views.ts';

/**
 * An accepted promotion that is still in progress. `live` becomes false if another promotion wins or the target is
 * disassociated.
 */
export interface Promotion {
  readonly target: ClusterRef;
  live: boolean;
  writable: boolean;
  visible: boolean;
  /** The Region of an old primary that was demoted before the target was promoted. */
  demotedRegion?: string;
}

export interface Change {
  /** The Region that makes the change and is therefore the first to report it. */
  readonly region: string;
  readonly effect: string;
  readonly set: Partial<Pick<Group, 'status' | 'members'>>;
  readonly detail?: Readonly<Record<string, unknown>>;
}

/** A Global Datastore: its actual state, each Region's view of it, and the member that accepts writes. */
export class GlobalDatastore {
  readonly core: ModelContext;
  readonly views: Views;
  group: Group;
  /** The member that accepts writes. During a promotion, the reported roles can lag behind this or run ahead of it. */
  writer: ClusterRef;
  promotion: Promotion | undefined;
  /** Set while the group settles after a promotion: the first group version that reported the new roles. */
  settlingFrom: number | undefined;
  /** The Regions whose member is being disassociated. */
  readonly leaving = new Set<string>();
  #queue: Promise<void> = Promise.resolve();

  constructor(core: ModelContext, group: Group, writer: ClusterRef) {
    this.core = core;
    this.group = group;
    this.writer = writer;
    this.views = new Views(core, group);
  }

  /**
   * Every change to a Global Datastore goes through this method. It updates the actual state, the history and the
   * acting Region's view in one step.
   */
  change({ region, effect, set, detail }: Change): void {
    this.group = { ...this.group, ...set, version: this.group.version + 1 };
    const { id: group, status } = this.group;
    this.note(region, effect, { group, status, ...detail });
    this.views.tell(region, this.group);
  }

  note(region: string, effect: string, detail: Readonly<Record<string, unknown>>): void {
    this.core.history.append({ kind: 'effect', region, name: `elasticache:${effect}`, detail });
  }

  /** A Region has at most one member. Members in different Regions can have the same id. */
  member(region: string): Member | undefined {
    return this.group.members.find((member) => member.region === region);
  }

  get primary(): Member | undefined {
    return this.group.members.find(({ role }) => role === 'PRIMARY');
  }

  /** Returns the group's status for these members: `modifying` while a promotion or a separation is in progress. */
  computeStatus(members: readonly Member[]): GroupStatus {
    const isPromoting = this.promotion !== undefined && !this.promotion.visible;
    if (isPromoting || this.settlingFrom !== undefined || this.leaving.size > 0) return 'modifying';
    return members.length > 1 ? 'available' : 'primary-only';
  }

  /** Clears the `modifying` status if no change is still in progress. */
  rest(region: string, effect: string): void {
    const status = this.computeStatus(this.group.members);
    if (this.group.status === 'modifying' && status !== 'modifying') this.change({ region, effect, set: { status } });
  }

  /** Runs data plane operations one at a time. A failure is recorded and has no other effect. */
  drive(cluster: ClusterRef, operation: () => Promise<void>, onDone: () => void): void {
    this.#queue = this.#queue.then(operation).then(onDone, (error: unknown) => {
      this.note(cluster.region, 'data-plane-failed', {
        group: this.group.id,
        cluster: cluster.id,
        reason: String(error),
      });
    });
  }
}
