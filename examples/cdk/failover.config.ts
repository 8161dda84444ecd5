import { defineConfig } from 'global-datastore-failover';

export const secretName = 'sessions/token';
export const primaryRegion = 'us-east-1';
export const globalDatastoreSuffix = 'sessions';
/** ElastiCache adds a prefix that depends on the primary Region. `ldgnf` stands for us-east-1. */
export const globalReplicationGroupId = `ldgnf-${globalDatastoreSuffix}`;
export const replicationGroups: Record<string, string> = { 'us-east-1': 'sessions-use1', 'us-west-2': 'sessions-usw2' };
export const web = { cluster: 'production', service: 'web' };

export default defineConfig({
  account: '111122223333',
  regions: ['us-east-1', 'us-west-2'],
  witness: 'eu-west-1',
  pageTo: ['on-call@example.com'],
  pager: true,
  runbook: 'https://wiki.example.com/failover/runbook',
  approveInConsole: true,
  compact: true,
  datastores: {
    sessions: {
      globalReplicationGroupId,
      replicationGroups,
      access: { tls: true, auth: { secret: { 'us-east-1': secretName, 'us-west-2': secretName } } },
      // Without IDs, the functions run in the VPC that is passed to the construct.
      network: { 'us-east-1': {}, 'us-west-2': {} },
      dns: 'none',
      preference: ['us-west-2', 'us-east-1'],
      ecsServices: { 'us-east-1': [web], 'us-west-2': [web] },
    },
  },
});
