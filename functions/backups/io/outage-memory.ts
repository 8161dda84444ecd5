import type { Outage } from '../../contract/journal.ts';
import type { Journal, Ports } from '../../ports.ts';
import { getTimestampAgeMs, minuteMs } from '../../shared/time.ts';
import type { UnsavedCheck } from '../watch/pending-losses.ts';

/**
 * Keeps each cache's outage record in the function's memory while the journal is failing, so that the outage is paged
 * by the usual rules. The record is written back when the journal recovers, unless someone else has changed it.
 */
export interface OutageMemory {
  /** A journal whose `readIncident` and `updateOutage` never reject. */
  readonly journal: Journal;
  /** The journal's error, while the cache's record exists only in memory. */
  readonly getFailure: (name: string) => unknown;
  /** The caches that may have an incident that their record does not list. Whoever resolves it removes the name. */
  readonly unrecorded: Set<string>;
  /** Keeps a cluster's latest check, so that a key loss is found once, and only once, while the journal is failing. */
  readonly rememberCheck: (clusterId: string, check: UnsavedCheck) => void;
  /** `isRecent` means that no other execution environment has checked the cluster since. */
  readonly recallCheck: (clusterId: string) => (UnsavedCheck & { readonly isRecent: boolean }) | undefined;
}

interface Entry {
  /** The record in the journal, as last seen. */
  readonly stored: Outage | undefined;
  readonly current: Outage | undefined;
  readonly failure?: unknown;
  readonly usedAt: string;
}

/** After a longer pause, another execution environment has been running the passes. */
const maxIdleMs = 2.5 * minuteMs;

export const createOutageMemory = ({ clock, journal }: Pick<Ports, 'clock' | 'journal'>): OutageMemory => {
  const [entries, unrecorded] = [new Map<string, Entry>(), new Set<string>()];
  const checks = new Map<string, UnsavedCheck & Pick<Entry, 'usedAt'>>();
  const isRecent = ({ usedAt }: Pick<Entry, 'usedAt'>): boolean =>
    getTimestampAgeMs(usedAt, clock.now().getTime()) < maxIdleMs;
  const remember = (name: string, entry: Omit<Entry, 'usedAt'>): void => {
    entries.set(name, { ...entry, usedAt: clock.now().toISOString() });
  };
  const recall = (name: string): Entry | undefined => {
    const entry = entries.get(name);
    return entry && isRecent(entry) ? entry : undefined;
  };

  const readIncident: Journal['readIncident'] = async (name) => {
    const entry = recall(name);
    const { stored, current } = { ...entry };
    try {
      const isSaved = stored === current || (await journal.updateOutage(name, { from: stored, to: current }));
      if (!isSaved || (!entry && entries.get(name)?.failure)) unrecorded.add(name);
      const incident = await journal.readIncident(name);
      remember(name, { stored: incident.outage, current: incident.outage });
      return incident;
    } catch (failure) {
      if (!entry) unrecorded.add(name);
      remember(name, { stored, current, failure });
      return { datastore: name, outage: current };
    }
  };

  const updateOutage: Journal['updateOutage'] = async (name, { from, to }) => {
    const entry = recall(name);
    try {
      if (entry?.failure) remember(name, { ...entry, current: to });
      else if (await journal.updateOutage(name, { from, to })) remember(name, { stored: to, current: to });
      else return false;
    } catch (failure) {
      remember(name, { stored: from, current: to, failure });
    }
    return true;
  };

  return {
    journal: { ...journal, readIncident, updateOutage },
    getFailure: (name) => recall(name)?.failure,
    unrecorded,
    rememberCheck: (id, check) => void checks.set(id, { ...check, usedAt: clock.now().toISOString() }),
    recallCheck: (id) => {
      const check = checks.get(id);
      return check && { ...check, isRecent: isRecent(check) };
    },
  };
};
