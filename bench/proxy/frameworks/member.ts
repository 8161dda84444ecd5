import type { Redis } from 'ioredis';
import type { Servers } from '../../production/servers.ts';

export const port = 6379;
export const password = 'password-of-the-cache';

interface Place {
  readonly region: string;
  readonly host: string;
  readonly ip: string;
}

/** A real server with TLS and a password that tracks what happened to the applications' writes. */
export interface Member extends Place {
  /** Responds even while the member's packets are being dropped. */
  readonly control: Redis;
  /** SIGSTOP simulates a busy server: its host still accepts connections and data. */
  readonly signal: (name: NodeJS.Signals) => void;
  /**
   * Returns the last time that the member executed a command containing this write, from a client or from its primary,
   * or 0 if it never did.
   */
  readonly receivedAt: (database: number, write: string) => number;
  /** Returns the writes that the member currently stores, as values or as jobs. */
  readonly stored: (database: number) => Promise<ReadonlySet<string>>;
}

/** Resolves once the server responds. */
export const startMember = async (servers: Servers, place: Place): Promise<Member> => {
  const { control, signal } = await servers.start({ ip: place.ip, port, tls: true });
  await control.call('ACL', 'SETUSER', 'default', 'on', `>${password}`, '~*', '&*', '+@all');
  // A finished job may leave no trace of which member had it.
  const received = new Map<string, number>();
  const monitor = await control.monitor();
  monitor.on('monitor', (seconds: string, args: readonly string[], _source: string, database: string) => {
    for (const write of extractWrites(args)) received.set(`${database} ${write}`, Number(seconds) * 1000);
  });
  return {
    ...place,
    control,
    signal,
    receivedAt: (database, write) => received.get(`${database} ${write}`) ?? 0,
    stored: async (database) => new Set(extractWrites(await control.eval(readValues, 0, database))),
  };
};

const extractWrites = (values: unknown): readonly string[] => String(values).match(/write-\d+/g) ?? [];

/** Uses a script so that jobs cannot move between keys during the read. */
const readValues = `
redis.call('SELECT', ARGV[1])
local readers = { string = { 'GET' }, hash = { 'HVALS' }, list = { 'LRANGE', 0, -1 }, zset = { 'ZRANGE', 0, -1 } }
local values = {}
for _, key in ipairs(redis.call('KEYS', '*')) do
  local reader = readers[redis.call('TYPE', key).ok]
  if reader then table.insert(values, redis.call(reader[1], key, unpack(reader, 2))) end
end
return values
`;
