import { acknowledgedName, advice, aws } from '../../contract/advice.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { Region } from '../../contract/region.ts';
import { gdfCommand } from './gdf-command.ts';

interface PromotionRef {
  readonly datastore: string;
  readonly region: Region;
  readonly epoch: Epoch;
  readonly promotedAt: string;
}

/**
 * The commands that acknowledge a failover to `region`. That is the only Region known to respond, so the others read
 * the acknowledgement from it.
 */
export const buildAcknowledgeCommand = ({
  datastore,
  region,
  epoch,
  promotedAt,
}: PromotionRef): Omit<PageCommand, 'label'> => {
  const value = JSON.stringify({ epoch: epoch.counter, region: epoch.region, promotedAt, by: 'YOUR NAME' });
  return {
    gdf: gdfCommand('acknowledge', datastore),
    command: advice`${aws('ssm put-parameter')} --region ${region} --name ${acknowledgedName(datastore)} --type String --overwrite --value '${value}'`,
  };
};
