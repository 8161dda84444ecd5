import { Duration } from 'aws-cdk-lib';
import type { IAlarmAction } from 'aws-cdk-lib/aws-cloudwatch';
import { ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { names } from '../../functions/contract/names.ts';
import type { Paging } from './alarms/common.ts';
import { DatastoreAlarms } from './alarms/datastore.ts';
import type { GrantProps } from './grants/all-grants.ts';
import { createArnBuilder, listLocalDatastores } from './region-context.ts';
import { TaskFunction } from './task-function.ts';

/** Each datastore's alarms, and the `ReceiveAlarm` function that they invoke to start the workflow. */
export class Triggers extends Construct {
  readonly receiveAlarm: TaskFunction;

  constructor(scope: Construct, id: string, { context, allow, page }: GrantProps & Pick<Paging, 'page'>) {
    super(scope, id);
    this.receiveAlarm = new TaskFunction(this, 'ReceiveAlarm', {
      config: context.config,
      description: 'Verifies an alarm and starts the workflow if the alarm is known and still active.',
      // An event is stale after an hour, because `Reconcile` checks every minute. A dropped event triggers
      // `alarms-dropped`.
      maxEventAge: Duration.hours(1),
      retryAttempts: 2,
      grants: [allow.readLocalAlarms, allow.readSwitch, allow.readLocalEndpoint, allow.startRuns],
    });
    const startWorkflowAction: IAlarmAction = { bind: () => ({ alarmActionArn: this.receiveAlarm.functionArn }) };

    // One permission covers all datastores, because a function's resource policy is limited to 20 KB.
    // https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
    this.receiveAlarm.addPermission('PrimaryDown', {
      // CloudWatch alarms invoke functions as this principal.
      // https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/alarms-and-actions-Lambda.html
      principal: new ServicePrincipal('lambda.alarms.cloudwatch.amazonaws.com'),
      sourceAccount: context.config.account,
      sourceArn: createArnBuilder(context).alarm(names.primaryDownAlarm('*')),
    });
    for (const [name, datastore] of listLocalDatastores(context))
      new DatastoreAlarms(this, `Alarms-${name}`, {
        name,
        datastore,
        config: context.config,
        page,
        receive: startWorkflowAction,
      });
  }
}
