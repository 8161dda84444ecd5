import { PublishCommand, SNSClient } from '@aws-sdk/client-sns';
import { type Audience, advice, gdf, print, runbookSection } from '../contract/advice.ts';
import type { Message } from '../contract/message.ts';
import { type Channel, channels, pagedLogLine } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import { sanitiseLine } from '../contract/sanitise-line.ts';
import { variables } from '../contract/settings.ts';
import type { Adapter, Runtime } from '../middleware/runtime.ts';
import { requireSetting } from '../middleware/settings.ts';
import type { Topics } from '../ports.ts';
import { describeError } from '../shared/errors.ts';
import { withFullStop } from '../shared/sentence.ts';
import { createClientCache } from './clients.ts';
import { formatCompositeTest, formatForChat, formatForPager, formatPlain, type SnsMessage } from './page-formats.ts';

/** The result of publishing to one topic, with the error if SNS rejected the message. */
interface PublishResult {
  readonly channel: Channel;
  readonly failure?: unknown;
}

/**
 * Publishes to this Region's SNS topics. A page goes to all topics concurrently, so that one failure does not block the
 * others.
 */
export const topics: Adapter<Topics> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = createClientCache(runtime, (options) => new SNSClient(options));

  const publish = async (channel: Channel, snsMessage: SnsMessage): Promise<PublishResult> => {
    const TopicArn = getTopicArns(runtime)[channel];
    try {
      await client(region).send(new PublishCommand({ TopicArn, ...snsMessage }));
      return { channel };
    } catch (failure) {
      runtime.log.warn('a topic did not take a page', { topic: TopicArn, reason: describeError(failure) });
      return { channel, failure };
    }
  };
  const send = (
    messagesByChannel: Partial<Record<Channel, readonly SnsMessage[]>>,
  ): Promise<readonly PublishResult[]> =>
    Promise.all(
      listChannels(runtime).flatMap(
        (channel) => messagesByChannel[channel]?.map((snsMessage) => publish(channel, snsMessage)) ?? [],
      ),
    );
  const getSendContext = () => ({ topicArn: getTopicArns(runtime).plain, now: runtime.clock.now() });
  const formatAll = (message: Message) => ({
    plain: [formatPlain(message)],
    pager: formatForPager(message, getSendContext()),
    chat: [formatForChat(message, config.runbook)],
  });

  const reportNotPaged: Topics['reportNotPaged'] = async (message, { failure, isRecorded }) => {
    const notice = buildNotPagedNotice(message, { config, region, reason: describeError(failure), isRecorded });
    return (await send(formatAll(notice))).some((result) => !result.failure);
  };

  return {
    page: async (message, { isRecorded }) => {
      const results = await send(formatAll(message));
      const { toOpen } = message.pager;
      const rejections = listRejectedKeys(message, results);
      const wasAccepted = (channel: Channel): boolean =>
        results.some((result) => result.channel === channel) && !findFailure(results, channel);
      const isPaged = toOpen && listChannels(runtime).includes('pager') && !rejections.has(toOpen.key);
      // A chat message does not open an incident.
      if (!wasAccepted('plain') && !(toOpen ? isPaged : wasAccepted('chat')))
        return { failure: findFailure(results, 'plain'), rejections };
      const isReported =
        toOpen &&
        rejections.has(toOpen.key) &&
        (await reportNotPaged(message, { failure: findFailure(results, 'pager'), isRecorded }));
      runtime.log.info(pagedLogLine, { subject: message.subject, clients: message.body.split('\n', 1).join() });
      return { rejections, isReported };
    },
    notifyPager: async (message) => {
      const results = await send({ pager: formatAll(message).pager });
      return { failure: findFailure(results, 'pager'), rejections: listRejectedKeys(message, results) };
    },
    reportNotPaged,
    test: async (message) => {
      const messagesByChannel = formatAll(message);
      const compositeTest = formatCompositeTest(getSendContext());
      const results = await send({ ...messagesByChannel, pager: [...messagesByChannel.pager, compositeTest] });
      return listChannels(runtime).map((channel) => {
        const failure = findFailure(results, channel);
        return { channel, failure: failure ? describeError(failure) : undefined };
      });
    },
  };
};

/** The pager topic's results are in the order of `formatForPager`. */
const listRejectedKeys = ({ pager }: Message, results: readonly PublishResult[]): ReadonlySet<string> => {
  const pagerResults = results.filter(({ channel }) => channel === 'pager');
  return new Set([pager.toOpen?.key ?? [], pager.toResolve].flat().filter((_, index) => pagerResults[index]?.failure));
};

const findFailure = (results: readonly PublishResult[], channel: Channel): unknown =>
  results.find((result) => result.channel === channel && result.failure)?.failure;

interface Rejection {
  readonly config: Audience;
  readonly region: Region;
  readonly reason: string;
  readonly isRecorded: boolean;
}

/**
 * Builds the notice for the other topics that publishing to the pager topic failed. The notice is not sent to the
 * pager.
 */
const buildNotPagedNotice = (
  { subject, chat: { thread } }: Message,
  { config, region, reason, isRecorded }: Rejection,
): Message => {
  const outlook = isRecorded
    ? 'It will be sent again every minute.'
    : 'It could not be recorded, so it may not be sent again.';
  const body = [
    `The pager probably did not alert anyone to this page: ${withFullStop(subject)}`,
    'Contact the on-call engineer.',
    '',
    withFullStop(`The pager topic in ${region} did not accept it: ${sanitiseLine(reason)}`),
    print(config, advice`${outlook} Fix the topic, then test it: ${gdf('ready --page')}`),
    '',
    print(config, advice`Runbook: ${runbookSection('Test the pages')}`),
  ].join('\n');
  return { subject: `NOT PAGED: ${subject}`, body, chat: { body, thread }, pager: { toResolve: [] } };
};

/** The ARNs of this Region's topics. */
export const getTopicArns = ({
  settings,
}: Runtime): Readonly<Record<Channel, string | undefined> & { plain: string }> => ({
  plain: requireSetting(settings.topicArn, variables.topicArn),
  pager: settings.pagerTopicArn,
  chat: settings.chatTopicArn,
});

/** Lists the channels for which this Region has a topic. */
export const listChannels = (runtime: Runtime): readonly Channel[] =>
  channels.filter((channel) => getTopicArns(runtime)[channel] !== undefined);
