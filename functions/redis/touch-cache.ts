import type { DnsLookup, ShardReading, Target, TouchRequest, TouchResponse } from '../contract/touch.ts';
import { normalizeHost } from '../shared/host.ts';
import { type CacheFailure, indicatesWriteOutage } from '../shared/redis-errors.ts';
import { touchBaseline } from './baseline.ts';
import { withPartTimeout } from './connections.ts';
import { type ConnectionContext, describeShardFailures, runOnAllShards, summariseTimeouts } from './on-every-shard.ts';
import type { ShardTask } from './read-shard.ts';
import { readShard, readShardPassively, writeCanary } from './read-shard.ts';

/** Reads every shard of the local cache. Never rejects. */
export const probeLocalCache = async (
  context: ConnectionContext,
  { target, task }: { target: Target; task: ShardTask },
): Promise<NonNullable<TouchResponse['local']>> => {
  const { results, ...outcome } = await runOnAllShards<ShardReading>(context, target, (node, tag, getErrorCode) =>
    (task.passive ? readShardPassively : readShard)(node, { tag, task, getErrorCode }),
  );
  const errorCode = results.find(({ tag }) => tag === undefined)?.failure?.refusal;
  return {
    ...outcome,
    ...(errorCode && { refusal: errorCode }),
    ...describeShardFailures(results),
    ...summariseTimeouts(results),
    shards: results.flatMap(
      ({ tag, value, failure }) => value ?? (tag === undefined ? [] : toUnreadableShard(tag, failure)),
    ),
  };
};

/** The reading for a shard that could not be read. At most its error code is known. */
const toUnreadableShard = (shard: string, failure: CacheFailure | undefined): ShardReading => ({
  shard,
  role: 'unknown',
  ...(failure?.refusal && { refusal: failure.refusal }),
});

/** Writes a canary to every shard of the published primary, through the address that clients use. Never rejects. */
export const probeRemoteCache = async (
  context: ConnectionContext,
  { target, ...task }: Pick<ShardTask, 'token' | 'mayHaveBaseline'> & { readonly target: Target },
): Promise<NonNullable<TouchResponse['remote']>> => {
  const { results, ...outcome } = await runOnAllShards(context, target, (node, tag) =>
    writeCanary(node, { ...task, tag }),
  );
  const errorCode = results.find(({ failure }) => failure?.refusal)?.failure?.refusal;
  const code = results.find(({ failure }) => failure?.code)?.failure?.code;
  const isConclusive = outcome.reach === 'alive' && outcome.cutShort !== 'working';
  const unwritableShards = results.flatMap(
    ({ tag, failure }) => (isConclusive && failure && indicatesWriteOutage(failure) && tag) || [],
  );
  return {
    ...outcome,
    ...(unwritableShards.length > 0 && { unwritable: unwritableShards }),
    ...(code && { code }),
    ...summariseTimeouts(results),
    wrote: results.length > 0 && results.every(({ value }) => value === true),
    ...(errorCode && { refusal: errorCode }),
    ...describeShardFailures(results),
  };
};

/** Reads, writes or deletes the baseline of every shard. Never rejects. */
export const touchBaselines = async (
  context: ConnectionContext,
  { target, action }: NonNullable<TouchRequest['baseline']>,
): Promise<NonNullable<TouchResponse['baseline']>> => {
  const { results } = await runOnAllShards(context, target, (node, tag) => touchBaseline(node, { tag, action }));
  const shards = results.flatMap(({ value }) => value ?? []);
  if (shards.length > 0 && shards.length === results.length) return { shards };
  return { failure: describeShardFailures(results).detail ?? 'it has no shards' };
};

/** NXDOMAIN and an empty answer. Any other failure proves nothing, in particular SERVFAIL or a timeout. */
const absentCodes: readonly unknown[] = ['ENOTFOUND', 'ENODATA'];

/**
 * Queries a name's CNAME and TXT records concurrently. `absent` is a definite answer that neither exists. Never
 * rejects.
 */
export const resolveName = async (context: ConnectionContext, name: string): Promise<DnsLookup> => {
  const { network } = context;
  const [cname, txt] = await Promise.allSettled([
    withPartTimeout(context, network.cname(name)),
    withPartTimeout(context, network.txt(name)),
  ]);
  const isFound = [cname, txt].some((result) => result.status === 'fulfilled' && result.value.length > 0);
  const isAbsent = [cname, txt].every(
    (result) => result.status === 'rejected' && absentCodes.includes(Object(result.reason).code),
  );
  const [target] = cname.status === 'fulfilled' ? cname.value : [];

  return {
    name,
    outcome: isFound ? 'found' : isAbsent ? 'absent' : 'unknown',
    ...(target && { cname: normalizeHost(target) }),
    txt: txt.status === 'fulfilled' ? [...txt.value] : [],
  };
};
