import type {
  DeleteAlarmsCommandInput,
  PutCompositeAlarmCommandInput,
  PutMetricAlarmCommandInput,
  SetAlarmStateCommandInput,
} from '@aws-sdk/client-cloudwatch';
import { AwsError } from '../../service.ts';
import {
  type Alarm,
  type CompositeAlarm,
  checkAlarm,
  checkEnum,
  createInitialAlarmState,
  type RegionState,
} from './alarm.ts';
import { type AlarmRule, listRuleAlarms, parseAlarmRule } from './alarm-rule.ts';
import type { StateValue } from './evaluation.ts';
import { buildMetricAlarmPlan } from './metric-alarm-plan.ts';
import { resourceNotFoundError, validationError } from './ports.ts';
import { findAlarmByReference, listParentAlarms, type Transitions } from './transitions.ts';

const states: readonly StateValue[] = ['INSUFFICIENT_DATA', 'ALARM', 'OK'];
const isState = (value: string | undefined): value is StateValue => states.some((state) => state === value);

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

/**
 * Forces a state until the next evaluation. A metric alarm is re-evaluated soon, but a composite alarm only when a
 * child changes.
 */
export const setAlarmState = (
  { AlarmName = '', StateValue: value, StateReason, StateReasonData }: SetAlarmStateCommandInput,
  { home: regionState, enter: enterState }: { readonly home: RegionState; readonly enter: Transitions['enter'] },
): void => {
  checkEnum(value, { at: 'stateValue', allowed: states });
  if (!isState(value)) throw validationError('StateValue must not be null');
  if (StateReason === undefined) throw validationError('StateReason must not be null');
  if (StateReason.length > 1023) throw validationError('StateReason must have length less than or equal to 1023');
  if (StateReasonData !== undefined && !isJson(StateReasonData))
    throw new AwsError('InvalidFormat', 'StateReasonData is not valid JSON.');
  const alarm = regionState.alarms.get(AlarmName);
  if (!alarm) throw resourceNotFoundError(`Alarm ${AlarmName} does not exist.`);

  const data = StateReasonData === undefined ? {} : { reasonData: StateReasonData };
  enterState(regionState, alarm, { value, reason: StateReason, ...data, forced: true });
};

/** Deletes the specified alarms that exist. Rejects the request if a composite alarm depends on any of them. */
export const deleteAlarms = ({ AlarmNames = [] }: DeleteAlarmsCommandInput, regionState: RegionState): string[] => {
  const alarmsToDelete = AlarmNames.flatMap((name) => regionState.alarms.get(name) ?? []);
  if (AlarmNames.length > 100) throw validationError('At most 100 alarms can be deleted at once.');
  if (alarmsToDelete.filter(({ kind }) => kind === 'composite').length > 1)
    throw validationError('At most one composite alarm can be deleted at once.');
  for (const alarm of alarmsToDelete)
    if (listParentAlarms(regionState, alarm).length > 0)
      throw validationError(`Cannot delete ${alarm.name} as there are composite alarm(s) depending on it.`);
  for (const { name } of alarmsToDelete) regionState.alarms.delete(name);
  return alarmsToDelete.map(({ name }) => name);
};

/** EnableAlarmActions and DisableAlarmActions. Names that do not exist are ignored. */
export const setActionsEnabled = (
  names: readonly string[],
  { home: regionState, on: isEnabled }: { home: RegionState; on: boolean },
): void => {
  for (const name of names) {
    const alarm = regionState.alarms.get(name);
    if (alarm) alarm.actionsEnabled = isEnabled;
  }
};

interface AlarmContext {
  readonly home: RegionState;
  readonly account: string;
  readonly now: number;
}

const buildAlarmArn = (name: string, { home: regionState, account }: AlarmContext): string =>
  `arn:aws:cloudwatch:${regionState.region}:${account}:alarm:${name}`;

const findExisting = <Kind extends Alarm['kind']>(
  name: string,
  { kind, home: regionState }: { kind: Kind; home: RegionState },
) => {
  const alarm = regionState.alarms.get(name);
  if (alarm && alarm.kind !== kind)
    throw validationError(`Cannot put a ${kind} alarm named ${name}: a ${alarm.kind} alarm of that name exists.`);
  return alarm as Extract<Alarm, { kind: Kind }> | undefined;
};

/** Creates or replaces a metric alarm. "When you update an existing alarm, its state is left unchanged." */
export const putMetricAlarm = (input: PutMetricAlarmCommandInput, context: AlarmContext): void => {
  const name = checkAlarm(input);
  const { home: regionState, now } = context;
  const plan = buildMetricAlarmPlan(input);
  const existingAlarm = findExisting(name, { kind: 'metric', home: regionState });
  const warmUpMinutes = input.WarmUpConfiguration?.WarmUpPeriodDurationInMinutes;
  regionState.alarms.set(name, {
    kind: 'metric',
    name,
    arn: buildAlarmArn(name, context),
    settings: input,
    plan,
    configuredAt: now,
    actionsEnabled: input.ActionsEnabled ?? true,
    state: existingAlarm?.state ?? createInitialAlarmState(now),
    warmUpDeadline: existingAlarm ? existingAlarm.warmUpDeadline : warmUpMinutes && now + warmUpMinutes * 60_000,
  });
};

const validateRule = (input: PutCompositeAlarmCommandInput, regionState: RegionState): AlarmRule => {
  const rule = parseRule(input.AlarmRule ?? '');
  const missingAlarms = listRuleAlarms(rule).filter((alarm) => !findAlarmByReference(regionState, alarm));
  if (missingAlarms.length > 0)
    throw validationError(
      `Could not save the composite alarm as alarms [${missingAlarms.join(', ')}] in the alarm rule do not exist`,
    );
  return rule;
};

const parseRule = (text: string): AlarmRule => {
  try {
    return parseAlarmRule(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw validationError(`The alarm rule is invalid: ${error.message}`);
  }
};

const checkSuppressor = (input: PutCompositeAlarmCommandInput, regionState: RegionState): void => {
  const { ActionsSuppressor: name, ActionsSuppressorWaitPeriod, ActionsSuppressorExtensionPeriod } = input;
  if (name === undefined) return;
  if (!findAlarmByReference(regionState, name)) throw validationError(`The suppressor alarm ${name} does not exist.`);
  if (ActionsSuppressorWaitPeriod === undefined || ActionsSuppressorExtensionPeriod === undefined)
    throw validationError('ActionsSuppressor needs ActionsSuppressorWaitPeriod and ActionsSuppressorExtensionPeriod.');
};

/** Creates or replaces a composite alarm. The caller evaluates it immediately. */
export const putCompositeAlarm = (
  input: PutCompositeAlarmCommandInput,
  context: AlarmContext,
): { composite: CompositeAlarm; change: 'created' | 'updated' } => {
  const name = checkAlarm(input);
  const { home: regionState, now } = context;
  checkSuppressor(input, regionState);
  const rule = validateRule(input, regionState);
  const existingAlarm = findExisting(name, { kind: 'composite', home: regionState });
  const composite: CompositeAlarm = {
    kind: 'composite',
    name,
    arn: buildAlarmArn(name, context),
    settings: input,
    rule,
    configuredAt: now,
    actionsEnabled: input.ActionsEnabled ?? true,
    state: existingAlarm?.state ?? createInitialAlarmState(now),
    suppression: existingAlarm?.suppression,
  };
  regionState.alarms.set(name, composite);
  return { composite, change: existingAlarm ? 'updated' : 'created' };
};
