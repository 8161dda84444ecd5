import { Alarm, type AlarmProps, type IMetric, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import { namesIn } from '../../../functions/contract/deployment.ts';
import type { OperationTrouble } from '../../../functions/contract/names.ts';
import { ofOperation } from './descriptions.ts';
import { descriptionIn, type Paging, perMinute, threeOfFive } from './parts.ts';

export interface OperationAlarmsProps extends Paging {
  readonly stateMachine: StateMachine;
  /** Undefined if this Region has no game days. */
  readonly gameDay: StateMachine | undefined;
  readonly reconcile: IFunction;
  readonly receiveAlarm: IFunction;
}

/** Alarms on the orchestrator itself, for failures that the functions cannot report. All of them page. */
export class OperationAlarms extends Construct {
  /** The alarm that is least likely to fire. If it does, it stays active for only a minute. */
  readonly timedOut: Alarm;

  constructor(scope: Construct, id: string, props: OperationAlarmsProps) {
    super(scope, id);
    const { stateMachine, gameDay, reconcile, receiveAlarm, config, page } = props;
    const pageOn = (id: string, trouble: OperationTrouble, when: Condition): Alarm => {
      const alarm = new Alarm(this, id, {
        alarmName: namesIn(config).operationAlarm(trouble),
        alarmDescription: descriptionIn(config, { section: trouble, advice: ofOperation[trouble] }),
        threshold: 1,
        treatMissingData: TreatMissingData.NOT_BREACHING,
        ...when,
      });
      page(alarm);
      return alarm;
    };

    pageOn('ExecutionsFailed', 'executions-failed', atOnce(stateMachine.metricFailed(perMinute)));
    this.timedOut = pageOn(
      'ExecutionsTimedOut',
      'executions-timed-out',
      atOnce(stateMachine.metricTimedOut(perMinute)),
    );
    pageOn('ExecutionsAborted', 'executions-aborted', atOnce(stateMachine.metricAborted(perMinute)));
    if (gameDay) {
      pageOn('GameDaysFailed', 'game-days-failed', atOnce(gameDay.metricFailed(perMinute)));
      pageOn('GameDaysAborted', 'game-days-aborted', atOnce(gameDay.metricAborted(perMinute)));
    }
    // Lambda drops an event after the last retry or when the event is too old.
    // https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html
    pageOn('AlarmsDropped', 'alarms-dropped', atOnce(receiveAlarm.metric('AsyncEventsDropped', perMinute)));
    pageOn('ReconcileFailing', 'reconcile-failing', { metric: reconcile.metricErrors(perMinute), ...threeOfFive });
  }
}

type Condition = Pick<AlarmProps, 'metric' | 'evaluationPeriods' | 'datapointsToAlarm'>;

const atOnce = (metric: IMetric): Condition => ({ metric, evaluationPeriods: 1, datapointsToAlarm: 1 });
