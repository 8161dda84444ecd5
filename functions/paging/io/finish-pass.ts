import { type AlertKind, multiCacheKey } from '../../contract/page.ts';
import type { Settings } from '../../contract/settings.ts';
import type { PassReport, Ports } from '../../ports.ts';
import { getTimestampAgeMs, minuteMs } from '../../shared/time.ts';
import { toDedupKey } from '../incidents.ts';
import { logFailure } from './deliver.ts';

/*
 * `Reconcile` and `WatchCaches` page from memory while the journal is failing, and a cold start loses that memory. Each
 * therefore notes the passes after which the record of incidents was complete. A gap in these notes means that an
 * incident may be open without an entry.
 */

interface Monitor extends Pick<Settings, 'config' | 'region'> {
  readonly name: 'Reconcile' | 'WatchCaches';
  readonly caches: readonly string[];
  /** The alert that it opens without the journal. */
  readonly alert: AlertKind;
}

/** Each note is a billed write, so only every third pass writes one. After as long, a pass has also been missed. */
const noteIntervalMs = 2.5 * minuteMs;

/** A late pass delays a note by less. A journal that fails from the start of an outage until its page delays it by more. */
const minGapMs = 4.5 * minuteMs;

/** Returns the last step of each pass, which sends whatever the pager topic has not accepted yet. It never rejects. */
export const createPassFinisher = (
  { clock, journal, log, pager }: Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>,
  { config, region, name, caches, alert }: Monitor,
): ((report: PassReport) => Promise<void>) => {
  const noteKey = `pages of ${name} recorded`;
  const getAgeMs = (at: string): number => getTimestampAgeMs(at, clock.now().getTime());
  const isDue = (at: string | undefined): boolean => at === undefined || getAgeMs(at) >= noteIntervalMs;
  let [ranAt, notedAt]: (string | undefined)[] = [];
  let hasMissedPasses = false;

  const finishPass = async (report: PassReport): Promise<void> => {
    hasMissedPasses ||= isDue(ranAt);
    ranAt = clock.now().toISOString();
    if (!(await pager.retry(report))) return;
    if (hasMissedPasses) {
      notedAt = await journal.readNote(multiCacheKey, noteKey);
      const mayBeOpen = caches.map((datastore) => toDedupKey({ datastore, region }, alert));
      if (notedAt && getAgeMs(notedAt) >= minGapMs && !(await pager.retry({ ...report, mayBeOpen }))) return;
      hasMissedPasses = false;
    }
    if (!isDue(notedAt)) return;
    await journal.note(multiCacheKey, noteKey, ranAt);
    notedAt = ranAt;
  };
  return async (report) => (config.pager ? finishPass(report).catch(logFailure({ log })) : undefined);
};
