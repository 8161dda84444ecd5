import { expect, test } from '@jest/globals';
import { Stack } from 'aws-cdk-lib';
import { Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import demo from '../../failover.config.ts';
import { BackedUpCache } from '../../functions/contract/backups.ts';
import { scheduleBackups } from '../../infra/constructs/backup-schedules.ts';
import { templatesOf } from './synthesised.ts';
import { stackOf } from './templates.ts';

interface Times {
  readonly every?: string;
  readonly at?: string;
}

/** The expression of each schedule, by logical id. */
const expressionsOf = (times: Times) => {
  const cache = BackedUpCache.parse({ ...demo.backups?.catalog, every: '1d', ...times });
  const stacks = templatesOf((app) => {
    const stack = new Stack(app, 'Member');
    const role = new Role(stack, 'Role', { assumedBy: new ServicePrincipal('scheduler.amazonaws.com') });
    const backup = StateMachine.fromStateMachineName(stack, 'Backup', 'backup');
    scheduleBackups(stack, { name: 'catalog', cache, backup, role });
  });
  const { resources } = stackOf(stacks, 'Member');
  const schedules = Object.entries(resources).filter(([, { Type }]) => Type === 'AWS::Scheduler::Schedule');
  return new Map(schedules.map(([id, { Properties }]) => [id, String(Properties.ScheduleExpression)]));
};

test.each<[Times, string[]]>([
  [{}, ['rate(1 day)']],
  [{ at: '03:00' }, ['cron(0 3 * * ? *)', 'rate(365 days)']],
  [{ at: '3:05', every: '24h' }, ['cron(5 3 * * ? *)', 'rate(365 days)']],
  [{ at: '23:30', every: '8h' }, ['cron(30 7,15,23 * * ? *)', 'rate(365 days)']],
])('backups with %j have the schedules %j', (times, expressions) => {
  expect([...expressionsOf(times).values()]).toEqual(expressions);
});

test.each<[Times, Times, number]>([
  [{}, { at: '03:00' }, 1],
  [{ at: '03:00' }, {}, 1],
  [{ at: '03:00' }, { at: '02:00' }, 1],
  [{ at: '03:00' }, { at: '03:00', every: '6h' }, 1],
  [{ at: '03:00' }, { at: '3:00', every: '24h' }, 0],
])('a deployment from %j to %j creates %d rate schedules, and so starts that many backups', (before, after, count) => {
  const old = expressionsOf(before);
  const created = [...expressionsOf(after)].filter(([id]) => !old.has(id));
  expect(created.filter(([, expression]) => expression.startsWith('rate('))).toHaveLength(count);
});
