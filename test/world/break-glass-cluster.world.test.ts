import { afterAll, beforeAll, expect } from '@jest/globals';
import { type Cluster, startCluster } from '../../bench/production/cluster.ts';
import { functionCredentials } from '../../bench/production/servers.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { listPlannedDatastores } from '../../sandbox/world/datastores.ts';
import { noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { published, watch, west } from '../support/world.ts';
import { blockOf, type Shell, shellAt, withTools } from './break-glass-page.ts';

/** Uses one shard, because `redis-cli` cannot resolve the names that other shards would redirect it to. */
let cluster: Cluster;
let world: World;
let shell: Shell;
beforeAll(async () => {
  const config = { ...(await loadSimulatedConfig({ tls: true })), backups: {} };
  const members = listPlannedDatastores(config).flatMap(({ primary, secondaries }) => [primary, ...secondaries]);
  cluster = await startCluster(members, 1);
  world = await startWorld({ config, redis: cluster.redis, delays: noWorldDelays, schedules: 'never' });
  shell = await shellAt(world, { ip: cluster.getNodes(west)[0]?.ip ?? '', ca: cluster.ca });
});
afterAll(async () => {
  shell.close();
  await world.stop();
  await cluster.stop();
});

const key = 'failover:primary';
const primary = () => cluster.getNodes(west)[0]?.control;

/** Pastes the block with these settings, as a user that has the access string from docs/deploy.md. */
const breakGlass = (settings: Readonly<Record<string, string>>): Promise<string> =>
  shell.paste(
    `export REDISCLI_AUTH=${functionCredentials.password}\n${blockOf('Break glass', { user: functionCredentials.username, ...settings })}`,
  );

/** Ahead of the clock, so that each counter is known. The tests run sequentially in the same sandbox, so it increases. */
const base = 4_000_000_000;

withTools('the block detects cluster mode, supports TLS, auth and plain parameters, and sets no key', async () => {
  await world.orchestrator.remove();
  const before = JSON.stringify({ epoch: { counter: base + 9, region: 'us-east-1' } });
  await shell.paste(
    `aws ssm put-parameter --region ${west} --name /failover/sessions/endpoint --type String --overwrite --value '${before}'`,
  );
  const seen = watch(world);
  await breakGlass({ plain: 'ecs' });
  const { configuration } = cluster.hosts[west] ?? {};
  expect(published(world, west)).toMatchObject({
    epoch: { counter: base + 10, region: west },
    configuration,
    tls: true,
  });
  expect(published(world, west)).not.toHaveProperty('primary');
  const plain = ['configuration', 'region', 'cluster-id', 'url', 'address'].map((each) =>
    world.ssm.value(west, `/failover/sessions/${each}`),
  );
  const address = `${configuration}:${published(world, west)?.port}`;
  expect(plain).toEqual([configuration, west, 'sessions-usw2', `rediss://${address}`, address]);
  expect(seen.promotions()).toEqual([west]);
  expect(await primary()?.exists(key)).toBe(0);
});

withTools('without a group, the block does not promote a cluster or publish a separation', async () => {
  const seen = watch(world);
  await breakGlass({ group: '' });
  expect(published(world, west)).toMatchObject({ epoch: { counter: base + 11 } });
  expect(published(world, west)).not.toHaveProperty('separated');
  expect(seen.promotions()).toEqual([]);
});

const keys: readonly [what: string, command: string, value: string, counter: number][] = [
  ['behind the parameter', 'SET', '3 us-east-1', base + 12],
  ['ahead of the parameter', 'SET', `0${base + 90} us-east-1`, base + 91],
  ['invalid', 'SET', `${base + 500} us-east-1\n`, base + 92],
  ['at the highest possible epoch', 'SET', '999999999999 us-east-1', base + 93],
  ['so high that no failover could follow', 'SET', '999999999998 us-east-1', base + 94],
  ['of another type', 'RPUSH', `${base + 500} us-east-1`, base + 95],
];
for (const [what, command, value, counter] of keys)
  withTools(`the key and the parameter get the same new epoch if the key was ${what}`, async () => {
    await primary()?.del(key);
    await primary()?.call(command, key, value);
    await breakGlass({ announce: 'yes', group: '', zone: '' });
    expect(published(world, west)).toMatchObject({ epoch: { counter, region: west } });
    expect([await primary()?.get(key), await primary()?.ttl(key)]).toEqual([`${counter} ${west}`, -1]);
  });

withTools("a user's SecureString with the name url does not stop the block", async () => {
  const url = `--region ${west} --name /failover/sessions/url`;
  await shell.paste(`aws ssm delete-parameter ${url}; aws ssm put-parameter ${url} --type SecureString --value own`);
  expect(await breakGlass({ plain: 'ecs', group: '', zone: '' })).toMatch(/url was not written\.\nPublished/);
});

withTools('the block resumes paused writes, and turns automation off so that they stay resumed', async () => {
  await shell.paste(`aws ssm delete-parameter --region ${west} --name /failover/sessions/switch`);
  await primary()?.call('CLIENT', 'PAUSE', 150_000, 'WRITE');
  try {
    expect(await breakGlass({ zone: '' })).toMatch(/^Test writes: OK$.*^Published/ms);
    expect(await primary()?.set('after-the-pause', 'x')).toBe('OK');
    expect(world.ssm.value(west, '/failover/sessions/switch')).toBe('off');
  } finally {
    await primary()?.call('CLIENT', 'UNPAUSE');
  }
});
