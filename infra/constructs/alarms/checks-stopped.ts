import { Duration } from 'aws-cdk-lib';
import { AlarmRule, CompositeAlarm, type IAlarm, type IAlarmRule } from 'aws-cdk-lib/aws-cloudwatch';
import { SnsAction } from 'aws-cdk-lib/aws-cloudwatch-actions';
import type { ITopic } from 'aws-cdk-lib/aws-sns';
import type { Construct } from 'constructs';
import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { buildAlarmDescription, type DelayPaging } from './common.ts';
import { operationalAlarmAdvice } from './descriptions.ts';

/**
 * A recovering Region's first checks take two minutes to reach CloudWatch. A dead `Probe` must open an incident within
 * 12 minutes.
 */
const suppressorWaitPeriod = Duration.seconds(270);

interface ChecksStoppedAlarm {
  readonly delay: DelayPaging;
  /** Call this after every dead man's switch has been passed to `delay`. */
  readonly addAlarm: (dependencies: AlarmDependencies) => void;
}

interface AlarmDependencies {
  /** An alarm that almost never fires. While it does, no incident is opened. */
  readonly suppressor: IAlarm;
  /**
   * `caches-unwatched` and `services-unwatched` have no data until these schedules exist, so the wait must not start
   * earlier.
   */
  readonly schedules: readonly Construct[];
}

/**
 * A Region's dead man's switches fire when the Region recovers from an outage. The `checks-stopped` alarm opens the
 * incident in their place. A longer evaluation would not help, because all of its periods could fall within the outage.
 * functions/paging/stopped-checks.ts forwards it to pagers that drop composite alarms.
 *
 * CloudWatch can delay actions only for a composite alarm that waits for a suppressor. Such an alarm does not depend on
 * a function, so it works even when no function is running. There is only one per Region, because each costs US$ 0.50
 * per month and adds a resource.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/Create_Composite_Alarm_Suppression.html
 */
export const createChecksStoppedAlarm = (
  scope: Construct,
  { config, pager }: { readonly config: Config; readonly pager: ITopic },
): ChecksStoppedAlarm => {
  const rules: IAlarmRule[] = [];
  return {
    delay: (alarm, state) => rules.push(AlarmRule.fromAlarm(alarm, state)),
    addAlarm: ({ suppressor, schedules }) => {
      if (rules.length === 0) return;
      const alarm = new CompositeAlarm(scope, 'ChecksStopped', {
        compositeAlarmName: deploymentNames(config).operationAlarm('checks-stopped'),
        alarmDescription: buildAlarmDescription(config, {
          section: 'checks-stopped',
          advice: operationalAlarmAdvice['checks-stopped'],
        }),
        alarmRule: AlarmRule.anyOf(...rules),
        actionsSuppressor: suppressor,
        actionsSuppressorWaitPeriod: suppressorWaitPeriod,
        actionsSuppressorExtensionPeriod: Duration.minutes(1),
      });
      alarm.addAlarmAction(new SnsAction(pager));
      alarm.addOkAction(new SnsAction(pager));
      alarm.node.addDependency(...schedules);
    },
  };
};
