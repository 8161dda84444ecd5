import type { Cluster, WithClusters } from '../../contract/backup-clusters.ts';
import type { PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { getIdIfAmbiguous } from '../clusters.ts';

/** The runs that pages suggest. */

const stateMachine = names.restore;

export const buildRestoreRequest = (cache: string, region: Region, label: string): PageRequest => ({
  label,
  purpose: 'Restore',
  region,
  stateMachine,
  input: { cache },
});

export const buildRestoreDryRunRequest = (cache: string, region: Region, label: string): PageRequest => ({
  label,
  region,
  stateMachine,
  input: { cache, dryRun: true },
});

/** The dry run and the restore that outage pages suggest. */
export const listRestoreRequests = (cache: string, region: Region): readonly PageRequest[] => [
  buildRestoreDryRunRequest(cache, region, 'To see what a restore would do'),
  buildRestoreRequest(cache, region, 'To restore the latest backup'),
];

/** Points clients to an existing cluster without restoring a backup. */
export const buildCutoverRequest = (
  { name, cache }: { readonly name: string; readonly cache: WithClusters },
  cluster: Cluster,
  label: string,
): PageRequest => {
  const clusterId = getIdIfAmbiguous(cache, cluster);
  return {
    label,
    region: cluster.region,
    stateMachine,
    input: { cache: name, existing: true, ...(clusterId && { clusterId }) },
  };
};

/** The dry run and the request that move clients to a cluster in an isolated network. */
export const listIsolatedCutoverRequests = (cutover: PageRequest): readonly PageRequest[] => [
  {
    ...cutover,
    label: 'Just before you move the clients, check their current cluster and the risks',
    condition: 'once',
    input: { ...cutover.input, dryRun: true },
  },
  {
    ...cutover,
    label: `${cutover.label}, once your application can reach it`,
    purpose: 'LeaveWrites',
    condition: 'if',
    input: { ...cutover.input, accept: true },
  },
];

/**
 * A caveat for the cutover request's label. A page cannot predict the result, because it lacks the backups and history
 * that the run uses to evaluate the cluster.
 */
export const cutoverRiskCaveat = '(the run stops if it finds a risk, such as stale data or too few keys)';
