import type { Logger } from '@smithy/types';
import type { Region } from '../contract/region.ts';
import type { Runtime } from '../middleware/runtime.ts';
import type { Transport } from '../middleware/transport.ts';
import { isDenial } from '../shared/call-result.ts';
import type { CallProfile } from './deadlines.ts';
import { deadlines, profileFor } from './deadlines.ts';

/**
 * The options of an SDK client for one Region. The client's deadlines are enforced; by default, the SDK only warns
 * about missed deadlines.
 */
export const clientOptions = (
  { transport, credentials, log }: Pick<Runtime, 'transport' | 'credentials' | 'log'>,
  region: Region,
  profile: CallProfile,
) => ({
  region,
  maxAttempts: deadlines[profile].maxAttempts,
  requestHandler: (transport ?? overTheNetwork)(deadlines[profile]),
  logger: denialsOnly(log),
  ...(credentials && { credentials }),
});

/**
 * Drops everything that the SDK logs, except for missing permissions. A caller may treat such a refusal as "unknown"
 * and hold, and people must be able to see why.
 */
const denialsOnly = (log: Runtime['log']): Logger => ({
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

const overTheNetwork: Transport = ({ connectionTimeout, requestTimeout, maxAttempts }) => ({
  connectionTimeout,
  requestTimeout,
  throwOnRequestTimeout: true,
  // Limits silence in the middle of an answer. `requestTimeout` covers only the time until the first byte.
  socketTimeout: requestTimeout,
  // A connection that was kept while the function was frozen may be dead. A call with one attempt would take that for a
  // dark Region, so such calls reuse no connection. Very long calls are the exception: without keep-alive, a connection
  // is cut after 350 s without traffic.
  httpsAgent: {
    keepAlive: maxAttempts > 1 || requestTimeout > 300_000,
    // By default, Node gives each address of a name 250 ms, which is too short for a distant Region.
    autoSelectFamilyAttemptTimeout: 500,
  },
});

/** Creates one client per Region and kind of call, on first use. */
export const clientsOf = <Client>(
  runtime: Runtime,
  create: (options: ReturnType<typeof clientOptions>) => Client,
): ((region: Region, profile?: CallProfile) => Client) => {
  const made = new Map<string, Client>();

  return (region, profile = profileFor(runtime, region)) => {
    const key = `${region} ${profile}`;
    const client = made.get(key) ?? create(clientOptions(runtime, region, profile));
    made.set(key, client);
    return client;
  };
};
