import type * as z from 'zod';
import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cacheOf } from '../backups/catalog.ts';
import { clusterOrder } from '../backups/create-cluster-request.ts';
import { cacheAvailability } from '../backups/io/availability.ts';
import { judgeRecords } from '../backups/io/confirm-published.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { planRestore } from '../backups/plan-restore.ts';
import { believedOf, misleadingOf } from '../backups/trust.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { problems } from '../contract/problems.ts';
import { OpenRestoreInput, type Restoration, RestoreRequest } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { readPublished } from '../state/io/read-published.ts';

type Used = Pick<
  BackupPorts,
  'clock' | 'clusters' | 'functions' | 'journal' | 'objects' | 'parameters' | 'secrets' | 'topology'
>;

/**
 * Task state `OpenRestore`: checks the request, chooses the backup, and says what would be done. Changes nothing; may
 * be retried.
 */
export const openRestore =
  (ports: Used, settings: Settings) =>
  async ({ request: input, execution }: z.infer<typeof OpenRestoreInput>): Promise<Restoration> => {
    const request = requestOf(input);
    const { config, region } = settings;
    const cache = cacheOf(config, request.cache);
    const replicationGroupId = cache.replicationGroups[region];
    if (replicationGroupId === undefined)
      throw new InvalidRequest(`cache: ${request.cache} is restored in ${Object.keys(cache.restore).join(', ')}`);

    const [published, cluster, found] = await Promise.all([
      readPublished(ports, { here: region, name: request.cache, datastore: cache }),
      ports.clusters.read(replicationGroupId),
      request.existing ? [] : readBackups(ports, settings, request.cache),
    ]);
    const judged = await judgeRecords(ports, { name: request.cache, cache, published });
    const [record, misleading] = [believedOf(judged)?.record, misleadingOf(judged)];
    const availability =
      record && (await cacheAvailability(ports, { here: region, name: request.cache, cache, record }));
    const now = ports.clock.now();
    const servedBy = availability?.state === 'served' ? record?.primaryRegion : undefined;
    const elsewhere = Object.keys(cache.restore).find((each) => each !== region);
    const { obstacles, notes, backup, order } = planRestore(
      { request, region, replicationGroupId, found, cluster, servedBy, misleading, elsewhere, now },
      (chosen) => clusterOrder(chosen, { cache, region, nodeType: request.nodeType }),
    );
    const warmUp = request.existing ? undefined : cache.restore[region]?.warmUp;
    return {
      ...request,
      region,
      execution,
      openedAt: now.toISOString(),
      replicationGroupId,
      next: obstacles.length > 0 || request.dryRun ? 'close' : request.existing ? 'publish' : 'create',
      obstacles: [...obstacles],
      notes: [...notes],
      ...(servedBy !== undefined && { servedBy }),
      ...(backup && { manifest: backup.manifest }),
      ...(order && { order }),
      ...(warmUp !== undefined && { warmUp }),
    };
  };

const requestOf = (input: unknown): RestoreRequest => {
  const parsed = RestoreRequest.safeParse(input);
  if (parsed.success) return parsed.data;
  const fields = Object.keys(RestoreRequest.shape).join(', ');
  throw new InvalidRequest(`${problems(parsed.error, 'the input')}; known fields: ${fields}`);
};

export const openRestoreStep = step(
  OpenRestoreInput,
  { clock, clusters, functions, journal, objects, parameters, secrets, topology },
  openRestore,
);
export const handler = deployed(openRestoreStep);
