import { type Alarm, type AlarmState, type CompositeAlarm, getAlarmActions, type RegionState } from './alarm.ts';
import { buildLambdaAlarmEvent, formatEventTime, formatLongTime, type Transition } from './alarm-event.ts';
import { buildAlarmMessage, formatAlarmSubject } from './alarm-message.ts';
import { evaluateAlarmRule, listRuleAlarms } from './alarm-rule.ts';
import type { CloudwatchDependencies } from './ports.ts';

type NewState = Pick<AlarmState, 'value' | 'reason' | 'reasonData' | 'triggering'>;

export interface Transitions {
  /**
   * Sets the state. If the value changes, records the change, runs the actions once and evaluates the parent composite
   * alarms.
   */
  readonly enter: (regionState: RegionState, alarm: Alarm, next: NewState & { readonly forced?: boolean }) => void;
  /**
   * Evaluates a composite alarm's rule. `cause` appears in the new state reason: either a change to the composite
   * alarm, or a child.
   */
  readonly evaluate: (
    regionState: RegionState,
    composite: CompositeAlarm,
    cause: Alarm | 'created' | 'updated',
  ) => void;
  /** Runs the actions of a composite whose suppression has ended. */
  readonly release: (regionState: RegionState, composite: CompositeAlarm) => void;
}

/** Finds an alarm by name or ARN. */
export const findAlarmByReference = ({ alarms }: RegionState, reference: string): Alarm | undefined =>
  alarms.get(reference) ?? [...alarms.values()].find(({ arn }) => arn === reference);

/** Lists the composite alarms whose rules refer to this alarm. */
export const listParentAlarms = (regionState: RegionState, alarm: Alarm): CompositeAlarm[] =>
  [...regionState.alarms.values()].filter(
    (other): other is CompositeAlarm =>
      other.kind === 'composite' &&
      listRuleAlarms(other.rule).some((name) => findAlarmByReference(regionState, name) === alarm),
  );

const findSuppressor = (
  regionState: RegionState,
  { settings: { ActionsSuppressor } }: CompositeAlarm,
): Alarm | undefined =>
  ActionsSuppressor === undefined ? undefined : findAlarmByReference(regionState, ActionsSuppressor);

/**
 * Actions are suppressed while the suppressor is in ALARM. They are also delayed by the wait period before it enters
 * ALARM, and by the extension period after it leaves.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/Create_Composite_Alarm_Suppression.html
 */
const getSuppressionEnd = (
  regionState: RegionState,
  composite: CompositeAlarm,
  { now, period }: { readonly now: number; readonly period: 'Wait' | 'Extension' },
): number =>
  findSuppressor(regionState, composite)?.state.value === 'ALARM'
    ? Number.POSITIVE_INFINITY
    : now + (composite.settings[`ActionsSuppressor${period}Period`] ?? 0) * 1000;

const updateSuppressions = (regionState: RegionState, suppressor: Alarm, now: number): void => {
  for (const candidate of regionState.alarms.values())
    if (
      candidate.kind === 'composite' &&
      candidate.suppression &&
      findSuppressor(regionState, candidate) === suppressor
    )
      candidate.suppression = {
        ...candidate.suppression,
        until: getSuppressionEnd(regionState, candidate, { now, period: 'Extension' }),
      };
};

const isLambda = (arn: string): boolean => arn.startsWith('arn:aws:lambda:');
const isSns = (arn: string): boolean => arn.startsWith('arn:aws:sns:');

const runActions = (transition: Transition, actions: CloudwatchDependencies['actions']): void => {
  const { alarm, region } = transition;
  if (!alarm.actionsEnabled) return;

  for (const arn of getAlarmActions(alarm, alarm.state.value)) {
    if (isLambda(arn))
      actions.lambda({ region, functionArn: arn, alarmArn: alarm.arn, event: buildLambdaAlarmEvent(transition) });
    if (isSns(arn)) {
      const subject = formatAlarmSubject(transition);
      actions.sns({ region, topicArn: arn, alarmArn: alarm.arn, subject, message: buildAlarmMessage(transition) });
    }
  }
};

const buildCompositeState = (
  composite: CompositeAlarm,
  cause: Alarm | 'created' | 'updated',
  value: 'ALARM' | 'OK',
) => {
  if (typeof cause === 'string')
    return {
      value,
      reason: `${composite.arn} was ${cause} and its alarm rule evaluates to ${value}`,
      reasonData: JSON.stringify({ triggeringAlarms: [] }),
    };
  const { arn, state } = cause;
  const at = state.transitionedAt;
  const triggering = [{ arn, value: state.value, at }];
  return {
    value,
    reason: `${arn} transitioned to ${state.value} at ${formatLongTime(at)}`,
    reasonData: JSON.stringify({
      triggeringAlarms: [{ arn, state: { value: state.value, timestamp: formatEventTime(at) } }],
    }),
    triggering,
  };
};

/**
 * Implements alarm state changes. Actions only run when the value changes, so none is sent twice. A composite alarm is
 * only evaluated when a child changes or its rule is put, so a forced state (SetAlarmState) lasts until then.
 */
export const createTransitions = (dependencies: CloudwatchDependencies): Transitions => {
  const { clock, history, account, actions, isUnreachable = () => false } = dependencies;
  // "The evaluation of composite alarms stops if CloudWatch detects a cycle in the evaluation path."
  const evaluationPath = new Set<CompositeAlarm>();

  const enter: Transitions['enter'] = (regionState, alarm, { forced = false, ...next }) => {
    const now = clock.now();
    const previous = alarm.state;
    const hasChanged = previous.value !== next.value;
    alarm.state = { ...next, updatedAt: now, transitionedAt: hasChanged ? now : previous.transitionedAt };
    if (!hasChanged) return;

    history.append({
      kind: 'alarm',
      region: regionState.region,
      name: alarm.name,
      detail: { type: alarm.kind, from: previous.value, to: next.value, reason: next.reason, forced },
    });
    // A state change discards the pending wait from the previous change.
    if (alarm.kind === 'composite' && findSuppressor(regionState, alarm))
      alarm.suppression = { previous, until: getSuppressionEnd(regionState, alarm, { now, period: 'Wait' }) };
    else runActions({ region: regionState.region, account, alarm, previous }, actions);
    if (previous.value === 'ALARM' || next.value === 'ALARM') updateSuppressions(regionState, alarm, now);
    for (const parent of listParentAlarms(regionState, alarm)) evaluate(regionState, parent, alarm);
  };

  const evaluate: Transitions['evaluate'] = (regionState, composite, cause) => {
    if (isUnreachable(regionState.region) || evaluationPath.has(composite)) return;
    evaluationPath.add(composite);
    try {
      const value = evaluateAlarmRule(composite.rule, (name) => findAlarmByReference(regionState, name)?.state.value)
        ? 'ALARM'
        : 'OK';
      if (value !== composite.state.value) enter(regionState, composite, buildCompositeState(composite, cause, value));
    } finally {
      evaluationPath.delete(composite);
    }
  };

  const release: Transitions['release'] = (regionState, composite) => {
    const { suppression } = composite;
    if (!suppression || suppression.until > clock.now()) return;
    composite.suppression = undefined;
    runActions({ region: regionState.region, account, alarm: composite, previous: suppression.previous }, actions);
  };

  return { enter, evaluate, release };
};
