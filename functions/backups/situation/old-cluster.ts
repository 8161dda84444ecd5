import type { Advice } from '../../contract/advice.ts';
import { advice, withStatement } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { describeFailback } from '../../paging/lead/remaining-tasks.ts';
import { gdfMoveCommand, gdfRestoreCommand } from '../../paging/pages/cluster-commands.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import type { Problem } from '../../problems/problem.ts';
import { formatTime } from '../../shared/time.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import type { LocalCache } from '../cache-entry.ts';
import { getIdIfAmbiguous, getIdSetting } from '../clusters.ts';
import type { SavedWrites } from '../old-clusters/backups.ts';
import type { ClientWrites, OldClusterUsage } from '../old-clusters/writes.ts';
import { adviseOnOngoingWrites } from './stranded-writes.ts';

/** What pages and gdf say about writes to an old cluster. */

export interface OldCluster extends Cluster {
  readonly host: string | undefined;
  /** Undefined if it could not be read. */
  readonly usage: OldClusterUsage | undefined;
  /** When the cutover and any rollout have ended, as Unix time in milliseconds. Absent with `usage`. */
  readonly settledAt?: number;
  /** Its latest backup since clients left it. */
  readonly backup?: SavedWrites | undefined;
}

export interface ActiveCache extends Omit<LocalCache, 'localRegion'> {
  readonly parameter: PublishedEndpoint;
}

export const describeClientWrites = (id: string, { count, firstAt, lastAt }: ClientWrites): string =>
  `CloudWatch has counted write commands on ${id}: ${count} since ${formatTime(firstAt)}, the last at ${formatTime(lastAt)}`;

export const strayWritesWarning = withStatement(
  'StrayWrites',
  'Writes to the old cluster are not copied to the active one, so do not delete it yet.',
);

/**
 * Returns the task, followed by its alternatives. Nothing shows whether the applications have ever left the old cluster,
 * so either cluster may have the current data. Without a network path, the new host or a restart would stop an
 * application that works.
 */
export const adviseOnOldCluster = (
  old: Cluster,
  { name, cache, parameter }: ActiveCache,
): readonly [Advice, ...Advice[]] => {
  const { region, id } = old;
  const [active, host] = [getPublishedCluster(cache, parameter), getTargetHost(parameter)];
  const withHost = (text: string): Advice => withStatement('ChangeHost', text, host);
  const options = { existing: true, region, clusterId: getIdIfAmbiguous(cache, old), dryRun: true };
  const decision = `Decide which cluster to keep. If your applications have never left ${id}, it has the current data.`;
  const comparison = advice`To keep ${id}, first compare the clusters: ${gdfRestoreCommand(name, options)}`;
  const keepActive = `To keep ${active.id}, which lacks the writes to the old cluster`;
  if (hasDeclaredPath(cache, { from: region, to: active.region }))
    return [
      decision,
      comparison,
      withHost(
        `${keepActive}, restart the applications that still use ${id}. If they have a fixed host, first set it to ${host}.`,
      ),
    ];
  const leave = `the applications that still use ${id}, or set their host to ${host} if they can reach ${active.region}.`;
  if (entersIsolatedNetwork(cache, { to: region })) return [withHost(`Stop ${leave}`)];
  const move =
    region === cache.home
      ? describeFailback([name], region)
      : advice`To preview a move to ${region}: ${gdfMoveCommand([name], { region, dryRun: true })}`;
  return [
    `${decision} Applications in ${region} may be unable to reach ${active.region}.`,
    comparison,
    ...(cache.restore[region] ? [move] : []),
    withHost(`${keepActive}, stop ${leave}`),
  ];
};

/**
 * Returns the problem to report, if any. Once it has been paged, only evidence that the cluster is idle resolves it. Its
 * page repeats only while writes continue.
 */
export const findOldClusterProblem = (
  old: OldCluster,
  { wasPaged, ...activeCache }: ActiveCache & { readonly wasPaged: boolean },
): Problem | undefined => {
  const { id, host, usage } = old;
  const { name, cache, parameter } = activeCache;
  const writes = usage?.writes;
  if (!writes?.isOverdue || !(wasPaged ? writes.isOngoing : writes.isRecent))
    return wasPaged && !usage?.isIdle ? keepOldClusterProblem(id) : undefined;
  const [action, ...alternatives] = adviseOnOldCluster(old, activeCache);
  return {
    reason: 'OldClusterInUse',
    of: id,
    detail: describeClientWrites(id, writes),
    action,
    facts: [
      strayWritesWarning,
      `The old host is ${host}. The parameter points to ${getTargetHost(parameter)}.`,
      ...alternatives,
      ...adviseOnOngoingWrites(name, old),
    ],
    details: [
      `If ${id} has another purpose now, set backups.${name}.${getIdSetting(cache, old)} to a free ID and deploy to both Regions.`,
      'This incident resolves after two hours without writes, or when the cluster is deleted.',
    ],
  };
};

/** Keeps an incident open without paging it again. */
export const keepOldClusterProblem = (id: string): Problem => ({
  reason: 'OldClusterInUse',
  of: id,
  detail: `${id} is not known to have been idle for two hours`,
  isMuted: true,
});
