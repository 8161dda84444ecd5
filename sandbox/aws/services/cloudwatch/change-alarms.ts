import type {
  DeleteAlarmsCommandInput,
  PutCompositeAlarmCommandInput,
  PutMetricAlarmCommandInput,
  SetAlarmStateCommandInput,
} from '@aws-sdk/client-cloudwatch';
import { AwsError } from '../../service.ts';
import { type Alarm, type CompositeAlarm, checkAlarm, checkEnum, initialState, type RegionState } from './alarm.ts';
import { type AlarmRule, listRuleAlarms, parseAlarmRule } from './alarm-rule.ts';
import type { StateValue } from './evaluation.ts';
import { buildMetricAlarmPlan } from './metric-alarm-plan.ts';
import { resourceNotFound, validationError } from './ports.ts';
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
  { home, enter }: { readonly home: RegionState; readonly enter: Transitions['enter'] },
): void => {
  checkEnum(value, { at: 'stateValue', allowed: states });
  if (!isState(value)) throw validationError('StateValue must not be null');
  if (StateReason === undefined) throw validationError('StateReason must not be null');
  if (StateReason.length > 1023) throw validationError('StateReason must have length less than or equal to 1023');
  if (StateReasonData !== undefined && !isJson(StateReasonData))
    throw new AwsError('InvalidFormat', 'StateReasonData is not valid JSON.');
  const alarm = home.alarms.get(AlarmName);
  if (!alarm) throw resourceNotFound(`Alarm ${AlarmName} does not exist.`);

  const data = StateReasonData === undefined ? {} : { reasonData: StateReasonData };
  enter(home, alarm, { value, reason: StateReason, ...data, forced: true });
};

/** Deletes the specified alarms that exist. Rejects the request if a composite alarm depends on any of them. */
export const deleteAlarms = ({ AlarmNames = [] }: DeleteAlarmsCommandInput, home: RegionState): string[] => {
  const toDelete = AlarmNames.flatMap((name) => home.alarms.get(name) ?? []);
  if (AlarmNames.length > 100) throw validationError('At most 100 alarms can be deleted at once.');
  if (toDelete.filter(({ kind }) => kind === 'composite').length > 1)
    throw validationError('At most one composite alarm can be deleted at once.');
  for (const alarm of toDelete)
    if (listParentAlarms(home, alarm).length > 0)
      throw validationError(`Cannot delete ${alarm.name} as there are composite alarm(s) depending on it.`);
  for (const { name } of toDelete) home.alarms.delete(name);
  return toDelete.map(({ name }) => name);
};

/** EnableAlarmActions and DisableAlarmActions. Names that do not exist are ignored. */
export const setActionsEnabled = (names: readonly string[], { home, on }: { home: RegionState; on: boolean }): void => {
  for (const name of names) {
    const alarm = home.alarms.get(name);
    if (alarm) alarm.actionsEnabled = on;
  }
};

interface AlarmContext {
  readonly home: RegionState;
  readonly account: string;
  readonly now: number;
}

const buildAlarmArn = (name: string, { home, account }: AlarmContext): string =>
  `arn:aws:cloudwatch:${home.region}:${account}:alarm:${name}`;

const findExisting = <Kind extends Alarm['kind']>(name: string, { kind, home }: { kind: Kind; home: RegionState }) => {
  const alarm = home.alarms.get(name);
  if (alarm && alarm.kind !== kind)
    throw validationError(`Cannot put a ${kind} alarm named ${name}: a ${alarm.kind} alarm of that name exists.`);
  return alarm as Extract<Alarm, { kind: Kind }> | undefined;
};

/** Creates or replaces a metric alarm. "When you update an existing alarm, its state is left unchanged." */
export const putMetricAlarm = (input: PutMetricAlarmCommandInput, context: AlarmContext): void => {
  const name = checkAlarm(input);
  const { home, now } = context;
  const plan = buildMetricAlarmPlan(input);
  const before = findExisting(name, { kind: 'metric', home });
  const warmUpMinutes = input.WarmUpConfiguration?.WarmUpPeriodDurationInMinutes;
  home.alarms.set(name, {
    kind: 'metric',
    name,
    arn: buildAlarmArn(name, context),
    settings: input,
    plan,
    configuredAt: now,
    actionsEnabled: input.ActionsEnabled ?? true,
    state: before?.state ?? initialState(now),
    warmsUpUntil: before ? before.warmsUpUntil : warmUpMinutes && now + warmUpMinutes * 60_000,
  });
};

const validateRule = (input: PutCompositeAlarmCommandInput, home: RegionState): AlarmRule => {
  const rule = parseRule(input.AlarmRule ?? '');
  const unknown = listRuleAlarms(rule).filter((alarm) => !findAlarmByReference(home, alarm));
  if (unknown.length > 0)
    throw validationError(
      `Could not save the composite alarm as alarms [${unknown.join(', ')}] in the alarm rule do not exist`,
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

const checkSuppressor = (input: PutCompositeAlarmCommandInput, home: RegionState): void => {
  const { ActionsSuppressor: name, ActionsSuppressorWaitPeriod, ActionsSuppressorExtensionPeriod } = input;
  if (name === undefined) return;
  if (!findAlarmByReference(home, name)) throw validationError(`The suppressor alarm ${name} does not exist.`);
  if (ActionsSuppressorWaitPeriod === undefined || ActionsSuppressorExtensionPeriod === undefined)
    throw validationError('ActionsSuppressor needs ActionsSuppressorWaitPeriod and ActionsSuppressorExtensionPeriod.');
};

/** Creates or replaces a composite alarm. The caller evaluates it immediately. */
export const putCompositeAlarm = (
  input: PutCompositeAlarmCommandInput,
  context: AlarmContext,
): { composite: CompositeAlarm; change: 'created' | 'updated' } => {
  const name = checkAlarm(input);
  const { home, now } = context;
  checkSuppressor(input, home);
  const rule = validateRule(input, home);
  const before = findExisting(name, { kind: 'composite', home });
  const composite: CompositeAlarm = {
    kind: 'composite',
    name,
    arn: buildAlarmArn(name, context),
    settings: input,
    rule,
    configuredAt: now,
    actionsEnabled: input.ActionsEnabled ?? true,
    state: before?.state ?? initialState(now),
    suppression: before?.suppression,
  };
  home.alarms.set(name, composite);
  return { composite, change: before ? 'updated' : 'created' };
};
