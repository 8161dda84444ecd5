import { Duration } from 'aws-cdk-lib';
import { Alarm, type IAlarmAction, type IMetric, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import type { OperationTrouble } from '../../../functions/contract/names.ts';
import { names } from '../../../functions/contract/names.ts';
import { whatToDo } from '../runbook.ts';

export interface OperationAlarmsProps {
  readonly stateMachine: StateMachine;
  /** Undefined if this Region has no game days. */
  readonly gameDay: StateMachine | undefined;
  readonly reconcile: IFunction;
  readonly receiveAlarm: IFunction;
  /** The URL or path of the runbook. */
  readonly runbook: string;
  readonly page: IAlarmAction;
}

/** Alarms on the orchestrator itself. They page people about failures that the functions could not report. */
export class OperationAlarms extends Construct {
  constructor(
    scope: Construct,
    id: string,
    { stateMachine, gameDay, reconcile, receiveAlarm, runbook, page }: OperationAlarmsProps,
  ) {
    super(scope, id);
    const minute = { period: Duration.minutes(1), statistic: 'Sum' };
    const pageAtOnce = (construct: string, trouble: OperationTrouble, metric: IMetric) =>
      this.pageOn(construct, { trouble, runbook, metric, page, minutes: { of: 1, bad: 1 } });

    pageAtOnce('ExecutionsFailed', 'executions-failed', stateMachine.metricFailed(minute));
    pageAtOnce('ExecutionsTimedOut', 'executions-timed-out', stateMachine.metricTimedOut(minute));
    pageAtOnce('ExecutionsAborted', 'executions-aborted', stateMachine.metricAborted(minute));
    if (gameDay) {
      pageAtOnce('GameDaysFailed', 'game-days-failed', gameDay.metricFailed(minute));
      pageAtOnce('GameDaysAborted', 'game-days-aborted', gameDay.metricAborted(minute));
    }
    // Lambda drops an event after the last retry, or when it is too old.
    // https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html
    pageAtOnce('AlarmsDropped', 'alarms-dropped', receiveAlarm.metric('AsyncEventsDropped', minute));
    // The next run makes up for a single failure. Three failures in five minutes need people.
    this.pageOn('ReconcileFailing', {
      trouble: 'reconcile-failing',
      runbook,
      metric: reconcile.metricErrors(minute),
      page,
      minutes: { of: 5, bad: 3 },
    });
  }

  private pageOn(
    construct: string,
    {
      trouble,
      runbook,
      metric,
      page,
      minutes,
    }: {
      readonly trouble: OperationTrouble;
      readonly runbook: string;
      readonly metric: IMetric;
      readonly page: IAlarmAction;
      readonly minutes: { readonly of: number; readonly bad: number };
    },
  ): void {
    new Alarm(this, construct, {
      alarmName: names.operationAlarm(trouble),
      alarmDescription: `The failover orchestrator itself: ${trouble}. ${whatToDo(runbook, trouble)}`,
      metric,
      threshold: 1,
      evaluationPeriods: minutes.of,
      datapointsToAlarm: minutes.bad,
      treatMissingData: TreatMissingData.NOT_BREACHING,
    }).addAlarmAction(page);
  }
}
