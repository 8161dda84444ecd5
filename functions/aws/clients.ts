import type { Logger } from '@smithy/types';
import type { Region } from '../contract/region.ts';
import type { Runtime } from '../middleware/runtime.ts';
import type { Transport } from '../middleware/transport.ts';
import { isDenial } from '../shared/call-result.ts';
import type { CallProfile } from './deadlines.ts';
import { deadlines, getCallProfile } from './deadlines.ts';

/**
 * Builds the SDK client options for one Region. Timeouts are enforced, whereas by default the SDK only logs a warning
 * when one is exceeded.
 */
export const buildClientOptions = (
  { transport, credentials, log }: Pick<Runtime, 'transport' | 'credentials' | 'log'>,
  region: Region,
  profile: CallProfile,
) => ({
  region,
  maxAttempts: deadlines[profile].maxAttempts,
  requestHandler: (transport ?? httpsTransport)(deadlines[profile]),
  logger: createDenialLogger(log),
  ...(credentials && { credentials }),
});

/**
 * Discards all SDK log output except for permission errors. A caller may treat a denied call as "unknown" and block the
 * run, and operators must be able to see why.
 */
const createDenialLogger = (log: Runtime['log']): Logger => ({
  trace: () => {},
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: (entry: unknown) => {
    const { error, commandName } = Object(entry);
    if (isDenial(String(Object(error).name)))
      log.warn('denied', { command: String(commandName), reason: String(Object(error).message) });
  },
});

const httpsTransport: Transport = ({ connectionTimeout, requestTimeout, maxAttempts }) => ({
  connectionTimeout,
  requestTimeout,
  throwOnRequestTimeout: true,
  // Limits idle time in the middle of a response. `requestTimeout` only covers the time to the first byte.
  socketTimeout: requestTimeout,
  // A connection that stayed open while the function was frozen may be dead. A single-attempt call would mistake that
  // for an unreachable Region, so these calls do not reuse connections. Very long calls are the exception: without
  // keep-alive, a connection is dropped after 350 s of inactivity.
  httpsAgent: {
    keepAlive: maxAttempts > 1 || requestTimeout > 300_000,
    // By default, Node tries each address of a host for 250 ms, which is too short for a distant Region.
    autoSelectFamilyAttemptTimeout: 500,
  },
});

/** Creates one client per Region and call profile, on first use. */
export const createClientCache = <Client>(
  runtime: Runtime,
  create: (options: ReturnType<typeof buildClientOptions>) => Client,
): ((region: Region, profile?: CallProfile) => Client) => {
  const cache = new Map<string, Client>();

  return (region, profile = getCallProfile(runtime, region)) => {
    const key = `${region} ${profile}`;
    const client = cache.get(key) ?? create(buildClientOptions(runtime, region, profile));
    cache.set(key, client);
    return client;
  };
};
