import { advice, machineName } from '../../contract/advice.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Page } from '../../contract/page.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import { gdfCommand, toGdfCommand } from '../../paging/pages/gdf-command.ts';
import { getDnsAction } from '../../publication/dns-advice.ts';
import { buildDeletionWaitStep, introduceDeletion, listDeletionSteps } from '../deletion.ts';
import { findSnapshotNode } from '../restore/notes.ts';
import type { RunRequest } from './commands.ts';
import { asDryRun, toRestoreRun } from './commands.ts';

type Guidance = Pick<Page, 'action' | 'facts' | 'requests' | 'commands'>;

/**
 * Returns the advice for a restore that the active cluster blocks. This is the only advice that deletes an active
 * cluster, so it requires an explicitly specified backup and a dry run that found no other blockers.
 */
export const buildRollbackAdvice = (report: RestoreReport, cache: BackedUpCache): Guidance => {
  const { cache: name, region, outcome, obstacles, asked, backup, servedBy, dns, replicationGroupId: id } = report;
  const localRequest = toRestoreRun(region, { cache: name, ...asked, backup });
  const { clusterId: _, ...remoteInput } = localRequest.input;
  if (asked?.backup === undefined || outcome !== 'planned')
    return {
      action: `Nothing was changed. ${servedBy === region ? (getDnsAction(dns) ?? 'If clients have the right data, no action is needed.') : `Repair or replace ${id}. The dry run below shows the steps, starting with its deletion.`}`,
      facts: [advice`To list the backups, run: ${gdfCommand('backups', name)}`],
      requests: [
        {
          ...asDryRun(localRequest),
          label: `To see how to ${servedBy === region ? 'roll back to' : `replace ${id} from`} ${backup}`,
        },
      ],
    };
  const recoveryRegion = getRecoveryRegion(cache, region);
  // The run has not read that Region.
  const recoveryRegionRequests: readonly PageRequest[] = cache.restore[recoveryRegion]
    ? [
        {
          ...asDryRun({ ...localRequest, region: recoveryRegion, input: remoteInput }),
          label: `To check a restore in ${recoveryRegion} instead, which does not delete ${id}`,
        },
      ]
    : [];
  if (obstacles.length > 1)
    return {
      action: `Do not delete ${id}: the restore would probably fail. Fix the causes below first.`,
      facts: [],
      requests: recoveryRegionRequests,
    };
  return {
    action: `To roll back to ${backup} in ${region}, delete ${id} and start the restore again.`,
    facts: [
      'Clients will be down from the deletion until the restore finishes, and you will receive an ALARM page. A deletion cannot be cancelled.',
      `Not checked: permissions, AWS capacity, and whether ElastiCache can load the backup.`,
      ...(cache.restore[region]?.warmUp ? ['Clients may connect before your warmUp function finishes.'] : []),
    ],
    requests: entersIsolatedNetwork(cache, { from: region, to: recoveryRegion }) ? [] : recoveryRegionRequests,
    commands: listInPlaceRollbackSteps(report, localRequest),
  };
};

const listInPlaceRollbackSteps = (report: RestoreReport, request: RunRequest): readonly PageCommand[] => {
  const { region, replicationGroupId: id, kind, closedAt } = report;
  const cluster = { region, id, kind, snapshotNode: findSnapshotNode(report) };
  const deletion = introduceDeletion(
    `To roll back in ${region}, delete ${id}`,
    listDeletionSteps(cluster, new Date(closedAt)),
  );
  const wait = buildDeletionWaitStep(cluster);
  return [
    ...deletion.map(([label, command]) => ({ label, command })),
    { label: `Wait until it is gone. ${wait.how}`, command: wait.command },
    {
      label: 'Restore the backup',
      gdf: toGdfCommand(request),
      command: advice`Start an execution of the "${machineName(names.restore)}" state machine in ${region} with:\n${JSON.stringify(request.input)}`,
    },
  ].map((step, index) => ({ ...step, label: `${index + 1}. ${step.label}` }));
};
