import type { Site } from '../actions.ts';
import { arn, type Input, onAll, onArn, type Row, type Rows, recordsOf, textOf, textsOf, unique } from './row.ts';

const onAlarms: Row = (input, site) =>
  [...textsOf(input, 'AlarmNames'), textOf(input, 'AlarmName') ?? []]
    .flat()
    .map((name) => arn(site, 'cloudwatch', `alarm:${name}`));

/** https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/iam-cw-condition-keys-alarm-actions.html */
const putAlarm =
  (action: string): Row =>
  (input, site) => {
    const members = ['AlarmActions', 'OKActions', 'InsufficientDataActions'];
    const conditions = { 'cloudwatch:AlarmActions': members.flatMap((member) => textsOf(input, member)) };
    return [{ action, resources: [arn(site, 'cloudwatch', `alarm:${textOf(input, 'AlarmName') ?? '*'}`)], conditions }];
  };

const cloudwatch: Rows = {
  'monitoring:PutMetricData': (input) => {
    const conditions = { 'cloudwatch:namespace': textOf(input, 'Namespace') ?? '' };
    return [{ action: 'cloudwatch:PutMetricData', resources: ['*'], conditions }];
  },
  'monitoring:GetMetricData': onAll,
  'monitoring:GetMetricStatistics': onAll,
  'monitoring:ListMetrics': onAll,
  // The resource is always `alarm:*`, regardless of the alarms in the request. Composite alarms require permission on
  // `*`: `call.allows('*')`.
  'monitoring:DescribeAlarms': (_, site) => [arn(site, 'cloudwatch', 'alarm:*')],
  // Without permission on `*`, the history of composite alarms is omitted.
  'monitoring:DescribeAlarmHistory': onAll,
  'monitoring:SetAlarmState': onAlarms,
  'monitoring:PutMetricAlarm': putAlarm('cloudwatch:PutMetricAlarm'),
  'monitoring:PutCompositeAlarm': putAlarm('cloudwatch:PutCompositeAlarm'),
  'monitoring:DeleteAlarms': onAlarms,
  'monitoring:EnableAlarmActions': onAlarms,
  'monitoring:DisableAlarmActions': onAlarms,
};

/**
 * A function is specified by name, ARN or `account:function:name`, each with an optional qualifier. Versions and
 * aliases are separate resources. https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html
 */
const functionArn = (input: Input, site: Site): string => {
  const name = textOf(input, 'FunctionName') ?? '*';
  const [, region, account, bare = name, inName] =
    /^(?:arn:aws:lambda:([^:]*):)?(?:([^:]*):function:)?([^:]+)(?::(.+))?$/.exec(name) ?? [];
  const qualifier = textOf(input, 'Qualifier') ?? inName;
  const place = { ...site, region: region ?? site.region, account: account ?? site.account };
  return arn(place, 'lambda', `function:${bare}${qualifier === undefined ? '' : `:${qualifier}`}`);
};

const lambda: Rows = {
  'lambda:Invoke': (input, site) => [{ action: 'lambda:InvokeFunction', resources: [functionArn(input, site)] }],
  'lambda:GetFunction': (input, site) => [functionArn(input, site)],
  'lambda:GetFunctionConfiguration': (input, site) => [functionArn(input, site)],
  'lambda:GetFunctionConcurrency': (input, site) => [functionArn(input, site)],
  'lambda:GetAlias': (input, site) => [functionArn(input, site)],
  'lambda:GetRuntimeManagementConfig': (input, site) => [functionArn(input, site)],
  'lambda:GetAccountSettings': onAll,
  'lambda:ListFunctions': onAll,
};

const logs: Rows = {
  // An action on a log group is also authorised against the group's streams, which is why resources end in `:*`.
  'logs:FilterLogEvents': (input, site) => {
    const identifier = textOf(input, 'logGroupIdentifier')?.replace(/^arn:.*:log-group:([^:]+).*$/, '$1');
    return [arn(site, 'logs', `log-group:${textOf(input, 'logGroupName') ?? identifier ?? '*'}:log-stream:`)];
  },
  'logs:DescribeLogGroups': onAll,
};

const messages: Rows = {
  'sns:Publish': (input) => [textOf(input, 'TopicArn') ?? textOf(input, 'TargetArn') ?? '*'],
  'sns:ListSubscriptionsByTopic': onArn('TopicArn'),
  'sns:GetTopicAttributes': onArn('TopicArn'),
  'sns:ListTopics': onAll,
  'sqs:SendMessageBatch': (input, site) => [
    { action: 'sqs:SendMessage', resources: [arn(site, 'sqs', textOf(input, 'QueueUrl')?.split('/').at(-1) ?? '*')] },
  ],
  'events:PutEvents': (input, site) => {
    const entries = recordsOf(input, 'Entries');
    const buses = unique(entries.map((entry) => textOf(entry, 'EventBusName') ?? 'default'));
    const resources = buses.map((bus) => (bus.startsWith('arn:') ? bus : arn(site, 'events', `event-bus/${bus}`)));
    const conditions = {
      'events:source': unique(entries.map((entry) => textOf(entry, 'Source'))),
      'events:detail-type': unique(entries.map((entry) => textOf(entry, 'DetailType'))),
    };
    return [{ action: 'events:PutEvents', resources, conditions }];
  },
  // "No permissions are required to perform this operation."
  'sts:GetCallerIdentity': () => [],
};

/**
 * A token does not identify its state machine, but the sandbox can look it up. An unknown token requires permission on
 * `*`.
 */
const onToken: Row = (input, { stateMachineOf }) => [stateMachineOf?.(textOf(input, 'taskToken') ?? '') ?? '*'];

const states: Rows = {
  'states:ListStateMachines': onAll,
  'states:DescribeStateMachine': onArn('stateMachineArn'),
  'states:StartExecution': onArn('stateMachineArn'),
  'states:ListExecutions': onArn('stateMachineArn'),
  'states:StopExecution': onArn('executionArn'),
  'states:DescribeExecution': onArn('executionArn'),
  'states:GetExecutionHistory': onArn('executionArn'),
  'states:DescribeStateMachineForExecution': onArn('executionArn'),
  'states:RedriveExecution': onArn('executionArn'),
  'states:SendTaskSuccess': onToken,
  'states:SendTaskFailure': onToken,
  'states:SendTaskHeartbeat': onToken,
};

/** The permissions for workflow, alarm and messaging operations. */
export const runtime: Rows = { ...cloudwatch, ...lambda, ...logs, ...messages, ...states };
