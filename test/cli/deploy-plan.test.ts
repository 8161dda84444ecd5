import { expect, test } from '@jest/globals';
import { getRevision, planDeployment } from '../../cli/setup/deploy/plan.ts';
import { buildImportTemplate, listNewBuckets } from '../../cli/setup/deploy/retained-buckets.ts';
import type { StackState } from '../../cli/setup/deploy/stack-state.ts';
import { listClients } from '../../cli/setup/destroy/plan-lines.ts';
import { assertDeletable } from '../../cli/setup/destroy/read-stacks.ts';
import type { DeployedStack, Template } from '../../cli/setup/stacks/read-stack.ts';
import { names } from '../../functions/contract/names.ts';
import { config, configWith, west } from '../support/sessions.ts';

const touch = (name: string) => ({
  Type: 'AWS::Lambda::Function',
  Properties: { FunctionName: names.touchCache(name) },
});
const topic = (DisplayName: string) => ({ Type: 'AWS::SNS::Topic', Properties: { DisplayName } });
const Bucket = { Type: 'AWS::S3::Bucket', Properties: { BucketName: 'backups', ReplicationConfiguration: {} } };
const templateWith = (more: Template['Resources'] = {}): Template => ({
  Resources: { Sessions: touch('sessions'), ...more },
});

const deployedAs = (template: Template, parts: Partial<DeployedStack> = {}): DeployedStack => ({
  status: 'UPDATE_COMPLETE',
  template,
  parameters: { Revision: getRevision(template) },
  hasTerminationProtection: false,
  ...parts,
});
const stateOf = (deployed: DeployedStack | undefined, template = templateWith()) => ({
  target: { region: west, account: config.account },
  name: 'demo',
  region: west,
  template,
  deployed,
  retainedBuckets: [],
});
const plan = (state: StackState, ...remove: string[]) =>
  planDeployment([state], { config, remove, droppedClusters: [] });

test.each([
  ['CREATE_COMPLETE', 'none'],
  ['UPDATE_ROLLBACK_COMPLETE', 'none'],
  ['UPDATE_IN_PROGRESS', 'update'],
  ['UPDATE_FAILED', 'update'],
  ['ROLLBACK_COMPLETE', 'create'],
  ['DELETE_FAILED', 'create'],
])('with the same template in %s, the action is %s', (status, action) =>
  expect(plan(stateOf(deployedAs(templateWith(), { status }))).stacks).toMatchObject([{ action }]),
);

test('the plan lists what is added, changed and removed', () => {
  const state = stateOf(
    deployedAs(templateWith({ A: topic('a'), B: topic('b') })),
    templateWith({ B: topic('x'), C: topic('c') }),
  );
  expect(plan(state).stacks).toMatchObject([{ action: 'update', added: ['C'], changed: ['B'], removed: ['A'] }]);
});

test.each([
  ['é', 'none'],
  ['ü', 'update'],
])('CloudFormation returns é as ?, and deploying %s is %s', (text, action) => {
  const deployed = deployedAs(templateWith({ A: topic('é') }), { template: templateWith({ A: topic('?') }) });
  expect(plan(stateOf(deployed, templateWith({ A: topic(text) }))).stacks).toMatchObject([{ action }]);
});

test.each([
  ['the CDK', { BootstrapVersion: '/cdk-bootstrap/hnb659fds/version' }],
  ['Terraform', { Revision: 'templates/demo-0a.json' }],
])('a stack that %s deployed is not updated', (tool, parameters) => {
  const state = stateOf(deployedAs(templateWith(), { parameters }));
  expect(() => plan(state)).toThrow(tool);
});

test('every dropped cache needs --remove, and the same command can be repeated', () => {
  const state = stateOf(deployedAs(templateWith({ A: touch('carts'), B: touch('jobs') })));
  expect(() => plan(state, 'carts')).toThrow('--remove carts jobs');
  expect(() => plan(state, 'sessions')).toThrow('still in the configuration');
  expect(plan(state, 'carts', 'jobs').warnings).toEqual([expect.stringContaining('no longer be protected')]);
  expect(plan(stateOf(deployedAs(templateWith())), 'carts', 'jobs').warnings).toEqual([]);
});

test('an import adds only the bucket, and leaves its replication to the next update', () => {
  const state = stateOf(deployedAs(templateWith()), templateWith({ Bucket, New: topic('a') }));
  const imported = buildImportTemplate({ ...state, retainedBuckets: listNewBuckets(state) });
  expect(imported).toEqual(
    templateWith({
      Bucket: {
        Type: Bucket.Type,
        Properties: { BucketName: 'backups' },
        DeletionPolicy: 'Retain',
        UpdateReplacePolicy: 'Retain',
      },
    }),
  );
  expect(plan({ ...state, deployed: deployedAs(imported) }).stacks).toMatchObject([{ changed: ['Bucket'] }]);
});

test.each([
  ['would delete the data in Bucket', deployedAs(templateWith({ Bucket }))],
  ['protects carts', deployedAs(templateWith({ A: touch('carts') }))],
  ['has termination protection', deployedAs(templateWith(), { hasTerminationProtection: true })],
])('gdf destroy rejects a stack that %s', (words, deployed) =>
  expect(() => assertDeletable(stateOf(deployed), config)).toThrow(words),
);

test('gdf destroy names the clients that must move, whichever stack lists them', () =>
  expect(
    listClients(
      [configWith({}), configWith({ ecsServices: { [west]: [{ cluster: 'production', service: 'web' }] } })],
      config.regions,
    ),
  ).toEqual({
    sessions: [
      'readers of /failover/sessions/*',
      'users of sessions.example.internal',
      'proxies and other readers of the key',
      'the ECS service production/web',
    ],
  }));
