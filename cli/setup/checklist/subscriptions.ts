import { getRegionPartition } from '../../../functions/contract/aws-regions.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { shellQuote } from '../../output/text.ts';
import { type Action, type Context, offerCode, onlyIf } from './action.ts';

export interface Topic {
  readonly region: Region;
  readonly kind: 'topic' | 'pagerTopic' | 'chatTopic';
}

/** Lists what the recipients of pages must do. Every function in this file is pure. */
export const listSubscribeActions = (context: Context): readonly Action[] => {
  const { regions, pageTo, pager, chat } = context.config;
  return [
    ...onlyIf(pageTo.length > 0, {
      instruction: `Confirm one email from each of ${regions.join(', ')} within 48 hours: ${pageTo.join(', ')}`,
    }),
    pager
      ? buildPagerAction(context, regions)
      : { instruction: 'If you have a pager, set pager: true before you deploy, and print this checklist again.' },
    ...onlyIf(chat === true, buildChatAction(context, regions)),
  ];
};

export const buildPagerAction = (context: Context, regions: readonly Region[]): Action => ({
  instruction: `Create a CloudWatch integration in your pager for each Region. ${offerCode(context.config, { withModule: 'set pager_urls', withConstruct: "add a UrlSubscription to the construct's pagerTopic", otherwise: 'subscribe its URL:' })}`,
  text: regions
    .map((region) => formatSubscribeCommand(context, { region, kind: 'pagerTopic', endpoint: 'URL' }))
    .join('\n'),
});

export const buildChatAction = ({ config }: Context, regions: readonly Region[]): Action => ({
  instruction: 'Add these topics to your channel in Amazon Q Developer:',
  text: regions.map((region) => getTopicArn(config, { region, kind: 'chatTopic' })).join('\n'),
});

export const formatSubscribeCommand = (
  { config, awsFlags }: Context,
  { endpoint, ...topic }: Topic & { readonly endpoint: string },
): string =>
  `aws${awsFlags} sns subscribe --region ${topic.region} --topic-arn ${getTopicArn(config, topic)} --protocol ${topic.kind === 'topic' ? 'email' : 'https'} --notification-endpoint ${shellQuote(endpoint)}`;

export const getTopicArn = (config: Config, { region, kind }: Topic): string =>
  `arn:${getRegionPartition(region) ?? 'aws'}:sns:${region}:${config.account}:${deploymentNames(config)[kind]}`;
