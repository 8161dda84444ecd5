import { type AlertKind, multiCacheKey } from '../../contract/page.ts';
import type { Settings } from '../../contract/settings.ts';
import type { PassReport, Ports } from '../../ports.ts';
import { getTimestampAgeMs, minuteMs } from '../../shared/time.ts';
import { toDedupKey } from '../incidents.ts';
import { logFailure } from './deliver.ts';

/*
 * While the journal fails, an incident may be opened without an entry: by a run, or from a monitor's memory, which a cold
 * start loses. `Reconcile` and `WatchCaches` assume that after they have seen the record fail. A new execution
 * environment has not seen that, so each also notes its successful passes, and looks for a gap in them.
 */

interface Monitor extends Pick<Settings, 'config' | 'region'> {
  readonly name: 'Reconcile' | 'WatchCaches';
  readonly caches: readonly string[];
  /** The alert that may be opened without the journal. */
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
  let [hasMissedPasses, mayLackEntries] = [false, false];

  const finishPass = async (report: PassReport): Promise<void> => {
    hasMissedPasses ||= isDue(ranAt);
    ranAt = clock.now().toISOString();
    if (!(await pager.retry(report))) {
      mayLackEntries = true;
      return;
    }
    if (hasMissedPasses) {
      notedAt = await journal.readNote(multiCacheKey, noteKey);
      mayLackEntries ||= notedAt !== undefined && getAgeMs(notedAt) >= minGapMs;
      hasMissedPasses = false;
    }
    const mayBeOpen = caches.map((datastore) => toDedupKey({ datastore, region }, alert));
    if (mayLackEntries && !(await pager.retry({ ...report, mayBeOpen }))) return;
    mayLackEntries = false;
    if (!isDue(notedAt)) return;
    await journal.note(multiCacheKey, noteKey, ranAt);
    notedAt = ranAt;
  };
  return async (report) => (config.pager ? finishPass(report).catch(logFailure({ log })) : undefined);
};
