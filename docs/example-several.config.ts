import { defineConfig } from 'global-datastore-failover';

const east = { subnets: ['subnet-0a0a0a01', 'subnet-0a0a0a02'], securityGroups: ['sg-0a0a0a0a'] };
const west = { subnets: ['subnet-0b0b0b01', 'subnet-0b0b0b02'], securityGroups: ['sg-0b0b0b0b'] };
const web = [{ cluster: 'production', service: 'web' }];

/** One service uses all three caches. It runs in both Regions, whose VPCs are not peered. */
const shared = {
  access: { tls: true },
  network: { 'us-east-1': { vpc: 'vpc-0a0a0a0a', ...east }, 'us-west-2': { vpc: 'vpc-0b0b0b0b', ...west } },
  dns: 'none' as const,
  ecsServices: { 'us-east-1': web, 'us-west-2': web },
};

/** An invented account, for a rehearsal on your machine. Delete this file before `gdf init` writes yours. */
export default defineConfig({
  account: '111122223333',
  regions: ['us-east-1', 'us-west-2'],
  witness: 'eu-west-1',
  pageTo: ['on-call@example.com'],
  compact: true,
  datastores: {
    sessions: {
      ...shared,
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: { 'us-east-1': 'sessions-use1', 'us-west-2': 'sessions-usw2' },
      preference: ['us-west-2', 'us-east-1'],
      policy: { automation: 'approve' },
      profile: 'fast',
    },
  },
  backups: {
    catalog: {
      ...shared,
      home: 'us-east-1',
      replicationGroups: { 'us-east-1': 'catalog-use1', 'us-west-2': 'catalog-usw2' },
      restore: {
        'us-east-1': { subnetGroup: 'caches', securityGroups: east.securityGroups, spare: 'catalog-use1-b' },
        'us-west-2': { subnetGroup: 'caches', securityGroups: west.securityGroups, spare: 'catalog-usw2-b' },
      },
    },
    carts: {
      ...shared,
      kind: 'serverless',
      home: 'us-east-1',
      replicationGroups: { 'us-east-1': 'carts-use1', 'us-west-2': 'carts-usw2' },
      restore: {
        'us-east-1': { ...east, spare: 'carts-use1-b' },
        'us-west-2': { ...west, spare: 'carts-usw2-b' },
      },
    },
  },
});
