import { listLocalCaches, listLocalDatastores, listProtectedEntries, type RegionContext } from '../region-context.ts';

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
 * Up to these sizes, a compact stack fits the CloudFormation and IAM limits even with the longest names. Datastores
 * and caches fill the ten managed policies that a role can have. Tags fill the template, because each resource repeats
 * them. test/infra/limits.world.test.ts checks the sizes, and docs/deployments.md lists them.
 */
export const roomLimits = { datastores: 12, datastoresAndCaches: 20, tagBytes: 1000 } as const;

/** Whether the stack is certain to have room for longer policies. Any other stack may be full, and must not grow. */
export const hasRoom = (context: RegionContext): boolean => {
  const { compact, tags = {} } = context.config;
  if (countTagBytes(tags) > roomLimits.tagBytes) return false;
  if (!compact) return !isLarge(context);
  return (
    listLocalDatastores(context).length <= roomLimits.datastores &&
    listProtectedEntries(context).length <= roomLimits.datastoresAndCaches
  );
};

/**
 * Whether each mutating grant lists its datastores and caches explicitly. A pattern would also match the resources of
 * other deployments. Only a large unnamed deployment uses patterns, and only if its stack may not have room for lists.
 */
export const usesExplicitNames = (context: RegionContext): boolean =>
  context.config.name !== undefined || !isLarge(context) || hasRoom(context);

/** The name or pattern that identifies a datastore or cache in a mutating grant. */
export const getNameOrPattern = (context: RegionContext, name: string): string =>
  usesExplicitNames(context) ? name : '*';

/** The bytes that the tags add to each resource in a template. */
const countTagBytes = (tags: Readonly<Record<string, string>>): number =>
  Object.entries(tags).reduce((sum, [Key, Value]) => sum + Buffer.byteLength(`${JSON.stringify({ Key, Value })},`), 0);
