import { defineConfig } from './functions/contract/define-config.ts';

/**
 * The Global Datastores that are protected. After a change, run `npx cdk deploy --all`.
 *
 * The values here are the demo that `script/drill` runs. A setting that you leave out takes the default named in its
 * comment.
 */
export default defineConfig({
  /** The AWS account that holds everything below. */
  account: '111122223333',

  /** Every Region with a member of some datastore. All of them get the same stack. */
  regions: ['us-east-1', 'us-west-2'],

  /**
   * A Region without members. On request, a function there checks whether the API of the primary Region answers. It
   * costs nothing while it is idle.
   */
  witness: 'eu-west-1',

  /** Who gets the pages. Each address must confirm its subscription, once per Region. Default: nobody. */
  pageTo: ['on-call@example.com'],

  /**
   * The URL of docs/runbook.md: the page in your repository, or a copy in your wiki with the same headings. Pages and
   * alarms link to it. Default: the path in this repository, which does not work as a link in a mail.
   */
  // runbook: 'https://git.example.com/failover/blob/main/docs/runbook.md',

  datastores: {
    sessions: {
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: { 'us-east-1': 'sessions-use1', 'us-west-2': 'sessions-usw2' },

      /**
       * `auth` is 'none', { secret: { <Region>: <secret ARN> } } or { iam: { user } }. Optional: `ca`, the certificate
       * of a private authority, as PEM text.
       */
      access: { tls: false, auth: 'none' },

      /**
       * The network in which TouchCache runs. Its subnets and security groups must be allowed to connect to the caches.
       * `reachesOthers`: whether this network also reaches the caches of the other Regions. Default: false.
       * Optional: `control`, the { host, port } of a service outside the other member Regions. While it does not answer
       * either, this network is at fault, and its failures confirm no outage.
       */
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

      /**
       * The memory of TouchCache and FenceCache, in MB. The default is enough for 90 shards. More shards need 1769, with
       * which Lambda allots a whole core. Default: 1024 with TLS, 256 without.
       */
      // functionMemory: 1769,

      /** The CNAME that clients use, or 'none' if clients only read the parameter. */
      dns: { zone: 'Z0SESSIONS0EXAMPLE', record: 'sessions.example.internal', ttl: 5 },

      /**
       * Alarms of your application that go off when clients fail, and never while the clients of any Region are served.
       * They are best kept in a Region without members. Default: none.
       */
      clientAlarms: [{ region: 'eu-west-1', name: 'sessions-client-errors' }],

      /** The order in which Regions take over. */
      preference: ['us-west-2', 'us-east-1'],

      /**
       * All times are in seconds.
       * `automation`: 'auto' promotes without asking. The default 'approve' asks people first.
       * `persistence`: how long an outage must last before a promotion. The default of 120 outlasts the short
       * disturbances that have caused needless failovers elsewhere. The demo uses 20 to keep the drill short.
       * `lossLimit`: the largest loss of writes that is accepted without asking people. It must be at least three
       * intervals of `profile`, so that one failed check does not exceed it. Default: 180.
       * `cooldown`: how long after a failover no Region promotes automatically. Default: 3600.
       * `approval`: how long people have to answer a request. Default: 900.
       * `grace`: how long a run waits for a change that is under way already. Default: 180.
       * `promotion`: how long a promotion may take until every shard takes writes. Default: 300.
       * `freeze`: how long a switchover may hold writes back. Default: 180.
       * `poll`: the time between two looks of a run. Default: 5.
       * `separation`: 'approve' lets a run ask people about the last resort, which cannot be undone. Default: 'never'.
       */
      policy: { automation: 'auto', persistence: 20, lossLimit: 30, cooldown: 3600, poll: 1 },

      /**
       * Rehearsals in AWS: the primary moves away from `home` and back (docs/runbook.md, "Game days"). People start
       * them, or a `schedule` does, such as 'cron(0 10 ? * TUE#1 *)'. Default: none.
       * `soak`: how many minutes the primary stays away. Default: 10.
       * `criteria`: { outage }, the most seconds that clients may wait in each move. Default: 180.
       */
      gameDays: { home: 'us-east-1' },

      /**
       * How often the caches are checked: every 10 s with 'fast', which needs high-resolution metrics, or every 60 s
       * with the default 'economy'.
       */
      profile: 'fast',

      /** Whether the endpoint is also published as plain text, for clients that cannot parse JSON. Default: false. */
      // plainParameters: true,
    },
  },

  /**
   * Caches without a standby. Their backups are copied to the other Region, and people restore them there
   * (docs/backups.md). Default: none.
   */
  backups: {
    catalog: {
      home: 'us-east-1',

      /** The cluster at home, and the id that the restored cluster will get in the other Region. */
      replicationGroups: { 'us-east-1': 'catalog-use1', 'us-west-2': 'catalog-usw2' },

      /**
       * How often, from '2h' to '30d', and how many complete backups are kept at least. None that is younger than
       * `keep` × `every` is deleted. Defaults: '1d' and 2.
       */
      every: '1d',
      keep: 2,

      /**
       * The settings of the restored cluster. Optional: nodeType, parameterGroup, userGroups, kmsKey, and warmUp, a
       * function of yours that fills the cache.
       */
      restore: { 'us-west-2': { subnetGroup: 'caches', securityGroups: ['sg-0b0b0b0b0b0b0b0b0'] } },

      /** As for `datastores`. */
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
