import { cachesAt, datastoresAt, type RegionContext } from '../region-context.ts';

/**
 * With more caches, the lists that include their tests could outgrow the inline policy of `CreateCluster`. A managed policy
 * would take one more of the stack's 500 resources.
 */
export const hasManyCaches = (context: RegionContext): boolean => cachesAt(context).length > 4;

const maxListedDatastores = 10;

/** Whether the stack may be so full that a longer policy, which takes one more resource, would not fit. */
export const isLarge = (context: RegionContext): boolean =>
  datastoresAt(context).length > maxListedDatastores || hasManyCaches(context);

/**
 * Whether each grant that changes something lists its datastores and caches. A pattern would match those of other
 * deployments too. Only a large deployment without a name has patterns, because its stack may have no room for lists.
 */
export const listsOwnNames = (context: RegionContext): boolean =>
  context.config.name !== undefined || !isLarge(context);

/** What stands for a datastore or cache in such a grant. */
export const nameOrPattern = (context: RegionContext, name: string): string => (listsOwnNames(context) ? name : '*');
