import assert from 'node:assert/strict';
import path from 'node:path';
import demo from '../../../failover.config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { releasedCheckout } from '../../upgrade/released.ts';
import { runRemovalScript } from '../removal-script.ts';
import type { Story } from '../stories.ts';
import type { Deployer } from './deployer.ts';

const [home, away] = ['us-east-1', 'us-west-2'];
const { backupBucket, codeBucket, copyBucket, flagBucket } = deploymentNames(demo);
const { backups: _backups, ...withoutBackups } = demo;
const lastReleaseWithoutDeploy = '0.6.0';

// No function runs in the emulator, so the checks cannot pass.
const deploy = 'deploy --yes --skip-checks';

const backupFiles = [
  [home, `s3://${backupBucket(home)}/catalog-1.rdb`],
  [away, `s3://${copyBucket(away)}/catalog-1.rdb`],
] as const;

const expectData = async ({ aws }: Deployer): Promise<void> => {
  for (const [region, file] of backupFiles) await aws(region, `s3 ls ${file}`);
  await aws(away, 'ssm get-parameter --name /failover/catalog/endpoint');
};

const expectCurrent = async (user: Deployer): Promise<void> => {
  await user.gdf('export --to failover');
  await user.expectDeployed();
};

const expectNoStacks = async ({ aws }: Deployer): Promise<void> => {
  for (const region of [home, away, 'eu-west-1'])
    assert.deepEqual(JSON.parse(await aws(region, 'cloudformation describe-stacks --query Stacks')), []);
};

/** CloudFormation cannot create a state machine whose name is taken. */
const expectRollback = async ({ aws, gdf }: Deployer, machine: string): Promise<void> => {
  const definition = '{"StartAt":"A","States":{"A":{"Type":"Succeed"}}}';
  const role = `arn:aws:iam::${demo.account}:role/other`;
  const created = await aws(
    away,
    `stepfunctions create-state-machine --name ${machine} --definition ${definition} --role-arn ${role}`,
  );
  await gdf(deploy, {
    status: 1,
    prints: /gdf: failover-us-west-2 was rolled back: .*already exists.*StateMachine\w+\)\n$/i,
  });
  await aws(away, `stepfunctions delete-state-machine --state-machine-arn ${JSON.parse(created).stateMachineArn}`);
};

/** The emulator's CloudFormation creates neither health checks nor their records. */
const createTakeoverRecord = async ({ aws }: Deployer) => {
  const create = async (command: string): Promise<string> =>
    (await aws(home, `route53 ${command} --caller-reference 1 --output text`)).trim();
  const id = path.basename(await create('create-hosted-zone --name example.internal --query HostedZone.Id'));
  const check = `Type=HTTPS,FullyQualifiedDomainName=${flagBucket(away)}.s3.${away}.amazonaws.com,ResourcePath=/sessions`;
  const ResourceRecordSet = {
    Name: 'cache.example.internal',
    Type: 'CNAME',
    TTL: 5,
    SetIdentifier: 'record',
    Failover: 'PRIMARY',
    ResourceRecords: [{ Value: 'sessions.example.internal' }],
    HealthCheckId: await create(`create-health-check --health-check-config ${check} --query HealthCheck.Id`),
  };
  const change = (Action: string) =>
    aws(
      home,
      `route53 change-resource-record-sets --hosted-zone-id ${id} --change-batch ${JSON.stringify({ Changes: [{ Action, ResourceRecordSet }] })}`,
    );
  await change('CREATE');
  return { id, change };
};

export const withGdfDeploy: Story<Deployer> = {
  'nothing is created without a confirmation': async (user) => {
    user.configure(withoutBackups);
    await user.gdf('deploy --dry-run', { prints: /failover-witness-eu-west-1 +create/ });
    await user.gdf('deploy', { status: 2, prints: /add --yes/ });
    await expectNoStacks(user);
    assert.equal(await user.aws(home, 's3 ls'), '');
  },
  'Ctrl-C says how to continue': ({ gdf }) =>
    gdf(deploy, { interruptAt: /us-west-2: creating/, status: 130, prints: /same command again/ }),
  'the same command creates the remaining stacks': async (user) => {
    await user.gdf(deploy, { prints: /failover-us-east-1 +none/ });
    await expectCurrent(user);
  },
  'a second run changes nothing, and needs no confirmation': ({ gdf }) =>
    gdf('deploy --skip-checks', { prints: /up to date/ }),
  'an update rolls back, and gdf names the cause': async (user) => {
    user.configure(demo);
    await expectRollback(user, 'restore');
  },
  '--region updates one Region while the others reject every call': async (user) => {
    await user.denying(
      ({ region }) => region !== away,
      () => user.gdf(`deploy --yes --region ${away}`),
    );
    await user.gdf('deploy --dry-run', { prints: /failover-us-west-2 +none.*witness-eu-west-1 +update/s });
  },
  'a cache is dropped only with --remove, and can be added again with its backups': async (user) => {
    for (const [region, file] of backupFiles) await user.aws(region, `s3 cp failover.config.json ${file}`);
    await user.aws(away, 'ssm put-parameter --name /failover/catalog/endpoint --type String --value {}');
    user.configure(withoutBackups);
    await user.gdf(deploy, { status: 2, prints: /--remove catalog/ });
    await user.gdf(`${deploy} --remove catalog`);
    user.configure(demo);
    await user.gdf(deploy, { prints: /will be imported/ });
    await expectData(user);
  },
  "the plan shows a changed setting, and destroy rejects another environment's file": async (user) => {
    user.configure({ ...demo, pager: !demo.pager });
    await user.gdf('deploy --dry-run', { prints: /Settings that change in .*eu-west-1.*:\n {2}pager: .* → / });
    user.configure(JSON.parse(JSON.stringify(demo).replaceAll('catalog-us', 'staging-us')));
    await user.gdf('destroy --yes', { status: 2, prints: /protects catalog-use1/ });
    await user.gdf('destroy --yes --region eu-west-1', { status: 2, prints: /protects catalog-use1/ });
  },
  "gdf and its script keep the code bucket's other tags": async (user) => {
    const bucket = `--bucket ${codeBucket(home)}`;
    const readTags = async () =>
      JSON.parse(await user.aws(home, `s3api get-bucket-tagging ${bucket} --query sort(TagSet[].Value)`));
    await user.aws(home, `s3api put-bucket-tagging ${bucket} --tagging TagSet=[{Key=owner,Value=other}]`);
    user.configure({ ...demo, tags: { team: 'gdf' } });
    await user.gdf(`${deploy} --region ${home}`);
    assert.deepEqual(await readTags(), ['gdf', 'other']);
    user.configure({ ...demo, tags: { team: 'the script' } });
    await user.gdf('export --to failover');
    await user.script();
    assert.deepEqual(await readTags(), ['other', 'the script']);
    user.configure(demo);
  },
  'it upgrades the stacks that an earlier release exported': async (user) => {
    await user.gdf('export --to failover', {
      program: path.join(releasedCheckout(lastReleaseWithoutDeploy), 'cli/main.ts'),
    });
    await user.script();
    user.configure({ ...demo, compact: true });
    await user.gdf('deploy --dry-run', { prints: /Turning compact on/ });
    user.configure(demo);
    assert.equal(JSON.parse(await user.gdf(`${deploy} --json`)).outcome, 'deployed');
    await expectCurrent(user);
  },
  'destroy deletes the stacks and no data': async (user) => {
    await user.gdf('destroy', { status: 2, prints: /add --yes/ });
    await user.gdf('destroy --dry-run', { prints: /Nothing changed/ });
    await user.gdf('destroy --yes', { prints: /the journal in us-east-1.*Deleted 6 stacks/s });
    await expectNoStacks(user);
    await user.gdf('destroy', { prints: /any journal.*published parameters.*no stacks to delete/s });
    await expectData(user);
  },
  'the retained resources of dns.takeover block a new deployment before it starts': async (user) => {
    await user.gdf(deploy, { status: 2, prints: /while failover-flags-\S+ exists/ });
    await expectNoStacks(user);
    await user.aws(away, `s3 rb s3://${flagBucket(away)}`);
  },
  'a creation rolls back, and gdf names the cause': async (user) => {
    await user.aws(away, `s3 rb s3://${backupBucket(away)}`);
    await expectRollback(user, 'failover');
  },
  'the next run creates everything again, and keeps the backups': async (user) => {
    await user.gdf(deploy, { prints: /now ROLLBACK_COMPLETE/ });
    await expectCurrent(user);
    await expectData(user);
  },
  "the script deletes every attempt's journal, and the flags once no record uses their health check": async (user) => {
    const { aws, gdf } = user;
    const zone = await createTakeoverRecord(user);
    user.configure(JSON.parse(JSON.stringify(demo).replaceAll(/(?<="zone":")\w+/g, zone.id)));
    await gdf(deploy);
    await gdf('destroy --yes');
    assert.match(
      await runRemovalScript(user, { status: 1 }),
      /Kept the bucket failover-flags-.* the DNS record cache\.example/,
    );
    await zone.change('DELETE');
    assert.match(await runRemovalScript(user), /Deleted the health check.*Deleted the bucket failover-flags/s);
    for (const region of [home, away]) assert.equal(await aws(region, 'dynamodb list-tables --output text'), '');
    for (const [region, file] of backupFiles) await aws(region, `s3 ls ${file}`);
  },
};
