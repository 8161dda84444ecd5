import { ReconcileMemory } from '../../contract/journal.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Region } from '../../contract/region.ts';
import type { Journal, Ports } from '../../ports.ts';
import { queryReleases } from '../../state/io/query-releases.ts';
import type { Observation } from '../../state/observation.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import type { Releases } from '../../state/releases.ts';

const recordKey = 'other releases';
const ReleasesRecord = ReconcileMemory.pick({ datingSeenAt: true });

/**
 * Reads what the cache's other Region last reported about its release. A record that cannot be parsed is treated as
 * missing.
 */
export const readReleases = async (journal: Journal, cache: string): Promise<Releases> =>
  ReleasesRecord.safeParse(parseJson(await journal.readNote(cache, recordKey))).data ?? {};

/**
 * Updates the record of the other Region's release. A Region that only has backups does not run `Reconcile`, so its
 * `TouchCache` is queried instead. Never rejects, because a failure must not hide an outage and the next pass will
 * retry.
 */
export const recordReleases = async (
  { clock, functions, journal, log }: Pick<Ports, 'clock' | 'functions' | 'journal' | 'log'>,
  { localRegion, name, published }: Pick<Observation, 'localRegion' | 'name' | 'published'>,
): Promise<void> => {
  const regionUsesClockEpochs = async (region: Region): Promise<boolean> =>
    (await functions.touchCache(name, { datastore: name, resolve: [] }, region)).datesMoves === true;
  try {
    const storedReleases = await readReleases(journal, name);
    const releases = await queryReleases(regionUsesClockEpochs, {
      localRegion,
      published,
      known: storedReleases,
      now: clock.now().getTime(),
    });
    if (canonicalJson(releases) !== canonicalJson(storedReleases))
      await journal.keep(name, recordKey, canonicalJson(releases));
  } catch (error) {
    log.warn('could not record the release in the other Region', { name, reason: String(error) });
  }
};
