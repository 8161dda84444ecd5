import { defineConfig } from 'global-datastore-failover';

/** An invented account, for a rehearsal on your machine. Delete this file before `gdf init` writes yours. */
export default defineConfig({
  account: '111122223333',
  regions: ['us-east-1', 'us-west-2'],
  witness: 'eu-west-1',
  pageTo: ['on-call@example.com'],
  approveInConsole: true,
  compact: true,
  datastores: {
    sessions: {
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: { 'us-east-1': 'sessions-use1', 'us-west-2': 'sessions-usw2' },
      access: {
        tls: true,
        auth: {
          secret: {
            'us-east-1': 'arn:aws:secretsmanager:us-east-1:111122223333:secret:sessions-AbCdEf',
            'us-west-2': 'arn:aws:secretsmanager:us-west-2:111122223333:secret:sessions-AbCdEf',
          },
        },
      },
      // `reachesOthers` says that the VPCs are peered.
      network: {
        'us-east-1': {
          vpc: 'vpc-0a0a0a0a',
          subnets: ['subnet-0a0a0a01', 'subnet-0a0a0a02'],
          securityGroups: ['sg-0a0a0a0a'],
          reachesOthers: true,
        },
        'us-west-2': {
          vpc: 'vpc-0b0b0b0b',
          subnets: ['subnet-0b0b0b01', 'subnet-0b0b0b02'],
          securityGroups: ['sg-0b0b0b0b'],
          reachesOthers: true,
        },
      },
      // The proxy needs no DNS record. It follows the key `failover:primary` in the cache.
      dns: 'none',
      preference: ['us-west-2', 'us-east-1'],
      policy: { automation: 'approve' },
      profile: 'fast',
    },
  },
});
