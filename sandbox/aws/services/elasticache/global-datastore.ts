import type { ClusterRef, Core, Group, GroupStatus, Member } from './model.ts';
import { Views } from './views.ts';

/**
 * A promotion that was accepted and has not ended. `live` becomes false when another promotion wins or the target
 * leaves.
 */
export interface Promotion {
  readonly target: ClusterRef;
  live: boolean;
  writable: boolean;
  visible: boolean;
  /** The Region of an old primary that was demoted before the target was promoted. */
  steppedDown?: string;
}

export interface Change {
  /** The Region that makes the change, and so is the first to know of it. */
  readonly region: string;
  readonly effect: string;
  readonly set: Partial<Pick<Group, 'status' | 'members'>>;
  readonly detail?: Readonly<Record<string, unknown>>;
}

/** One Global Datastore: its true state, what each Region believes about it, and which member takes writes. */
export class GlobalDatastore {
  readonly core: Core;
  readonly views: Views;
  group: Group;
  /** The member that takes writes. During a promotion, the roles may still or already name another member. */
  writer: ClusterRef;
  promotion: Promotion | undefined;
  /** While the group settles after a promotion: the version of the group that first showed the new roles. */
  settlingFrom: number | undefined;
  /** The Regions whose member is leaving: its separation was accepted and has not ended. */
  readonly leaving = new Set<string>();
  #queue: Promise<void> = Promise.resolve();

  constructor(core: Core, group: Group, writer: ClusterRef) {
    this.core = core;
    this.group = group;
    this.writer = writer;
    this.views = new Views(core, group);
  }

  /**
   * The only place where a Global Datastore changes: the true state, the history and the acting Region's view, in one
   * step.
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

  /** A Region has at most one member. Members in two Regions may have the same id. */
  member(region: string): Member | undefined {
    return this.group.members.find((member) => member.region === region);
  }

  get primary(): Member | undefined {
    return this.group.members.find(({ role }) => role === 'PRIMARY');
  }

  /** The group's status with these members: `modifying` while a promotion or a separation is under way. */
  statusWith(members: readonly Member[]): GroupStatus {
    const promoting = this.promotion !== undefined && !this.promotion.visible;
    if (promoting || this.settlingFrom !== undefined || this.leaving.size > 0) return 'modifying';
    return members.length > 1 ? 'available' : 'primary-only';
  }

  /** Ends the status `modifying` if no change is under way any more. */
  rest(region: string, effect: string): void {
    const status = this.statusWith(this.group.members);
    if (this.group.status === 'modifying' && status !== 'modifying') this.change({ region, effect, set: { status } });
  }

  /** Runs work on the data plane, one piece after the other. A failure is recorded and changes nothing else. */
  drive(cluster: ClusterRef, work: () => Promise<void>, done: () => void): void {
    this.#queue = this.#queue.then(work).then(done, (error: unknown) => {
      this.note(cluster.region, 'data-plane-failed', {
        group: this.group.id,
        cluster: cluster.id,
        reason: String(error),
      });
    });
  }
}
