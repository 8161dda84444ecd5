import { redisKeys } from '../contract/names.ts';
import { parseJson } from '../contract/parse-json.ts';
import { FenceRecord, type NodeLoad, type PrimaryNode } from '../contract/write-pause.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { parseReplicationInfo } from '../shared/replication-info.ts';
import { readValue } from './garbled-values.ts';

export const getInfoField = (info: string, name: string): string | undefined =>
  new RegExp(`^${name}:([\\w.-]{1,64})\\r?$`, 'm').exec(info)?.[1];

/** Reads the memory and the connections in use. */
export const readLoad = async (node: CacheConnection): Promise<NodeLoad> => {
  const info = (await Promise.all([node.call('INFO', 'memory'), node.call('INFO', 'clients')])).join('\n');
  const getCount = (name: string): number | undefined => {
    const count = Number(getInfoField(info, name));
    return Number.isSafeInteger(count) ? count : undefined;
  };
  return {
    usedMemory: getCount('used_memory'),
    maxMemory: getCount('maxmemory'),
    clients: getCount('connected_clients'),
    maxClients: getCount('maxclients'),
  };
};

export interface NodeIdentity {
  readonly process: string | undefined;
  readonly isReplica: boolean;
  /** Set if the node reports `role:master`, which a secondary may also do. */
  readonly term: PrimaryNode | undefined;
}

export const readIdentity = async (node: CacheConnection): Promise<NodeIdentity> => {
  const [server, replication] = await Promise.all([node.call('INFO', 'server'), node.call('INFO', 'replication')]);
  const process = getInfoField(String(server), 'run_id');
  const { role, offset } = parseReplicationInfo(String(replication));
  const isMaster = role === 'master' && process !== undefined && offset !== undefined;
  return { process, isReplica: role === 'slave', term: isMaster ? { process, stream: offset.stream } : undefined };
};

/** Reads the record of the last fence. It replicates, so it may describe another node. */
export const readFenceRecord = async (node: CacheConnection, tag: string): Promise<FenceRecord | undefined> =>
  FenceRecord.safeParse(parseJson(String(await readValue(node, redisKeys.lastFence(tag))))).data;
