import type { CloudWatchAlarmEvent } from 'aws-lambda';
import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import { AwsError } from '../../service.ts';

/**
 * CloudWatch delays. AWS documents how often alarms are evaluated, but does not guarantee how quickly metrics appear.
 */
export interface CloudwatchDelays {
  /**
   * Time from ingestion until a sample is visible to alarms and queries. AWS does not publish a figure; a few seconds
   * is typical.
   */
  readonly visibilityMs: number;
  /** Time between evaluations of alarms with periods of 60 s or more. With 0, only `evaluateNow` evaluates them. */
  readonly standardEvaluationMs: number;
  /** Time between evaluations of alarms with periods of 10, 20 or 30 s. With 0, only `evaluateNow` evaluates them. */
  readonly highResolutionEvaluationMs: number;
  /**
   * Periods fetched beyond `EvaluationPeriods`, to fill gaps with older data. AWS publishes only the example 3 → 5
   * ("Configuring how CloudWatch alarms treat missing data").
   */
  readonly extraPeriods: number;
}

/** Evaluation intervals: "Alarm evaluation" and "High-resolution alarms" of the CloudWatch user guide. */
export const cloudwatchDelays: CloudwatchDelays = {
  visibilityMs: 5_000,
  standardEvaluationMs: 60_000,
  highResolutionEvaluationMs: 10_000,
  extraPeriods: 2,
};

/** A Lambda alarm action: an asynchronous invocation by `lambda.alarms.cloudwatch.amazonaws.com`. */
export interface LambdaAlarmAction {
  readonly region: string;
  /** May include a version or an alias. */
  readonly functionArn: string;
  readonly alarmArn: string;
  readonly event: CloudWatchAlarmEvent;
}

/** An SNS alarm action, published by the `cloudwatch.amazonaws.com` service principal. */
export interface SnsAlarmAction {
  readonly region: string;
  readonly topicArn: string;
  readonly alarmArn: string;
  readonly subject: string;
  /** JSON, as described in "Notifying users on alarm changes" of the CloudWatch user guide. */
  readonly message: string;
}

/** Receives alarm actions. Each function is called once per transition and action, and returns immediately. */
interface AlarmActions {
  readonly lambda: (action: LambdaAlarmAction) => void;
  readonly sns: (action: SnsAlarmAction) => void;
}

export interface CloudwatchDependencies {
  readonly clock: Clock;
  readonly history: History;
  readonly account: string;
  readonly actions: AlarmActions;
  /** Alarms are not evaluated in an unreachable Region. */
  readonly isUnreachable?: (region: string) => boolean;
  readonly delays?: Partial<CloudwatchDelays>;
}

/** Errors with CloudWatch's codes for the query protocol (model 2010-08-01). */
export const validationError = (message: string): AwsError => new AwsError('ValidationError', message);

const parameterValueError = (message: string): AwsError => new AwsError('InvalidParameterValue', message);

export const invalidValueError = (value: unknown, parameter: string): AwsError =>
  parameterValueError(`The value ${String(value)} for parameter ${parameter} is invalid.`);

export const missingParameterError = (parameter: string): AwsError =>
  new AwsError('MissingParameter', `The parameter ${parameter} is required.`);

export const invalidCombinationError = (message: string): AwsError =>
  new AwsError('InvalidParameterCombination', message);

export const resourceNotFoundError = (message: string): AwsError =>
  new AwsError('ResourceNotFound', message, { status: 404 });
