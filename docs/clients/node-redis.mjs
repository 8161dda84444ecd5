import { once } from 'node:events';
import { createClient } from 'redis';
import { newestEndpoint } from './endpoint.mjs';

// The login. It travels only over TLS, whatever the parameter says.
const { CACHE_USER: username, CACHE_PASSWORD: password } = process.env;

const connect = ({ primary: host, port, tls }) => {
  const client = createClient({
    socket: { host, port, tls: Boolean(tls || password), connectTimeout: 1000 },
    ...{ username, password },
    // A command fails after a second, also one that was sent, and is not kept.
    disableOfflineQueue: true,
    commandOptions: { timeout: 1000, rejectInFlight: true },
  })
    .setMaxListeners(0)
    .on('error', () => {});
  // While it is not connected, each command says so.
  client.connect().catch(() => {});
  return client;
};

let endpoint;
let redis;
let nextRead = 0;

/** Moves to the newest endpoint. Reads about once a second at most, and not in step with other clients. */
const follow = async (hasFailed) => {
  if (Date.now() < nextRead) return;
  nextRead = Date.now() + 750 + 500 * Math.random();
  const newest = await newestEndpoint(endpoint, hasFailed);
  if (!newest || (newest.primary === endpoint?.primary && newest.port === endpoint.port)) return;
  redis?.destroy();
  [endpoint, redis] = [newest, connect(newest)];
};

/** If no Region answers now, a later command reads again. Lambda stops what is not awaited. */
const readAgain = async (hasFailed) => {
  const followed = follow(hasFailed).catch(() => {});
  if (process.env.AWS_LAMBDA_FUNCTION_NAME) await followed;
};

/** Any failure may mean that the primary moved: a timeout, a lost connection, READONLY. The caller decides about its write. */
export const send = async (...command) => {
  // After a separation or a restore the old cluster may still take writes: then no failure reveals the new one.
  if (Date.now() > nextRead + 60_000) await readAgain();
  const current = redis;
  try {
    if (!current.isReady) await once(current, 'ready', { signal: AbortSignal.timeout(1000) });
    return await current.sendCommand(command);
  } catch (error) {
    // After a failover within the Region the same name points to another node, and the old one may be silent.
    if (current === redis && /READONLY|timed out/.test(error.message)) {
      current.destroy();
      redis = connect(endpoint);
    }
    await readAgain(true);
    throw error;
  }
};

await follow();
