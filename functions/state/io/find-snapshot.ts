import type { Datastore } from '../../contract/config.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';

/**
 * Describes a snapshot that is in progress in a datastore. AWS does not say whether ElastiCache accepts a promotion
 * meanwhile. Undefined if there is none, or its member cannot be read. Never rejects.
 */
export const findSnapshotInProgress = async (
  { topology }: Pick<Ports, 'topology'>,
  { replicationGroups }: Pick<Datastore, 'replicationGroups'>,
): Promise<string | undefined> => {
  const reads = Object.entries(replicationGroups).map(async ([region, id]) =>
    valueOrUndefined(await topology.readMember(region, id))?.status === 'snapshotting'
      ? `ElastiCache is taking a snapshot of ${id} in ${region}`
      : undefined,
  );
  return (await Promise.all(reads)).find((snapshot) => snapshot !== undefined);
};
