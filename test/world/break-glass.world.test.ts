import { afterAll, beforeAll, expect } from '@jest/globals';
import { getCutoverEpoch } from '../../functions/shared/epoch.ts';
import type { World } from '../../sandbox/world.ts';
import { east, look, published, reconcile, refIn, run, settledWorld, stop, watch, west } from '../support/world.ts';
import { blockOf, type Shell, shellAt, withTools } from './break-glass-page.ts';
import { skipWaits } from './fast-clock.ts';

/** The manual procedures, run with the operator's own tools. The tests run sequentially in the same sandbox. */
let world: World;
let shell: Shell;
beforeAll(async () => {
  world = await settledWorld();
  shell = await shellAt(world);
});
afterAll(async () => {
  shell.close();
  await stop(world);
});

const record = (name = 'sessions.example.internal'): unknown => world.dns.resolver.resolve(name, 'CNAME').answers;
const members = (group: string) => world.elasticache.truth(group)?.members.map(({ id, role }) => `${id} ${role}`);

/** The key, as a client reads it from the endpoint that us-west-2 publishes. */
const announced = async (): Promise<string> => {
  const { primary, port } = published(world, west) ?? {};
  return (await shell.paste(`redis-cli -h ${primary} -p ${port} GET failover:primary`)).trim();
};

/** Removes the whole deployment and then takes down the primary Region. */
const loseEverything = async () => {
  await world.orchestrator.remove();
  world.blackout(east);
  world.network.setRoute53('up');
};

/** Redeploys the stacks. `Reconcile` then adopts what the operator published, under its own epoch. */
const redeploy = async () => {
  const byHand = published(world, west);
  await world.orchestrator.redeploy();
  await shell.paste(`aws ssm delete-parameter --region ${west} --name /failover/sessions/switch`);
  // The pass goes on to poll for the lost Region.
  expect(await skipWaits(world, reconcile(world, west))).toBe('adopt');
  const ours = published(world, west);
  expect(ours).toMatchObject({ epoch: { region: west }, primaryRegion: west });
  expect(ours?.epoch.counter).toBeGreaterThan(byHand?.epoch.counter ?? 0);
  expect(ours).not.toHaveProperty('byHand');
  expect(record()).toMatchObject([{ data: ours?.primary }]);
  expect(await announced()).toBe(`${ours?.epoch.counter} ${west}`);

  world.heal(east);
  world.advance(120_000);
  expect(await reconcile(world, east)).toBe('copy');
  expect(published(world, east)).toEqual(ours);
  return ours;
};

withTools('the AWS CLI starts a dry run from one line of JSON, and botocore talks to every service', async () => {
  const machine = `arn:aws:states:${west}:${world.account}:stateMachine:failover`;
  const input = `'{"datastore":"sessions","mode":"dry-run"}'`;
  const start = `aws stepfunctions start-execution --region ${west} --state-machine-arn ${machine} --input ${input}`;
  const { executionArn } = JSON.parse(await shell.paste(start));
  const { output = '{}' } = await world.execution(executionArn);
  expect(JSON.parse(output)).toMatchObject({ outcome: 'planned' });

  const topic = `arn:aws:sns:${west}:${world.account}:failover`;
  const logGroup = refIn(world, west, 'AWS::Logs::LogGroup');
  expect(await shell.paste(`python3 test/clients/services.py ${topic} ${logGroup}`)).toMatch(/sts\n$/);
});

withTools(
  'the runbook commands promote and publish the parameter, key, flag and DNS record, and Reconcile adopts the result',
  async () => {
    await loseEverything();
    const seen = watch(world);
    const flags = `failover-flags-${world.account}-${west}`;
    const block = blockOf('Break glass', { announce: 'yes', plain: 'yes', flags });
    const counterNow = () =>
      getCutoverEpoch(undefined, { region: west, unreadableRegions: [], at: Date.now() }).counter;
    const before = counterNow();
    expect(await shell.paste(block)).toMatch(/^Test writes: OK$.*^Published/ms);
    expect(seen.promotions()).toEqual([west]);
    expect(world.ssm.value(west, '/failover/sessions/switch')).toBe('off');
    const byHand = published(world, west);
    expect(byHand).toMatchObject({ epoch: { region: west }, byHand: true, tls: false });
    expect(byHand?.epoch.counter).toBeGreaterThanOrEqual(before);
    expect(byHand?.epoch.counter).toBeLessThanOrEqual(counterNow() + 1);
    expect(await announced()).toBe(`${byHand?.epoch.counter} ${west}`);
    for (const host of ['primary', 'reader'] as const)
      expect(world.ssm.value(west, `/failover/sessions/${host}`)).toBe(byHand?.[host]);
    expect(world.ssm.value(west, '/failover/sessions/url')).toBe(`redis://${byHand?.primary}:${byHand?.port}`);
    expect(record()).toMatchObject([{ data: byHand?.primary }]);
    expect(record('sessions-ha.example.internal')).toMatchObject([{ data: byHand?.primary }]);
    await redeploy();
  },
);

withTools('a switchover fails back without losing any writes', async () => {
  await look(world, [west, east]);
  const { output = '{}' } = await run(world, east, { datastore: 'sessions', mode: 'switchover' });
  expect(JSON.parse(output)).toMatchObject({ outcome: 'lossless' });
  await reconcile(world, west);
  for (const region of [east, west]) expect(published(world, region)).toMatchObject({ primaryRegion: east });
});

withTools('if a promotion hangs, the runbook commands separate, publish, and rebuild', async () => {
  await loseEverything();
  Object.assign(world.elasticache.behaviour, {
    failoverWhilePrimaryDark: 'sticks',
    disassociateWhileModifying: 'allowed',
  });
  await expect(shell.paste(blockOf('Break glass', { patience: '0' }))).rejects.toThrow(
    /READONLY.*Nothing was published/s,
  );
  await shell.paste(blockOf('Last resort: separate'));

  const withoutDns = blockOf('Break glass', { announce: 'yes', zone: '' });
  expect(await shell.paste(withoutDns)).toMatch(/^Test writes: OK$/m);
  await shell.paste(blockOf('Change only the DNS record'));
  expect(record()).toMatchObject([{ data: published(world, west)?.primary }]);
  expect(members('ldgnf-sessions')).toEqual(['sessions-use1 PRIMARY']);
  expect(published(world, west)).toMatchObject({ byHand: true, separated: true });
  expect(await announced()).toBe(`${published(world, west)?.epoch.counter} ${west}`);
  expect(await redeploy()).toMatchObject({ separated: true });

  const { GlobalReplicationGroup } = JSON.parse(await shell.paste(blockOf('Rebuild after a separation')));
  expect(members(GlobalReplicationGroup.GlobalReplicationGroupId)).toEqual(['sessions-usw2 PRIMARY']);
});
