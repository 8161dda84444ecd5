import { type Advice, advice, aws } from '../../contract/advice.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { Page } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import { buildLowerMinReplicasCommand, minReplicas } from '../../shared/min-replicas.ts';

/**
 * Advice for a cache that returns NOREPLICAS. It is only shown to the operator and does not affect any decision. Pure.
 */

const cause = `The cache has fewer replicas than ${minReplicas} requires`;

/** A partitioned primary must not start accepting writes again while another Region takes over. */
export const addMinReplicasAdvice = (action: Advice, [topic]: Page['runbookSections']): Advice =>
  topic.endsWith('TakesNoWrites')
    ? advice`${cause}. Lower that setting with the commands below. If that does not help: ${action}`
    : advice`${action} ${cause}. Unless another Region takes over, lower that setting with the commands below.`;

export const listMinReplicasCommands = (region: Region): readonly PageCommand[] => [
  {
    label: 'To find the parameter group (change the Region if the cache has no cluster there)',
    command: aws(
      `elasticache describe-cache-clusters --region ${region} --output text --query 'CacheClusters[].[ReplicationGroupId,CacheParameterGroup.CacheParameterGroupName]'`,
    ),
  },
  {
    label: 'To let the cache accept writes again',
    command: buildLowerMinReplicasCommand({ region, group: "'THAT GROUP'", to: 0 }),
  },
];
