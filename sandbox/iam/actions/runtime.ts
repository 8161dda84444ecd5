import type { IamCallContext } from '../actions.ts';
import {
  arn,
  getInputRecords,
  getInputString,
  getInputStrings,
  type Input,
  onAllResources,
  onArn,
  type PermissionRow,
  type PermissionTable,
  unique,
} from './row.ts';

const onAlarms: PermissionRow = (input, call) =>
  [...getInputStrings(input, 'AlarmNames'), getInputString(input, 'AlarmName') ?? []]
    .flat()
    .map((name) => arn(call, 'cloudwatch', `alarm:${name}`));

/** https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/iam-cw-condition-keys-alarm-actions.html */
const putAlarm =
  (action: string): PermissionRow =>
  (input, call) => {
    const members = ['AlarmActions', 'OKActions', 'InsufficientDataActions'];
    const conditions = { 'cloudwatch:AlarmActions': members.flatMap((member) => getInputStrings(input, member)) };
    return [
      {
        action,
        resources: [arn(call, 'cloudwatch', `alarm:${getInputString(input, 'AlarmName') ?? '*'}`)],
        conditions,
      },
    ];
  };

const cloudwatch: PermissionTable = {
  'monitoring:PutMetricData': (input) => {
    const conditions = { 'cloudwatch:namespace': getInputString(input, 'Namespace') ?? '' };
    return [{ action: 'cloudwatch:PutMetricData', resources: ['*'], conditions }];
  },
  'monitoring:GetMetricData': onAllResources,
  'monitoring:GetMetricStatistics': onAllResources,
  'monitoring:ListMetrics': onAllResources,
  // The resource is always `alarm:*`, regardless of the alarms in the request. Composite alarms require permission on
  // `*`: `call.allows('*')`.
  'monitoring:DescribeAlarms': (_, call) => [arn(call, 'cloudwatch', 'alarm:*')],
  // Without permission on `*`, the history of composite alarms is omitted.
  'monitoring:DescribeAlarmHistory': onAllResources,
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
const toFunctionArn = (input: Input, call: IamCallContext): string => {
  const name = getInputString(input, 'FunctionName') ?? '*';
  const [, region, account, functionName = name, nameQualifier] =
    /^(?:arn:aws:lambda:([^:]*):)?(?:([^:]*):function:)?([^:]+)(?::(.+))?$/.exec(name) ?? [];
  const qualifier = getInputString(input, 'Qualifier') ?? nameQualifier;
  const scope = { ...call, region: region ?? call.region, account: account ?? call.account };
  return arn(scope, 'lambda', `function:${functionName}${qualifier === undefined ? '' : `:${qualifier}`}`);
};

const lambda: PermissionTable = {
  'lambda:Invoke': (input, call) => [{ action: 'lambda:InvokeFunction', resources: [toFunctionArn(input, call)] }],
  'lambda:GetFunction': (input, call) => [toFunctionArn(input, call)],
  'lambda:GetFunctionConfiguration': (input, call) => [toFunctionArn(input, call)],
  'lambda:GetFunctionConcurrency': (input, call) => [toFunctionArn(input, call)],
  'lambda:GetAlias': (input, call) => [toFunctionArn(input, call)],
  'lambda:GetRuntimeManagementConfig': (input, call) => [toFunctionArn(input, call)],
  'lambda:GetAccountSettings': onAllResources,
  'lambda:ListFunctions': onAllResources,
};

const logs: PermissionTable = {
  // An action on a log group is also authorised against the group's streams, which is why resources end in `:*`.
  'logs:FilterLogEvents': (input, call) => {
    const identifier = getInputString(input, 'logGroupIdentifier')?.replace(/^arn:.*:log-group:([^:]+).*$/, '$1');
    return [arn(call, 'logs', `log-group:${getInputString(input, 'logGroupName') ?? identifier ?? '*'}:log-stream:`)];
  },
  'logs:DescribeLogGroups': onAllResources,
};

const messages: PermissionTable = {
  'sns:Publish': (input) => [getInputString(input, 'TopicArn') ?? getInputString(input, 'TargetArn') ?? '*'],
  'sns:ListSubscriptionsByTopic': onArn('TopicArn'),
  'sns:GetTopicAttributes': onArn('TopicArn'),
  'sns:Subscribe': onArn('TopicArn'),
  'sns:ListTopics': onAllResources,
  'sqs:SendMessageBatch': (input, call) => [
    {
      action: 'sqs:SendMessage',
      resources: [arn(call, 'sqs', getInputString(input, 'QueueUrl')?.split('/').at(-1) ?? '*')],
    },
  ],
  'events:PutEvents': (input, call) => {
    const entries = getInputRecords(input, 'Entries');
    const buses = unique(entries.map((entry) => getInputString(entry, 'EventBusName') ?? 'default'));
    const resources = buses.map((bus) => (bus.startsWith('arn:') ? bus : arn(call, 'events', `event-bus/${bus}`)));
    const conditions = {
      'events:source': unique(entries.map((entry) => getInputString(entry, 'Source'))),
      'events:detail-type': unique(entries.map((entry) => getInputString(entry, 'DetailType'))),
    };
    return [{ action: 'events:PutEvents', resources, conditions }];
  },
  // "No permissions are required to perform this operation."
  'sts:AssumeRole': onArn('RoleArn'),
  'sts:GetCallerIdentity': () => [],
};

/**
 * A token does not identify its state machine, but the sandbox can look it up. An unknown token requires permission on
 * `*`.
 */
const onToken: PermissionRow = (input, { findStateMachine }) => [
  findStateMachine?.(getInputString(input, 'taskToken') ?? '') ?? '*',
];

const states: PermissionTable = {
  'states:ListStateMachines': onAllResources,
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
export const runtimePermissions: PermissionTable = { ...cloudwatch, ...lambda, ...logs, ...messages, ...states };
