import * as z from 'zod';
import { hooks } from '../aws/hooks.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getBackedUpCache } from '../backups/cache-entry.ts';
import { getRunClusterId } from '../backups/clusters.ts';
import { readClusterOrThrow } from '../backups/io/publish.ts';
import { WarmUpFailed } from '../contract/errors.ts';
import { emptyDataFrom } from '../contract/lineage.ts';
import { RestoreInput, type WarmUpResult } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { formatTime, hourMs } from '../shared/time.ts';

const WarmUpResponse = z.object({ done: z.boolean() });

/**
 * The time limit for warming up. A cache that is not warm by then never will be, and its clients are waiting the whole
 * time.
 */
const maxWarmUpMs = 2 * hourMs;

/**
 * Task state `WarmUp`: invokes the user's function, which loads important data into the restored cache and deletes data
 * that must not come back. The workflow polls it until the user's function returns `{"done": true}`.
 */
export const warmUp =
  (ports: Pick<BackupPorts, 'clock' | 'hooks' | 'topology'>, { config, region: here }: Settings) =>
  async ({ state: { restore, warm } }: RestoreInput): Promise<WarmUpResult> => {
    if (restore.test) throw new WarmUpFailed('a test does not invoke your warmUp function');
    const { cache: name, manifest, empty } = restore;
    const cache = getBackedUpCache(config, name);
    const hook = cache.restore[here]?.warmUp;
    const now = ports.clock.now();
    const since = warm?.since ?? now.toISOString();
    if (hook === undefined) return { isOver: true, since };
    if (now.getTime() - Date.parse(since) > maxWarmUpMs)
      throw new WarmUpFailed(`${hook} started at ${formatTime(since)} and has not finished`);

    const id = getRunClusterId({ config, region: here }, restore);
    const { primary, configuration, port } = await readClusterOrThrow(ports, { region: here, id });
    const response = WarmUpResponse.safeParse(
      await ports.hooks.call(hook, {
        cache: name,
        endpoint: { host: configuration ?? primary, port, tls: cache.access.tls, cluster: configuration !== undefined },
        backup: manifest?.backup,
        dataFrom: manifest?.dataFrom,
        keys: manifest?.keys,
        // A function that loads everything that changed since `dataFrom` will then load everything.
        ...(empty && { empty, dataFrom: emptyDataFrom, keys: 0 }),
      }),
    );
    if (!response.success)
      throw new WarmUpFailed(`${hook} must return {"done": true}, or {"done": false} to be called again`);
    return { isOver: response.data.done, since };
  };

export const warmUpStep = step(RestoreInput, { clock, hooks, topology }, warmUp);
export const handler = toLambdaHandler(warmUpStep);
