import { once } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import * as z from 'zod';
import { Config } from '../../functions/contract/config.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { gdf, sandboxPort } from '../output/programs.ts';
import { UsageError } from '../output/usage-error.ts';

/**
 * The path at which a sandbox reports the configuration that it simulates. It cannot collide with an AWS call, because
 * it is not a valid bucket name.
 */
export const simulatedConfigPath = '/_sandbox/played';

/** A sandbox modifies its configuration: it substitutes its own endpoints, and `--tls` enables TLS. */
const SimulatedSetup = z.object({
  config: Config,
  /** The hash of the configuration before these changes. */
  written: z.string(),
});
export type SimulatedSetup = z.infer<typeof SimulatedSetup>;

export const getSandboxAddress = (port = String(sandboxPort)): string => `http://127.0.0.1:${port}`;

/** Fetches the configuration that a sandbox simulates. Throws `UsageError` if no sandbox provides it. */
export const fetchSimulatedSetup = async (address: string): Promise<SimulatedSetup> => {
  const { data } = SimulatedSetup.safeParse(await fetchJson(address, simulatedConfigPath));
  if (data) return data;
  throw new UsageError(
    `the server at ${address} is not a sandbox that gdf can use: start one with ${gdf} sandbox up, or specify its --port`,
  );
};

/**
 * The path at which a sandbox serves the connection details of a datastore or a cache. They replace the VPC's DNS,
 * Amazon's certificate authority and the secret.
 */
export const getCacheAccessPath = (datastore: string): string => `/_sandbox/access/${datastore}`;

const CacheAccess = z.object({
  nameserver: z.string().regex(/^[\d.]+:\d+$/),
  addresses: z.record(z.string(), z.ipv4()),
  ca: z.string().optional(),
  password: z.string().optional(),
});
export type CacheAccess = z.infer<typeof CacheAccess>;

/** Throws `UsageError` if the sandbox does not provide the connection details. */
export const fetchCacheAccess = async (address: string, datastore: string): Promise<CacheAccess> => {
  const { data } = CacheAccess.safeParse(await fetchJson(address, getCacheAccessPath(datastore)));
  if (data) return data;
  throw new UsageError(`the sandbox at ${address} does not simulate ${datastore}: restart it with ${gdf} sandbox up`);
};

const fetchJson = async (address: string, path: string): Promise<unknown> => {
  try {
    // `fetch` would first have to compile its HTTP parser.
    const [response] = await once(get(`${address}${path}`, { signal: AbortSignal.timeout(10_000) }), 'response');
    return parseJson(await text(response));
  } catch (cause) {
    const suggestion = `start one with ${gdf} sandbox up, or specify its --port`;
    throw new UsageError(`no sandbox is responding at ${address}: ${suggestion}`, { cause });
  }
};
