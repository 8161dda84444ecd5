import { afterAll, beforeAll, expect } from '@jest/globals';
import { type Cluster, startCluster } from '../../bench/production/cluster.ts';
import { functionsLogin } from '../../bench/production/servers.ts';
import { playedConfig } from '../../sandbox/commands/played-config.ts';
import { plannedDatastores } from '../../sandbox/world/datastores.ts';
import { noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { published, watch, west } from '../support/world.ts';
import { blockOf, type Shell, shellAt, withTools } from './break-glass-page.ts';

/** One shard, because `redis-cli` cannot resolve the names to which other shards would redirect it. */
let cluster: Cluster;
let world: World;
let shell: Shell;
beforeAll(async () => {
  const config = { ...(await playedConfig({ tls: true })), backups: {} };
  const members = plannedDatastores(config).flatMap(({ primary, secondaries }) => [primary, ...secondaries]);
  cluster = await startCluster(members, 1);
  world = await startWorld({ config, redis: cluster.redis, delays: noWorldDelays, schedules: 'never' });
  shell = await shellAt(world, { ip: cluster.nodesIn(west)[0]?.ip ?? '', ca: cluster.ca });
});
afterAll(async () => {
  shell.close();
  await world.stop();
  await cluster.stop();
});

withTools('the block for cluster mode works with TLS, a login and plain parameters, and without a group', async () => {
  await world.orchestrator.remove();
  const before = '{"epoch":{"counter":9,"region":"us-east-1"}}';
  await shell.paste(
    `aws ssm put-parameter --region ${west} --name /failover/sessions/endpoint --type String --overwrite --value '${before}'`,
  );
  const seen = watch(world);
  const block = blockOf('With cluster mode').replace('user= plain=no', `user=${functionsLogin.username} plain=yes`);
  const login = `export REDISCLI_AUTH=${functionsLogin.password}\n`;
  await shell.paste(login + block);
  const { configuration } = cluster.hosts[west] ?? {};
  expect(published(world, west)).toMatchObject({ epoch: { counter: 10, region: west }, configuration, tls: true });
  expect(world.ssm.value(west, '/failover/sessions/configuration')).toBe(configuration);

  await shell.paste(login + block.replace('group=ldgnf-sessions', 'group='));
  expect(published(world, west)).toMatchObject({ epoch: { counter: 11 } });
  expect(published(world, west)).not.toHaveProperty('separated');
  expect(seen.promotions()).toEqual([west]);
});
