import assert from 'node:assert/strict';
import demo from '../../failover.config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { apply, applyUntilEmpty, writeRoot } from './root-module.ts';
import type { User } from './user.ts';

/** The steps in order, keyed by what each one shows. */
export type Story<Who = User> = Readonly<Record<string, (user: Who) => Promise<unknown>>>;

const { backups: _backups, ...withoutBackups } = demo;
const standby = { name: 'failover-us-west-2', region: 'us-west-2' };
const flagBucket = deploymentNames(demo).flagBucket(standby.region);
const backupBucket = deploymentNames(demo).backupBucket(standby.region);

/** CloudFormation cannot create a bucket that already exists, so its stack rolls back while `work` runs. */
const whileTaken = async ({ aws }: User, bucket: string, work: () => Promise<unknown>): Promise<void> => {
  await aws(standby.region, `s3 mb s3://${bucket}`);
  await work();
  await aws(standby.region, `s3 rb s3://${bucket}`);
};

const deployOneRegion = async (user: User): Promise<void> => {
  const denied = await user.denying(
    ({ region }) => region !== standby.region,
    () => user.script(standby.name),
  );
  assert.equal(denied, 0, 'the script called another Region');
  await user.expectDeployed(standby.name);
};

const applyAndCheck = async (user: User): Promise<void> => {
  await applyUntilEmpty(user);
  await user.expectDeployed();
};

const withTofu: Story = {
  'a first apply that cannot read its buckets leaves them tainted, and the user untaints them': async (user) => {
    await user.exports(withoutBackups);
    await writeRoot(user, 'module "failover" { source = "./failover" }');
    await user.denying(
      ({ url }) => url.searchParams.has('cors'),
      () => assert.rejects(apply(user), /AccessDenied|Forbidden/),
    );
    for (const region of new Set(user.stacks().map((stack) => stack.region)))
      await user.tofu('untaint', `module.failover.aws_s3_bucket.code["${region}"]`);
  },
  'a creation rolls back': (user) =>
    whileTaken(user, flagBucket, () => assert.rejects(apply(user), /ROLLBACK_COMPLETE/)),
  'the next apply creates every stack': applyAndCheck,
  'an update rolls back, and the old code stays': async (user) => {
    await user.exports(demo);
    await whileTaken(user, backupBucket, () => assert.rejects(apply(user), /UPDATE_ROLLBACK_COMPLETE/));
    await user.templateOf(standby);
  },
  'the next apply updates the stack': applyAndCheck,
  'the script changes only one Region': async (user) => {
    await user.exports(withoutBackups);
    await deployOneRegion(user);
    // The stack retained this bucket.
    await user.aws(standby.region, `s3 rb s3://${backupBucket}`);
  },
  'an apply of the earlier export reverts that change': async (user) => {
    await user.exports(demo);
    await applyAndCheck(user);
  },
  'destroy removes the stacks and the code': async (user) => {
    await user.tofu('destroy', '-auto-approve', '-parallelism=30');
    await user.expectRemoved();
  },
  'an apply creates everything again': applyAndCheck,
};

const deployAndCheck = async (user: User): Promise<void> => {
  await user.script();
  await user.expectDeployed();
};

const withScript: Story = {
  'a creation rolls back': async (user) => {
    await user.exports(withoutBackups);
    await whileTaken(user, flagBucket, () => assert.rejects(user.script(), /Failed to create\/update/));
  },
  'the next call creates every stack': deployAndCheck,
  'an update rolls back, and the old code stays': async (user) => {
    await user.exports(demo);
    await whileTaken(user, backupBucket, () => assert.rejects(user.script(), /Failed to create\/update/));
    await user.templateOf(standby);
  },
  'the next call updates the stack': deployAndCheck,
  'an export of a different configuration is rejected': async (user) => {
    const before = await user.templateOf(standby);
    const datastores = Object.fromEntries(Object.values(demo.datastores).map((each) => ['carts', each]));
    await user.exports({ ...withoutBackups, datastores });
    await assert.rejects(user.script(), /removes their protection.*: (sessions catalog|catalog sessions)\n/);
    assert.deepEqual(await user.templateOf(standby), before);
  },
  'it removes a cache from only one Region': async (user) => {
    await user.exports(withoutBackups);
    await deployOneRegion(user);
  },
  'the AWS CLI removes the stacks and the code': async (user) => {
    await user.exports(demo);
    for (const { name, region } of user.stacks().toReversed()) {
      await user.aws(region, `cloudformation delete-stack --stack-name ${name}`);
      await user.aws(region, `cloudformation wait stack-delete-complete --stack-name ${name}`);
    }
    for (const region of new Set(user.stacks().map((stack) => stack.region)))
      await user.aws(region, `s3 rb --force s3://${deploymentNames(demo).codeBucket(region)}`);
    await user.expectRemoved();
  },
  'a call creates everything again': deployAndCheck,
};

export const stories = { tofu: withTofu, script: withScript };
