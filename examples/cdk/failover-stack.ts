import { Stack, type StackProps } from 'aws-cdk-lib';
import { ComparisonOperator, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import { SnsAction } from 'aws-cdk-lib/aws-cloudwatch-actions';
import { type ISecurityGroup, type IVpc, Port } from 'aws-cdk-lib/aws-ec2';
import { Role } from 'aws-cdk-lib/aws-iam';
import { UrlSubscription } from 'aws-cdk-lib/aws-sns-subscriptions';
import type { Construct } from 'constructs';
import { FailoverCache, GlobalDatastoreFailover } from 'global-datastore-failover';
import config from './failover.config';

interface FailoverStackProps extends StackProps {
  readonly vpc: IVpc;
  readonly cacheSecurityGroup: ISecurityGroup;
  readonly pagerUrl: string;
}

/** One member Region's failover resources, with the pager and the team's access. */
export class FailoverStack extends Stack {
  constructor(scope: Construct, id: string, { vpc, cacheSecurityGroup, pagerUrl, ...props }: FailoverStackProps) {
    super(scope, id, props);
    const failover = new GlobalDatastoreFailover(this, 'Failover', {
      config,
      vpc,
      roles: {
        operators: [Role.fromRoleName(this, 'Operator', 'OnCall')],
        approvers: [Role.fromRoleName(this, 'Approver', 'IncidentCommander')],
        pipelines: [Role.fromRoleName(this, 'Pipeline', `cdk-hnb659fds-cfn-exec-role-${this.account}-${this.region}`)],
      },
    });
    failover.connections.allowTo(cacheSecurityGroup, Port.tcp(6379));
    failover.pagerTopic?.addSubscription(new UrlSubscription(pagerUrl)); // needs pager: true

    // Optional: send an email if replication keeps stalling.
    const sessions = new FailoverCache(this, 'Sessions', { config, name: 'sessions' });
    const alarm = sessions.metric('DataArriving').createAlarm(this, 'ReplicationUnstable', {
      alarmName: 'failover-sessions-replication-unstable',
      comparisonOperator: ComparisonOperator.LESS_THAN_THRESHOLD,
      threshold: 1,
      datapointsToAlarm: 3,
      evaluationPeriods: 12,
      treatMissingData: TreatMissingData.NOT_BREACHING, // The primary Region has no data.
    });
    alarm.addAlarmAction(new SnsAction(failover.topic));
  }
}
