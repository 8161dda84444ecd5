import { once } from 'node:events';
import { endpoint } from 'global-datastore-failover/endpoint';
import { Cluster, Redis } from 'ioredis';

// The login. It travels only over TLS, whatever the parameter says.
const { CACHE_USER: username, CACHE_PASSWORD: password } = process.env;
// People can write the parameter, so it must not decide which host gets the login.
const hosts = (process.env.CACHE_HOSTS ?? '.cache.amazonaws.com').split(',');

const sessions = endpoint({ datastore: 'sessions', regions: ['us-east-1', 'us-west-2'], hosts });

// A command fails after a second, is not kept, and is not sent again.
const limits = { connectTimeout: 1000, commandTimeout: 1000, socketTimeout: 1000, maxRetriesPerRequest: 0 };

const connect = ({ primary: host, configuration, port, tls }) => {
  const redisOptions = { ...limits, username, password, ...((tls || password) && { tls: {} }) };
  const redis = configuration
    ? new Cluster([{ host: configuration, port }], {
        ...{ redisOptions, enableOfflineQueue: false, slotsRefreshTimeout: 1000, retryDelayOnFailover: 0 },
        // The certificates of ElastiCache have the names of its nodes, not their addresses.
        dnsLookup: (address, callback) => callback(null, address),
      })
    : // After a failover within the Region the same name points to another node.
      new Redis({ host, port, ...redisOptions, enableOfflineQueue: false, reconnectOnError: isReadOnly });
  return redis.setMaxListeners(0).on('error', () => {});
};
const isReadOnly = ({ message }) => message.includes('READONLY');

/** A cluster connects to a shard with the first command for it, and refuses others until then. */
const shardsOf = async (cluster) => {
  if (!(cluster instanceof Cluster)) return;
  await once(cluster, 'ready', { signal: AbortSignal.timeout(1000) }).catch(() => {});
  await Promise.allSettled(cluster.nodes('master').map((node) => node.ping()));
};

let redis;
let address;
let shards;

/** Sends a command to the primary, wherever it is. The caller decides about a write that failed. */
export const send = async (command, ...args) => {
  const newest = await sessions.current();
  const wanted = `${newest.configuration ?? newest.primary}:${newest.port}`;
  if (wanted !== address) {
    redis?.disconnect();
    [address, redis] = [wanted, connect(newest)];
    shards = shardsOf(redis);
  }
  const current = redis;
  try {
    await shards;
    if (current.status !== 'ready') await once(current, 'ready', { signal: AbortSignal.timeout(1000) });
    return await current.call(command, ...args);
  } catch (error) {
    const reading = sessions.failed(error);
    // Lambda stops what is not awaited.
    if (process.env.AWS_LAMBDA_FUNCTION_NAME) await reading;
    throw error;
  }
};
