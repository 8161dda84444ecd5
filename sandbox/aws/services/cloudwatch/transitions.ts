import { type Alarm, type AlarmState, actionsFor, type CompositeAlarm, type RegionState } from './alarm.ts';
import { eventTime, lambdaEvent, longTime, type Transition } from './alarm-event.ts';
import { alarmMessage, alarmSubject } from './alarm-message.ts';
import { alarmsOf, holds } from './alarm-rule.ts';
import type { CloudwatchDependencies } from './ports.ts';

type NewState = Pick<AlarmState, 'value' | 'reason' | 'reasonData' | 'triggering'>;

export interface Transitions {
  /**
   * Sets the state. If the value changes, the change is recorded, the actions run once, and parent composites are
   * evaluated.
   */
  readonly enter: (home: RegionState, alarm: Alarm, next: NewState & { readonly forced?: boolean }) => void;
  /**
   * Evaluates a composite's rule. `because` is the cause that the new reason names: the composite's own change, or a
   * child.
   */
  readonly evaluate: (home: RegionState, composite: CompositeAlarm, because: Alarm | 'created' | 'updated') => void;
  /** Runs the actions of a composite whose suppression has ended. */
  readonly release: (home: RegionState, composite: CompositeAlarm) => void;
}

/** The alarm that a rule names, by name or by ARN. */
export const namedAlarm = ({ alarms }: RegionState, reference: string): Alarm | undefined =>
  alarms.get(reference) ?? [...alarms.values()].find(({ arn }) => arn === reference);

/** The composites whose rules name this alarm. */
export const parentsOf = (home: RegionState, alarm: Alarm): CompositeAlarm[] =>
  [...home.alarms.values()].filter(
    (other): other is CompositeAlarm =>
      other.kind === 'composite' && alarmsOf(other.rule).some((name) => namedAlarm(home, name) === alarm),
  );

const suppressorOf = (home: RegionState, { settings: { ActionsSuppressor } }: CompositeAlarm): Alarm | undefined =>
  ActionsSuppressor === undefined ? undefined : namedAlarm(home, ActionsSuppressor);

/**
 * Actions wait while the suppressor is in ALARM. They also wait for a period: for it to get there, or after it has left.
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
 * How alarms change state. Only a change of the value starts actions, so no action is sent twice. A composite is
 * evaluated only when a child changes or its rule is put, so a forced state (SetAlarmState) lasts until then.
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
    // A change of state discards the wait of the change before it.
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
