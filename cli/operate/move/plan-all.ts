import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import { describeRestartBlockers } from '../../../functions/paging/lead/restart-blockers.ts';
import { mapThrottled, mapWithConcurrency } from '../../aws/concurrency.ts';
import { createRestoreLister } from '../../inspect/cache/read-cache.ts';
import { describeRejectedReads } from '../../inspect/cache/read-caches.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { maxConcurrentMoves } from '../failover/plan-promotion.ts';
import type { NamedCache } from '../restore-batch/plan-batch.ts';
import { readClients } from './clients.ts';
import { formatCause, type GroupMove, isPlanned, type MoveRow, toBlockedRow } from './move-row.ts';
import { type CopyOptions, planCache, readSettledCache } from './plan-cache.ts';
import { planDatastore } from './plan-datastore.ts';
import { buildRetryCommand } from './request.ts';

/**
 * Builds a row for each cache, from the current state alone. The same function therefore plans a new move, checks it
 * again before the cutover, and continues one that was interrupted. Does not change anything.
 */
export const planAll = async (
  groupMove: GroupMove,
  names: readonly string[],
  options: CopyOptions = {},
): Promise<readonly MoveRow[]> => {
  const { session, request } = groupMove;
  const { config } = session;
  const isMovable = ([name, { replicationGroups }]: readonly [string, { replicationGroups: object }]): boolean =>
    names.includes(name) && request.region in replicationGroups;
  const [datastoreRows, cacheRows] = await Promise.all([
    mapWithConcurrency(maxConcurrentMoves, Object.entries(config.datastores).filter(isMovable), (entry) =>
      planDatastore(groupMove, entry),
    ),
    planCaches(groupMove, { caches: Object.entries(config.backups ?? {}).filter(isMovable), options }),
  ]);
  const checkedRows = await Promise.all([...datastoreRows, ...cacheRows].map((row) => checkServices(groupMove, row)));
  const rows = new Map(checkedRows.map((row) => [row.name, row]));
  return listConfiguredCaches(config)
    .filter(([name]) => names.includes(name))
    .map(([name]) => {
      const kind = Object.hasOwn(config.datastores, name) ? 'datastore' : 'backed-up cache';
      const cause = `It shares an ECS service with a cache that would move, but has no cluster ID in ${request.region}.`;
      return rows.get(name) ?? toBlockedRow({ name, kind }, cause, []);
    });
};

/** Blocks a cache if a service that would have to use it in the target Region is known not to follow. */
const checkServices = async (groupMove: GroupMove, row: MoveRow): Promise<MoveRow> => {
  const { request } = groupMove;
  if (!isPlanned(row) || request.allowStaleServices) return row;
  const { services } = await readClients(groupMove, [row.name]);
  const blockers = describeRestartBlockers(services.filter(({ isCutOff }) => !isCutOff));
  if (blockers.length === 0) return row;
  return toBlockedRow(row, blockers.join(' '), [
    [
      `To move anyway, if the service will work once its caches are in ${request.region}, or you will update it yourself`,
      buildRetryCommand({ ...request, allowStaleServices: true }),
    ],
  ]);
};

interface CacheSelection {
  readonly caches: readonly NamedCache[];
  readonly options: CopyOptions;
}

const planCaches = async (groupMove: GroupMove, { caches, options }: CacheSelection): Promise<readonly MoveRow[]> => {
  const { session } = groupMove;
  const restores = createRestoreLister(session);
  const cacheStates = await mapThrottled(session, { items: caches, ms: 100 }, (entry) =>
    readSettledCache(session, entry, restores),
  );
  terminal.printMessage(...describeRejectedReads(session, cacheStates));
  return mapThrottled(session, { items: cacheStates, ms: 200 }, (cacheState) => {
    const { name } = cacheState;
    return planCache(groupMove, cacheState, options).catch((error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
      return toBlockedRow({ name, kind: 'backed-up cache' }, formatCause(error.message), []);
    });
  });
};
