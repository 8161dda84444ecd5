import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { Cluster, Redis } from 'ioredis';

/**
 * The drill's unmodified application: ioredis with default settings, in its own process. It only reads its environment
 * and is unaware of failovers. For each acknowledged write, it prints the key and the times when the write was sent and
 * acknowledged.
 */

const { REDIS_HOST: host = '', REDIS_PORT: port, REDIS_PASSWORD: password, REDIS_TLS, REDIS_CLUSTER } = process.env;

const address = { host, port: Number(port) };
const redisOptions = { ...(password && { password }), ...(REDIS_TLS === 'true' && { tls: {} }) };
const cache =
  REDIS_CLUSTER === 'true' ? new Cluster([address], { redisOptions }) : new Redis({ ...address, ...redisOptions });
cache.on('error', () => {});

for (;;) {
  const [key, sentAt] = [`drill:application:${randomUUID()}`, Date.now()];
  const reply = await cache.set(key, 'written').catch(() => undefined);
  if (reply) console.log(key, sentAt, Date.now());
  await wait(reply ? 100 : 1000);
}
