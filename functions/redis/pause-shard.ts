import { redisKeys } from '../contract/names.ts';
import type { NodeState, PauseRequest, PrimaryNode } from '../contract/write-pause.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { getReplyCodeOrThrow } from '../shared/redis-errors.ts';
import { readFenceRecord, readIdentity, readLoad } from './node-info.ts';

interface PauseCommand extends Pick<PauseRequest, 'act' | 'nodes'> {
  /** How long to pause writes from now, in milliseconds. */
  readonly leaseMs: number;
}

/**
 * Performs a `PauseRequest` on one shard's node. Only `inspect` and `pause` describe the node. Rejects if a command is
 * rejected or the connection breaks.
 */
export const pauseShard = async (
  node: CacheConnection,
  { tag, command: { act, nodes, leaseMs } }: { tag: string; command: PauseCommand },
): Promise<NodeState> => {
  const { process, isReplica, term } = await readIdentity(node);
  const isListed = nodes.some((listed) => listed.process === process);
  const isSamePrimary = nodes.some((listed) => isSameTerm(listed, term));
  const resumes = { inspect: false, pause: isListed && !isSamePrimary, resume: isListed, resumeReplicas: isReplica };
  if (resumes[act]) await node.call('CLIENT', 'UNPAUSE');
  if (term === undefined || act === 'resume' || act === 'resumeReplicas') return { shard: tag };
  if (act === 'pause' && isSamePrimary && leaseMs > 0) await node.call('CLIENT', 'PAUSE', leaseMs, 'WRITE');

  const [load, record] = await Promise.all([readLoad(node), readFenceRecord(node, tag)]);
  const fence = isSameTerm(record, term) ? record : undefined;
  const isPrimary = isSamePrimary || (act === 'inspect' && (fence !== undefined || (await acceptsWrite(node, tag))));
  return { shard: tag, ...load, ...(isPrimary && { primary: term }), ...(fence && { fence }) };
};

const isSameTerm = (a: PrimaryNode | undefined, b: PrimaryNode | undefined): boolean =>
  a !== undefined && a.process === b?.process && a.stream === b.stream;

/** A full cache rejects SET but accepts DEL, as it does its clients' deletions. The key does not exist. */
const acceptsWrite = (node: CacheConnection, tag: string): Promise<boolean> =>
  node.call('DEL', redisKeys.canary(tag, 'pause')).then(
    () => true,
    (error: unknown) => {
      getReplyCodeOrThrow(error);
      return false;
    },
  );
