import { isSameCluster, toCluster } from '../../../functions/backups/clusters.ts';
import { closesConnections, disconnectionNotice } from '../../../functions/backups/old-clusters/disconnect.ts';
import { listAcceptedRisks } from '../../../functions/backups/restore/notes.ts';
import { wouldCutOver } from '../../../functions/backups/restore/restore-result.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';

interface RestoredCache {
  readonly configured: BackedUpCache;
  readonly sourceDatastore: string | undefined;
}

/** The change that the user confirms. It comes from the dry run, so that the two cannot disagree. Pure. */
export const describeRestoreChange = (
  dryRun: RestoreReport,
  { sourceDatastore, configured }: RestoredCache,
): string => {
  const { cache, region, asked = {}, isIsolated, replicationGroupId: id } = dryRun;
  const disconnection = wouldCloseConnections(dryRun, configured) ? [disconnectionNotice] : [];
  if (asked.existing)
    return [
      `The clients of ${cache} will be moved to ${id} in ${region}, with that cluster's current data.`,
      ...disconnection,
      ...(isIsolated ? [isolatedCutoverWarning] : []),
      ...(asked.accept ? [describeAccept(listAcceptedRisks(dryRun))] : []),
    ].join(' ');
  const restore = `${cache} will be restored in ${region}${asked.empty ? ' without data' : ''}.`;
  if (sourceDatastore !== undefined) return `${restore} No clients will be moved.`;
  if (wouldCutOver({ ...dryRun, sourceDatastore }))
    return asked.keepClients
      ? `${restore} Its clients already point to ${id}, so they will use it.`
      : [
          restore,
          'Its clients will be moved there, unless their current cluster responds to a health check or receives writes.',
          ...disconnection,
        ].join(' ');
  // The real run checks the clients' cluster again.
  const exception = asked.keepClients || isIsolated ? '' : ', unless their cluster fails first';
  return `${id} will be created in ${region}${asked.empty ? ' without data' : ''}. Clients stay until you move them${exception}.`;
};

/** Whether a run's cutover would leave a cluster whose connections are then closed. Pure. */
export const wouldCloseConnections = (
  { inUse, region, replicationGroupId: id }: RestoreReport,
  cache: BackedUpCache,
): boolean =>
  inUse !== undefined &&
  !isSameCluster(toCluster(cache, inUse), { region, id }) &&
  closesConnections(cache, { from: inUse.region, to: region });

export const isolatedCutoverWarning =
  'Applications that you have not connected to the isolated network will be unable to reach the cache.';

/** The option also covers a risk that arises after the dry run, so it is explained even if none was found. */
export const describeAccept = (risks: readonly string[]): string =>
  `--accept overrides every check of the data.${risks.length > 0 ? ` You accept that ${[...new Set(risks)].join('; ')}.` : ''}`;
