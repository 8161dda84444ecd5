import { type Alarm, type AlarmState, actionsFor, type CompositeAlarm, type RegionState } from './alarm.ts';
import { eventTime, lambdaEvent, longTime, type Transition } from './alarm-event.ts';
import { alarmMessage, alarmSubject } from './alarm-message.ts';
import { alarmsOf, holds } from './alarm-rule.ts';
import type { CloudwatchDependencies } from './ports.ts';

type NewState = Pick<AlarmState, 'value' | 'reason' | 'reasonData' | 'triggering'>;

export interface Transitions {
  /**
   * Sets the state. If the value changes, records the change, runs the actions once and evaluates the parent composite
   * alarms.
   */
  readonly enter: (home: RegionState, alarm: Alarm, next: NewState & { readonly forced?: boolean }) => void;
  /**
   * Evaluates a composite alarm's rule. `cause` appears in the new state reason: either a change to the composite
   * alarm, or a child.
   */
  readonly evaluate: (home: RegionState, composite: CompositeAlarm, because: Alarm | 'created' | 'updated') => void;
  /** Runs the actions of a composite whose suppression has ended. */
  readonly release: (home: RegionState, composite: CompositeAlarm) => void;
}

/** Finds an alarm by name or ARN. */
export const namedAlarm = ({ alarms }: RegionState, reference: string): Alarm | undefined =>
  alarms.get(reference) ?? [...alarms.values()].find(({ arn }) => arn === reference);

/** Lists the composite alarms whose rules refer to this alarm. */
export const parentsOf = (home: RegionState, alarm: Alarm): CompositeAlarm[] =>
  [...home.alarms.values()].filter(
    (other): other is CompositeAlarm =>
      other.kind === 'composite' && alarmsOf(other.rule).some((name) => namedAlarm(home, name) === alarm),
  );

const suppressorOf = (home: RegionState, { settings: { ActionsSuppressor } }: CompositeAlarm): Alarm | undefined =>
  ActionsSuppressor === undefined ? undefined : namedAlarm(home, ActionsSuppressor);

/**
 * Actions are suppressed while the suppressor is in ALARM. They are also delayed by the wait period before it enters
 * ALARM, and by the extension period after it leaves.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/Create_Composite_Alarm_Suppression.html
 */
const suppressedUntil = (
  home: RegionState,
  composite: CompositeAlarm,
  { now, period }: { readonly now: number; readonly period: 'Wait' | 'Extension' },
): number =>
  suppressorOf(home, composite)?.state.value === 'ALARM'
    ? Number.POSITIVE_INFINITY
    : now + (composite.settings[`ActionsSuppressor${period}Period`] ?? 0) * 1000;

const followSuppressor = (home: RegionState, suppressor: Alarm, now: number): void => {
  for (const each of home.alarms.values())
    if (each.kind === 'composite' && each.suppression && suppressorOf(home, each) === suppressor)
      each.suppression = { ...each.suppression, until: suppressedUntil(home, each, { now, period: 'Extension' }) };
};

const isLambda = (arn: string): boolean => arn.startsWith('arn:aws:lambda:');
const isSns = (arn: string): boolean => arn.startsWith('arn:aws:sns:');

const perform = (transition: Transition, actions: CloudwatchDependencies['actions']): void => {
  const { alarm, region } = transition;
  if (!alarm.actionsEnabled) return;

  for (const arn of actionsFor(alarm, alarm.state.value)) {
    if (isLambda(arn))
      actions.lambda({ region, functionArn: arn, alarmArn: alarm.arn, event: lambdaEvent(transition) });
    if (isSns(arn)) {
      const subject = alarmSubject(transition);
      actions.sns({ region, topicArn: arn, alarmArn: alarm.arn, subject, message: alarmMessage(transition) });
    }
  }
};

const compositeState = (composite: CompositeAlarm, because: Alarm | 'created' | 'updated', value: 'ALARM' | 'OK') => {
  if (typeof because === 'string')
    return {
      value,
      reason: `${composite.arn} was ${because} and its alarm rule evaluates to ${value}`,
      reasonData: JSON.stringify({ triggeringAlarms: [] }),
    };
  const { arn, state } = because;
  const at = state.transitionedAt;
  const triggering = [{ arn, value: state.value, at }];
  return {
    value,
    reason: `${arn} transitioned to ${state.value} at ${longTime(at)}`,
    reasonData: JSON.stringify({
      triggeringAlarms: [{ arn, state: { value: state.value, timestamp: eventTime(at) } }],
    }),
    triggering,
  };
};

/**
 * Implements alarm state changes. Actions only run when the value changes, so none is sent twice. A composite alarm is
 * only evaluated when a child changes or its rule is put, so a forced state (SetAlarmState) lasts until then.
 */
export const createTransitions = (dependencies: CloudwatchDependencies): Transitions => {
  const { clock, history, account, actions, isDark = () => false } = dependencies;
  // "The evaluation of composite alarms stops if CloudWatch detects a cycle in the evaluation path."
  const path = new Set<CompositeAlarm>();

  const enter: Transitions['enter'] = (home, alarm, { forced = false, ...next }) => {
    const now = clock.now();
    const previous = alarm.state;
    const changed = previous.value !== next.value;
    alarm.state = { ...next, updatedAt: now, transitionedAt: changed ? now : previous.transitionedAt };
    if (!changed) return;

    history.append({
      kind: 'alarm',
      region: home.region,
      name: alarm.name,
      detail: { type: alarm.kind, from: previous.value, to: next.value, reason: next.reason, forced },
    });
    // A state change discards the pending wait from the previous change.
    if (alarm.kind === 'composite' && suppressorOf(home, alarm))
      alarm.suppression = { previous, until: suppressedUntil(home, alarm, { now, period: 'Wait' }) };
    else perform({ region: home.region, account, alarm, previous }, actions);
    if (previous.value === 'ALARM' || next.value === 'ALARM') followSuppressor(home, alarm, now);
    for (const parent of parentsOf(home, alarm)) evaluate(home, parent, alarm);
  };

  const evaluate: Transitions['evaluate'] = (home, composite, because) => {
    if (isDark(home.region) || path.has(composite)) return;
    path.add(composite);
    try {
      const value = holds(composite.rule, (name) => namedAlarm(home, name)?.state.value) ? 'ALARM' : 'OK';
      if (value !== composite.state.value) enter(home, composite, compositeState(composite, because, value));
    } finally {
      path.delete(composite);
    }
  };

  const release: Transitions['release'] = (home, composite) => {
    const { suppression } = composite;
    if (!suppression || suppression.until > clock.now()) return;
    composite.suppression = undefined;
    perform({ region: home.region, account, alarm: composite, previous: suppression.previous }, actions);
  };

  return { enter, evaluate, release };
};
