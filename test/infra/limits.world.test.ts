import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { guaranteedCapacity } from '../../functions/contract/capacity.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { cheapCaches } from '../support/cheap-caches.ts';
import { holdersIn } from './holder.ts';
import { longestConfig, longRegions } from './longest-config.ts';
import { memberStack } from './synthesised.ts';
import { policiesIn, type SynthesisedStack } from './templates.ts';
import { usualConfig } from './usual-config.ts';

/** Only datastores, only caches, half of each, and one of either kind, which brings in all of that kind's functions. */
const mixesOf = (total: number) =>
  [total, total - 1, Math.ceil(total / 2), 1, 0].flatMap((datastores) =>
    (['iam', 'secret'] as const).map((auth) => [datastores, total - datastores, auth] as const),
  );

/**
 * Synthesis itself rejects a stack that exceeds a limit. This keeps room for two more resources per datastore, and for
 * one more function per cache, whose ARNs take up to one more managed policy.
 */
const expectRoom = (stack: SynthesisedStack, { datastores, caches }: { datastores: number; caches: number }): void => {
  const [count, added] = [Object.keys(stack.resources).length, 2 * datastores + caches];
  expect(count + added).toBeLessThanOrEqual(500);
  expect((stack.text.length * (count + added)) / count).toBeLessThanOrEqual(1_000_000);
  const managed = policiesIn(stack).filter(({ id, inlineName }) => !inlineName && id.includes('Backups'));
  for (const [role, { length }] of Map.groupBy(managed, ({ role }) => role))
    expect([role, length <= 9]).toEqual([role, true]);
};

test.each(mixesOf(guaranteedCapacity.usualNames))(
  'with usual names, %i datastores and %i caches with %s authentication fit, and leave room',
  (datastores, caches, auth) =>
    expectRoom(memberStack(usualConfig({ datastores, caches }, auth), 'us-west-2'), { datastores, caches }),
);

test.each(mixesOf(guaranteedCapacity.longestNames))(
  'with the longest names, %i datastores and %i caches with %s authentication fit, and leave room',
  (datastores, caches, auth) =>
    expectRoom(memberStack(longestConfig({ datastores, caches }, auth), longRegions[1]), { datastores, caches }),
);

test('a policy that is embedded in its role is small, because it cannot be split', () => {
  const stack = memberStack({ ...usualConfig({ datastores: 20, caches: 0 }, 'iam'), compact: false }, 'us-west-2');
  const embedded = policiesIn(stack).filter(({ id, role }) => id === role);
  expect(embedded.length).toBeGreaterThan(20);
  for (const { id, document } of embedded) expect([id, JSON.stringify(document).length <= 5120]).toEqual([id, true]);
  const roles = policiesIn(stack).flatMap(({ role, inlineName }) => (inlineName ? [role] : []));
  expect(new Set(roles).size).toBe(roles.length);
  expect(stack.ofType('AWS::Lambda::Permission').length).toBeLessThanOrEqual(3);
});

/** Lists the actions of each role and of each policy for people, without the roles that belong to one cache. */
const listActions = (datastores: number, caches: number, more: object = {}): readonly string[] => {
  const config = { ...usualConfig({ datastores, caches }, 'secret'), compact: false, ...more };
  const actions = policiesIn(memberStack(config, 'us-west-2')).flatMap(({ id, role, document }) =>
    [...(JSON.stringify(document).match(/"Action":(\[.*?\]|".*?")/g) ?? []).join().matchAll(/\w+:[\w*]+/g)].map(
      ([action]) => `${role || id} ${action}`,
    ),
  );
  return [...new Set(actions)].filter((line) => !line.includes('TouchCache')).sort();
};

test('the functions and people have the same actions, whatever the number of datastores, caches and tags', () => {
  const tags = Object.fromEntries(Array.from({ length: 25 }, (_, index) => [`company:tag-${index}`, 'some-value']));
  const small = listActions(1, 1);
  expect(small).toContainEqual(expect.stringMatching(/WatchCaches.* s3:ListBucket/));
  for (const large of [listActions(1, 5), listActions(13, 1), listActions(1, 1, { tags })])
    expect(large).toEqual(small);
});

test("WatchCaches and MeasureBackups may ask the other Region's Reconcile whether an old cluster is in use", () => {
  const holderOf = holdersIn(memberStack(defineConfig(cheapCaches(1)), 'us-east-1'), 'us-east-1');
  const resources = [`arn:aws:lambda:us-west-2:${demo.account}:function:failover-Reconcile`];
  for (const role of ['WatchCachesRole', 'MeasureBackupsRole'])
    expect([role, holderOf(role).may({ action: 'lambda:InvokeFunction', resources })]).toEqual([role, true]);
});

test('MeasureBackups may test the password of a cache that is restored with a user group', () => {
  const config = usualConfig({ datastores: 0, caches: 1 }, 'secret');
  const [[name, cache] = ['']] = Object.entries({ ...config.backups });
  const restore = Object.entries({ ...cache?.restore }).map(([region, it]) => [region, { ...it, userGroups: ['app'] }]);
  const backups = { [name]: { ...cache, restore: Object.fromEntries(restore) } };
  const stack = memberStack(defineConfig({ ...config, backups } as never), 'us-west-2');
  const resources = [`arn:aws:lambda:us-east-1:${demo.account}:function:failover-TouchCache-${name}`];
  expect(holdersIn(stack, 'us-west-2')('MeasureBackupsRole').may({ action: 'lambda:InvokeFunction', resources })).toBe(
    true,
  );
});

test('with five caches, Restart may list their runs, and readers may read their DNS records', () => {
  const config = cheapCaches(5);
  const ecsServices = { 'us-east-1': [{ cluster: 'production', service: 'web' }] };
  const caches = Object.entries({ ...config.backups }).map(([name, cache]) => [
    name,
    { ...cache, ecsServices, dns: { zone: 'Z0CACHES', record: `${name}.example.internal` } },
  ]);
  const stack = memberStack(defineConfig({ ...config, backups: Object.fromEntries(caches) }), 'us-east-1');
  const holderOf = holdersIn(stack, 'us-east-1');
  const stateMachineArn = `arn:aws:states:us-east-1:${demo.account}:stateMachine:restore`;
  const calls = [
    holderOf('RestartRole').call('states:ListExecutions', { stateMachineArn }),
    holderOf('PeopleReader').call('route53:ListResourceRecordSets', { HostedZoneId: 'Z0CACHES' }),
  ];
  expect(calls.map(({ verdict }) => verdict.allowed)).toEqual([true, true]);
});

test("with five caches, the policies allow what the console calls, for the deployment's own resources", () => {
  const holderOf = holdersIn(memberStack(defineConfig(cheapCaches(5)), 'us-east-1'), 'us-east-1');
  const arn = (service: string, resource: string) => `arn:aws:${service}:us-east-1:${demo.account}:${resource}`;
  const listAllowed = (machine: string, parameter: string) =>
    [
      ['PeopleReader', 'states:DescribeStateMachine', arn('states', `stateMachine:${machine}`)],
      ['PeopleReader', 'states:DescribeStateMachineForExecution', arn('states', `execution:${machine}:a-run`)],
      ['PeopleOperator', 'ssm:DeleteParameters', arn('ssm', `parameter/failover/sessions/${parameter}`)],
    ].map(([holder = '', action = '', resource = '']) => holderOf(holder).may({ action, resources: [resource] }));
  expect(listAllowed('restore', 'switch')).toEqual([true, true, true]);
  expect(listAllowed('payroll', 'endpoint')).toEqual([false, false, false]);
  const mayList = (region: string) =>
    holderOf('PeopleReader').call('ssm:DescribeParameters', {}, region).verdict.allowed;
  expect([mayList('us-east-1'), mayList('eu-west-1')]).toEqual([true, false]);
});
