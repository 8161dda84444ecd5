import type { Resolved, ShardReading, Target, TouchAnswer } from '../contract/touch.ts';
import { normalizeHost } from '../shared/host.ts';
import { type CacheFailure, stopsWrites } from '../shared/redis-errors.ts';
import { inTime } from './connections.ts';
import { detailOf, onEveryShard, type Surroundings } from './on-every-shard.ts';
import type { Task } from './read-shard.ts';
import { readShard, writeCanary } from './read-shard.ts';

/** Reads every shard of the local cache. Never rejects. */
export const touchLocal = async (
  surroundings: Surroundings,
  { target, task }: { target: Target; task: Task },
): Promise<NonNullable<TouchAnswer['local']>> => {
  const { results, ...outcome } = await onEveryShard<ShardReading>(surroundings, target, (node, tag, codeOf) =>
    readShard(node, { tag, task, codeOf }),
  );
  const refusal = results.find(({ tag }) => tag === undefined)?.failure?.refusal;
  return {
    ...outcome,
    ...(refusal && { refusal }),
    ...detailOf(results),
    shards: results.flatMap(({ tag, value, failure }) => value ?? (tag === undefined ? [] : notSeen(tag, failure))),
  };
};

/** The reading for a shard that could not be read. At most its error code is known. */
const notSeen = (shard: string, failure: CacheFailure | undefined): ShardReading => ({
  shard,
  role: 'unknown',
  ...(failure?.refusal && { refusal: failure.refusal }),
});

/** Writes a canary to every shard of the published primary, through the address that clients use. Never rejects. */
export const touchRemote = async (
  surroundings: Surroundings,
  { target, token }: { target: Target; token: string },
): Promise<NonNullable<TouchAnswer['remote']>> => {
  const { results, ...outcome } = await onEveryShard(surroundings, target, (node, tag) =>
    writeCanary(node, { tag, token }),
  );
  const refusal = results.find(({ failure }) => failure?.refusal)?.failure?.refusal;
  const code = results.find(({ failure }) => failure?.code)?.failure?.code;
  const isShown = outcome.reach === 'alive' && outcome.cutShort !== 'working';
  const unwritable = results.flatMap(({ tag, failure }) => (isShown && failure && stopsWrites(failure) && tag) || []);
  return {
    ...outcome,
    ...(unwritable.length > 0 && { unwritable }),
    ...(code && { code }),
    wrote: results.length > 0 && results.every(({ value }) => value === true),
    ...(refusal && { refusal }),
    ...detailOf(results),
  };
};

/** NXDOMAIN and an empty answer. Any other failure proves nothing, in particular SERVFAIL or a timeout. */
const absentCodes: readonly unknown[] = ['ENOTFOUND', 'ENODATA'];

/**
 * Queries a name's CNAME and TXT records concurrently. `absent` is a definite answer that neither exists. Never
 * rejects.
 */
export const resolveName = async (surroundings: Surroundings, name: string): Promise<Resolved> => {
  const { network } = surroundings;
  const [cname, txt] = await Promise.allSettled([
    inTime(surroundings, network.cname(name)),
    inTime(surroundings, network.txt(name)),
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
