import { defineConfig } from './functions/contract/define-config.ts';

/**
 * The configuration that this checkout deploys. Each setting is explained in docs/configuration.md and in your editor's
 * tooltips. After a change, run `npx cdk deploy "failover-*"`.
 *
 * These values define the demo that `script/drill` runs.
 */
export default defineConfig({
  account: '111122223333',
  regions: ['us-east-1', 'us-west-2'],
  witness: 'eu-west-1',
  pageTo: ['on-call@example.com'],

  datastores: {
    sessions: {
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: { 'us-east-1': 'sessions-use1', 'us-west-2': 'sessions-usw2' },
      access: { tls: false, auth: 'none' },
      network: {
        'us-east-1': {
          vpc: 'vpc-0a0a0a0a0a0a0a0a0',
          subnets: ['subnet-0a0a0a0a0a0a0a0a1', 'subnet-0a0a0a0a0a0a0a0a2'],
          securityGroups: ['sg-0a0a0a0a0a0a0a0a0'],
          reachesOthers: true,
        },
        'us-west-2': {
          vpc: 'vpc-0b0b0b0b0b0b0b0b0',
          subnets: ['subnet-0b0b0b0b0b0b0b0b1', 'subnet-0b0b0b0b0b0b0b0b2'],
          securityGroups: ['sg-0b0b0b0b0b0b0b0b0'],
          reachesOthers: true,
        },
      },
      dns: {
        zone: 'Z0SESSIONS0EXAMPLE',
        record: 'sessions.example.internal',
        ttl: 5,
        // Clients use this name. It can fail over to us-west-2 even while the Route 53 control plane in us-east-1 is
        // down.
        takeover: {
          name: 'sessions-ha.example.internal',
          region: 'us-west-2',
          endpoint: 'sessions-usw2.sbx001.ng.0001.usw2.cache.amazonaws.com',
        },
      },
      clientAlarms: [{ region: 'eu-west-1', name: 'sessions-client-errors' }],
      preference: ['us-west-2', 'us-east-1'],
      // These values keep the drill short. In your account, start with { automation: 'approve' }.
      policy: { automation: 'auto', persistence: 20, lossLimit: 30, cooldown: 3600, poll: 1 },
      gameDays: { home: 'us-east-1', outageLimit: 240 },
      profile: 'fast',
    },
  },

  backups: {
    catalog: {
      home: 'us-east-1',
      replicationGroups: { 'us-east-1': 'catalog-use1', 'us-west-2': 'catalog-usw2' },
      every: '1d',
      keep: 2,
      restore: { 'us-west-2': { subnetGroup: 'caches', securityGroups: ['sg-0b0b0b0b0b0b0b0b0'] } },
      access: { tls: false, auth: 'none' },
      network: {
        'us-east-1': {
          vpc: 'vpc-0a0a0a0a0a0a0a0a0',
          subnets: ['subnet-0a0a0a0a0a0a0a0a1', 'subnet-0a0a0a0a0a0a0a0a2'],
          securityGroups: ['sg-0a0a0a0a0a0a0a0a0'],
          reachesOthers: true,
        },
        'us-west-2': {
          vpc: 'vpc-0b0b0b0b0b0b0b0b0',
          subnets: ['subnet-0b0b0b0b0b0b0b0b1', 'subnet-0b0b0b0b0b0b0b0b2'],
          securityGroups: ['sg-0b0b0b0b0b0b0b0b0'],
          reachesOthers: true,
        },
      },
      dns: { zone: 'Z0SESSIONS0EXAMPLE', record: 'catalog.example.internal', ttl: 5 },
    },
  },
});
