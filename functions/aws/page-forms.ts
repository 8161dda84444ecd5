import type { Message } from '../contract/message.ts';
import { metrics } from '../contract/names.ts';

/** A message as SNS takes it. */
export interface Form {
  readonly Subject?: string;
  readonly Message: string;
}

/**
 * SNS takes 262,144 bytes. A UTF-16 code unit needs at most three, also in JSON: a page has no control characters.
 * https://docs.aws.amazon.com/sns/latest/api/API_Publish.html
 */
const maxBody = 80_000;

/** The page as text, for e-mail and for subscribers of your own. */
export const plainForm = ({ subject, body }: Message): Form => ({
  Subject: subjectLine(subject),
  Message: cut(body, maxBody),
});

/** The sentence that says who closes an incident. */
export const closers = {
  page: 'A later page resolves this incident.',
  person: 'No page resolves this incident. Resolve it yourself when you are done.',
};

/** Where and when a page is sent. */
interface Sending {
  /** Any topic of the Region that sends it. */
  readonly topicArn: string;
  readonly now: Date;
}

/**
 * The page as changes of CloudWatch alarms, one for each incident. PagerDuty drops a message unless it is JSON with
 * `NewStateValue`, and its subject begins with that state: http://cetinich.net/content/2022/cloudwatch-pagerduty-sns/
 */
export const pagerForms = ({ subject, body, pager: { opens, resolves } }: Message, sending: Sending): Form[] => {
  const [lead = '', ...rest] = body.split('\n\n');
  const change = (AlarmName: string, NewStateValue: 'ALARM' | 'OK', paragraphs: readonly string[]): Form => ({
    Subject: subjectLine(`${NewStateValue}: ${subject.replace(/^(ALARM|OK): /, '')}`),
    Message: JSON.stringify({
      AlarmName,
      NewStateValue,
      OldStateValue: NewStateValue === 'OK' ? 'ALARM' : 'OK',
      // CloudWatch's own reasons are no longer.
      NewStateReason: cut(`${subject}. ${lead.replaceAll('\n', ' ')}`, 1023),
      AlarmDescription: cut([subject, ...paragraphs].join('\n\n'), maxBody),
      ...alarmOf({ name: AlarmName, subject }, sending),
    }),
  });
  return [
    ...(opens ? [change(opens.key, 'ALARM', [cut(lead, maxBody / 2), closers[opens.closedBy], ...rest])] : []),
    ...resolves.map((key) => change(key, 'OK', [lead])),
  ];
};

/**
 * A test in the form of a composite alarm, which has no `Trigger`. Some pagers drop those. The real `checks-stopped` is
 * not forced for a test: it would stay in ALARM until a child changes, and could wake nobody meanwhile.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_SetAlarmState.html
 */
export const compositeTestForm = (sending: Sending): Form => {
  const name = `TEST-composite-alarm-${sending.now.getTime()}`;
  const { Trigger: _, AlarmConfigurationUpdatedTimestamp: __, ...common } = alarmOf({ name, subject: name }, sending);
  const reason = 'This is a test. It shows that the pager accepts composite alarms.';
  return {
    Subject: subjectLine(`ALARM: "${name}" in ${common.Region}`),
    Message: JSON.stringify({
      AlarmName: name,
      AlarmDescription: `${reason} ${closers.person}`,
      NewStateValue: 'ALARM',
      OldStateValue: 'OK',
      NewStateReason: reason,
      ...common,
      AlarmRule: 'TRUE',
      TriggeringChildren: [],
    }),
  };
};

/** The other members of CloudWatch's message. No such alarm exists, but some pagers drop a message that lacks one. */
const alarmOf = ({ name, subject }: { name: string; subject: string }, { topicArn, now }: Sending) => {
  const [, partition, , region, account] = topicArn.split(':');
  const time = now.toISOString().replace('Z', '+0000');
  return {
    AWSAccountId: account,
    Region: region,
    AlarmArn: `arn:${partition}:cloudwatch:${region}:${account}:alarm:${name}`,
    StateChangeTime: time,
    AlarmConfigurationUpdatedTimestamp: time,
    OKActions: [],
    AlarmActions: [],
    InsufficientDataActions: [],
    Trigger: {
      // A pager may make its title from the metric. Alerta tells incidents apart by the first dimension.
      MetricName: subject,
      Dimensions: [{ name: 'Incident', value: name }],
      Namespace: metrics.namespace,
      StatisticType: 'Statistic',
      Statistic: 'SUM',
      Unit: null,
      Period: 60,
      EvaluationPeriods: 1,
      DatapointsToAlarm: 1,
      ComparisonOperator: 'GreaterThanThreshold',
      Threshold: 0,
      TreatMissingData: 'missing',
      EvaluateLowSampleCountPercentile: '',
    },
  };
};

/** https://docs.aws.amazon.com/chatbot/latest/adminguide/custom-notifs.html */
const chatLimits = { title: 250, description: 8000, nextStep: 350 };

const fence = '```';

/**
 * The page as a custom notification of Amazon Q Developer in chat applications. Slack and Teams have different markdown
 * and no common escape. So all but the first paragraph is a code block, and `inert` replaces what acts even there.
 */
export const chatForm = ({ subject, chat: { body, thread, links = [] } }: Message, runbook: string): Form => {
  // Only the links to the runbook keep working.
  const link = `${runbook}#`;
  const [lead = '', ...rest] = body.split(link).map(inert).join(link).split('\n\n');
  const prose = cut(unstyled(lead).replaceAll('\n', '\n\n'), chatLimits.description / 2);
  const room = chatLimits.description - `${prose}\n\n${fence}\n\n${fence}`.length;
  const sections = (body.split('\n').at(-1) ?? '').split(/,? /).filter((word) => word.startsWith(link));
  return {
    Message: JSON.stringify({
      version: '1.0',
      source: 'custom',
      content: {
        textType: 'client-markdown',
        title: cut(unstyled(inert(subject)), chatLimits.title),
        description: `${prose}\n\n${fence}\n${cut(rest.join('\n\n'), room)}\n${fence}`,
        nextSteps: [
          ...links.filter(({ length }) => length <= chatLimits.nextStep),
          ...sections.map((section) => cut(section, chatLimits.nextStep)),
        ],
      },
      ...(thread !== undefined && { metadata: { threadId: thread } }),
    }),
  };
};

/** Text that mentions nobody, links nothing and ends no code block. The added spaces have no width. */
const inert = (text: string): string =>
  text
    .replace(/@|:(?=\/\/)|\bwww(?=\.)|&(?=#?\w+;)|\](?=\()/gi, '$&\u200b')
    .replaceAll('<', '‹')
    .replaceAll('`', 'ˋ');

/** Text outside a code block without bold, italic or struck words. An underscore within a word has no effect. */
const unstyled = (text: string): string =>
  text
    .replaceAll('*', '∗')
    .replaceAll('~', '∼')
    .replace(/(?<![a-z0-9])_/gi, 'ˍ');

/** SNS takes at most 100 characters of printable ASCII. */
const subjectLine = (subject: string): string => subject.replace(/[^\x21-\x7e]+/g, ' ').slice(0, 100);

/** At most `max` code units. A text that was cut says so, and has no half of a surrogate pair. */
const cut = (text: string, max: number): string =>
  text.length <= max ? text : `${text.slice(0, max - '… (cut)'.length).replace(/\p{Cs}$/u, '')}… (cut)`;
