import type { PutCompositeAlarmCommandInput, PutMetricAlarmCommandInput } from '@aws-sdk/client-cloudwatch';
import type { AlarmRule } from './alarm-rule.ts';
import type { StateValue, TreatMissingData } from './evaluation.ts';
import type { MetricStore, Statistic } from './metric-store.ts';
import { validationError } from './ports.ts';

export interface AlarmState {
  readonly value: StateValue;
  readonly reason: string;
  readonly reasonData?: string;
  /** For a composite alarm: the children whose change caused this state. */
  readonly triggering?: readonly { readonly arn: string; readonly value: StateValue; readonly at: number }[];
  /** When the state or the reason was last set. */
  readonly updatedAt: number;
  /** When `value` last changed. */
  readonly transitionedAt: number;
}

interface BaseAlarm {
  readonly name: string;
  readonly arn: string;
  configuredAt: number;
  actionsEnabled: boolean;
  state: AlarmState;
}

/** The validated settings of a metric alarm. `n` is `EvaluationPeriods` and `m` is `DatapointsToAlarm`. */
export interface MetricAlarmPlan {
  /** The statistic that is compared with the threshold. */
  readonly watched: Statistic;
  readonly periodMs: number;
  readonly n: number;
  readonly m: number;
  readonly threshold: number;
  readonly comparison: ComparisonOperator;
  readonly treatMissingData: TreatMissingData;
}

export interface MetricAlarm extends BaseAlarm {
  readonly kind: 'metric';
  settings: PutMetricAlarmCommandInput;
  plan: MetricAlarmPlan;
  /** The latest time at which a new alarm's warm-up ends. Undefined once the alarm has been evaluated. */
  warmUpDeadline: number | undefined;
}

export interface CompositeAlarm extends BaseAlarm {
  readonly kind: 'composite';
  settings: PutCompositeAlarmCommandInput;
  rule: AlarmRule;
  /** Set while the actions for the last state change are waiting for the suppressor. */
  suppression?: Suppression | undefined;
}

export interface Suppression {
  /** The state before the change. */
  readonly previous: AlarmState;
  /** When the actions run. Infinity while the suppressor is in ALARM. */
  readonly until: number;
}

export type Alarm = MetricAlarm | CompositeAlarm;

/** The CloudWatch state of one Region. */
export interface RegionState {
  readonly region: string;
  readonly metrics: MetricStore;
  readonly alarms: Map<string, Alarm>;
}

/** "When this operation creates an alarm, the alarm state is immediately set to INSUFFICIENT_DATA" (PutMetricAlarm). */
export const createInitialAlarmState = (now: number): AlarmState => ({
  value: 'INSUFFICIENT_DATA',
  reason: 'Unchecked: Initial alarm creation',
  updatedAt: now,
  transitionedAt: now,
});

/** Returns the actions to run on a transition to this state. */
export const getAlarmActions = ({ settings }: Alarm, state: StateValue): readonly string[] =>
  ({
    ALARM: settings.AlarmActions,
    OK: settings.OKActions,
    INSUFFICIENT_DATA: settings.InsufficientDataActions,
  })[state] ?? [];

/** The comparison operators for a static threshold, with their wording in a StateReason. */
export const comparisons = {
  GreaterThanThreshold: { words: 'greater than', breaches: (value: number, threshold: number) => value > threshold },
  GreaterThanOrEqualToThreshold: {
    words: 'greater than or equal to',
    breaches: (value: number, threshold: number) => value >= threshold,
  },
  LessThanThreshold: { words: 'less than', breaches: (value: number, threshold: number) => value < threshold },
  LessThanOrEqualToThreshold: {
    words: 'less than or equal to',
    breaches: (value: number, threshold: number) => value <= threshold,
  },
} as const;

export type ComparisonOperator = keyof typeof comparisons;

export const isComparison = (name: string | undefined): name is ComparisonOperator =>
  name !== undefined && Object.hasOwn(comparisons, name);

const ACTION = /^arn:aws[\w-]*:[\w-]+:[\w-]*:(\d{12})?:.+$/;

interface CommonAlarmInput {
  readonly AlarmName?: string | undefined;
  readonly OKActions?: readonly string[] | undefined;
  readonly AlarmActions?: readonly string[] | undefined;
  readonly InsufficientDataActions?: readonly string[] | undefined;
}

const throwConstraintError = (value: unknown, { at, rule }: { at: string; rule: string }): never => {
  throw validationError(
    `1 validation error detected: Value '${value}' at '${at}' failed to satisfy constraint: ${rule}`,
  );
};

/** Validates the request members that both alarm types share. Returns the alarm name. */
export const checkAlarm = ({ AlarmName, ...actions }: CommonAlarmInput): string => {
  if (!AlarmName)
    return throwConstraintError(AlarmName ?? 'null', { at: 'alarmName', rule: 'Member must not be null' });
  for (const list of [actions.OKActions, actions.AlarmActions, actions.InsufficientDataActions]) {
    const invalidArn = list?.find((arn) => !ACTION.test(arn));
    if (invalidArn !== undefined) throw validationError(`Invalid arn syntax: ${invalidArn}`);
  }
  return AlarmName;
};

/** Rejects a value that is not in the model's enum, with the same message as the service. */
export const checkEnum = (
  value: string | undefined,
  { at, allowed }: { at: string; allowed: readonly string[] },
): void => {
  if (value === undefined || allowed.includes(value)) return;
  throwConstraintError(value, { at, rule: `Member must satisfy enum value set: [${allowed.join(', ')}]` });
};
