import * as z from 'zod';
import { multiCacheKey } from '../../contract/page.ts';
import { parseJson } from '../../contract/parse-json.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import { TrackedRecovery } from '../../contract/recovery.ts';
import type { Settings } from '../../contract/settings.ts';
import type { Ports } from '../../ports.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { buildRecoveryPage } from '../pages.ts';
import { planRecoveryPages, type RecoveryCheck } from '../plan-pages.ts';

/** A Region's datastores and caches share one note, so that they also share their pages. */
const noteKey = 'recoveries';

/**
 * Stores what a pass has found, and sends the pages that are due. `check` gets the names that are already tracked.
 * Never rejects. After a failure or a write conflict, a later pass sends the page.
 */
export const trackRecoveries = async (
  { clock, journal, log, pager }: Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>,
  settings: Settings,
  check: (tracked: readonly string[]) => Promise<ReadonlyMap<string, RecoveryCheck>>,
): Promise<void> => {
  const configured = new Map(listConfiguredCaches(settings.config));
  const read = async () => {
    const text = await journal.readNote(multiCacheKey, noteKey);
    const entries = z.array(TrackedRecovery).safeParse(parseJson(text)).data ?? [];
    return { text, entries: entries.filter(({ name }) => configured.has(name)) };
  };
  try {
    const { text: from, entries: stored } = await read();
    const checks = await check(stored.map(({ name }) => name));
    const { entries, pages } = planRecoveryPages(stored, { checks, now: clock.now() });
    const to = canonicalJson(entries);
    // Two functions run at the same moment, so only the one whose write succeeds may page.
    if (to === (from ?? '[]') || !(await journal.replaceNote(multiCacheKey, noteKey, { from, to }))) return;
    try {
      for (const page of pages) await pager.page(buildRecoveryPage(settings, page));
    } catch (error) {
      await journal.replaceNote(multiCacheKey, noteKey, { from: to, to: canonicalJson(stored) });
      throw error;
    }
  } catch (error) {
    log.warn('could not track the remaining tasks', { reason: String(error) });
  }
};
