/**
 * The Lua scripts of a repair. Each takes one key, as cluster mode requires. A serverless cache runs scripts, but AWS
 * does not list `WATCH` among its commands.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/SupportedCommands.html
 */
import type { NodeState } from '../target/node-state.ts';

/** Redis 5 and 6 lack `PEXPIRETIME`. The clock and the TTL add up to it if both are read in the same millisecond. */
const readExpiry = `local function now()
local time = redis.call('TIME') return time[1] * 1000 + math.floor(time[2] / 1000) end
local expiry
for _ = 1, 100 do
local before, ttl = now(), redis.call('PTTL', KEYS[1])
expiry = ttl < 0 and 0 or math.min(before + ttl, 2^53 - 1)
if ttl < 0 or now() == before then break end end
`;

/** Returns the key's expiry time, or 0. */
export const expiryScript = `${readExpiry}return expiry`;

/** What `overwriteScript` returns if it has not written. */
export const [changedReply, expiredReply] = [0, 1];

/**
 * Takes the SHA-1 of the `DUMP` that the key must still have, its expiry time then, the new one, and the new payload. If
 * a client has renewed the TTL beyond the new one, that stays. With a time in the past, `RESTORE` would delete the key.
 */
export const overwriteScript = `${readExpiry}local old, new = tonumber(ARGV[2]), ARGV[3]
if expiry ~= old then
if old == 0 or new == '0' or expiry < tonumber(new) then return ${changedReply} end
new = string.format('%.0f', expiry) end
if redis.sha1hex(redis.call('DUMP', KEYS[1]) or '') ~= ARGV[1] then return ${changedReply} end
if new ~= '0' and tonumber(new) <= now() then return ${expiredReply} end
return redis.pcall('RESTORE', KEYS[1], new, ARGV[4], 'REPLACE', 'ABSTTL')`;

/** Tries the commands of `overwriteScript` with a payload that has no value, which a server rejects before it writes. */
export const trialScript = `${readExpiry}return redis.pcall('RESTORE', KEYS[1], 0, ARGV[1], 'REPLACE', 'ABSTTL')`;

/** Replaces `MEMORY USAGE` in a serverless cache, which lacks it. It assumes 100 bytes for each member. */
export const sizeScript = `local kind = redis.call('TYPE', KEYS[1]).ok
if kind == 'none' then return false end
if kind == 'string' then return redis.call('STRLEN', KEYS[1]) end
local command = ({list = 'LLEN', set = 'SCARD', zset = 'ZCARD', hash = 'HLEN', stream = 'XLEN'})[kind]
return command and 100 * redis.call(command, KEYS[1]) or 0`;

/**
 * A full node that cannot evict refuses even a write that adds nothing, unless the script has this flag of Redis 7. gdf
 * then checks the memory itself, which it cannot do in a serverless cache. Pure.
 */
export const allowWhenFull = (script: string, { majorVersion, maxBytes }: NodeState): string =>
  majorVersion >= 7 && maxBytes !== undefined ? `#!lua flags=allow-oom\n${script}` : script;
