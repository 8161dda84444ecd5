import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { readSelectedConfig } from '../../cli/config/load-config.ts';
import demo from '../../failover.config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { home, recovery } from '../first-deployment/clients.ts';
import type { NewUser } from '../first-deployment/story.ts';
import { releasedCheckout } from '../upgrade/released.ts';
import { revokePrintedRules, runRemovalScript } from './removal-script.ts';
import type { Story } from './stories.ts';

const init = `init --bootstrap --backup-region ${recovery} --page-to sre@example.com --yes`;
const { backupBucket, copyBucket, bootstrapStack } = deploymentNames(demo);
const regions = [home, recovery];
const backupBuckets = regions.flatMap((region) => [backupBucket(region), copyBucket(region)]);

/** Every type of resource that gdf or its stacks create, and the user's caches. */
const listings = [
  'cloudformation describe-stacks --query Stacks[].StackName',
  'ec2 describe-vpcs --query Vpcs[].VpcId',
  'ec2 describe-subnets --query Subnets[].SubnetId',
  'ec2 describe-security-groups --query SecurityGroups[].GroupId',
  'elasticache describe-replication-groups --query ReplicationGroups[].ReplicationGroupId',
  'elasticache describe-cache-subnet-groups --query CacheSubnetGroups[].CacheSubnetGroupName',
  'elasticache describe-cache-parameter-groups --query CacheParameterGroups[].CacheParameterGroupName',
  'secretsmanager list-secrets --query SecretList[].Name',
  'kms list-keys --query Keys[].KeyId',
  'ssm describe-parameters --query Parameters[].Name',
  'dynamodb list-tables --query TableNames',
  's3api list-buckets --query Buckets[].Name',
  'lambda list-functions --query Functions[].FunctionName',
  'stepfunctions list-state-machines --query stateMachines[].name',
  'logs describe-log-groups --query logGroups[].logGroupName',
  'sns list-topics --query Topics[].TopicArn',
  'sqs list-queues --query QueueUrls',
  'events list-rules --query Rules[].Name',
  'scheduler list-schedules --query Schedules[].Name',
  'cloudwatch describe-alarms --query MetricAlarms[].AlarmName',
  'cloudwatch list-dashboards --query DashboardEntries[].DashboardName',
  'iam list-roles --query Roles[].RoleName',
  'iam list-policies --scope Local --query Policies[].PolicyName',
];

const listAccount = async ({ aws }: NewUser): Promise<ReadonlySet<string>> => {
  const names: string[] = [];
  for (const listing of listings)
    for (const output of await Promise.all(regions.map((region) => aws(region, listing))))
      names.push(...(JSON.parse(output) ?? []));
  return new Set(names);
};

const listBootstrapIds = ({ aws }: NewUser): Promise<readonly string[]> =>
  Promise.all(
    regions.map((region) =>
      aws(
        region,
        `cloudformation list-stack-resources --stack-name ${bootstrapStack(region)} --query sort(StackResourceSummaries[].PhysicalResourceId)`,
      ),
    ),
  );

let original: ReadonlySet<string>;

const expectOnlyAdded = async (user: NewUser, added: readonly string[]): Promise<void> =>
  assert.deepEqual(await listAccount(user), new Set([...original, ...added]));

/** The user's role, service and parameter, which the removal must not touch. */
const addOwnResources = async ({ aws }: NewUser): Promise<void> => {
  await aws(home, 'iam create-role --role-name on-call --assume-role-policy-document {}');
  await aws(home, 'ssm put-parameter --name /failover/catalog/notes --type String --value ours');
  await aws(home, 'ecs create-cluster --cluster-name production');
};

const deployService = async ({ aws }: NewUser, verb: 'create' | 'update', valueFrom: string): Promise<void> => {
  const containers = [{ name: 'web', image: 'web', memory: 512, secrets: [{ name: 'REDIS_URL', valueFrom }] }];
  await aws(home, `ecs register-task-definition --family web --container-definitions ${JSON.stringify(containers)}`);
  const service = verb === 'create' ? '--service-name web' : '--service web';
  await aws(home, `ecs ${verb}-service --cluster production ${service} --task-definition web --desired-count 0`);
};

/** No function runs in the emulator, so this writes what they would. One bucket needs several batches. */
const imitateFunctions = async ({ aws, shell }: NewUser): Promise<void> => {
  for (const region of regions)
    for (const member of ['endpoint', 'url'])
      await aws(region, `ssm put-parameter --name /failover/catalog/${member} --type String --value {}`);
  await shell('mkdir backups && cd backups && touch $(seq -f catalog-%g.rdb 120)');
  await aws(home, `s3 cp backups s3://${backupBucket(home)} --recursive`);
  await aws(home, `s3 rm s3://${backupBucket(home)}/catalog-1.rdb`);
  await aws(recovery, `s3 cp backups/catalog-2.rdb s3://${copyBucket(recovery)}`);
};

export const outAgain: Story<NewUser> = {
  'the bootstrap stacks of 0.7.0 get tags without a replacement': async (user) => {
    const { gdf, aws, account, file } = user;
    await addOwnResources(user);
    original = await listAccount(user);
    const program = path.join(releasedCheckout('0.7.0'), 'cli/main.ts');
    await gdf(`${init} --password-from ${account.passwordSource}`, { program });
    const ids = await listBootstrapIds(user);
    rmSync(file);
    await deployService(user, 'create', '/failover/catalog/url');
    const output = await gdf(`${init} --tag CostCentre=42`, { prints: /update the tags.*updated/s, returns: 'all' });
    assert.deepEqual(await listBootstrapIds(user), ids);
    assert.match(await aws(recovery, 'cloudformation describe-stacks --query Stacks[].Tags'), /CostCentre/);
    await gdf('bootstrap --dry-run', { program });
    await aws(home, `${/ec2 authorize-security-group-ingress .*/.exec(output)}`);
  },
  'gdf destroy prints the command that detaches a policy': async (user) => {
    const { gdf, aws, shell } = user;
    await gdf('deploy --yes --skip-checks');
    await imitateFunctions(user);
    const query = "Stacks[0].Outputs[?OutputKey=='OperatorPolicyArn'].OutputValue --output text";
    const arn = await aws(home, `cloudformation describe-stacks --stack-name failover-${home} --query ${query}`);
    await aws(home, `iam attach-role-policy --role-name on-call --policy-arn ${arn.trim()}`);
    await shell(`${/aws iam detach-role-policy .*/.exec(await gdf('destroy --dry-run'))}`);
    assert.doesNotMatch(await gdf('destroy --yes'), /detach/i);
  },
  'the script keeps what a restored cluster and a listed service need': async (user) => {
    const { backups } = await readSelectedConfig({ config: user.file });
    const cluster = `--replication-group-id ${backups?.catalog?.replicationGroups[recovery]}`;
    await user.aws(
      recovery,
      `elasticache create-replication-group ${cluster} --replication-group-description imported`,
    );
    assert.match(
      await runRemovalScript(user, { status: 1 }),
      /Kept failover-bootstrap-us-west-2 .* the restored cluster catalog/,
    );
    await user.aws(recovery, `elasticache delete-replication-group ${cluster}`);
    assert.match(await runRemovalScript(user, { status: 1 }), /Kept the parameters .* the ECS service production\/web/);
    await deployService(user, 'update', '/prod/redis-url');
  },
  "without the user's rule, it leaves only the backups": async (user) => {
    await revokePrintedRules(user);
    assert.deepEqual((await runRemovalScript(user)).match(/(?<=^Kept the backups in )\S+/gm), backupBuckets);
    await expectOnlyAdded(user, backupBuckets);
    await user.aws(recovery, `s3 ls s3://${copyBucket(recovery)}/catalog-2.rdb`);
  },
  'with --delete-backups, the account is as it was, and another run changes nothing': async (user) => {
    await runRemovalScript(user, { option: '--delete-backups' });
    await expectOnlyAdded(user, []);
    assert.match(await runRemovalScript(user, { option: '--delete-backups' }), /^Done/);
  },
};
