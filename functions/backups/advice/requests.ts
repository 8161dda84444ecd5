import type { Cluster, WithClusters } from '../../contract/backup-clusters.ts';
import type { PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { idIfNeeded } from '../clusters.ts';

/** The runs that pages offer. */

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

/** The two requests for a restore, as the pages about an outage offer them. */
export const restoreRequests = (cache: string, region: Region): readonly PageRequest[] => [
  dryRunRequest(cache, region, 'To see what a restore would do'),
  restoreRequest(cache, region, 'To restore the newest backup'),
];

/** Directs clients to an existing cluster, without a restore. */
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

/** For the label of such a move, if its page lacks the backups and the history by which the run judges the cluster. */
export const mayStop = '(the run stops if it finds a risk, such as old data or too few keys)';
