import * as z from 'zod';
import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import { records } from '../aws/records.ts';
import { restores } from '../aws/restores.ts';
import { cachingSecrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { WatchPorts } from '../backup-ports.ts';
import { listRegionCaches } from '../backups/catalog.ts';
import type { Batch } from '../backups/grouping/batch.ts';
import { pageBatch } from '../backups/io/page-batch.ts';
import { memoiseRestoreLists } from '../backups/io/runs.ts';
import { watchCache, watchCopy } from '../backups/io/watch.ts';
import { getBackedUpEntry } from '../backups/subject.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { pager } from '../paging/io/pager.ts';
import { forEvery } from '../state/io/for-every.ts';

const Input = z.object({});

/**
 * Runs every minute and checks each cache that this Region hosts or can restore. One cache's failure never blocks the
 * others. If any cache failed, the invocation fails after all have been checked.
 */
export const watchCaches = (ports: WatchPorts, settings: Settings) => (): Promise<Record<string, string>> => {
  const shared = { ...ports, restores: memoiseRestoreLists(ports.restores) };
  const caches = listRegionCaches(settings.config, settings.region);
  const isGrouped = settings.config.fewerWakes === 'grouped' && caches.length > 1;
  const batch: Batch | undefined = isGrouped ? { outages: [], moves: [] } : undefined;
  return forEvery(caches, (name) => {
    const subject = getBackedUpEntry(settings, name);
    return subject.kind === 'cache'
      ? watchCache(shared, { ...subject, config: settings.config, batch })
      : watchCopy(shared, subject);
  }).finally(() => batch && pageBatch(ports, settings, batch));
};

export const watchCachesStep = step(
  Input,
  {
    clock,
    clusters,
    functions,
    journal,
    log,
    objects,
    pager,
    parameters,
    records,
    restores,
    secrets: cachingSecrets,
    topology,
  },
  watchCaches,
);
export const handler = deployed(watchCachesStep);
