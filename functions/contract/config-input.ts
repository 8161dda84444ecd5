/*
 * The configuration as users write it. The types are written out because the compiler drops the comments of a type
 * that it infers from a schema, and an editor shows only what the package's declarations hold.
 *
 * `node script/write-configuration.ts` makes the tables of docs/configuration.md from these comments and the schemas.
 */

/** The whole configuration, before `defineConfig` fills in the defaults. docs/configuration.md is its reference. */
export type ConfigInput = {
  /**
   * Makes this one of several deployments in its account, such as `'staging'`: up to 12 lower-case letters and digits.
   * It prefixes the names of the stacks, workflows, topics and buckets. A new name makes a new deployment, and does not
   * rename a running one.
   */
  name?: string | undefined;
  /** The 12-digit id of the AWS account that has the caches. */
  account: string;
  /** Every Region with a member of a datastore or a backed-up cache, and no other. Each gets one stack. */
  regions: string[];
  /**
   * A Region without members, which checks whether the primary Region's API answers. That is one confirmation of an
   * outage. Recommended: it needs no VPC, and costs nothing while idle.
   */
  witness?: string | undefined;
  /**
   * The e-mail addresses that get every page. Each must confirm its subscription within 48 hours, once per Region.
   * @default []
   */
  pageTo?: string[] | undefined;
  /**
   * Adds the topic `failover-pager` to each Region, for PagerDuty or another pager that reads CloudWatch alarms. It
   * gets only what needs action.
   * @default false
   */
  pager?: boolean | undefined;
  /**
   * Whether the pager's topic gets the alarms `primary-down` and `replication-broken`, which routine maintenance can
   * fire. With `false`, you are woken only if the outage or the broken replication lasts.
   * @default true
   */
  wakeOnCompositeAlarms?: boolean | undefined;
  /**
   * Whether the pager is spared a trouble that you know, such as a declined request or a Region that returns. The pager
   * then gets the composite alarm `failover-checks-stopped` instead of `probe-ran`, so it must accept composite alarms.
   * With `'grouped'`, the backed-up caches of a lost Region also share one incident.
   * @default false
   */
  fewerWakes?: boolean | 'grouped' | undefined;
  /**
   * Adds the topic `failover-chat` to each Region, for Slack or Teams through Amazon Q Developer. It gets every page.
   * @default false
   */
  chat?: boolean | undefined;
  /**
   * Adds the CloudWatch dashboard `failover-<region>` for each Region.
   * @default false
   */
  dashboard?: boolean | undefined;
  /**
   * Adds the workflow `failover-approval`, which approves or declines a request from the AWS console. Whoever may
   * start it is an approver, so check who may start every workflow of the account.
   * @default false
   */
  approveInConsole?: boolean | undefined;
  /**
   * The URL of your copy of the runbook, with the same headings, and without `#`. Every page and alarm links to it. Set
   * it: the default is a file path, which nobody can open from a mail.
   * @default 'docs/runbook.md'
   */
  runbook?: string | undefined;
  /**
   * Whether functions of the same privilege share a role, and a stack's functions share three log groups. That leaves
   * half as many roles to review. Changing it later deletes the functions' logs, and roles that your policies may name.
   * @default false
   */
  compact?: boolean | undefined;
  /**
   * Up to 50 tags for the stacks' resources, such as `{ team: 'payments' }`. A health check of `dns.takeover` gets the
   * first nine. The cluster of a restore test gets them too. Any other restored cluster gets the old one's, and these only
   * if AWS refuses those. In GovCloud and China, stacks, dashboards and event source mappings get none.
   */
  tags?: Record<string, string> | undefined;
  /**
   * The permissions boundary of every role: what follows `policy/` in the ARN of a managed policy in `account`, such as
   * `'platform/Boundary'`. It must allow all that the roles' policies allow, in every Region.
   */
  permissionsBoundary?: string | undefined;
  /**
   * How many days the logs are kept. Choose a number that CloudWatch Logs offers, such as 14, 30 or 365.
   * @default 90
   */
  logRetention?: number | undefined;
  /**
   * The Global Datastores, each under a name such as `sessions`. Its parameters, alarms and runs carry that name. About
   * 39 can have a member in one Region, or about 35 with game days.
   */
  datastores: Record<string, DatastoreInput>;
  /**
   * Caches without a standby, each under a name such as `catalog`. That must not be a datastore's name. Nor may it
   * begin with another cache's name and a hyphen, as `catalog-eu` would.
   */
  backups?: Record<string, BackedUpCacheInput> | undefined;
};

/** One Global Datastore. */
type DatastoreInput = {
  /** The id of the Global Datastore, with ElastiCache's prefix, such as `ldgnf-sessions`. */
  globalReplicationGroupId: string;
  /** The id of the replication group in each of the two or three member Regions. */
  replicationGroups: Record<string, string>;
  /**
   * Whether the caches have cluster mode, so that the sandbox plays them in that mode. The deployed functions ask
   * ElastiCache instead.
   * @default false
   */
  clusterMode?: boolean | undefined;
  /** How the functions log in to the caches. */
  access: AccessInput;
  /** Where the functions that connect to the caches run, in each member Region. */
  network: Record<string, NetworkInput>;
  /**
   * The memory of the functions that connect to the caches, in MB. The default is enough for 90 shards. More shards
   * need 1769, which gives a whole core.
   * @default 1024 with TLS, 256 without
   */
  functionMemory?: number | undefined;
  /** The DNS record that clients use, or `'none'` if they read only the parameter. */
  dns: 'none' | DnsInput;
  /**
   * CloudWatch alarms of your application, which are one confirmation of an outage. They must never fire while clients
   * in any Region can write. Keep them in a Region without members.
   * @default []
   */
  clientAlarms?: ClientAlarmInput[] | undefined;
  /**
   * Each member Region once, in the order in which they should take over. Only the first secondary in this list
   * promotes itself automatically. Put the usual primary last.
   */
  preference: string[];
  /**
   * When a Region is promoted, and when you are asked first.
   * @default {}
   */
  policy?: PolicyInput | undefined;
  /**
   * How often the caches are checked: every 60 s with `'economy'`, every 10 s with `'fast'`. `'fast'` finds an outage
   * sooner, allows a smaller `lossLimit`, and costs more.
   * @default 'economy'
   */
  profile?: 'fast' | 'economy' | undefined;
  /** Allows game days: rehearsals in AWS, in which the primary moves away and back. */
  gameDays?: GameDaysInput | undefined;
  /**
   * Also publishes the hosts, the port and a URL as plain text, without an epoch, for clients that cannot parse JSON.
   * @default false
   */
  plainParameters?: boolean | undefined;
  /**
   * Also names the primary in the cache, in the key `failover:primary`, so that clients can follow it without any AWS
   * API. Upgrade every Region to 0.3.0 before you turn this on.
   * @default false
   */
  announcePrimary?: boolean | undefined;
  /**
   * By Region, the ECS services that are restarted when their Region publishes another host. With this setting, the
   * hosts, the port, the cluster's id and its Region are also published as plain text.
   */
  ecsServices?: Record<string, EcsServiceInput[]> | undefined;
};

/** An ECS service in the account of the configuration. Its tasks read the host from a parameter when they start. */
type EcsServiceInput = {
  /** The name of the ECS cluster. */
  cluster: string;
  /** The name of the service. */
  service: string;
};

/** When a Region is promoted, and when you are asked first. */
type PolicyInput = {
  /**
   * What happens in an outage. `'auto'` promotes without asking, `'approve'` asks you first, `'observe'` only reports,
   * and `'off'` starts no run. `'auto'` needs two ways to confirm an outage.
   * @default 'approve'
   */
  automation?: 'auto' | 'approve' | 'observe' | 'off' | undefined;
  /**
   * How long an outage must last before a promotion, in seconds. Choose more than ElastiCache needs to replace a failed
   * primary node. Clients wait this long in every real outage.
   * @default 120
   */
  persistence?: number | undefined;
  /**
   * How many seconds a run waits while ElastiCache is changing the Global Datastore. After that, a manual run stops,
   * and an automatic run asks for approval.
   * @default 180
   */
  grace?: number | undefined;
  /**
   * How many seconds of writes a failover may lose without an approval. That is the replication lag, plus any time in
   * which the primary was seen to take writes without replicating. The minimum is three check intervals of the
   * `profile`, so that one missed check does not force an approval.
   * @default 180
   */
  lossLimit?: number | undefined;
  /**
   * For how many seconds after a failover no Region promotes automatically, so that the primary cannot flap. Choose the
   * time that you need to review a failover. `gdf acknowledge` ends it early.
   * @default 3600
   */
  cooldown?: number | undefined;
  /**
   * How many seconds a request for approval stays open. Choose more than the on-call engineer needs to reach a
   * terminal. If nobody answers, the next run asks again.
   * @default 900
   */
  approval?: number | undefined;
  /**
   * How many seconds a promotion or a separation may take until every shard takes writes. After that you are paged.
   * Choose well above what `gdf report` shows for a switchover.
   * @default 300
   */
  promotion?: number | undefined;
  /**
   * For how many seconds a switchover may pause writes. If the primary has not moved by then, it takes writes again,
   * and those may be lost. Choose more than a promotion takes.
   * @default 180
   */
  freeze?: number | undefined;
  /**
   * What happens if ElastiCache does not complete a promotion. With `'approve'`, the run asks you whether to remove the
   * secondary from its Global Datastore, which makes it writable and cannot be undone. With `'never'`, no function has
   * that permission.
   * @default 'never'
   */
  separation?: 'never' | 'approve' | undefined;
  /**
   * The seconds between two checks while a run waits for evidence. A smaller value reacts sooner, and calls AWS more
   * often.
   * @default 5
   */
  poll?: number | undefined;
};

/** How the functions log in to the caches. */
type AccessInput = {
  /** Whether the caches use encryption in transit. */
  tls: boolean;
  /**
   * The login: `'none'`, `{ secret: { <Region>: <ARN> } }` or `{ iam: { user } }`.
   * @default 'none'
   */
  auth?: 'none' | SecretLoginInput | IamLoginInput | undefined;
  /** The certificate of a private certificate authority, as PEM text. ElastiCache's own certificates need none. */
  ca?: string | undefined;
};

type SecretLoginInput = {
  /**
   * The complete ARN of a secret in each Region of the cache. It holds only the AUTH token, or `{"username": "…",
   * "password": "…"}` with an optional user name. All secrets hold the same login, which every Region must accept.
   * [Other keys](clients.md#the-login), such as `auth_token`, work too.
   */
  secret: Record<string, string>;
};

type IamLoginInput = {
  /** IAM authentication. It needs `tls: true`. */
  iam: IamUserInput;
};

type IamUserInput = {
  /** The id of an ElastiCache user, not of an IAM user. */
  user: string;
};

/** The network of the functions that connect to the caches, in one Region. */
type NetworkInput = {
  /**
   * The id of the VPC. Give `vpc`, `subnets` and `securityGroups` together, or none of them if you pass a VPC to the
   * construct `GlobalDatastoreFailover`.
   */
  vpc?: string | undefined;
  /** The ids of up to 16 subnets that reach the cache. They need neither NAT nor VPC endpoints. */
  subnets?: string[] | undefined;
  /**
   * The ids of up to 5 security groups for the functions. They must allow egress to the cache's port, which a cache's
   * own group often does not. The cache must allow ingress from them.
   */
  securityGroups?: string[] | undefined;
  /**
   * Whether this network also reaches the other Regions' caches, by peering or a transit gateway. Only then does a
   * failed test write confirm an outage. Otherwise the primary's own Region makes the test write. The setting creates
   * no route.
   * @default false
   */
  reachesOthers?: boolean | undefined;
  /**
   * With `reachesOthers`, a TCP service that tells a broken route from a lost primary, such as a host in a third Region
   * behind the same transit gateway. It must not be in another member Region. While it is unreachable, a failed test
   * write confirms no outage.
   */
  control?: ControlInput | undefined;
};

type ControlInput = {
  /** Its host name or address. */
  host: string;
  /** Its TCP port. */
  port: number;
};

/** The DNS record that follows the primary. */
type DnsInput = {
  /** The id of the hosted zone in Route 53, such as `Z0123456789ABC`. */
  zone: string;
  /**
   * The name that clients use, in lower case, without a trailing dot. It must be a CNAME of this cache, or not exist
   * yet.
   */
  record: string;
  /**
   * The TTL of a new record, in seconds. Clients may follow a failover that much later. An existing record keeps a TTL
   * of up to 300 s: lower that in Route 53.
   * @default 5
   */
  ttl?: number | undefined;
  /**
   * A second name for clients, which follows a failover even while Route 53's control plane is down. Set it if a member
   * is in us-east-1. Not for `backups`.
   */
  takeover?: TakeoverInput | undefined;
};

/** A static name in front of the DNS record. docs/takeover.md explains it. */
type TakeoverInput = {
  /**
   * A new name in the same hosted zone, which usually points to `record`. If you change it, the deployment deletes the
   * old name at once: move its clients to `record` first.
   */
  name: string;
  /** The refuge: the member Region that can point `name` to itself. Choose the first of `preference`, never us-east-1. */
  region: string;
  /**
   * The primary endpoint of the refuge's cluster, or with cluster mode its configuration endpoint, without the port.
   */
  endpoint: string;
};

/** An alarm of your application that fires when its clients fail. */
type ClientAlarmInput = {
  /** The Region of the alarm. An alarm in the lost Region confirms nothing. */
  region: string;
  /** The name of the CloudWatch alarm, not its ARN. */
  name: string;
};

/** Rehearsals in AWS: the primary moves away from `home` and back while everything is healthy. */
type GameDaysInput = {
  /**
   * The Region in which the primary normally runs. A game day moves it to the first other Region of `preference`, and
   * back.
   */
  home: string;
  /**
   * When game days start by themselves, as a cron expression of EventBridge Scheduler, in UTC. `'cron(0 10 ? * TUE#1
   * *)'` is the first Tuesday of each month. Choose a quiet time.
   */
  schedule?: string | undefined;
  /**
   * How many minutes the primary stays away. Choose enough to see your application work there.
   * @default 10
   */
  soak?: number | undefined;
  /**
   * Allows game days with an outage, for a datastore with two members. It says for how many seconds writes may pause
   * before the promotion is called. Choose `persistence` plus at least 180 s for your approval: 300 or more with the
   * default policy.
   */
  outageLimit?: number | undefined;
  /**
   * What a game day must meet to pass.
   * @default { outage: 180 }
   */
  criteria?: CriteriaInput | undefined;
};

type CriteriaInput = {
  /**
   * For how many seconds clients may be unable to write during each move. With an outage, `persistence` and the wait
   * for an approval come on top.
   */
  outage: number;
};

/** A cache without a standby, which is backed up to another Region. It needs no Global Datastore. */
type BackedUpCacheInput = {
  /** The Region in which the cache normally runs. */
  home: string;
  /**
   * `'serverless'` for a serverless cache, or `'node'` for a lone node without a replication group.
   * @default a replication group
   */
  kind?: 'node' | 'serverless' | undefined;
  /**
   * For `home`, the id of the existing cluster or node, or the name of the serverless cache. For one other Region, the
   * id that a restored cluster gets.
   */
  replicationGroups: Record<string, string>;
  /**
   * Whether the cache has cluster mode, so that the sandbox plays it in that mode. A restore takes the mode from the
   * backup instead.
   * @default false
   */
  clusterMode?: boolean | undefined;
  /**
   * The interval between backups: `'2h'` to `'24h'`, or `'1d'` to `'30d'`. A restore loses what was written since the
   * last one.
   * @default '1d'
   */
  every?: string | undefined;
  /**
   * The time of a backup in UTC, such as `'03:00'`. `every` must then divide a day: with `'12h'`, another runs at
   * 15:00. Without `at`, the interval counts from the deployment.
   */
  at?: string | undefined;
  /**
   * How many complete backups are kept at least. None younger than `keep` × `every` is deleted: two days by default.
   * Choose enough to undo damage that you notice late.
   * @default 2
   */
  keep?: number | undefined;
  /**
   * Set it if your application flushes the cache. Normally, a backup after a flush or a sharp drop in keys is marked as
   * doubtful. With `true` it is not, even if the flush was a mistake. A backup after a node has restarted empty is
   * still marked.
   * @default false
   */
  flushedOnPurpose?: boolean | undefined;
  /** The settings of a restored cluster: for the other Region, and optionally for `home`. */
  restore: Record<string, RestoreInput>;
  /** How the functions log in to the cache. */
  access: AccessInput;
  /** Where the function that connects to the cache runs, in both Regions. */
  network: Record<string, NetworkInput>;
  /**
   * The memory of the function that connects to the cache, in MB. More than 90 shards need 1769.
   * @default 1024 with TLS, 256 without
   */
  functionMemory?: number | undefined;
  /** The DNS record that clients use, or `'none'` if they read only the parameter. */
  dns: 'none' | DnsInput;
  /**
   * Also publishes the hosts, the port and a URL as plain text.
   * @default false
   */
  plainParameters?: boolean | undefined;
  /** By Region, the ECS services that are restarted when their Region publishes another host, as for a datastore. */
  ecsServices?: Record<string, EcsServiceInput[]> | undefined;
};

/** What a restored cluster needs in its Region. These resources are Regional, so a backup cannot contain them. */
type RestoreInput = {
  /** The name of an ElastiCache subnet group in this Region. Every cache needs it, except a serverless one. */
  subnetGroup?: string | undefined;
  /** For a serverless cache: the ids of two or three subnets in this Region, each in another Availability Zone of one VPC. */
  subnets?: string[] | undefined;
  /** The ids of the cluster's security groups. They must allow ingress from your clients and the functions. */
  securityGroups: string[];
  /**
   * A second cluster id in this Region, which no cluster has. With it, a restore creates its cluster beside the one in
   * use, so the host changes. Begin it with the first id, such as `catalog-use1-b`.
   */
  spare?: string | undefined;
  /**
   * A node type such as `cache.r7g.large`, if this Region lacks the usual one.
   * @default that of the backed-up cluster
   */
  nodeType?: string | undefined;
  /**
   * The name of a parameter group in this Region. If the cache has its own, create the same one here.
   * @default ElastiCache's default group
   */
  parameterGroup?: string | undefined;
  /** The id of a user group in this Region. Needed if the cache has users, as with `iam`. */
  userGroups?: string[] | undefined;
  /** The ARN of your KMS key in this Region, for encryption at rest. */
  kmsKey?: string | undefined;
  /** The ARN of your Lambda function in this Region that fills the cache before clients move. */
  warmUp?: string | undefined;
  /**
   * When restore tests start by themselves, as a cron expression in UTC, such as `'cron(0 10 ? * WED#1 *)'`. AWS bills
   * each test's cluster by the hour.
   */
  testSchedule?: string | undefined;
};
