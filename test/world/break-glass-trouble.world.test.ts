import { afterEach, expect } from '@jest/globals';
import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { east, published, reconcile, watch, west } from '../support/world.ts';
import { blockOf, type Shell, shellAt, withTools } from './break-glass-page.ts';

/** Break glass when the host, the settings or ElastiCache are not as expected. Each test has its own sandbox. */
let world: World;
let shell: Shell;
afterEach(async () => {
  shell.close();
  await world.stop();
});

const group = 'ldgnf-sessions';
const third = 'eu-central-1';
type Settings = Readonly<Record<string, string>>;

/** us-east-1 is published and then goes down. The API does not report new roles for an hour. */
const loseEast = async (config: Config = demo): Promise<void> => {
  world = await startWorld({ config, delays: noWorldDelays, schedules: 'never' });
  shell = await shellAt(world);
  for (const region of [east, west]) await reconcile(world, region);
  world.elasticache.delays.promotionVisible = hourMs;
  world.blackout(east);
};

/** The third member only exists in ElastiCache. The block does not need a stack there. */
const withThird = (): Config => {
  const { sessions } = demo.datastores;
  if (!sessions) throw new Error('the demo has no datastore sessions');
  const replicationGroups = { ...sessions.replicationGroups, [third]: 'sessions-euc1' };
  const datastores = { sessions: { ...sessions, replicationGroups, preference: [...sessions.preference, third] } };
  return { ...demo, regions: [...demo.regions, third], datastores };
};

const breakGlass = (settings: Settings = {}): string => blockOf('Break glass', { zone: '', ...settings });
const separate = (settings: Settings = {}): string => blockOf('Last resort: separate', settings);
const switchUnder = (root: string): string | undefined => world.ssm.value(west, `/${root}/sessions/switch`);
const westAcceptsWrites = () => eventually(async () => world.elasticache.writer(group)?.region === west);

const expectStop = async (pasted: Promise<string>, why: RegExp): Promise<void> => {
  await expect(pasted).rejects.toThrow(why);
  expect(published(world, west)?.primaryRegion).toBe(east);
};

for (const client of ['valkey-cli', 'redis6-cli'] as const)
  withTools(`with only ${client}, one of two members is published before the API reports its role`, async () => {
    await loseEast();
    const said = await shell.pasteWith([client], breakGlass({ announce: 'yes' }));
    expect(said).toMatch(/SECONDARY associated modifying 2\n.*Do not separate\.\nPublished/);
    expect(published(world, west)).toMatchObject({ primaryRegion: west, byHand: true });
    await expect(shell.pasteWith([client], separate())).rejects.toThrow('sessions-usw2 accepts writes');
  });

withTools('without a client, credentials or the right ids, the blocks stop before their first change', async () => {
  await loseEast();
  const seen = watch(world);
  for (const block of [breakGlass, separate]) {
    await expectStop(shell.pasteWith([], block()), /install valkey-cli/);
    await expectStop(shell.paste(`export REDISCLI_AUTH=wrong\n${block({ user: 'nobody' })}`), /Stopped.*WRONGPASS/s);
  }
  await expectStop(shell.paste(breakGlass({ group: 'ldgnf-carts' })), /is not the member/);
  await shell.paste(
    `aws elasticache create-replication-group --region ${west} --replication-group-id catalog-usw2 --engine valkey \
      --replication-group-description other --cache-node-type cache.r7g.large --cache-subnet-group-name caches`,
  );
  const other = breakGlass({ cluster: 'catalog-usw2', verify: 'no' });
  await eventually(async () => !(await shell.paste(other).catch(String)).includes('no endpoint yet'));
  await expectStop(shell.paste(other), /is not the member/);
  expect([switchUnder('failover'), seen.promotions()]).toEqual([undefined, []]);
  expect(world.elasticache.truth(group)?.status).toBe('available');
});

withTools('a second paste publishes what the first promoted, and Reconcile does not undo it', async () => {
  await loseEast();
  const seen = watch(world);
  world.elasticache.delays.promotionWritable = hourMs / 2;
  await expectStop(shell.paste(breakGlass({ patience: '0' })), /accepted=yes.*READONLY.*not ready/s);
  world.advance(hourMs / 2);
  await westAcceptsWrites();
  await shell.paste(breakGlass({ accepted: 'yes' }));
  expect(seen.promotions()).toEqual([west]);
  expect(await shell.paste(breakGlass())).toContain('Published');

  const byHand = published(world, west);
  await shell.paste(`aws ssm delete-parameter --region ${west} --name /failover/sessions/switch`);
  world.heal(east);
  for (const region of [east, west]) await reconcile(world, region);
  expect(published(world, west)).toEqual(byHand);
  expect(published(world, east)?.epoch.counter).toBeLessThanOrEqual(byHand?.epoch.counter ?? 0);
});

withTools('without test writes, the block does not need a client and waits for the role', async () => {
  await loseEast();
  await expectStop(shell.pasteWith([], breakGlass({ verify: 'no', patience: '0' })), /not ready/);
  world.advance(hourMs);
  expect(await shell.pasteWith([], breakGlass({ verify: 'no' }))).toMatch(/PRIMARY.*\nPublished/);
});

withTools('one of three members is published only once the API reports its role', async () => {
  await loseEast(withThird());
  await expectStop(shell.paste(breakGlass({ patience: '0' })), /not ready/);
  await westAcceptsWrites();
  await expectStop(shell.paste(breakGlass({ accepted: 'yes', patience: '0' })), /OK\n.*modifying 3\nStopped/);
  world.advance(hourMs);
  expect(await shell.paste(breakGlass({ accepted: 'yes' }))).toMatch(/PRIMARY.*\nPublished/);
});

withTools('with an empty group, one of three members is published once it accepts writes, and not before', async () => {
  await loseEast(withThird());
  await expectStop(shell.paste(breakGlass({ group: '', patience: '0' })), /READONLY/);
  await expectStop(shell.paste(breakGlass({ patience: '0' })), /not ready/);
  expect(await shell.paste(breakGlass({ group: '' }))).toContain('Published');
  expect(published(world, west)).not.toHaveProperty('separated');
});

withTools('a replaced primary that still accepts writes is not published', async () => {
  await loseEast();
  const { delays } = world.elasticache;
  const promote = (region: string, id: string): Promise<string> =>
    shell.paste(
      `aws elasticache failover-global-replication-group --region ${region} --global-replication-group-id ${group} \
        --primary-region ${region} --primary-replication-group-id ${id}`,
    );
  world.heal(east);
  delays.promotionVisible = 0;
  await promote(west, 'sessions-usw2');
  await westAcceptsWrites();
  Object.assign(delays, { resync: hourMs, promotionSettled: hourMs });
  await promote(east, 'sessions-use1');
  await expect(shell.paste(separate())).rejects.toThrow('sessions-usw2 accepts writes');
  await expectStop(shell.paste(breakGlass()), /InvalidGlobalReplicationGroupState/);
});

withTools('a cluster that accepts writes while it is leaving is not published as a member', async () => {
  await loseEast();
  world.elasticache.behaviour.disassociateWhileModifying = 'allowed';
  world.elasticache.delays.disassociate = hourMs;
  await expectStop(shell.paste(breakGlass({ verify: 'no', patience: '0' })), /not ready/);
  await westAcceptsWrites();
  await expectStop(shell.paste(separate({ verify: 'no', patience: '0' })), /has not left/);
  await expectStop(shell.paste(breakGlass({ accepted: 'yes', patience: '0' })), /OK\n.*disassociating.*\nStopped/);
});

withTools('a named deployment has its own switch and flag, and the usual endpoint parameter', async () => {
  await loseEast();
  await shell.paste(separate({ deployment: 'trial' }));
  const flags = `failover-flags-${world.account}-${west}`;
  // This sandbox only has the unnamed deployment's bucket.
  expect(await shell.paste(breakGlass({ deployment: 'staging', flags }))).toContain('NoSuchBucket');
  expect(['trial-failover', 'staging-failover', 'failover'].map(switchUnder)).toEqual(['off', 'off', undefined]);
  expect(published(world, west)).toMatchObject({ primaryRegion: west, separated: true });
});

withTools('the blocks stop at a datastore that their deployment does not have', async () => {
  await loseEast();
  for (const block of [breakGlass, separate])
    await expectStop(shell.paste(block({ name: 'sessions-staging' })), /sessions-staging is not in this deployment/);
});
