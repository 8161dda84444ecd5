import { once } from 'node:events';
import { Redis } from 'ioredis';
import { newestEndpoint } from './endpoint.mjs';

// The login. It travels only over TLS, whatever the parameter says.
const { CACHE_USER: username, CACHE_PASSWORD: password } = process.env;

const connect = ({ primary: host, port, tls }) =>
  new Redis({
    ...{ host, port, username, password, ...((tls || password) && { tls: {} }) },
    // A command fails after a second, is not kept, and is not sent again.
    ...{ connectTimeout: 1000, commandTimeout: 1000, socketTimeout: 1000 },
    ...{ enableOfflineQueue: false, maxRetriesPerRequest: 0 },
    // After a failover within the Region the same name points to another node.
    reconnectOnError: ({ message }) => message.includes('READONLY'),
  })
    .setMaxListeners(0)
    .on('error', () => {});

let endpoint;
let redis;
let nextRead = 0;

/** Moves to the newest endpoint. Reads about once a second at most, and not in step with other clients. */
const follow = async (hasFailed) => {
  if (Date.now() < nextRead) return;
  nextRead = Date.now() + 750 + 500 * Math.random();
  const newest = await newestEndpoint(endpoint, hasFailed);
  if (!newest || (newest.primary === endpoint?.primary && newest.port === endpoint.port)) return;
  redis?.disconnect();
  [endpoint, redis] = [newest, connect(newest)];
};

/** If no Region answers now, a later command reads again. Lambda stops what is not awaited. */
const readAgain = async (hasFailed) => {
  const followed = follow(hasFailed).catch(() => {});
  if (process.env.AWS_LAMBDA_FUNCTION_NAME) await followed;
};

/** Any failure may mean that the primary moved: a timeout, a lost connection, READONLY. The caller decides about its write. */
export const send = async (command, ...args) => {
  // After a separation or a restore the old cluster may still take writes: then no failure reveals the new one.
  if (Date.now() > nextRead + 60_000) await readAgain();
  const current = redis;
  try {
    if (current.status !== 'ready') await once(current, 'ready', { signal: AbortSignal.timeout(1000) });
    return await current.call(command, ...args);
  } catch (error) {
    await readAgain(true);
    throw error;
  }
};

await follow();
