import { Duration } from 'aws-cdk-lib';
import {
  Alarm,
  AlarmRule,
  AlarmState,
  type CfnAlarm,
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
import { buildAlarmDescription, createCacheMetric, type Paging, perMinute } from './common.ts';
import { getDatastoreAlarmAdvice } from './descriptions.ts';

export interface DatastoreAlarmsProps extends Paging {
  readonly name: string;
  readonly datastore: Datastore;
  /** Starts the workflow. */
  readonly receive: IAlarmAction;
}

/**
 * The alarms for one datastore. Missing data is not treated as a primary failure.
 *
 * | alarm                                | action                                                  |
 * |--------------------------------------|---------------------------------------------------------|
 * | `data-arriving`, `primary-reachable` | none: they are the inputs of the two composite alarms   |
 * | `primary-down` (composite)           | starts the workflow; pages unless game days are enabled |
 * | `replication-broken` (composite)     | pages                                                   |
 * | `probe-ran`                          | pages, including when data is missing                   |
 *
 * These go to email and chat. The pager receives only `checks-stopped`, once `probe-ran` has persisted.
 */
export class DatastoreAlarms extends Construct {
  constructor(scope: Construct, id: string, props: DatastoreAlarmsProps) {
    super(scope, id);
    const { name, datastore, config, page } = props;
    const period = Duration.seconds(probeIntervalSeconds[datastore.profile]);
    /**
     * Fires when two out of three periods are bad. Uses `MAXIMUM`, because one good check makes the whole period good.
     */
    const twoOfThree = { evaluationPeriods: 3, datapointsToAlarm: 2, treatMissingData: TreatMissingData.MISSING };

    const childAlarms = [
      new Alarm(this, 'DataArriving', {
        alarmName: names.dataArrivingAlarm(name),
        alarmDescription: buildAlarmDescription(config, {
          section: 'data-arriving',
          advice: getDatastoreAlarmAdvice(name)['data-arriving'],
        }),
        metric: createCacheMetric(metrics.dataArriving, { name, period, statistic: Stats.MAXIMUM }),
        ...belowOne,
        ...twoOfThree,
      }),
      new Alarm(this, 'PrimaryReachable', {
        alarmName: names.primaryReachableAlarm(name),
        alarmDescription: buildAlarmDescription(config, {
          section: 'primary-reachable',
          advice: getDatastoreAlarmAdvice(name)['primary-reachable'],
        }),
        metric: createCacheMetric(metrics.primaryReachable, { name, period, statistic: Stats.MAXIMUM }),
        ...belowOne,
        ...twoOfThree,
      }),
    ];
    // Three minutes in every profile, because there can be one minute without data between two Probe invocations.
    const probeRan = new Alarm(this, 'ProbeRan', {
      alarmName: names.probeRanAlarm(name),
      alarmDescription: buildAlarmDescription(config, {
        section: 'probe-ran',
        advice: getDatastoreAlarmAdvice(name)['probe-ran'],
      }),
      metric: createCacheMetric(metrics.probeRan, { name, ...perMinute }),
      ...belowOne,
      evaluationPeriods: 3,
      datapointsToAlarm: 3,
      treatMissingData: TreatMissingData.BREACHING,
    });
    page(probeRan, { stoppedIn: AlarmState.ALARM });
    addWarmUpPeriod(probeRan);

    for (const composite of createCompositeAlarms(this, props)) composite.node.addDependency(...childAlarms);
  }
}

/**
 * A new alarm that treats missing data as breaching would page before the first check. The warm-up ends as soon as data
 * arrives.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/alarm-warm-up.html
 */
const addWarmUpPeriod = ({ node }: Alarm): void => {
  const alarm = node.defaultChild as CfnAlarm;
  alarm.warmUpConfiguration = { warmUpPeriodDurationInMinutes: 10 };
  // cfn-lint 1.51 does not recognise the property and would fail a user's pipeline.
  alarm.addMetadata('cfn-lint', { config: { ignore_checks: ['E3002'] } });
};

const belowOne = { threshold: 1, comparisonOperator: ComparisonOperator.LESS_THAN_THRESHOLD };

const createCompositeAlarms = (
  scope: Construct,
  { name, datastore, config, page, receive: startWorkflowAction }: DatastoreAlarmsProps,
): readonly CompositeAlarm[] => {
  const noDataRule = `ALARM("${names.dataArrivingAlarm(name)}")`;
  const reachableRule = `OK("${names.primaryReachableAlarm(name)}")`;

  // Uses NOT OK instead of ALARM, because the workflow must still start and assess the outage if this network cannot
  // determine whether the primary is reachable.
  const primaryDown = new CompositeAlarm(scope, 'PrimaryDown', {
    compositeAlarmName: names.primaryDownAlarm(name),
    alarmDescription: buildAlarmDescription(config, {
      section: 'primary-down',
      advice: getDatastoreAlarmAdvice(name)['primary-down'],
    }),
    alarmRule: AlarmRule.fromString(`${noDataRule} AND NOT ${reachableRule}`),
  });
  primaryDown.addAlarmAction(startWorkflowAction);
  // A game day forces this alarm while nothing is wrong.
  if (datastore.gameDays === undefined) page(primaryDown);

  const replicationBroken = new CompositeAlarm(scope, 'ReplicationBroken', {
    compositeAlarmName: names.replicationBrokenAlarm(name),
    alarmDescription: buildAlarmDescription(config, {
      section: 'replication-broken',
      advice: getDatastoreAlarmAdvice(name)['replication-broken'],
    }),
    alarmRule: AlarmRule.fromString(`${noDataRule} AND ${reachableRule}`),
  });
  page(replicationBroken);

  return [primaryDown, replicationBroken];
};
