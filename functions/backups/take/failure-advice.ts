import { advice, aws } from '../../contract/advice.ts';
import type { BackupState } from '../../contract/backup-run.ts';
import type { Config } from '../../contract/config.ts';
import { getBackupKind, getKindTraits } from '../../contract/kinds.ts';
import type { Page } from '../../contract/page.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { formatReplacedClusterHint } from '../advice/messages.ts';
import { getBackedUpCache } from '../cache-entry.ts';

/**
 * Adds a way to find the cause of a snapshot or export that failed or never finished. ElastiCache reports only a status
 * for those, whereas a rejected call has its own message. The page about a deleted cluster leaves the incident to its
 * outage. Pure.
 */
export const withFailureAdvice = (
  page: Page,
  { state: { backup, snapshot, manifest, error }, config }: { state: Partial<BackupState>; config: Config },
): Page => {
  if (backup?.deletedCluster) {
    const cacheEntry = { name: backup.cache, cache: getBackedUpCache(config, backup.cache) };
    return {
      ...page,
      opensIncident: false,
      action: advice`The outage already has an incident. To see how to end it, run: ${gdfCommand('status', backup.cache)}`,
      facts: [...page.facts, formatReplacedClusterHint(cacheEntry, { id: backup.deletedCluster, region: page.region })],
      requests: [],
    };
  }
  if (error?.Error !== 'BackupFailed' || !backup?.source || manifest) return page;
  const { hasNodes } = getKindTraits({ kind: getBackupKind(config, backup.name) });
  // A node's ID begins with its cluster's ID. A serverless snapshot has its own events.
  const filter = `starts_with(SourceIdentifier,'${backup.source.replicationGroupId}') || SourceIdentifier=='${backup.name}'`;
  return {
    ...page,
    action: 'Look for the cause in the ElastiCache events. Then start the backup again.',
    facts: [...page.facts, ...(hasNodes && !snapshot?.isOver ? [memoryHint] : [])],
    commands: [
      {
        label: 'To view the events',
        command: aws(
          `elasticache describe-events --region ${page.region} --duration 10080 --query "Events[?${filter}]"`,
        ),
      },
    ],
  };
};

const memoryHint =
  'A snapshot can fail if a node is low on memory. If its FreeableMemory metric is low, raise reserved-memory-percent or use larger nodes.';
