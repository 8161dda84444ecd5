import { Duration } from 'aws-cdk-lib';
import {
  Alarm,
  AlarmRule,
  ComparisonOperator,
  CompositeAlarm,
  type IAlarmAction,
  Stats,
  TreatMissingData,
} from 'aws-cdk-lib/aws-cloudwatch';
import { Construct } from 'constructs';
import type { Datastore } from '../../../functions/contract/config.ts';
import { metrics, names } from '../../../functions/contract/names.ts';
import { probeIntervalSeconds } from '../../../functions/contract/policy.ts';
import { whatToDo } from '../runbook.ts';
import type { Paging } from './parts.ts';
import { metricOf, perMinute } from './parts.ts';

export interface DatastoreAlarmsProps extends Paging {
  readonly name: string;
  readonly datastore: Datastore;
  /** Starts the workflow. */
  readonly receive: IAlarmAction;
}

/**
 * The alarms of one datastore. Missing data does not count against a primary.
 *
 * | alarm                                | action                                                       |
 * |--------------------------------------|--------------------------------------------------------------|
 * | `data-arriving`, `primary-reachable` | none: they are the inputs of the two composite alarms        |
 * | `primary-down` (composite)           | starts the workflow; pages unless there are game days       |
 * | `replication-broken` (composite)     | pages                                                        |
 * | `probe-ran`                          | pages, also if data is missing                               |
 */
export class DatastoreAlarms extends Construct {
  constructor(scope: Construct, id: string, props: DatastoreAlarmsProps) {
    super(scope, id);
    const { name, datastore, runbook, page } = props;
    const period = Duration.seconds(probeIntervalSeconds[datastore.profile]);
    /** In alarm when two of three periods are bad. `MAXIMUM`, because one good check makes its period good. */
    const twoOfThree = { evaluationPeriods: 3, datapointsToAlarm: 2, treatMissingData: TreatMissingData.MISSING };

    const evidence = [
      new Alarm(this, 'DataArriving', {
        alarmName: names.dataArrivingAlarm(name),
        alarmDescription: `No data arrives in ${name} from its primary. ${whatToDo(runbook, 'data-arriving')}`,
        metric: metricOf(metrics.dataArriving, { name, period, statistic: Stats.MAXIMUM }),
        ...belowOne,
        ...twoOfThree,
      }),
      new Alarm(this, 'PrimaryReachable', {
        alarmName: names.primaryReachableAlarm(name),
        alarmDescription: `The published primary of ${name} takes no write from here. ${whatToDo(runbook, 'primary-reachable')}`,
        metric: metricOf(metrics.primaryReachable, { name, period, statistic: Stats.MAXIMUM }),
        ...belowOne,
        ...twoOfThree,
      }),
    ];
    // Three minutes in every profile: one minute without data can lie between two invocations of Probe.
    const ran = new Alarm(this, 'ProbeRan', {
      alarmName: names.probeRanAlarm(name),
      alarmDescription: `Nobody looked at ${name} for 3 minutes: an outage would go unnoticed. In the first 10 minutes after it was deployed, or after this Region came back from an outage, this ends by itself. ${whatToDo(runbook, 'probe-ran')}`,
      metric: metricOf(metrics.probeRan, { name, ...perMinute }),
      ...belowOne,
      evaluationPeriods: 3,
      datapointsToAlarm: 3,
      treatMissingData: TreatMissingData.BREACHING,
    });
    ran.addAlarmAction(page);

    for (const composite of compositeAlarms(this, props)) composite.node.addDependency(...evidence);
  }
}

const belowOne = { threshold: 1, comparisonOperator: ComparisonOperator.LESS_THAN_THRESHOLD };

const compositeAlarms = (
  scope: Construct,
  { name, datastore, runbook, page, receive }: DatastoreAlarmsProps,
): readonly CompositeAlarm[] => {
  const noData = `ALARM("${names.dataArrivingAlarm(name)}")`;
  const reachable = `OK("${names.primaryReachableAlarm(name)}")`;

  // NOT OK instead of ALARM: if this network cannot tell whether the primary is reachable, the workflow must still
  // start and assess the outage.
  const primaryDown = new CompositeAlarm(scope, 'PrimaryDown', {
    compositeAlarmName: names.primaryDownAlarm(name),
    alarmDescription: `No data arrives in ${name} and its primary is not known to be reachable. ${whatToDo(runbook, 'primary-down')}`,
    alarmRule: AlarmRule.fromString(`${noData} AND NOT ${reachable}`),
  });
  primaryDown.addAlarmAction(receive);
  // For a pager that reads only CloudWatch's messages, this is the one page of a lost primary. A game day forces this
  // alarm while nothing is wrong, and must wake nobody.
  if (datastore.gameDays === undefined) primaryDown.addAlarmAction(page);

  const replicationBroken = new CompositeAlarm(scope, 'ReplicationBroken', {
    compositeAlarmName: names.replicationBrokenAlarm(name),
    alarmDescription: `No data arrives in ${name}. When this network last reached the primary, that took writes. ${whatToDo(runbook, 'replication-broken')}`,
    alarmRule: AlarmRule.fromString(`${noData} AND ${reachable}`),
  });
  replicationBroken.addAlarmAction(page);

  return [primaryDown, replicationBroken];
};
