import type { Cluster, WithClusters } from '../../contract/backup-clusters.ts';
import type { PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { idIfNeeded } from '../clusters.ts';

/** The runs that pages suggest. */

const machine = names.restore;

export const restoreRequest = (cache: string, region: Region, why: string): PageRequest => ({
  why,
  purpose: 'Restore',
  region,
  machine,
  input: { cache },
});

export const dryRunRequest = (cache: string, region: Region, why: string): PageRequest => ({
  why,
  region,
  machine,
  input: { cache, dryRun: true },
});

/** The dry run and the restore that outage pages suggest. */
export const restoreRequests = (cache: string, region: Region): readonly PageRequest[] => [
  dryRunRequest(cache, region, 'To see what a restore would do'),
  restoreRequest(cache, region, 'To restore the latest backup'),
];

/** Points clients to an existing cluster without restoring a backup. */
export const existingRequest = (
  { name, cache }: { readonly name: string; readonly cache: WithClusters },
  cluster: Cluster,
  why: string,
): PageRequest => {
  const clusterId = idIfNeeded(cache, cluster);
  return {
    why,
    region: cluster.region,
    machine,
    input: { cache: name, existing: true, ...(clusterId && { clusterId }) },
  };
};

/**
 * A caveat for the cutover request's label. A page cannot predict the result, because it lacks the backups and history
 * that the run uses to evaluate the cluster.
 */
export const mayStopCaveat = '(the run stops if it finds a risk, such as stale data or too few keys)';
