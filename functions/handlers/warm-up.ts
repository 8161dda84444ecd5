import * as z from 'zod';
import { hooks } from '../aws/hooks.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cacheOf, clusterOfRun } from '../backups/catalog.ts';
import { readMemberOf } from '../backups/io/publish.ts';
import { WarmUpFailed } from '../contract/errors.ts';
import { emptyDataFrom } from '../contract/lineage.ts';
import { RestoreInput, type WarmedUp } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { hourMs, timeOf } from '../shared/time.ts';

const Answer = z.object({ done: z.boolean() });

/**
 * How long warming up may take. A cache that is not warm by then will not get warm, and its clients wait all the while.
 */
const maxWarmUpMs = 2 * hourMs;

/**
 * Task state `WarmUp`: calls the user's function, which fills the restored cache with what matters and deletes what
 * must not return. The workflow calls it until the user's function answers `{"done": true}`.
 */
export const warmUp =
  (ports: Pick<BackupPorts, 'clock' | 'hooks' | 'topology'>, { config, region: here }: Settings) =>
  async ({ state: { restore, warm } }: RestoreInput): Promise<WarmedUp> => {
    if (restore.test) throw new WarmUpFailed('a test calls no function of yours');
    const { cache: name, manifest, empty } = restore;
    const cache = cacheOf(config, name);
    const hook = cache.restore[here]?.warmUp;
    const now = ports.clock.now();
    const since = warm?.since ?? now.toISOString();
    if (hook === undefined) return { isOver: true, since };
    if (now.getTime() - Date.parse(since) > maxWarmUpMs)
      throw new WarmUpFailed(`${hook} has not finished since ${timeOf(since)}`);

    const id = clusterOfRun({ config, region: here }, restore);
    const { primary, configuration, port } = await readMemberOf(ports, { region: here, id });
    const answer = Answer.safeParse(
      await ports.hooks.call(hook, {
        cache: name,
        endpoint: { host: configuration ?? primary, port, tls: cache.access.tls, cluster: configuration !== undefined },
        backup: manifest?.backup,
        dataFrom: manifest?.dataFrom,
        keys: manifest?.keys,
        // A function that adds what has changed since `dataFrom` then adds everything.
        ...(empty && { empty, dataFrom: emptyDataFrom, keys: 0 }),
      }),
    );
    if (!answer.success) throw new WarmUpFailed(`${hook} must answer {"done": true}, or false to be called again`);
    return { isOver: answer.data.done, since };
  };

export const warmUpStep = step(RestoreInput, { clock, hooks, topology }, warmUp);
export const handler = deployed(warmUpStep);
