import assert from 'node:assert/strict';
import { defineConfig } from '../../../functions/contract/define-config.ts';
import { createDrillClient } from '../../../sandbox/drill/clients/redis-client.ts';
import type { Account } from './account.ts';
import { access, away, deploy, dnsFor, home, network } from './deploy.ts';
import { expectEnforcement } from './enforcement.ts';
import { withEvidence } from './evidence.ts';
import { expectPage, expectWritesIn } from './expectations.ts';
import { assumeNewRole } from './roles.ts';

export const oneCache = defineConfig({
  account: '111122223333',
  regions: [home, away],
  pageTo: ['on-call@example.com'],
  datastores: {},
  backups: {
    catalog: {
      home,
      replicationGroups: { [home]: 'catalog-use1', [away]: 'catalog-usw2' },
      every: '1d',
      restore: { [away]: { subnetGroup: 'caches', securityGroups: ['sg-0b0b0b0b'] } },
      access,
      network,
      dns: dnsFor('catalog'),
    },
  },
});

const asOperator = async (account: Account, line: string): Promise<string> =>
  account.gdf(line, { role: (await assumeNewRole(account, ['Operator', 'Reader'])).env });

/** The first write of each client. The operator's backup is taken after them. */
const listFirstWrites = ({ clients }: Account) => clients.flatMap(({ acknowledged }) => acknowledged.slice(0, 1));

const expectRestoredKeys = async (account: Account): Promise<void> => {
  const servers = account.caches.redis.serversOf({ region: away, id: 'catalog-usw2' });
  const address = servers?.addressFor(away, `${account.clients[0]?.last?.host}`, servers.port);
  assert.ok(address, 'the restored cluster has no server');
  const redis = createDrillClient({ ...address, ...servers?.clientOptions });
  try {
    for (const { key, value } of listFirstWrites(account)) assert.equal(await redis.get(key), value);
  } finally {
    redis.disconnect();
  }
};

export const backUpAndRestore = withEvidence({
  'gdf deploy creates the stacks, and waits for the first backup': deploy,
  'clients find the cache through the parameter and the DNS record': (account) => expectWritesIn(account, home),
  'an operator takes a backup, and S3 copies it to the other Region': async (account) => {
    const { backup } = JSON.parse(await asOperator(account, 'backup --json'));
    const [{ backups }] = JSON.parse(await asOperator(account, 'backups --json'));
    assert.partialDeepStrictEqual(backups[0], { backup, completeIn: [home, away] });
  },
  'the Region fails, and an operator restores the copy': async (account) => {
    account.caches.network.blackout(home);
    await asOperator(account, `restore catalog --region ${away} --yes --timeout 3`);
    await expectPage(account, /^RESTORED/);
  },
  'clients write again, in the other Region': (account) => expectWritesIn(account, away),
  'the new cluster has the keys that they wrote before the backup': expectRestoredKeys,
  'IAM denied nothing, and checks each kind of call': expectEnforcement,
});
