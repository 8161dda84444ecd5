import type { BackupPorts } from '../../backup-ports.ts';
import { type GroupedIncident, GroupedIncidents } from '../../contract/grouped-incidents.ts';
import { severalCaches } from '../../contract/page.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Settings } from '../../contract/settings.ts';
import { forEvery } from '../../state/io/for-every.ts';
import { listRegionCaches } from '../catalog.ts';
import { getRecoveryRegion } from '../checks/recovery-region.ts';
import type { Batch, DeferredMove, DeferredOutage, Send } from '../grouping/batch.ts';
import { findGroupedIncident, isIncidentResolved } from '../grouping/incidents.ts';
import {
  type ListedCache,
  type RegionPair,
  regionBackPage,
  regionDownPage,
  regionResolvedPage,
} from '../grouping/pages.ts';
import { getCacheOutageStep } from '../watch/outage-pages.ts';

type BatchPorts = Pick<BackupPorts, 'clock' | 'journal' | 'log' | 'pager'>;

type Scope = RegionPair & { readonly settings: Settings };

/**
 * Sends the pages that a pass has deferred, with one incident for the caches of each other Region.
 *
 * Invariant: a cache's individual page skips its incident only if the pager has just accepted a page that lists the
 * cache.
 */
export const pageBatch = async (ports: BatchPorts, settings: Settings, batch: Batch): Promise<void> => {
  const { config, region: here } = settings;
  const byRegion = Map.groupBy(listRegionCaches(config, here), ([, cache]) => getRecoveryRegion(cache, here));
  await forEvery([...byRegion], async (there, caches) => {
    const scope = { here, there, deployment: config.name, settings };
    const inOrder = <T extends { readonly name: string }>(all: readonly T[]): readonly T[] =>
      caches.flatMap(([name]) => all.filter((each) => each.name === name));
    const [outages, moves] = [inOrder(batch.outages), inOrder(batch.moves)];
    await sendAfter(ports, outages, () => pageOutages(ports, scope, outages));
    await sendAfter(ports, moves, () => pageMoves(ports, scope, moves));
    await resolveEnded(ports, scope, outages);
  });
};

/** `pageAll` returns whether the pager accepted a page that covers all the caches. */
const sendAfter = async (
  { log }: BatchPorts,
  caches: readonly { readonly name: string; readonly send: Send | undefined }[],
  pageAll: () => Promise<boolean>,
): Promise<void> => {
  const due = caches.flatMap(({ name, send }) => (send ? [[name, send] as const] : []));
  if (due.length === 0) return;
  const isQuiet = await pageAll().catch((error: unknown) => {
    log.warn('the pages could not be grouped', { reason: String(error) });
    return false;
  });
  await forEvery(due, (_, send) => send({ isQuiet }));
};

const pageOutages = async (ports: BatchPorts, scope: Scope, outages: readonly DeferredOutage[]): Promise<boolean> => {
  const [open, now] = [await readIncidents(ports, scope), ports.clock.now()];
  const unreachable = outages.map((each) => ({ ...each, isDue: each.send !== undefined }));
  const incident = findGroupedIncident(unreachable, { open, now });
  if (!incident) return false;
  const caches = await Promise.all(outages.map(readListed));
  // Store the incident before paging, because an incident that is missing from the journal would never be resolved.
  if (!open.includes(incident)) await saveIncidents(ports, scope, [...open, incident]);
  return (await ports.pager.page(regionDownPage(scope, { incident, caches, now }))) !== 'NotPaged';
};

const pageMoves = async ({ pager }: BatchPorts, scope: Scope, moves: readonly DeferredMove[]): Promise<boolean> =>
  moves.length > 1 && (await pager.page(regionBackPage(scope, moves))) !== 'NotPaged';

const resolveEnded = async (ports: BatchPorts, scope: Scope, outages: readonly DeferredOutage[]): Promise<void> => {
  const open = await readIncidents(ports, scope);
  // Ignore caches that were removed from the configuration, because no pass would end their outages.
  const listed = listRegionCaches(scope.settings.config, scope.here).filter(([name]) =>
    open.some((incident) => Object.hasOwn(incident.outages, name)),
  );
  const recorded = await forEvery(listed, async (name) => (await ports.journal.readIncident(name)).outage);
  const current = { recorded: new Map(Object.entries(recorded)), unreachable: outages.map(({ name }) => name) };
  const ended = open.filter((incident) => isIncidentResolved(incident, current));
  if (ended.length === 0) return;
  for (const incident of ended) await ports.pager.page(regionResolvedPage(scope, incident));
  const remaining = open.filter((incident) => !ended.includes(incident));
  await saveIncidents(ports, scope, remaining);
};

const readListed = async ({ name, read }: DeferredOutage): Promise<ListedCache> => {
  const seen = await read();
  return { name, step: getCacheOutageStep(seen), backup: seen.backup };
};

const recordKey = ({ there }: RegionPair): string => `incidents of ${there}`;

/** A record that cannot be parsed is treated as missing, so that the next outage opens an incident. */
const readIncidents = async ({ journal }: BatchPorts, pair: RegionPair): Promise<readonly GroupedIncident[]> =>
  GroupedIncidents.safeParse(parseJson(await journal.readNote(severalCaches, recordKey(pair)))).data ?? [];

const saveIncidents = ({ journal }: BatchPorts, pair: RegionPair, open: readonly GroupedIncident[]): Promise<void> =>
  journal.keep(severalCaches, recordKey(pair), JSON.stringify(open));
