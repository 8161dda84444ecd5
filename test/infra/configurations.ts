import demo from '../../failover.config.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config } from '../../functions/contract/config.ts';

const { account, regions } = demo;
const { sessions } = demo.datastores;
const { catalog } = demo.backups ?? {};
if (!sessions || !catalog) throw new Error('expected the demo to have the datastore sessions and the cache catalog');

const secret = Object.fromEntries(
  regions.map((region) => [region, `arn:aws:secretsmanager:${region}:${account}:secret:sessions-AbCdEf`]),
);

/** The demo with every failover option, and no backups. */
export const everyOption: Config = {
  ...demo,
  backups: undefined,
  approveInConsole: true,
  tags: { team: 'payments' },
  permissionsBoundary: 'Boundary',
  logRetention: 14,
  datastores: {
    sessions: {
      ...sessions,
      policy: { ...sessions.policy, separation: 'approve' },
      access: { tls: true, auth: { secret } },
      backup: false,
    },
  },
};

export const kmsKey = `arn:aws:kms:us-west-2:${account}:key/0a0a`;
export const restore = { subnetGroup: 'Caches', securityGroups: ['sg-0'], userGroups: ['Shop-Users'], kmsKey };
const access = { tls: true, auth: { iam: { user: 'Failover' } } };

const warmUp = `arn:aws:lambda:us-west-2:${account}:function:Fill-Catalog`;

/** The demo with IAM authentication, a key, a warm-up, and the mixed-case names that users tend to write. */
export const namesWithCapitals: Config = {
  ...demo,
  datastores: { sessions: { ...sessions, access } },
  backups: { catalog: { ...catalog, access, restore: { 'us-west-2': { ...restore, warmUp } } } },
};

const withSecret = { access: { tls: true, auth: { secret } }, plainParameters: true };

const ecsServices = Object.fromEntries(regions.map((region) => [region, [{ cluster: 'production', service: 'web' }]]));

/** The demo with every component that has a fixed name or its own grant. */
export const everyPart: Config = {
  ...demo,
  ...{ pager: true, chat: true, dashboard: true, approveInConsole: true },
  datastores: {
    sessions: { ...sessions, ...withSecret, ecsServices, policy: { ...sessions.policy, separation: 'approve' } },
  },
  backups: { catalog: { ...catalog, ...withSecret, ecsServices } },
};

/** A cache of this kind whose ids begin with `id`. It has a spare in both Regions and uses IAM authentication. */
export const cacheOf = (kind: BackedUpCache['kind'], id: string): BackedUpCache => {
  const place = kind === 'serverless' ? { subnets: ['subnet-0a', 'subnet-0b'] } : { subnetGroup: 'caches' };
  const settings = { ...place, securityGroups: ['sg-0'], userGroups: [`${id}-users`] };
  return {
    ...catalog,
    kind,
    replicationGroups: { 'us-east-1': `${id}-e`, 'us-west-2': `${id}-w` },
    restore: {
      'us-east-1': { ...settings, spare: `${id}-e-b` },
      'us-west-2': { ...settings, spare: `${id}-w-b`, kmsKey },
    },
    access,
    dns: 'none',
  };
};

/** The demo with a replication group, a serverless cache and a standalone node under `backups`. */
export const everyKind: Config = {
  ...demo,
  backups: { catalog, carts: cacheOf('serverless', 'carts'), jobs: cacheOf('node', 'jobs') },
};
