import { expect, test } from '@jest/globals';
import * as z from 'zod';
import { formatForChat, formatForPager, formatPlain, type SnsMessage } from '../../../functions/aws/page-formats.ts';
import type { Config } from '../../../functions/contract/config.ts';
import * as errors from '../../../functions/contract/errors.ts';
import { type Page, renderPage } from '../../../functions/paging/pages/page.ts';
import { findings } from '../../../functions/problems/catalogue.ts';
import { composed, messageOf, printed } from '../../support/printed.ts';
import { allPages, config, pagesByKind, question, token } from './a-page-of-each-kind.ts';
import { pagesWithCaveats } from './pages-with-caveats.ts';

/** https://docs.aws.amazon.com/chatbot/latest/adminguide/custom-notifs.html */
const CustomNotification = z.strictObject({
  version: z.literal('1.0'),
  source: z.literal('custom'),
  id: z.string().optional(),
  content: z.strictObject({
    textType: z.literal('client-markdown').optional(),
    title: z.string().max(250).optional(),
    description: z.string().min(1).max(8000),
    nextSteps: z.array(z.string().max(350)).optional(),
    keywords: z.array(z.string()).optional(),
  }),
  metadata: z.strictObject({ threadId: z.string(), summary: z.string(), eventType: z.string() }).partial().optional(),
});

const AlarmChange = z.object({
  AlarmName: z.string().max(255),
  NewStateValue: z.enum(['ALARM', 'OK']),
  NewStateReason: z.string().max(1023),
  AlarmDescription: z.string(),
});

/** The remaining members that appear in recordings of real CloudWatch messages. */
const RestOfAlarm = z.object({
  OldStateValue: z.enum(['ALARM', 'OK']),
  AWSAccountId: z.literal('111122223333'),
  Region: z.literal('cn-north-1'),
  AlarmArn: z.string().startsWith('arn:aws-cn:cloudwatch:cn-north-1:111122223333:alarm:failover/'),
  StateChangeTime: z.literal('2026-11-23T12:00:00.000+0000'),
  AlarmConfigurationUpdatedTimestamp: z.string(),
  OKActions: z.array(z.string()),
  AlarmActions: z.array(z.string()),
  InsufficientDataActions: z.array(z.string()),
  Trigger: z.object({
    MetricName: z.string(),
    Namespace: z.string(),
    Dimensions: z.tuple([z.object({ name: z.string(), value: z.string() })]),
  }),
});
const sending = { topicArn: 'arn:aws-cn:sns:cn-north-1:111122223333:failover', now: new Date('2026-11-23T12:00Z') };

const runbook = 'https://wiki.example/runbook';

/** Returns a page in each format. Throws if SNS, the pager or the chat client would drop one of them. */
const formsOf = (page: Page, deployed: Config = config) => {
  const message = renderPage(page, { ...deployed, runbook });
  const accepted = (form: SnsMessage): SnsMessage => {
    expect(form.Subject ?? 'none').toMatch(/^[\x20-\x7e]{1,100}$/);
    expect(Buffer.byteLength(form.Message)).toBeLessThanOrEqual(262_144);
    return form;
  };
  const pager = formatForPager(message, sending).map((form) => {
    const change = AlarmChange.parse(JSON.parse(accepted(form).Message));
    expect(RestOfAlarm.parse(JSON.parse(form.Message)).OldStateValue).not.toBe(change.NewStateValue);
    expect(form.Subject?.split(': ')[0]).toBe(change.NewStateValue);
    return { Subject: form.Subject, ...change };
  });
  const chat = CustomNotification.parse(JSON.parse(accepted(formatForChat(message, runbook)).Message));
  return { plain: accepted(formatPlain(message)), pager, chat };
};

const examples = [...allPages.map(([name, page]) => [name, page, config] as const), ...pagesWithCaveats];

/** After changing any wording, run `npm run -s jest -- test/functions/paging/forms -u` and review the diff. */
test.each(examples)('%s', (_, page, deployed) => {
  const { plain, pager } = formsOf(page, deployed);
  const keys = pager.map(({ NewStateValue, AlarmName }) => `[pager: ${NewStateValue} ${AlarmName}]\n`).join('');
  expect(`${keys}${plain.Subject}\n\n${plain.Message}`).toMatchSnapshot();
});

test.each(examples.filter(([name]) => ['an approval request', 'a failover'].includes(name)))(
  'the other formats of %s',
  (_, page) => {
    const { pager, chat } = formsOf(page);
    // The other keys that a page resolves get the same text.
    expect(pager[0]).toMatchSnapshot('for the pager');
    expect(chat).toMatchSnapshot('for chat');
  },
);

test.each(examples)('%s states the verdict only in its first line', (_, { summary = '', action, facts }) => {
  expect(summary).not.toMatch(/can(not)? write|accept(s|ing) writes|served/);
  expect([action, ...facts].map(printed).join()).not.toMatch(/nothing to do/i);
});

/** Words that are not in the glossary, times and figures that are hard to read at night, and raw SDK text. */
const unreadable =
  /\b(looks?|looked|led|dark|told|objects|waives?|waived)\b|\d\dT\d\d:|:\d\dZ|\d\.\d+ (s|min)\b|\d ms\b|TimeoutError|\.\.(\s|$)/i;

test.each(examples)('%s can be read at a glance', (_, page, deployed) => {
  const [lead = [], facts = [], ...rest] = messageOf(page, deployed)
    .body.split('\n\n')
    .map((paragraph) => paragraph.split('\n'));
  expect(lead).toEqual([composed(page, deployed).line, printed(composed(page, deployed).action)]);
  expect(facts.length).toBeLessThanOrEqual(8);
  const prose = [lead, facts, ...rest].flat().filter((line) => !/^(aws |gdf |\{|\s*--)/.test(line));
  expect(prose.filter((line) => unreadable.test(line))).toEqual([]);
  expect(facts.filter((line) => line.length > 160)).toEqual([]);
  // A nested cause starts a new sentence.
  expect(
    facts.filter((line) => /: [A-Z]\w+: /.test(line) && !/^(Overridden|Would block|Fix before)/.test(line)),
  ).toEqual([]);
});

test('facts beyond the eighth follow the commands, and details stay together', () => {
  const lines = (name: string, length: number) => Array.from({ length }, (_, index) => `${name} ${index + 1}`);
  const bodyOf = (facts: number, details: number) =>
    messageOf({ ...question, facts: lines('fact', facts), details: lines('detail', details) }).body;
  expect(bodyOf(6, 2)).toContain('fact 6\ndetail 1\ndetail 2\n\nTo approve');
  expect(bodyOf(6, 3)).toMatch(/fact 6\n\nTo approve.*\nMore details:\ndetail 1\n/s);
  expect(bodyOf(9, 1)).toMatch(/fact 8\n\nTo approve.*\nMore details:\nfact 9\ndetail 1\n/s);
});

test('the advice for errors and findings does not contain unreadable text', () => {
  const remedies = Object.values(errors).map((Failure) => new Failure('').remedy);
  const advice = [...remedies, ...Object.values(findings).map(({ action }) => action)].map(printed);
  expect(advice.filter((text) => unreadable.test(text))).toEqual([]);
});

test('each example has the kind under which it is listed', () => {
  for (const [kind, pages] of Object.entries(pagesByKind))
    for (const page of Object.values(pages)) expect(page.kind).toBe(kind);
});

test('chat gets the gdf command that answers an approval request, but not the task token', () => {
  const { plain, chat } = formsOf(question);
  expect(plain.Message).toContain(token);
  expect(chat.content.description).toContain('\ngdf approve sessions --region us-west-2\n');
  const commands = [{ label: 'To answer', command: `aws stepfunctions send-task-success --task-token '${token}'` }];
  for (const page of [question, { ...question, commands }])
    expect(JSON.stringify(formsOf(page).chat)).not.toContain(token);
});

const pageWithText = (text: string): Page => ({
  ...question,
  headline: text,
  clients: { state: 'unchecked' },
  summary: text,
  action: text,
  facts: [text],
  requests: [{ label: 'To try', region: 'us-west-2', input: { datastore: 'sessions', reason: text } }],
});

test('user input cannot mention anyone in chat, create a link, or end a code block', () => {
  const text = '@channel <!here> &lt;!here&gt; [a](b) https://a.example www.a.example ``` *b* _i_ ~s~ "}, "x": "\\';
  const { chat, pager } = formsOf(pageWithText(text));
  const { title, description } = chat.content;
  const [prose, block, after, ...more] = description.replaceAll(runbook, '').split('```');
  expect([after, more]).toEqual(['', []]);
  expect(`${title}${prose}${block}`).not.toMatch(/@\w|<|&lt;|\]\(|:\/\/|www\.|`/);
  expect(`${title}${prose}`).not.toMatch(/[*~]| _/);
  expect(pager[0]?.AlarmDescription).toContain(`\n${text}\n`);
});

test.each(['x', '€', '😀', '"', '@'])(
  'a page with 300,000 repetitions of %s is truncated, and every channel accepts it',
  (sign) => {
    const { plain, pager, chat } = formsOf({ ...question, facts: [sign.repeat(300_000)] });
    for (const text of [plain.Message, pager[0]?.AlarmDescription, chat.content.description]) {
      expect(text).toContain(question.action);
      expect(text).toMatch(/^\P{Cs}*… \(cut\)(\n```)?$/u);
    }
    expect(chat.content.nextSteps).toContain(`${runbook}#a-request-for-approval`);
    expect(formsOf(pageWithText(sign.repeat(300_000))).pager[0]?.AlarmDescription).toContain(
      'will resolve this incident',
    );
  },
);
