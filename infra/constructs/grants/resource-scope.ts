import { listLocalBackups, listLocalDatastores, type RegionContext } from '../region-context.ts';

/*
 * A large stack reads through patterns, which leaves room to list every resource that it may change. Never use these
 * for a write, because a pattern also matches other deployments' resources.
 */

export const hasManyCaches = (context: RegionContext): boolean => listLocalBackups(context).length > 4;

export const isLarge = (context: RegionContext): boolean =>
  listLocalDatastores(context).length > 10 || hasManyCaches(context);
