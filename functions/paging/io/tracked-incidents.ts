import * as z from 'zod';
import type { Page } from '../../contract/page.ts';
import { parseJson } from '../../contract/parse-json.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { Settings } from '../../contract/settings.ts';
import { Recovery, TrackedIncident } from '../../contract/tracked-incidents.ts';
import type { Journal, Pager, Ports } from '../../ports.ts';
import { getPageIncidents, getRunAlertKey } from '../incidents.ts';
import { buildCauseEndedPage, listEndedKeys, markEnded, type Recoveries, withIncident } from '../tracked-incidents.ts';

export interface TrackingPorts extends Pick<Ports, 'clock' | 'log' | 'pager'> {
  /** Undefined if the function has no access to the journal. */
  readonly journal: Journal | undefined;
}

type RegionSettings = Pick<Settings, 'config' | 'region'>;

/** The space keeps this key from colliding with an execution name. */
const noteKey = 'tracked incidents';

/** A page must not depend on the journal. */
const maxJournalWaitMs = 2000;

/**
 * Returns a pager that records the incident of a page with `resolvedBy` before it sends the page. If that fails, the
 * incident says that it must be resolved manually. `trackedAs` names a datastore's backups, if they end the cause.
 */
export const trackIncidents = (
  { clock, journal, log, pager }: TrackingPorts,
  { config, trackedAs }: Pick<Settings, 'config'> & { readonly trackedAs?: string | undefined },
): Pager => {
  const track = async (page: Page, until: Recovery): Promise<boolean> => {
    const datastore = trackedAs ?? page.datastore ?? '';
    // A rejected request may specify any cache.
    if (!journal || !config.pager || !new Map(listConfiguredCaches(config)).has(datastore)) return false;
    const incident = {
      key: page.opensKey ?? getRunAlertKey(page),
      ...(trackedAs && { datastore: page.datastore }),
      until,
      pagedAt: clock.now().toISOString(),
    };
    const write = readTracked(journal, datastore)
      .then((tracked) => saveTracked(journal, datastore, withIncident(tracked, incident)))
      .then(
        () => true,
        (error: unknown) => {
          log.warn('could not track an incident', { datastore, reason: String(error) });
          return false;
        },
      );
    return Promise.race([write, clock.sleep(maxJournalWaitMs).then(() => false)]);
  };
  return {
    ...pager,
    page: async (page) => {
      const until = Recovery.safeParse(getPageIncidents(page).toOpen?.closedBy).data;
      return pager.page(until && !(await track(page, until)) ? { ...page, resolvedBy: 'person' } : page);
    },
  };
};

interface Observer {
  readonly datastore: string;
  /** Called only if an incident is open. It gets the recoveries that the incidents are waiting for. */
  readonly observe: (awaited: readonly string[]) => Recoveries | Promise<Recoveries>;
}

/**
 * Resolves the tracked incidents whose cause has ended. If the pager topic rejects the resolution, the next call for
 * this cache repeats it. Never rejects.
 */
export const resolveEndedIncidents = async (
  { journal, log, pager }: Omit<TrackingPorts, 'clock'>,
  { config, region }: RegionSettings,
  { datastore, observe }: Observer,
): Promise<void> => {
  if (!journal || !config.pager) return;
  try {
    const awaited = (await readTracked(journal, datastore)).map(({ until }) => until);
    if (awaited.length === 0) return;
    const recoveries = await observe(awaited);
    // Runs write the note without a lock, so it is read again after each slow call.
    const tracked = await readTracked(journal, datastore);
    const marked = markEnded(tracked, recoveries);
    if (marked.some((incident) => !tracked.includes(incident))) await saveTracked(journal, datastore, marked);
    const keys = listEndedKeys(marked);
    if (keys.length === 0) return;
    const getOwner = (key: string): string => marked.find((incident) => incident.key === key)?.datastore ?? datastore;
    for (const [owner, ownKeys] of Map.groupBy(keys, getOwner))
      await pager.resolve(buildCauseEndedPage({ datastore: owner, region }, ownKeys));
    const remaining = (await readTracked(journal, datastore)).filter(
      ({ key, hasEnded }) => !(hasEnded && keys.some((resolved) => resolved === key)),
    );
    await saveTracked(journal, datastore, remaining);
  } catch (error) {
    log.warn('could not resolve an incident', { datastore, reason: String(error) });
  }
};

const readTracked = async (journal: Journal, datastore: string): Promise<readonly TrackedIncident[]> =>
  z.array(TrackedIncident).safeParse(parseJson(await journal.readNote(datastore, noteKey))).data ?? [];

const saveTracked = (journal: Journal, datastore: string, tracked: readonly TrackedIncident[]): Promise<void> =>
  journal.keep(datastore, noteKey, JSON.stringify(tracked));
