import { advice, machineName } from '../../contract/advice.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import { commandOf, gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { refugeOf } from '../checks/refuge.ts';
import { awaitDeletion, deletionWithSnapshot } from '../deletion.ts';

type Guidance = Pick<Page, 'todo' | 'facts' | 'requests' | 'commands'>;

/**
 * For a restore that the cluster in use has stopped. This is the only advice that deletes such a cluster. So it needs a
 * backup that people have named, and a dry run that found nothing else against the restore.
 */
export const rollbackAdvice = (report: RestoreReport, cache: BackedUpCache): Guidance => {
  const { cache: name, region, outcome, obstacles, asked, backup, servedBy, dns, replicationGroupId: id } = report;
  const here = { region, machine: names.restore, input: { cache: name, ...asked, backup } };
  const { clusterId: _, ...abroad } = here.input;
  const rehearsal = { ...here, input: { ...here.input, dryRun: true } };
  if (asked?.backup === undefined || outcome !== 'planned')
    return {
      todo: `Nothing was changed. ${servedBy === region ? (dnsTodo(dns) ?? 'If clients have the right data, do nothing.') : `Repair ${id}, or replace it. The dry run below shows the steps, which begin with its deletion.`}`,
      facts: [advice`To see the backups, run: ${gdfCommand('backups', name)}`],
      requests: [
        { ...rehearsal, why: `To see how to ${servedBy === region ? 'go back to' : `replace ${id} from`} ${backup}` },
      ],
    };
  const other = refugeOf(cache, region);
  const elsewhere: readonly PageRequest[] = cache.restore[other]
    ? [{ ...here, region: other, input: abroad, why: `To restore it in ${other} instead, which does not delete ${id}` }]
    : [];
  if (obstacles.length > 1)
    return {
      todo: `Do not delete ${id}: the restore would probably fail. Correct the causes below first.`,
      facts: [],
      requests: elsewhere,
    };
  return {
    todo: `If you want to go back to ${backup} in ${region}, delete ${id}, and start the restore again.`,
    facts: [
      'Clients are down from the deletion until the restore ends, and ALARM is paged. A deletion cannot be cancelled.',
      `Not checked: permissions, AWS's capacity, and whether ElastiCache can load the backup.`,
      ...(cache.restore[region]?.warmUp ? ['Clients may arrive before your warmUp function ends.'] : []),
    ],
    requests: elsewhere,
    commands: stepsInPlace(report, here),
  };
};

const stepsInPlace = (
  { region, replicationGroupId: id, kind, closedAt }: RestoreReport,
  request: Omit<PageRequest, 'why'>,
): readonly PageCommand[] => [
  {
    why: `1. To go back in ${region}, delete ${id} with a final snapshot`,
    command: deletionWithSnapshot({ region, id, kind }, new Date(closedAt)),
  },
  {
    why: `2. Wait until it is gone. ${awaitDeletion({ region, id, kind }).how}`,
    command: awaitDeletion({ region, id, kind }).command,
  },
  {
    why: '3. Restore the backup',
    gdf: commandOf(request),
    command: advice`Start an execution of the state machine "${machineName(names.restore)}" in ${region} with:\n${JSON.stringify(request.input)}`,
  },
];
