import { listLocalCaches, listLocalDatastores, type RegionContext } from '../region-context.ts';

/**
 * With more caches, the ARN lists that include their test clusters could overflow the inline policy of `CreateCluster`.
 * A managed policy would use another of the stack's 500 resources.
 */
export const hasManyCaches = (context: RegionContext): boolean => listLocalCaches(context).length > 4;

const maxListedDatastores = 10;

/** Whether the stack may be too full for a longer policy, which would need an additional resource. */
export const isLarge = (context: RegionContext): boolean =>
  listLocalDatastores(context).length > maxListedDatastores || hasManyCaches(context);

/**
 * Whether each mutating grant lists its datastores and caches explicitly. A pattern would also match the resources of
 * other deployments. Only a large unnamed deployment uses patterns, because its stack may not have room for lists.
 */
export const usesExplicitNames = (context: RegionContext): boolean =>
  context.config.name !== undefined || !isLarge(context);

/** The name or pattern that identifies a datastore or cache in a mutating grant. */
export const getNameOrPattern = (context: RegionContext, name: string): string =>
  usesExplicitNames(context) ? name : '*';
