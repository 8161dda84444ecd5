import { AlarmRule, CompositeAlarm, type IAlarmAction } from 'aws-cdk-lib/aws-cloudwatch';
import type { Construct } from 'constructs';
import type { Datastore } from '../../../functions/contract/config.ts';
import { names } from '../../../functions/contract/names.ts';
import { whatToDo } from '../runbook.ts';

export interface CompositeAlarmsProps {
  readonly name: string;
  readonly datastore: Datastore;
  /** The URL or path of the runbook. */
  readonly runbook: string;
  readonly page: IAlarmAction;
  readonly receive: IAlarmAction;
}

/**
 * The alarms that combine a datastore's metric alarms: `PrimaryDown` starts the workflow, and both page people.
 */
export const compositeAlarms = (
  scope: Construct,
  { name, datastore, runbook, page, receive }: CompositeAlarmsProps,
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
