import { GlideClient } from '@valkey/valkey-glide';
import { endpoint } from 'global-datastore-failover/endpoint';

// The login. It travels only over TLS, whatever the parameter says.
const { CACHE_USER: username, CACHE_PASSWORD: password } = process.env;
// People can write the parameter, so it must not decide which host gets the login.
const hosts = (process.env.CACHE_HOSTS ?? '.cache.amazonaws.com').split(',');

const sessions = endpoint({ datastore: 'sessions', regions: ['us-east-1', 'us-west-2'], hosts });

const connect = ({ primary: host, port, tls }) =>
  GlideClient.createClient({
    addresses: [{ host, port }],
    useTLS: Boolean(tls || password),
    ...(password && { credentials: { username, password } }),
    // A command fails after a second.
    requestTimeout: 1000,
    advancedConfiguration: { connectionTimeout: 1000 },
  });

let connecting;
let address;

/** Closes the connection, so that GLIDE sends nothing more on it. The next command opens another. */
const drop = () => {
  connecting?.then((client) => client.close()).catch(() => {});
  connecting = undefined;
};

/** Sends a command to the primary, wherever it is. The caller decides about a write that failed. */
export const send = async (...command) => {
  const newest = await sessions.current();
  const wanted = `${newest.primary}:${newest.port}`;
  if (wanted !== address) drop();
  address = wanted;
  connecting ??= connect(newest);
  const current = connecting;
  try {
    return await (await current).customCommand(command);
  } catch (error) {
    // GLIDE keeps a connection that is silent or answers READONLY, and never repeats a first connect that failed.
    if (current === connecting && (error.name !== 'RequestError' || /read.?only/i.test(error.message))) drop();
    const reading = sessions.failed(error);
    // Lambda stops what is not awaited.
    if (process.env.AWS_LAMBDA_FUNCTION_NAME) await reading;
    throw error;
  }
};
