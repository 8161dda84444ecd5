import { Duration } from 'aws-cdk-lib';
import type { IRole } from 'aws-cdk-lib/aws-iam';
import { ContextAttribute, Schedule, ScheduleExpression, ScheduleTargetInput } from 'aws-cdk-lib/aws-scheduler';
import { StepFunctionsStartExecution } from 'aws-cdk-lib/aws-scheduler-targets';
import type { IStateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { type BackedUpCache, parseIntervalMs } from '../../functions/contract/backups.ts';

interface BackupScheduleProps {
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly backup: IStateMachine;
  readonly role: IRole;
}

/**
 * Creates a cache's backup schedules, which exist in both Regions. The active Region creates the backup, and each
 * Region deletes its own old backups.
 *
 * A new rate schedule fires immediately, but a cron schedule does not. A rate schedule cannot be tied to a time of day,
 * because its start date would have to be renewed on every deployment.
 * https://docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html
 */
export const scheduleBackups = (
  scope: Construct,
  { name, cache, backup, role }: BackupScheduleProps,
): readonly Schedule[] => {
  const addSchedule = (id: string, schedule: ScheduleExpression, description = `Backs ${name} up.`) =>
    new Schedule(scope, id, {
      schedule,
      description,
      target: new StepFunctionsStartExecution(backup, {
        role,
        input: ScheduleTargetInput.fromObject({ cache: name, scheduledAt: ContextAttribute.scheduledTime }),
        maxEventAge: Duration.hours(1),
        retryAttempts: 10,
      }),
    });
  const everyHours = Duration.millis(parseIntervalMs(cache.every)).toHours();
  if (cache.at === undefined)
    return [addSchedule(`Schedule-${name}`, ScheduleExpression.rate(Duration.hours(everyHours)))];

  const [hour = 0, minute = 0] = cache.at.split(':').map(Number);
  const hours = Array.from({ length: 24 / everyHours }, (_, index) => (hour % everyHours) + index * everyHours);
  // The ID differs from the rate schedule's, so that removing `at` creates a new rate schedule.
  const cronSchedule = addSchedule(
    `Daily-${name}`,
    ScheduleExpression.cron({ minute: String(minute), hour: hours.join(',') }),
  );
  // The ID includes the times, so changing them starts a backup. Otherwise, the gap could be almost twice `every`. A
  // one-time schedule requires a date, so this one repeats rarely instead.
  const initialSchedule = addSchedule(
    `First-${name}-${everyHours}h-${hours[0]}h${minute}`,
    ScheduleExpression.rate(Duration.days(365)),
    `Backs ${name} up when its times are deployed.`,
  );
  return [cronSchedule, initialSchedule];
};
