import * as z from 'zod';
import type { Pattern } from '../../aws/services/events.ts';
import { parseRateMs, parseTimesOfDayMs } from '../../schedules.ts';
import { callAsAdministrator } from '../../world/administrator.ts';
import { type DeployContext, type ResourceHandle, resourceType } from '../resource-type.ts';

const substitute = (definition: string, values: Readonly<Record<string, string>>): string =>
  definition.replaceAll(/\$\{(\w+)\}/g, (placeholder, name: string) => {
    const value = values[name];
    if (value === undefined) throw new Error(`DefinitionString: ${placeholder} has no DefinitionSubstitutions`);
    return value;
  });

export const stateMachine = resourceType(
  z.strictObject({
    StateMachineName: z.string().max(80).optional(),
    DefinitionString: z.string(),
    DefinitionSubstitutions: z.record(z.string(), z.coerce.string()).default({}),
    RoleArn: z.string(),
    StateMachineType: z.literal('STANDARD', 'the sandbox only runs Standard workflows').default('STANDARD'),
    TracingConfiguration: z.looseObject({ Enabled: z.boolean().optional() }).optional(),
    // The sandbox keeps every execution's history, but does not send it to CloudWatch Logs.
    LoggingConfiguration: z.unknown().optional(),
    Tags: z.unknown().optional(),
  }),
  (properties, context) => {
    const { targets, region } = context;
    const errorMessage =
      'Neither the global service principal states.amazonaws.com, nor the regional one is authorized to assume the provided role.';
    targets.trusts.check(properties.RoleArn, { service: 'states.amazonaws.com', refusal: errorMessage });

    const name = properties.StateMachineName ?? context.generateName(80);
    const arn = targets.states.createStateMachine({
      region,
      name,
      roleArn: properties.RoleArn,
      definition: substitute(properties.DefinitionString, properties.DefinitionSubstitutions),
      tracingEnabled: properties.TracingConfiguration?.Enabled ?? false,
    });
    return { ref: arn, attributes: { Arn: arn, Name: name, StateMachineRevisionId: 'INITIAL' } };
  },
);

const Target = z.strictObject({
  Arn: z.string().regex(/^arn:aws:(lambda|states):/, 'the sandbox only schedules functions and state machines'),
  RoleArn: z.string(),
  Input: z.string().optional(),
  // Only relevant if the target does not respond, which never happens in the sandbox. Lambda retries accepted
  // invocations itself.
  RetryPolicy: z.unknown().optional(),
  DeadLetterConfig: z.unknown().optional(),
});

export const schedule = resourceType(
  z.strictObject({
    Name: z.string().max(64).optional(),
    GroupName: z.string().default('default'),
    ScheduleExpression: z.string(),
    FlexibleTimeWindow: z.looseObject({ Mode: z.literal('OFF', 'the sandbox does not support flexible time windows') }),
    Target,
    State: z.enum(['ENABLED', 'DISABLED']).default('ENABLED'),
    Description: z.string().optional(),
    ScheduleExpressionTimezone: z.string().optional(),
  }),
  ({ Name, GroupName, ScheduleExpression, Target, State }, context) => {
    const { targets, region, account } = context;
    const everyMs = ScheduleExpression.startsWith('cron(') ? Number.POSITIVE_INFINITY : parseRateMs(ScheduleExpression);
    if (everyMs === undefined)
      throw new Error(`ScheduleExpression: expected rate(n minutes), found ${ScheduleExpression}`);
    const errorMessage = 'The execution role you provide must allow AWS EventBridge Scheduler to assume the role.';
    targets.trusts.check(Target.RoleArn, { service: 'scheduler.amazonaws.com', refusal: errorMessage });

    const name = Name ?? context.generateName(64);
    const arn = `arn:aws:scheduler:${region}:${account}:schedule/${GroupName}/${name}`;
    const { Arn: targetArn, RoleArn: roleArn, Input: input } = Target;
    const timing = { everyMs, timesOfDayMs: parseTimesOfDayMs(ScheduleExpression) };
    targets.schedules.add({ region, name, arn, ...timing, targetArn, roleArn, input, enabled: State === 'ENABLED' });
    return { ref: name, attributes: { Arn: arn } };
  },
);

const ValueMatcher = z.union([
  z.string(),
  z.strictObject({ prefix: z.string() }),
  z.strictObject({ suffix: z.string() }),
]);
const EventPattern: z.ZodType<Pattern> = z.record(
  z.string(),
  z.union([z.array(ValueMatcher), z.lazy(() => EventPattern)]),
);

export const eventRule = resourceType(
  z.strictObject({
    Name: z.string().max(64).optional(),
    Description: z.string().optional(),
    EventPattern,
    Tags: z.unknown().optional(),
    State: z.literal('ENABLED').default('ENABLED'),
    Targets: z.tuple([
      z.strictObject({
        Id: z.string(),
        Arn: z.string().regex(/^arn:aws:lambda:/, 'the sandbox only supports Lambda targets'),
        Input: z.string().optional(),
        // Only relevant if Lambda does not respond, which never happens in the sandbox. Lambda retries accepted
        // invocations itself.
        RetryPolicy: z.unknown().optional(),
      }),
    ]),
  }),
  ({ Name, EventPattern: pattern, Targets: [target] }, context) => {
    const { targets, region, account } = context;
    const name = Name ?? context.generateName(64);
    const arn = `arn:aws:events:${region}:${account}:rule/${name}`;
    const input: unknown = target.Input && JSON.parse(target.Input);
    targets.events.putRule({ region, arn, pattern, functionArn: target.Arn, input });
    return { ref: name, attributes: { Arn: arn } };
  },
);

/** The properties match the members of the API request. The simulated CloudWatch rejects invalid ones. */
const Alarm = z.looseObject({ AlarmName: z.string().optional() });

const alarmResourceType = (operation: 'PutMetricAlarm' | 'PutCompositeAlarm') =>
  resourceType(Alarm, async (properties, context): Promise<ResourceHandle> => {
    const AlarmName = properties.AlarmName ?? context.generateName(255);
    const input = { ...properties, AlarmName };
    await callAsAdministrator(context.targets.cloudwatch.service, operation, { input, ...context });
    return { ref: AlarmName, attributes: { Arn: buildAlarmArn(AlarmName, context) } };
  });

const buildAlarmArn = (name: string, { region, account }: DeployContext): string =>
  `arn:aws:cloudwatch:${region}:${account}:alarm:${name}`;

export const alarm = alarmResourceType('PutMetricAlarm');
export const compositeAlarm = alarmResourceType('PutCompositeAlarm');
