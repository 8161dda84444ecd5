import { type Advice, advice, aws } from '../../contract/advice.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { Page } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import { lowerMinReplicas, minReplicas } from '../../shared/min-replicas.ts';

/** The remedy for a cache that answers NOREPLICAS. It is for people, and decides nothing. All of it is pure. */

const cause = `The cache has fewer replicas than ${minReplicas} demands`;

/** A primary that is cut off must not take writes again while another Region takes over. */
export const lowerFirst = (todo: Advice, [topic]: Page['about']): Advice =>
  topic.endsWith('TakesNoWrites')
    ? advice`${cause}: lower it with the commands below. If that does not help: ${todo}`
    : advice`${todo} ${cause}. Unless another Region takes over, lower it with the commands below.`;

export const loweringCommands = (region: Region): readonly PageCommand[] => [
  {
    why: 'To find the parameter group (change the Region if the cache has no cluster there)',
    command: aws(
      `elasticache describe-cache-clusters --region ${region} --output text --query 'CacheClusters[].[ReplicationGroupId,CacheParameterGroup.CacheParameterGroupName]'`,
    ),
  },
  {
    why: 'To let the cache take writes again',
    command: lowerMinReplicas({ region, group: "'THAT GROUP'", to: 0 }),
  },
];
