import { PublishCommand, SNSClient } from '@aws-sdk/client-sns';
import { type Audience, advice, gdf, print, runbookSection } from '../contract/advice.ts';
import type { Message } from '../contract/message.ts';
import { type Channel, channels, pagedLogLine } from '../contract/names.ts';
import { plainLine } from '../contract/plain-line.ts';
import type { Region } from '../contract/region.ts';
import { variables } from '../contract/settings.ts';
import type { Adapter, Runtime } from '../middleware/runtime.ts';
import { required } from '../middleware/settings.ts';
import type { Pager } from '../ports.ts';
import { describeError } from '../shared/errors.ts';
import { ended } from '../shared/sentence.ts';
import { clientsOf } from './clients.ts';
import { chatForm, compositeTestForm, type Form, pagerForms, plainForm } from './page-forms.ts';

/** The `Pager` port, for pages that have already been rendered as text. */
type Topics = { readonly [Call in keyof Pager]: (message: Message) => ReturnType<Pager[Call]> };

/** The result of publishing to one topic, with the error if SNS rejected the message. */
interface Sent {
  readonly channel: Channel;
  readonly failure?: unknown;
}

/**
 * Publishes to this Region's SNS topics. A page goes to all topics concurrently, so that one failure does not block the
 * others.
 */
export const topics: Adapter<Topics> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = clientsOf(runtime, (options) => new SNSClient(options));

  const publish = async (channel: Channel, form: Form): Promise<Sent> => {
    const TopicArn = topicsOf(runtime)[channel];
    try {
      await client(region).send(new PublishCommand({ TopicArn, ...form }));
      return { channel };
    } catch (failure) {
      runtime.log.warn('a topic did not take a page', { topic: TopicArn, reason: describeError(failure) });
      return { channel, failure };
    }
  };
  const send = (forms: Partial<Record<Channel, readonly Form[]>>): Promise<readonly Sent[]> =>
    Promise.all(channelsOf(runtime).flatMap((channel) => forms[channel]?.map((form) => publish(channel, form)) ?? []));
  const sending = () => ({ topicArn: topicsOf(runtime).plain, now: runtime.clock.now() });
  const formsOf = (message: Message) => ({
    plain: [plainForm(message)],
    pager: pagerForms(message, sending()),
    chat: [chatForm(message, config.runbook)],
  });

  return {
    page: async (message) => {
      const sent = await send(formsOf(message));
      const took = (channel: Channel): boolean =>
        sent.some((each) => each.channel === channel) && !failureOf(sent, channel);
      // A chat message does not open an incident.
      if (!took('plain') && !took(message.pager.opens ? 'pager' : 'chat')) throw failureOf(sent, 'plain');
      const refusal = message.pager.opens && failureOf(sent, 'pager');
      if (refusal) await send(formsOf(notPaged(message, { config, region, reason: describeError(refusal) })));
      runtime.log.info(pagedLogLine, { subject: message.subject, clients: message.body.split('\n', 1).join() });
      return refusal ? 'NotPaged' : undefined;
    },
    resolve: async (message) => {
      const failure = failureOf(await send({ pager: formsOf(message).pager }), 'pager');
      if (failure) throw failure;
    },
    test: async (message) => {
      const forms = formsOf(message);
      const composite = config.fewerWakes ? [compositeTestForm(sending())] : [];
      const sent = await send({ ...forms, pager: [...forms.pager, ...composite] });
      return channelsOf(runtime).map((channel) => {
        const failure = failureOf(sent, channel);
        return { channel, failure: failure ? describeError(failure) : undefined };
      });
    },
  };
};

const failureOf = (sent: readonly Sent[], channel: Channel): unknown =>
  sent.find((each) => each.channel === channel && each.failure)?.failure;

/**
 * Builds the notice for the other topics that publishing to the pager topic failed. The notice is not sent to the
 * pager.
 */
export const notPaged = (
  { subject, chat: { thread } }: Message,
  { config, region, reason }: { readonly config: Audience; readonly region: Region; readonly reason: string },
): Message => {
  const body = [
    `The pager probably did not alert anyone to this page: ${ended(subject)}`,
    'Contact the on-call engineer.',
    '',
    ended(`The pager topic in ${region} did not accept it: ${plainLine(reason)}`),
    print(config, advice`The page will not be resent. Fix the topic, then test it: ${gdf('ready --page')}`),
    '',
    print(config, advice`Runbook: ${runbookSection('Test the pages')}`),
  ].join('\n');
  return { subject: `NOT PAGED: ${subject}`, body, chat: { body, thread }, pager: { resolves: [] } };
};

/** The ARNs of this Region's topics. */
export const topicsOf = ({ settings }: Runtime): Readonly<Record<Channel, string | undefined> & { plain: string }> => ({
  plain: required(settings.topicArn, variables.topicArn),
  pager: settings.pagerTopicArn,
  chat: settings.chatTopicArn,
});

/** Lists the channels for which this Region has a topic. */
export const channelsOf = (runtime: Runtime): readonly Channel[] =>
  channels.filter((channel) => topicsOf(runtime)[channel] !== undefined);
