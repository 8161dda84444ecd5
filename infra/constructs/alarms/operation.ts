import { Alarm, type AlarmProps, type IMetric, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import { type Advice, advice, gdf } from '../../../functions/contract/advice.ts';
import { namesIn } from '../../../functions/contract/deployment.ts';
import type { OperationTrouble } from '../../../functions/contract/names.ts';
import { descriptionIn, type Paging, perMinute, threeOfFive } from './parts.ts';

export interface OperationAlarmsProps extends Paging {
  readonly stateMachine: StateMachine;
  /** Undefined if this Region has no game days. */
  readonly gameDay: StateMachine | undefined;
  readonly reconcile: IFunction;
  readonly receiveAlarm: IFunction;
}

/** What happened, and the first thing to do. None of these alarms knows whether clients can write. */
const descriptions = {
  'executions-failed': advice`A run of the failover workflow failed. To see who can write, run: ${gdf('status')}. To see the error, run: ${gdf('history')}.`,
  'executions-timed-out': advice`If the reason says TEST, somebody ran ${gdf('ready --page')}: do nothing. Otherwise a run of the failover workflow did not end in 50 hours. To see who can write, run: ${gdf('status')}.`,
  'executions-aborted': advice`Somebody stopped a run of the failover workflow. A promotion may still be under way. To see who can write, run: ${gdf('status')}.`,
  'game-days-failed': advice`A game day failed and sent no result. The primary may be away from its home Region. If it had an outage, writes may be lost. To see where it is, run: ${gdf('status')}.`,
  'game-days-aborted': advice`Somebody stopped a game day. The primary may be away from its home Region. If it had an outage, writes may be lost. To see where it is, run: ${gdf('status')}.`,
  'alarms-dropped': advice`An alarm primary-down could not start a run. The primary may be down. To see who can write, run: ${gdf('status')}.`,
  'reconcile-failing': advice`This Region may be unable to fail over: Reconcile failed in 3 of 5 minutes. To see who can write, run: ${gdf('status')}. Then read the log of Reconcile.`,
} satisfies Partial<Record<OperationTrouble, Advice>>;

/** Alarms on the orchestrator itself, for failures that the functions could not report. All of them page. */
export class OperationAlarms extends Construct {
  /** The alarm that is the least likely to fire, and then only for a minute. */
  readonly timedOut: Alarm;

  constructor(scope: Construct, id: string, props: OperationAlarmsProps) {
    super(scope, id);
    const { stateMachine, gameDay, reconcile, receiveAlarm, config, page } = props;
    const pageOn = (id: string, trouble: keyof typeof descriptions, when: Condition): Alarm => {
      const alarm = new Alarm(this, id, {
        alarmName: namesIn(config).operationAlarm(trouble),
        alarmDescription: descriptionIn(config, { section: trouble, advice: descriptions[trouble] }),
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
    // Lambda drops an event after the last retry, or when it is too old.
    // https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html
    pageOn('AlarmsDropped', 'alarms-dropped', atOnce(receiveAlarm.metric('AsyncEventsDropped', perMinute)));
    pageOn('ReconcileFailing', 'reconcile-failing', { metric: reconcile.metricErrors(perMinute), ...threeOfFive });
  }
}

type Condition = Pick<AlarmProps, 'metric' | 'evaluationPeriods' | 'datapointsToAlarm'>;

const atOnce = (metric: IMetric): Condition => ({ metric, evaluationPeriods: 1, datapointsToAlarm: 1 });
