import { defineConfig } from '../../functions/contract/define-config.ts';

const account = '111122223333';
const [east, west] = ['us-east-1', 'us-west-2'];
const inBoth = <T>(of: (region: string) => T) => ({ [east]: of(east), [west]: of(west) });

const idIn = (kind: string, region: string, number: number): string =>
  `${kind}-0${region === east ? 'e' : 'f'}${String(number).padStart(15, '0')}`;
const subnetsIn = (region: string) => [1, 2, 3].map((number) => idIn('subnet', region, number));

const unencrypted = { tls: false, auth: 'none' } as const;
const withSecret = (name: string) => ({
  tls: true,
  auth: { secret: inBoth((region) => `arn:aws:secretsmanager:${region}:${account}:secret:prod/${name}/redis-AbCdEf`) },
});
const usedBy = (service: string) => ({ ecsServices: inBoth(() => [{ cluster: 'prod', service }]) });

const placement = (securityGroup: number) => ({
  dns: 'none' as const,
  network: inBoth((region) => ({
    vpc: idIn('vpc', region, 1),
    subnets: subnetsIn(region),
    securityGroups: [idIn('sg', region, securityGroup)],
  })),
});

const datastore = (name: string, securityGroup: number) => ({
  ...placement(securityGroup),
  globalReplicationGroupId: `ldgnf-${name}`,
  replicationGroups: { [east]: `${name}-use1`, [west]: `${name}-usw2` },
  preference: [west, east],
  profile: 'fast' as const,
  announcePrimary: true,
});

const backedUp = (name: string, securityGroup: number, settingsIn: (region: string) => object) => {
  const getId = (region: string) => (region === east ? name : `${name}-usw2`);
  return {
    ...placement(securityGroup),
    home: east,
    replicationGroups: inBoth(getId),
    every: '1d' as const,
    keep: 2,
    restore: inBoth((region) => ({
      spare: `${getId(region)}-b`,
      securityGroups: [idIn('sg', region, securityGroup)],
      ...settingsIn(region),
    })),
  };
};
const frequentBackups = { every: '2h', keep: 12 } as const;
const withNodes = (region: string) => ({ subnetGroup: `prod-cache-${region === east ? 'use1' : 'usw2'}` });
const serverless = (region: string) => ({ subnets: subnetsIn(region) });

/** A fictional account with two Global Datastores and five backed-up caches that cover every kind. */
export default defineConfig({
  account,
  regions: [east, west],
  witness: 'us-east-2',
  pageTo: ['sre@example.com'],
  pager: true,
  dashboard: true,
  runbook: 'https://wiki.example.com/failover',
  approveInConsole: true,
  compact: true,
  datastores: {
    accounts: { ...datastore('accounts', 11), access: withSecret('accounts'), ...usedBy('accounts') },
    ratelimit: {
      ...datastore('ratelimit', 12),
      clusterMode: true,
      access: { tls: true, auth: { iam: { user: 'ratelimit-app' } } },
      ...usedBy('gateway'),
    },
  },
  backups: {
    sessions: { ...backedUp('sessions', 13, withNodes), ...frequentBackups, access: unencrypted, ...usedBy('web') },
    sidekiq: {
      ...backedUp('sidekiq', 14, (region) => ({ ...withNodes(region), parameterGroup: 'sidekiq-noeviction' })),
      ...frequentBackups,
      access: withSecret('sidekiq'),
      ...usedBy('worker'),
    },
    legacy: { ...backedUp('legacy', 15, withNodes), kind: 'node', access: unencrypted, ...usedBy('reports') },
    carts: {
      ...backedUp('carts', 17, serverless),
      kind: 'serverless',
      access: { tls: true, auth: 'none' },
      ...usedBy('checkout'),
    },
    flags: {
      ...backedUp('flags', 18, (region) => ({ ...serverless(region), userGroups: ['flags'] })),
      kind: 'serverless',
      access: withSecret('flags'),
    },
  },
});
