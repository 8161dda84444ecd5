import type { CommandStats } from '../contract/write-count.ts';

/**
 * The commands that never change data. Any other command counts as a write, including one that a later engine adds. A
 * script or a transaction is harmless in itself, because its commands are counted under their own names. The last line
 * has the commands that only ElastiCache itself may run.
 */
const harmlessCommands: ReadonlySet<string> = new Set(
  `get mget getrange substr strlen lcs getbit bitcount bitpos bitfield_ro pfcount
  exists type ttl pttl expiretime pexpiretime scan keys randomkey dbsize dump touch object memory sort_ro
  hget hmget hgetall hkeys hvals hlen hexists hstrlen hscan hrandfield httl hpttl hexpiretime hpexpiretime
  lrange llen lindex lpos
  smembers sismember smismember scard srandmember sscan sdiff sinter sintercard sunion
  zrange zrangebyscore zrangebylex zrevrange zrevrangebyscore zrevrangebylex zrank zrevrank zscore zmscore zcard zcount
  zlexcount zscan zrandmember zdiff zinter zintercard zunion
  xread xrange xrevrange xlen xinfo xpending
  geopos geodist geohash geosearch georadius_ro georadiusbymember_ro
  json.get json.mget json.type json.strlen json.arrlen json.arrindex json.objkeys json.objlen json.resp json.debug
  bf.exists bf.mexists bf.info bf.card ft.search ft.aggregate ft.info ft._list
  eval evalsha eval_ro evalsha_ro fcall fcall_ro script function|list function|stats function|dump
  multi exec discard watch unwatch wait waitaof
  publish spublish subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe pubsub
  auth hello select ping echo quit reset client readonly readwrite asking
  info role time lolwut command config acl cluster clusterscan slowlog commandlog latency monitor lastsave
  replconf psync sync save bgsave bgrewriteaof replicaof slaveof debug`.split(/\s+/),
);

/** Parses `INFO server` and `INFO commandstats`. Undefined if the server does not report them. Pure. */
export const parseCommandStats = (server: unknown, commandStats: unknown): CommandStats | undefined => {
  const [, runId] = /^run_id:(\S{1,100})/m.exec(String(server)) ?? [];
  const calls = [...String(commandStats).matchAll(/^cmdstat_([!-9;-~]{1,60}):calls=(\d{1,15})/gm)].map(
    ([, name = '', count]) => [name.toLowerCase(), Number(count)] as const,
  );
  // `INFO server` was sent first, so a server that keeps statistics has counted it.
  const [, infoCalls] = calls.find(([name]) => name === 'info') ?? [];
  if (runId === undefined || infoCalls === undefined) return undefined;
  return { runId, infoCalls, writes: Object.fromEntries(calls.filter(([name, count]) => count > 0 && isWrite(name))) };
};

/** A subcommand is listed as `client|list`. Valkey has added one that writes to an otherwise harmless command. */
export const isWrite = (name: string): boolean =>
  name === 'cluster|flushslot' || !(harmlessCommands.has(name) || harmlessCommands.has(name.replace(/\|.*/, '')));
