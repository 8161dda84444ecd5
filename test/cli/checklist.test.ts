import { expect, test } from '@jest/globals';
import { listSteps } from '../../cli/setup/checklist/steps.ts';
import type { Config } from '../../functions/contract/config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { createIam } from '../../sandbox/iam.ts';
import { codeUnder, pageOf } from '../docs/markdown.ts';
import { iamFaultsIn } from '../infra/iam-reference.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { manyDatastores } from '../support/many-datastores.ts';
import { parseOnly } from './parse-only.ts';
import { runGdf } from './run-gdf.ts';

const seven = configOf('seven', { ecsServices: true });
const access = { tls: true, auth: { iam: { user: 'shop' } } };
const withIam: Config = Object({ ...seven, backups: { carts: { ...seven.backups?.carts, access } } });

const stepsOf = (config: Config) => listSteps({ config, flags: ' --profile prod', awsFlags: ' --profile prod' });
const actionsOf = (config: Config) => stepsOf(config).flatMap(({ actions }) => actions);
const textsOf = (config: Config) => actionsOf(config).flatMap(({ text }) => text ?? []);
const policiesOf = (config: Config) =>
  textsOf(config).flatMap((text) => (text.startsWith('{') ? JSON.parse(text) : []));
const statementsOf = (config: Config, sid: RegExp) =>
  policiesOf(config)
    .flatMap(({ Statement }) => Statement)
    .filter(({ Sid }) => sid.test(Sid));

const allowAll = { Effect: 'Allow', Action: '*', Resource: '*' };
const isAllowed = (Statement: readonly object[], action: string, resource: string) => {
  const [iam, roleArn] = [createIam(), 'arn:aws:iam::111122223333:role/any'];
  iam.allow(roleArn, { Version: '2012-10-17', Statement });
  return iam.authorize({ kind: 'role', roleArn, session: 'any' }, { action, resources: [resource] }).allowed;
};
const cacheArn = (region: string, resource: string) => `arn:aws:elasticache:${region}:111122223333:${resource}`;

test('the steps are sections of docs/deploy.md, in the same order', () => {
  const titles = stepsOf(seven).map(({ title }) => title);
  const headings = pageOf('docs/deploy.md').prose.match(/(?<=^#+ ).+/gm) ?? [];
  expect(headings.filter((heading) => titles.includes(heading))).toEqual(titles);
});

test.each([
  ['seven caches', seven],
  ['IAM authentication', withIam],
  ['one datastore', { ...configOf('default'), approveInConsole: true }],
  ['one serverless cache', configOf('serverless')],
])("the policies for %s agree with AWS's reference, and have no empty statement", async (_, config) => {
  const policies = policiesOf(config).map((PolicyDocument, index) => [
    `Policy${index}`,
    { Type: 'AWS::IAM::ManagedPolicy', Properties: { PolicyDocument } },
  ]);
  expect(await iamFaultsIn({ resources: Object.fromEntries(policies) })).toEqual([]);
  expect(statementsOf(config, /./).filter(({ Resource }) => Resource.length === 0)).toEqual([]);
});

test.each([
  ['FailoverGlobalReplicationGroup', '', 'globalreplicationgroup:ldgnf-accounts'],
  ['DeleteReplicationGroup', 'us-west-2', 'replicationgroup:sessions-usw2'],
  ['CreateReplicationGroup', 'us-west-2', 'replicationgroup:catalog-usw2-b'],
  ['DeleteCacheCluster', 'us-east-1', 'cluster:legacy-use1'],
  ['DeleteReplicationGroup', 'us-east-1', 'replicationgroup:legacy-use1'],
  ['DeleteServerlessCache', 'us-east-1', 'serverlesscache:carts-use1-b'],
])('the pipeline is denied %s in %j on %s, but not on a cache with a similar name', (action, region, resource) => {
  const statements = [allowAll, ...statementsOf(seven, /^Keep/)];
  const arns = [resource, `${resource}-staging`].map((each) => cacheArn(region, each));
  expect(arns.map((arn) => isAllowed(statements, `elasticache:${action}`, arn))).toEqual([false, true]);
});

test('with 39 datastores, each policy fits in a managed policy, and together they protect every cluster', () => {
  const config = manyDatastores(39, { nameLength: 24 });
  expect(Math.max(...policiesOf(config).map((policy) => JSON.stringify(policy).length))).toBeLessThanOrEqual(6144);
  const statements = [allowAll, ...statementsOf(config, /^Keep/)];
  const clusters = Object.values(config.datastores)
    .flatMap(({ replicationGroups }) => Object.entries(replicationGroups))
    .map(([region, id]) => cacheArn(region, `replicationgroup:${id}`));
  expect(clusters.filter((arn) => isAllowed(statements, 'elasticache:DeleteReplicationGroup', arn))).toEqual([]);
});

test('the access string, the lifecycle blocks and the denied actions are those of the manual', () => {
  const terraform = pageOf('docs/terraform.md');
  const blocks = actionsOf(seven).filter(({ text }) => text?.startsWith('lifecycle'));
  const documented = [...terraform.text.matchAll(/^resource "(\w+)".*\n {2}# …\n( {2}lifecycle \{[^}]+\})/gm)];
  expect(blocks.map(({ instruction, text }) => [/aws_\w+/.exec(instruction)?.[0], text])).toEqual(
    documented.map(([, type, block = '']) => [type, block.replace(/^ {2}/gm, '')]),
  );
  const listActions = (statements: { Action: string[] }[]) => statements.flatMap(({ Action }) => Action);
  const deny = JSON.parse(codeUnder(terraform, 'A Deny for every tool')[0]);
  expect(listActions(statementsOf(seven, /^Keep/))).toEqual(listActions(deny.Statement));
  expect(textsOf(seven)).toContain(/on ~failover.*/.exec(pageOf('docs/deploy.md').text)?.[0]);
});

test('a member whose backups are configured gets only the lifecycle block of a member', () => {
  const blocks = actionsOf(configOf('sharded-backups')).filter(({ instruction }) => /sessions-use1/.test(instruction));
  expect(blocks.map(({ text }) => text)).toEqual([expect.stringContaining('[global_replication_group_id]')]);
});

test.each([undefined, 'staging'])('in the deployment %s, engineers keep only the access that gdf needs', (name) => {
  const config = { ...seven, name };
  const { stem, reconcile, copyBucket, backupReaderRole } = deploymentNames(config);
  const statements = [allowAll, ...statementsOf(config, /^No/)];
  const functions = [reconcile, `${stem}-us-west-2-PromoteRegion1`, 'failover-sessions-FenceCache'];
  const mayInvoke = (each: string) =>
    ['lambda:InvokeFunction', 'lambda:InvokeAsync'].some((action) =>
      isAllowed(statements, action, `arn:aws:lambda:us-west-2:111122223333:function:${each}`),
    );
  const mayRead = (key: string) =>
    isAllowed(statements, 's3:GetObject', `arn:aws:s3:::${copyBucket('us-west-2')}/${key}`);
  expect(functions.filter(mayInvoke)).toEqual([reconcile]);
  expect(['catalog-1.json', 'catalog-1-0001.rdb'].filter(mayRead)).toEqual(['catalog-1.json']);
  const mayAssume = (role: string) => isAllowed(statements, 'sts:AssumeRole', `arn:aws:iam::111122223333:role/${role}`);
  expect([backupReaderRole('us-west-2'), 'other'].filter(mayAssume)).toEqual(['other']);
});

test.each([undefined, 'staging'])('in the deployment %s, only approvers may start an approval', (name) => {
  const config = { ...seven, name, approveInConsole: true };
  const Statement = [allowAll, ...statementsOf(config, /^OnlyApprovers/)];
  const mayStart = (role: string, machine: string) => {
    const [iam, roleArn] = [createIam(), `arn:aws:iam::111122223333:role/${role}`];
    iam.allow(roleArn, { Version: '2012-10-17', Statement });
    const resources = [
      `arn:aws:states:us-west-2:111122223333:stateMachine:${deploymentNames(config).machine(machine)}`,
    ];
    const access = { action: 'states:StartExecution', resources, conditions: { 'aws:PrincipalArn': roleArn } };
    return iam.authorize({ kind: 'role', roleArn, session: 'any' }, access).allowed;
  };
  expect(['pipeline', 'APPROVER_ROLE'].filter((role) => mayStart(role, names.approval))).toEqual(['APPROVER_ROLE']);
  expect(mayStart('pipeline', names.stateMachine)).toBe(true);
  expect(statementsOf({ ...config, approveInConsole: false }, /^OnlyApprovers/)).toEqual([]);
});

test('an application can read its endpoint, and authenticate to a restored cluster in the other Region', () => {
  const statements = statementsOf(withIam, /^(Read|Connect)/);
  const parameter = 'arn:aws:ssm:us-west-2:111122223333:parameter/failover/carts/url';
  expect(isAllowed(statements, 'ssm:GetParameters', parameter)).toBe(true);
  for (const resource of ['serverlesscache:carts-usw2-b', 'user:shop'])
    expect(isAllowed(statements, 'elasticache:Connect', cacheArn('us-west-2', resource))).toBe(true);
});

test('security groups that several caches share get each rule once, only in the recovery Region', () => {
  const rules = textsOf(seven).flatMap((text) => [...text.matchAll(/group-(\w+) --region (\S+) .* --port (\d+)/g)]);
  expect(rules.map((rule) => rule.slice(1).join(' '))).toEqual([
    'ingress us-west-2 6379',
    'egress us-west-2 6379',
    'ingress us-west-2 6380',
    'egress us-west-2 6380',
  ]);
});

test('an isolated network needs no rules, but applications cannot reach it yet', () => {
  const config = configOf('spares');
  const mentions = () =>
    ['authorize-security-group', 'cannot reach the isolated network in us-west-2'].map((text) =>
      JSON.stringify(stepsOf(config)).includes(text),
    );
  expect(mentions()).toEqual([true, false]);
  Object(config.backups?.catalog?.network['us-west-2']).isolated = true;
  expect(mentions()).toEqual([false, true]);
});

test('a service gets the policy for the parameters before it is listed', () => {
  const parameter = 'arn:aws:ssm:us-west-2:111122223333:parameter/failover/sessions/url';
  expect(isAllowed(statementsOf(configOf('plain'), /^Read/), 'ssm:GetParameters', parameter)).toBe(true);
});

test("every command has the user's profile, and gdf accepts its own", async () => {
  const commands = textsOf(seven).flatMap((text) => text.match(/^(aws|npx|script\/gdf) .*/gm) ?? []);
  expect(commands.filter((line) => !line.includes(' --profile prod'))).toEqual([]);
  for (const line of commands.filter((each) => each.startsWith('script/')))
    await parseOnly(line.replace('script/', ''));
});

test('a load is rehearsed for each cache and datastore that has backups, and for no other', () => {
  const listLoads = (config: Config) =>
    textsOf(config)
      .join('\n')
      .match(/(?<=gdf load )\S+(?= --dry-run --profile prod)/g);
  expect(listLoads(seven)).toEqual(Object.keys({ ...seven.backups, ...seven.datastores }));
  const config = configOf('default');
  const datastores = { sessions: { ...Object(config.datastores.sessions), backup: false } };
  expect(listLoads({ ...config, datastores })).toBeNull();
});

test('gdf checklist needs no credentials, and prints no commands for a real account with --sandbox', async () => {
  const offline = { AWS_ENDPOINT_URL: 'http://127.0.0.1:1' };
  const [real, sandbox] = await Promise.all([
    runGdf(['checklist'], offline),
    runGdf(['checklist', '--sandbox'], offline),
  ]);
  expect(real).toMatchObject({
    status: 0,
    err: '',
    out: expect.stringContaining('globalreplicationgroup:ldgnf-sessions'),
  });
  expect(sandbox).toMatchObject({ status: 2, out: '', err: expect.stringContaining('omit --sandbox') });
});

const printed = (config: Config) => JSON.stringify(stepsOf(config));

test('a team that lists ECS services is not sent to the page on Kubernetes', () => {
  const carts = { ...seven.backups?.carts, ecsServices: undefined };
  expect(printed(Object({ ...seven, backups: { carts } }))).not.toContain('kubernetes.md');
});

test('a network without IDs is deployed only with the construct', () => {
  const carts = { ...seven.backups?.carts, network: { 'us-east-1': {}, 'us-west-2': {} } };
  const text = printed(Object({ ...seven, backups: { carts } }));
  expect(text).not.toMatch(/gdf (export|deploy)|addFailoverStacks|Terraform module/);
  expect(text).toContain('docs/stacks.md');
  expect(text).toContain('In the CDK, set roles.pipelines');
});

test('each policy and AWS CLI command has an alternative in the Terraform module', () => {
  const pasted = actionsOf({ ...withIam, pager: true, approveInConsole: false }).filter(({ text = '' }) =>
    /^(aws|\{)/.test(text),
  );
  expect(pasted.filter(({ instruction }) => !instruction.includes('Terraform module'))).toEqual([]);
});

test('tasks get a path to Parameter Store, and one is started in each standby Region', () => {
  expect(printed(seven)).toMatch(/com\.amazonaws\.<region>\.ssm.*Start one task/);
});
