import { Alarm, type AlarmProps, type IMetric, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { IStateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { OperationalAlarm } from '../../../functions/contract/names.ts';
import { buildAlarmDescription, type Paging, perMinute, threeOfFive } from './common.ts';
import { operationalAlarmAdvice, restoreTimeoutAdvice } from './descriptions.ts';

export interface OperationalAlarmsProps extends Paging {
  /** The failover workflow, or the restore workflow if there are no datastores. */
  readonly stateMachine: IStateMachine;
  /** Absent without datastores. Only the alarm for timeouts is then added. */
  readonly failover?: {
    /** Undefined if this Region has no game days. */
    readonly gameDay: IStateMachine | undefined;
    readonly reconcile: IFunction;
    readonly receiveAlarm: IFunction;
  };
}

/** Alarms on the orchestrator itself, for failures that the functions cannot report. All of them page. */
export class OperationalAlarms extends Construct {
  /** The alarm that is least likely to fire. If it does, it stays active for only a minute. */
  readonly timedOut: Alarm;

  constructor(scope: Construct, id: string, props: OperationalAlarmsProps) {
    super(scope, id);
    const { stateMachine, failover, config, page } = props;
    const addPagingAlarm = (id: string, alarmKey: OperationalAlarm, condition: Condition): Alarm => {
      const alarm = new Alarm(this, id, {
        alarmName: deploymentNames(config).operationAlarm(alarmKey),
        alarmDescription: buildAlarmDescription(config, {
          section: alarmKey,
          advice: failover ? operationalAlarmAdvice[alarmKey] : restoreTimeoutAdvice,
        }),
        threshold: 1,
        treatMissingData: TreatMissingData.NOT_BREACHING,
        ...condition,
      });
      page(alarm);
      return alarm;
    };

    if (failover)
      addPagingAlarm('ExecutionsFailed', 'executions-failed', onFirstBreach(stateMachine.metricFailed(perMinute)));
    this.timedOut = addPagingAlarm(
      'ExecutionsTimedOut',
      'executions-timed-out',
      onFirstBreach(stateMachine.metricTimedOut(perMinute)),
    );
    if (!failover) return;
    const { gameDay, reconcile, receiveAlarm } = failover;
    addPagingAlarm('ExecutionsAborted', 'executions-aborted', onFirstBreach(stateMachine.metricAborted(perMinute)));
    if (gameDay) {
      addPagingAlarm('GameDaysFailed', 'game-days-failed', onFirstBreach(gameDay.metricFailed(perMinute)));
      addPagingAlarm('GameDaysAborted', 'game-days-aborted', onFirstBreach(gameDay.metricAborted(perMinute)));
    }
    // Lambda drops an event after the last retry or when the event is too old.
    // https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html
    addPagingAlarm(
      'AlarmsDropped',
      'alarms-dropped',
      onFirstBreach(receiveAlarm.metric('AsyncEventsDropped', perMinute)),
    );
    addPagingAlarm('ReconcileFailing', 'reconcile-failing', {
      metric: reconcile.metricErrors(perMinute),
      ...threeOfFive,
    });
  }
}

type Condition = Pick<AlarmProps, 'metric' | 'evaluationPeriods' | 'datapointsToAlarm'>;

const onFirstBreach = (metric: IMetric): Condition => ({ metric, evaluationPeriods: 1, datapointsToAlarm: 1 });
