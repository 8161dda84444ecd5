import * as z from 'zod';
import { Config } from '../../functions/contract/config.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { gdf, sandboxPort } from '../programs.ts';
import { UsageError } from '../usage-error.ts';

/** Where a sandbox says what it plays. No call of AWS has this path, because no bucket has such a name. */
export const playedPath = '/_sandbox/played';

/** A sandbox changes the configuration that it is given: it has its own endpoints, and `--tls` adds TLS. */
const Played = z.object({
  config: Config,
  /** The hash of the configuration before these changes. */
  written: z.string(),
});
export type Played = z.infer<typeof Played>;

export const sandboxAddress = (port = String(sandboxPort)): string => `http://127.0.0.1:${port}`;

/**
 * What the sandbox at an address plays. Undefined if the answer does not say so, as that of version 0.2.0. Throws
 * `UsageError` if nothing answers.
 */
export const playedAt = async (address: string): Promise<Played | undefined> => {
  try {
    const answer = await fetch(`${address}${playedPath}`, { signal: AbortSignal.timeout(10_000) });
    return Played.safeParse(parseJson(await answer.text())).data;
  } catch (cause) {
    const remedy = `start one with ${gdf} sandbox up, or name its --port`;
    throw new UsageError(`no sandbox answers at ${address}: ${remedy}`, { cause });
  }
};
