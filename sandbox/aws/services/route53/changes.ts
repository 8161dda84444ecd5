import type { ChangeInfo } from '@aws-sdk/client-route-53';
import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import {
  findZoneConflicts,
  formatRecordSet,
  getRecordSetKey,
  invalidBatchError,
  isInZone,
  isSameSet,
  noSuchChangeError,
  type RecordSet,
  validateRecordName,
} from './record-set.ts';
import { listRecordValueProblems, type WellFormedChange } from './request.ts';
import type { Zone } from './zone.ts';

/** A zone's record sets by their key. */
export type RecordSets = ReadonlyMap<string, RecordSet>;

/**
 * Returns a zone's record sets after a batch. If the batch is invalid, throws an error that lists the problems. Does
 * not modify `sets`, so a rejected batch leaves the zone unchanged.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/API_ChangeResourceRecordSets.html
 */
export const applyBatch = (zone: string, sets: RecordSets, changes: readonly WellFormedChange[]): RecordSets => {
  const problems = [...changes.flatMap(({ set }) => listNameProblems(zone, set)), ...listConflictingChanges(changes)];
  if (problems.length > 0) throw invalidBatchError(deduplicate(problems));

  const updatedSets = new Map(sets);
  for (const change of changes) problems.push(...applyChange(updatedSets, change));
  if (problems.length > 0) throw invalidBatchError(deduplicate(problems));

  const conflicts = findZoneConflicts(zone, updatedSets, changes);
  if (conflicts.length > 0) throw invalidBatchError(deduplicate(conflicts));
  return updatedSets;
};

const applyChange = (sets: Map<string, RecordSet>, { action, set }: WellFormedChange): string[] => {
  const key = getRecordSetKey(set);
  const current = sets.get(key);
  if (action === 'DELETE') {
    if (!current) return [`Tried to delete resource record set ${formatRecordSet(set)} but it was not found`];
    if (!isSameSet(current, set))
      return [
        `Tried to delete resource record set ${formatRecordSet(set)} but the values provided do not match the current values`,
      ];
    sets.delete(key);
    return [];
  }
  if (action === 'CREATE' && current)
    return [`Tried to create resource record set ${formatRecordSet(set)} but it already exists`];
  sets.set(key, set);
  return listRecordValueProblems(set);
};

const listNameProblems = (zone: string, { Name }: RecordSet): string[] => {
  const nameError = validateRecordName(Name);
  if (nameError) return [nameError];
  return isInZone(Name, zone) ? [] : [`RRSet with DNS name ${Name} is not permitted in zone ${zone}`];
};

/** A batch may change a record set once, or delete it and then create it again. */
const listConflictingChanges = (changes: readonly WellFormedChange[]): string[] => {
  const bySet = Map.groupBy(changes, ({ set }) => getRecordSetKey(set));
  return [...bySet.values()].flatMap((setChanges) => {
    const actions = setChanges.map(({ action }) => action).join();
    const { set } = setChanges[0] ?? {};
    if (!set || setChanges.length === 1 || actions === 'DELETE,CREATE') return [];
    return [`The request contains an invalid set of changes for a resource record set '${set.Type} ${set.Name}'`];
  });
};

const deduplicate = (messages: readonly string[]): string[] => [...new Set(messages)];

/**
 * The delays of the real service, which tests set to 0. They are read for each batch, so a scenario can change them
 * while it runs.
 */
export interface Route53Delays {
  /** How long a zone rejects further batches after accepting one, in milliseconds. */
  readonly apply: number;
  /**
   * Time from the response until INSYNC, in milliseconds. With `Infinity`, a change stays PENDING. In AWS: "generally
   * within 60 seconds".
   */
  readonly insync: number;
  /** Time from a change at a health check's endpoint until DNS responses reflect it, in milliseconds. */
  readonly healthCheck?: number;
}

/** The changes that ChangeResourceRecordSets accepted, and the status of each. */
export class ChangeTracker {
  readonly #clock: Clock;
  readonly #history: History;
  readonly #delays: Route53Delays;
  readonly #changes = new Map<string, ChangeInfo>();

  constructor({ clock, history, delays }: { clock: Clock; history: History; delays: Route53Delays }) {
    this.#clock = clock;
    this.#history = history;
    this.#delays = delays;
  }

  /** Registers an accepted batch as PENDING. `publish` is called when the batch reaches the DNS servers. */
  begin(zone: Zone, publish: () => void, comment: string | undefined): ChangeInfo {
    const id = `C${String(this.#changes.size + 1).padStart(13, '0')}`;
    const change: ChangeInfo = {
      Id: `/change/${id}`,
      Status: 'PENDING',
      SubmittedAt: new Date(this.#clock.now()),
      ...(comment === undefined ? {} : { Comment: comment }),
    };
    this.#changes.set(id, change);
    zone.busy = true;
    this.#after(this.#delays.apply, () => {
      zone.busy = false;
    });
    this.#after(this.#delays.insync, () => {
      publish();
      this.#changes.set(id, { ...change, Status: 'INSYNC' });
      this.#history.append({ kind: 'effect', name: 'route53:InSync', detail: { zone: zone.id, change: id } });
    });
    return change;
  }

  get(id: string): ChangeInfo {
    const change = this.#changes.get(id.replace(/^\/?change\//, ''));
    if (!change) throw noSuchChangeError(id);
    return change;
  }

  #after(ms: number, callback: () => void): void {
    if (ms <= 0) callback();
    else if (Number.isFinite(ms)) this.#clock.after(ms, callback);
  }
}
