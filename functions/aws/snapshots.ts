import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import type { Snapshots } from '../backup-ports.ts';
import { kindAt, kindOfBackup } from '../contract/kinds.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { clientsOf } from './clients.ts';
import { nodeSnapshots } from './kinds/node-snapshots.ts';
import { serverlessSnapshots } from './kinds/serverless-snapshots.ts';

/** ElastiCache snapshots for every kind of cache. */
export const snapshots: Adapter<Snapshots> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = clientsOf(runtime, (options) => new ElastiCacheClient(options))(region);
  const ofNodes = nodeSnapshots(client, (id) => kindAt(config, { region, id }) === 'node');
  const of = (name: string): Snapshots =>
    kindOfBackup(config, name) === 'serverless' ? serverlessSnapshots(client) : ofNodes;
  return {
    read: (name) => of(name).read(name),
    take: (name, id, role) => of(name).take(name, id, role).catch(ignoreIfUnderWay),
    export: (name, bucket) => of(name).export(name, bucket).catch(ignoreIfUnderWay),
    remove: (name) => of(name).remove(name),
  };
};

/**
 * Errors that are not failures: the snapshot or export has already started, or another operation must finish first,
 * such as ElastiCache's daily backup. The caller waits for the result and retries. For a file that already exists, AWS
 * documents the message but not the error name.
 */
const underWay =
  /^(\w*SnapshotAlreadyExists|Invalid\w*(Snapshot|Group|Cluster|Cache)State)|already contains an object with key/;

const ignoreIfUnderWay = (error: unknown): void => {
  const { name, message } = Object(error);
  if (!underWay.test(name) && !underWay.test(message)) throw error;
};
