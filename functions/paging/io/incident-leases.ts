import * as z from 'zod';
import { multiCacheKey } from '../../contract/page.ts';
import { parseJson } from '../../contract/parse-json.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { Settings } from '../../contract/settings.ts';
import { SharedIncident } from '../../contract/shared-incidents.ts';
import type { Ports } from '../../ports.ts';
import { type Symptom, withLease } from '../shared-incidents.ts';

/** None of these calls rejects. A lease that cannot be read or written only costs a duplicate incident. */
interface IncidentLeases {
  readonly readLocal: () => Promise<readonly SharedIncident[]>;
  /** Queries the other Regions of this cache. */
  readonly fetchRemote: (cache: string) => Promise<readonly SharedIncident[]>;
  readonly renew: (symptom: Symptom, durationMs: number) => Promise<unknown>;
}

export type LeasePorts = Pick<Ports, 'clock' | 'functions' | 'journal' | 'log'>;

/** Several functions write this note without a lock. If one overwrites another's lease, the next pass renews it. */
const noteKey = 'shared incidents';

export const createIncidentLeases = (
  { clock, functions, journal, log }: LeasePorts,
  { config, region }: Pick<Settings, 'config' | 'region'>,
): IncidentLeases => {
  const logFailure = (error: unknown): readonly SharedIncident[] => {
    log.warn('could not share an incident', { reason: String(error) });
    return [];
  };
  const renew: IncidentLeases['renew'] = async ({ cause, cache, since }, durationMs) => {
    const now = clock.now().getTime();
    const lease = { cause: cause.name, cache, region, since, expiresAt: new Date(now + durationMs).toISOString() };
    await journal.note(multiCacheKey, noteKey, JSON.stringify(withLease(await readLeases(journal), lease, now)));
  };
  return {
    readLocal: () => readLeases(journal).catch(logFailure),
    fetchRemote: async (cache) => {
      const entry = new Map(listConfiguredCaches(config)).get(cache);
      const otherRegions = Object.keys(entry?.replicationGroups ?? {}).filter((other) => other !== region);
      const responses = otherRegions.map((other) => functions.listSharedIncidents(other).catch(logFailure));
      return (await Promise.all(responses)).flat();
    },
    renew: (symptom, durationMs) => renew(symptom, durationMs).catch(logFailure),
  };
};

/** Lists the incidents that another Region may rely on. There are none if the pager topic reaches nobody. */
export const listIncidentsForOtherRegions = async (
  { journal, subscribers }: Pick<Ports, 'journal' | 'subscribers'>,
  { config }: Pick<Settings, 'config'>,
): Promise<readonly SharedIncident[]> => {
  const open = config.pager ? await readLeases(journal) : [];
  return open.length > 0 && (await subscribers.count('pager')) > 0 ? open : [];
};

const readLeases = async (journal: Ports['journal']): Promise<readonly SharedIncident[]> =>
  z.array(SharedIncident).safeParse(parseJson(await journal.readNote(multiCacheKey, noteKey))).data ?? [];
