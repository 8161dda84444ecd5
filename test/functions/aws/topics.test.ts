import { expect, test } from '@jest/globals';
import { topics } from '../../../functions/aws/topics.ts';
import type { Message } from '../../../functions/contract/message.ts';
import { AwsError } from '../../../sandbox/aws/service.ts';
import { frontWorld, scripted } from './front-world.ts';

const arn = (name: string): string => `arn:aws:sns:us-west-2:111122223333:${name}`;
const all = ['chat', 'pager', 'plain'];

/** Builds a pager with three topics, some of which reject every message. */
const pagerWith = (refusing: readonly string[]) => {
  const composites: string[] = [];
  const accepted: string[] = [];
  const notPaged: string[] = [];
  const publish = ({ TopicArn, ...form }: { TopicArn: string }) => {
    const name = TopicArn.replace(arn(''), '');
    if (refusing.includes(name) || refusing.includes(/^(OK|ALARM): /.exec(Object(form).Subject)?.[1] ?? ''))
      throw new AwsError('AuthorizationError', `not ${name}`, { status: 403 });
    (JSON.stringify(form).includes('NOT PAGED: s') ? notPaged : accepted).push(name);
    if (JSON.stringify(form).includes('AlarmRule') && !JSON.stringify(form).includes('Trigger\\"'))
      composites.push(name);
    return { MessageId: 'm' };
  };
  const { world } = frontWorld([scripted('sns', 'Publish', [publish])]);
  const arns = { topicArn: arn('plain'), pagerTopicArn: arn('pager'), chatTopicArn: arn('chat') };
  return {
    took: accepted,
    notPaged,
    composites,
    port: topics({ ...world, settings: { ...world.settings, ...arns } }),
  };
};

const quiet: Message = { subject: 's', body: 'b', chat: { body: 'b', thread: undefined }, pager: { toResolve: ['k'] } };
const waking: Message = { ...quiet, pager: { toOpen: { key: 'k', closedBy: 'page' }, toResolve: [] } };

test.each<[refusing: string[], isSent: boolean, what: string, Message]>([
  [['pager'], true, 'wakes', waking],
  [['chat'], true, 'wakes', waking],
  [['plain'], true, 'wakes', waking],
  [['plain', 'pager'], false, 'wakes', waking],
  [['plain', 'pager'], true, 'does not open an incident', quiet],
  [['plain', 'chat'], false, 'does not open an incident', quiet],
])(
  'if %j reject the page, the other topics receive it. It counts as sent: %s, if it %s',
  async (refusing, isSent, _, page) => {
    const { port, took: accepted } = pagerWith(refusing);
    const result = String((await port.page(page, { isRecorded: true })).failure ?? 'sent');
    expect(result).toMatch(isSent ? 'sent' : 'not plain');
    expect(accepted.toSorted()).toEqual(all.filter((name) => !refusing.includes(name)));
  },
);

test.each<[refusing: string, what: string, told: string[], Message]>([
  ['pager', 'wakes', ['chat', 'plain'], waking],
  ['pager', 'does not open an incident', [], quiet],
  ['chat', 'wakes', [], waking],
])('if %s rejects a page that %s, %j are notified that no one was paged', async (refusing, _, told, page) => {
  const { port, notPaged } = pagerWith([refusing]);
  await port.page(page, { isRecorded: true });
  expect(notPaged.toSorted()).toEqual(told);
});

test.each([
  ['OK', ['old'], undefined],
  ['ALARM', ['new'], true],
])('if the pager topic rejects only the %s of a page, the receipt lists %j', async (state, keys, isReported) => {
  const message = { ...waking, pager: { toOpen: { key: 'new', closedBy: 'page' }, toResolve: ['old'] } } as const;
  const receipt = await pagerWith([state]).port.page(message, { isRecorded: true });
  expect([[...receipt.rejections], receipt.isReported || undefined]).toEqual([keys, isReported]);
});

test('only the pager is notified of a resolution that does not need a page, and a test reports the topic that rejects it', async () => {
  const { port, took: accepted } = pagerWith(['chat']);
  await port.notifyPager(quiet);
  expect(accepted).toEqual(['pager']);
  const failures = (await port.test(waking)).filter(({ failure }) => failure);
  expect(failures).toEqual([{ channel: 'chat', failure: expect.stringContaining('not chat') }]);
});

test('the pager also gets a test in the form of a composite alarm', async () => {
  const { port, composites } = pagerWith([]);
  expect((await port.test(waking)).map(({ channel }) => channel).toSorted()).toEqual(all);
  expect(composites).toEqual(['pager']);
});
