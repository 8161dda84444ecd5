import type { DnsLookup, ShardReading, Target, TouchResponse } from '../contract/touch.ts';
import { normalizeHost } from '../shared/host.ts';
import { type CacheFailure, stopsWrites } from '../shared/redis-errors.ts';
import { withPartTimeout } from './connections.ts';
import { type ConnectionContext, describeShardFailures, onEveryShard } from './on-every-shard.ts';
import type { ShardTask } from './read-shard.ts';
import { readShard, writeCanary } from './read-shard.ts';

/** Reads every shard of the local cache. Never rejects. */
export const touchLocal = async (
  context: ConnectionContext,
  { target, task }: { target: Target; task: ShardTask },
): Promise<NonNullable<TouchResponse['local']>> => {
  const { results, ...outcome } = await onEveryShard<ShardReading>(context, target, (node, tag, codeOf) =>
    readShard(node, { tag, task, codeOf }),
  );
  const refusal = results.find(({ tag }) => tag === undefined)?.failure?.refusal;
  return {
    ...outcome,
    ...(refusal && { refusal }),
    ...describeShardFailures(results),
    shards: results.flatMap(({ tag, value, failure }) => value ?? (tag === undefined ? [] : unreadShard(tag, failure))),
  };
};

/** The reading for a shard that could not be read. At most its error code is known. */
const unreadShard = (shard: string, failure: CacheFailure | undefined): ShardReading => ({
  shard,
  role: 'unknown',
  ...(failure?.refusal && { refusal: failure.refusal }),
});

/** Writes a canary to every shard of the published primary, through the address that clients use. Never rejects. */
export const touchRemote = async (
  context: ConnectionContext,
  { target, token }: { target: Target; token: string },
): Promise<NonNullable<TouchResponse['remote']>> => {
  const { results, ...outcome } = await onEveryShard(context, target, (node, tag) => writeCanary(node, { tag, token }));
  const refusal = results.find(({ failure }) => failure?.refusal)?.failure?.refusal;
  const code = results.find(({ failure }) => failure?.code)?.failure?.code;
  const isConclusive = outcome.reach === 'alive' && outcome.cutShort !== 'working';
  const unwritable = results.flatMap(
    ({ tag, failure }) => (isConclusive && failure && stopsWrites(failure) && tag) || [],
  );
  return {
    ...outcome,
    ...(unwritable.length > 0 && { unwritable }),
    ...(code && { code }),
    wrote: results.length > 0 && results.every(({ value }) => value === true),
    ...(refusal && { refusal }),
    ...describeShardFailures(results),
  };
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
  const found = [cname, txt].some((answer) => answer.status === 'fulfilled' && answer.value.length > 0);
  const absent = [cname, txt].every(
    (answer) => answer.status === 'rejected' && absentCodes.includes(Object(answer.reason).code),
  );
  const [target] = cname.status === 'fulfilled' ? cname.value : [];

  return {
    name,
    outcome: found ? 'found' : absent ? 'absent' : 'unknown',
    ...(target && { cname: normalizeHost(target) }),
    txt: txt.status === 'fulfilled' ? [...txt.value] : [],
  };
};
