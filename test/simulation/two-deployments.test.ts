import { expect, test } from '@jest/globals';
import type { Config } from '../../functions/contract/config.ts';
import { deployAssembly } from '../../sandbox/cloudformation.ts';
import { expectGdfOutput } from '../stage/actors/gdf.ts';
import { sessionIn } from '../stage/actors/session.ts';
import { misdirectedIn } from '../support/misdirected.ts';
import { synthesise } from './assembly/synthesise.ts';
import { type Account, productionConfig, type Team, withTwoDeployments } from './two-deployments.ts';
import { away, home, inUse } from './with-gdf.ts';

const minuteMs = 60_000;

const refsOf = ({ stacks }: Team, type: string) =>
  stacks.flatMap(({ resources }) => resources).filter((each) => each.type === type);

const pagesOn = ({ world }: Account, topic: string): readonly string[] =>
  world.history.entries
    .filter(({ kind, name }) => kind === 'page' && name === topic)
    .map(({ detail }) => `${detail?.subject}\n${detail?.message}`);

/** Runs the command from the approval request that a topic received, and waits until clients can write. */
const approve = async (account: Account, { stage }: Team, topic: string): Promise<void> => {
  const asked = () => pagesOn(account, topic).find((page) => page.startsWith('APPROVE?'));
  await stage.until('the request', () => asked() !== undefined, { within: 5 * minuteMs });
  const [command = ''] = /^gdf .*approve .*/m.exec(asked() ?? '') ?? [];
  await expectGdfOutput(stage, command.replace('YOUR NAME', 'bob'), { status: 0, words: /pproved/ });
  await stage.until('the failover', () => inUse(stage) === away && stage.see.acceptsWrites(away), {
    within: 5 * minuteMs,
  });
};

test('a lost Region fails both deployments over, each on its own approval, and each pages only its own topic', () =>
  withTwoDeployments(async (account) => {
    const { production, staging, world } = account;
    world.network.blackout(home);
    await approve(account, staging, 'staging-failover');
    expect(inUse(production.stage)).toBe(home);
    await approve(account, production, 'failover');
    await production.stage.advance(3 * minuteMs);

    const [ofProduction, ofStaging] = ['failover', 'staging-failover'].map((topic) =>
      pagesOn(account, topic).join('\n'),
    );
    expect(ofProduction).toContain('FAILED OVER: sessions in');
    expect(ofProduction).not.toContain('staging');
    expect(ofStaging).toContain('FAILED OVER: sessions-staging in');
    expect(ofStaging).toContain('failover-sessions-staging-primary-down');
    expect(ofStaging).not.toMatch(/sessions(?!-staging)/);
    expect(misdirectedIn(ofStaging ?? '')).toEqual([]);
    await expectGdfOutput(staging.stage, 'gdf history', { status: 1, words: /sessions-staging/ });
    await expectGdfOutput(staging.stage, 'gdf report --json', { status: 0, words: /bob/ });
  }));

test('pausing one deployment does not affect the other', () =>
  withTwoDeployments(async (account) => {
    await expectGdfOutput(account.staging.stage, 'gdf pause sessions-staging --reason test', {
      status: 0,
      words: /off/,
    });
    account.world.network.blackout(home);
    await approve(account, account.production, 'failover');
    expect(pagesOn(account, 'staging-failover').join('\n')).not.toContain('APPROVE?');
  }));

test('a pause says that it has no effect, if another deployment has the datastore', () =>
  withTwoDeployments(async ({ world, production }) => {
    for (const name of ['staging', 'absent']) {
      const session = sessionIn({ ...world, config: { ...productionConfig, name } });
      const words = new RegExp(
        `This switch has no effect in ${away}: the deployment ${name} does not include sessions`,
      );
      await expectGdfOutput({ ...production.stage, session }, 'gdf pause sessions', { status: 0, words });
    }
  }));

test("one deployment's operator and approver are denied on the other", () =>
  withTwoDeployments(async ({ world, targets, production, staging }) => {
    const arn = (service: string, rest: string) => `arn:aws:${service}:${away}:${world.config.account}:${rest}`;
    const actsOn = (stem: string, datastore: string) =>
      [
        ['states:StartExecution', arn('states', `stateMachine:${stem}`)],
        ['states:StartExecution', arn('states', `stateMachine:${stem}-approval`)],
        ['states:SendTaskSuccess', arn('states', `stateMachine:${stem}`)],
        ['ssm:PutParameter', arn('ssm', `parameter/${stem}/${datastore}/switch`)],
        ['ssm:PutParameter', arn('ssm', `parameter/${stem}/${datastore}/acknowledged`)],
        ['lambda:InvokeFunction', arn('lambda', `function:${stem}-Reconcile`)],
        ['cloudwatch:SetAlarmState', arn('cloudwatch', `alarm:${stem}-executions-timed-out`)],
      ] as const;
    const allowedTo = ({ stacks, stage }: Team) => {
      const { iam } = world.services;
      const roleArn = `arn:aws:iam::${world.config.account}:role/${stage.datastore}`;
      for (const { outputs } of stacks)
        for (const policy of [outputs.OperatorPolicyArn, outputs.ApproverPolicyArn])
          if (policy) iam.allow(roleArn, targets.policies.get(String(policy)));
      return [...actsOn('failover', 'sessions'), ...actsOn('staging-failover', 'sessions-staging')].filter(
        ([action, resource]) => iam.authorize({ kind: 'role', roleArn }, { action, resources: [resource] }).allowed,
      );
    };
    expect(allowedTo(production)).toEqual(actsOn('failover', 'sessions'));
    expect(allowedTo(staging)).toEqual(actsOn('staging-failover', 'sessions-staging'));
  }));

// The sandbox cannot delete stacks, so the test disables one deployment and shows that the other does not depend on it.
test.each([
  ['production', 'staging', 'staging-failover'],
  ['staging', 'production', 'failover'],
] as const)('without %s, %s still fails over', (gone, kept, topic) =>
  withTwoDeployments(async (account) => {
    const { services, network, history } = account.world;
    const scheduled = refsOf(account[gone], 'AWS::Scheduler::Schedule').map(({ ref }) => ref);
    for (const spec of services.schedules.list())
      if (scheduled.includes(spec.name)) services.schedules.add({ ...spec, enabled: false });
    for (const { attributes } of refsOf(account[gone], 'AWS::IAM::Role'))
      services.iam.withdraw(String(attributes?.Arn), () => true);
    network.blackout(home);
    await approve(account, account[kept], topic);
    expect(inUse(account[gone].stage)).toBe(home);

    const roles = refsOf(account[kept], 'AWS::IAM::Role').map(({ attributes }) => attributes?.Arn);
    const calls = history.entries.filter(
      ({ kind, detail }) => kind === 'call' && roles.some((role) => role === detail?.principal),
    );
    const used = new Set(calls.flatMap(({ detail }) => JSON.stringify(detail?.input)?.split('"') ?? []));
    const usedOf = ({ stacks }: Team) =>
      stacks.flatMap(({ resources }) => resources).filter(({ ref }) => used.has(ref));
    expect(usedOf(account[kept]).length).toBeGreaterThan(5);
    expect(usedOf(account[gone])).toEqual([]);
  }),
);

test('a second deployment of a Global Datastore is rejected before it has a role or a function', async () => {
  const renamed = Object.values(productionConfig.datastores).map((each) => ['other', { ...each, dns: 'none' }]);
  const second: Config = { ...productionConfig, name: 'second', datastores: Object.fromEntries(renamed) };
  const directory = await synthesise(second);
  await withTwoDeployments(async ({ world, targets }) => {
    // The stacks for the copies come first. Their role can only read the second deployment's own, empty buckets.
    const listRoles = () =>
      world.services.iam.roles().filter((role) => !JSON.stringify(role).includes('backup-reader'));
    const counts = () => [listRoles().length, world.lambda.list(home).length];
    const before = counts();
    await expect(deployAssembly(directory, targets, world.stacks)).rejects.toThrow(
      'failover:datastore:ldgnf-sessions is already exported by stack failover-us-east-1',
    );
    expect(counts()).toEqual(before);
  });
});
