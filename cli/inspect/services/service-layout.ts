import type { Advice } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RestartRecord } from '../../../functions/contract/restarts.ts';
import { canMoveTo, getRecordedLocations, listReunitingMoves } from '../../../functions/paging/lead/split-warning.ts';
import { gdfMoveCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { type Locations, placeServices } from '../../../functions/placement/split-services.ts';
import { getAlertDetail } from '../../../functions/problems/active-alerts.ts';
import type { RegionServices } from '../../../functions/restart/service-state.ts';
import { isSplitFinding, isSplitPaged } from '../../../functions/restart/split-caches.ts';
import { listStrandedAlerts } from '../../../functions/restart/stranded-services.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';

/** Where the other caches of a cache's services are. Every function in this file is pure. */

export interface ServiceLayout {
  readonly config: Config;
  readonly locations: Locations;
  /** The `CachesSplit` incident is open. */
  readonly isPaged: boolean;
  /** The records that could be read. */
  readonly records?: ReadonlyMap<Region, RestartRecord>;
}

interface WithLayout {
  readonly name: string;
  readonly layout?: ServiceLayout | undefined;
}

export const getServiceLayout = (config: Config, regions: readonly RegionServices[]): ServiceLayout => {
  const records = new Map(
    regions.flatMap(({ region, note }) => {
      const record = valueOrUndefined(note);
      return record ? [[region, record] as const] : [];
    }),
  );
  const isPaged = [...records.values()].some(isSplitPaged);
  return { config, locations: getRecordedLocations(...records.values()), isPaged, records };
};

/** Lists the details of the open `NoTasksAfterMove` incidents of the cache's services. */
export const listStrandedDetails = ({ name, layout }: WithLayout): readonly string[] => {
  if (!layout?.records) return [];
  const alerts = [...layout.records].flatMap(([region, record]) =>
    listStrandedAlerts(layout.config, { cache: name, region, record }),
  );
  return [...new Set(alerts.map(getAlertDetail))];
};

export const hasStrandedIncident = (context: WithLayout): boolean => listStrandedDetails(context).length > 0;

/** `Restart` records a new host at once, but updates its findings only once a minute. */
export const withoutEndedSplits = (config: Config, record: RestartRecord): RestartRecord => {
  const placements = placeServices(config, getRecordedLocations(record));
  const services = Object.entries(record.services).map(([name, service]) => {
    const isTogether = placements.every((placement) => placement.service !== name || placement.state === 'together');
    const findings = service.findings?.filter((finding) => !(isTogether && isSplitFinding(finding)));
    return [name, { ...service, findings }] as const;
  });
  return { ...record, services: Object.fromEntries(services) };
};

/** Whether an open incident covers one of the cache's services. `counts` selects the caches that can split it. */
export const hasSplitIncident = ({ name, layout }: WithLayout, counts: 'all' | 'datastores' = 'all'): boolean =>
  layout?.isPaged === true &&
  listSplitCaches(name, counts === 'all' ? layout : { ...layout, config: { ...layout.config, backups: {} } }).size > 0;

/** Lists one dry run for each Region in which the caches of the cache's split services could be reunited. */
export const listReunitingCommands = ({ name, layout }: WithLayout): readonly Advice[] => {
  if (!layout) return [];
  const records = [...(layout.records?.values() ?? [])];
  return listReunitingMoves(layout.config, listSplitCaches(name, layout), records).map(({ command }) => command);
};

/** Returns the dry run of `gdf move`, if moving the cache on its own would leave other caches behind. */
export const findMoveTogetherCommand = ({ name, layout }: WithLayout, region: Region): Advice | undefined => {
  if (!layout) return undefined;
  const placements = placeServices(layout.config, layout.locations, new Map([[name, region]]));
  const others = placements.flatMap(({ leftBehind }) => leftBehind);
  return others.length > 0 && canMoveTo(layout.config, others, region)
    ? gdfMoveCommand([name], { region, dryRun: true })
    : undefined;
};

const listSplitCaches = (name: string, { config, locations }: ServiceLayout): Locations =>
  new Map(
    placeServices(config, locations)
      .filter(({ state, caches }) => state === 'split' && caches.some((cache) => cache.name === name))
      .flatMap(({ caches }) => caches.flatMap(({ name, region }) => (region ? [[name, region] as const] : []))),
  );
