import { ReconcileMemory } from '../../contract/journal.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Region } from '../../contract/region.ts';
import type { Journal, Ports } from '../../ports.ts';
import { askReleases } from '../../state/io/ask-releases.ts';
import type { Observation } from '../../state/observation.ts';
import { canonical } from '../../state/published-parameter.ts';
import type { Releases } from '../../state/releases.ts';

const noteKey = 'other releases';
const Note = ReconcileMemory.pick({ datingSeenAt: true });

/** What the cache's other Region last said of its release. A note that cannot be parsed counts as absent. */
export const readReleases = async (journal: Journal, cache: string): Promise<Releases> =>
  Note.safeParse(parseJson(await journal.readNote(cache, noteKey))).data ?? {};

/**
 * Keeps that note up to date. A Region that has only backups has no `Reconcile`, so its `TouchCache` is asked. Never
 * rejects: a failure must hide no outage, and the next pass tries again.
 */
export const noteReleases = async (
  { clock, functions, journal, log }: Pick<Ports, 'clock' | 'functions' | 'journal' | 'log'>,
  { here, name, published }: Pick<Observation, 'here' | 'name' | 'published'>,
): Promise<void> => {
  const isDatingIn = async (region: Region): Promise<boolean> =>
    (await functions.touch(name, { datastore: name, resolve: [] }, region)).datesMoves === true;
  try {
    const known = await readReleases(journal, name);
    const releases = await askReleases(isDatingIn, { here, published, known, now: clock.now().getTime() });
    if (canonical(releases) !== canonical(known)) await journal.keep(name, noteKey, canonical(releases));
  } catch (error) {
    log.warn('the release of the other Region could not be noted', { name, reason: String(error) });
  }
};
