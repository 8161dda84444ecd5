/*
 * The configuration as users write it. The types are spelled out because the compiler drops the comments from types
 * that it infers from a schema, and editors only show what is in the package's declarations.
 *
 * `node script/write-configuration.ts` generates the tables in docs/configuration.md from these comments and the
 * schemas.
 */

/**
 * The complete configuration, before `defineConfig` applies the defaults. See docs/configuration.md for the reference.
 */
export type ConfigInput = {
  /**
   * A name that distinguishes this deployment from others in the same account, such as `'staging'`. Use up to 12
   * lower-case letters and digits. It is prefixed to the names of the stacks, workflows, topics and buckets. Changing
   * it creates a new deployment instead of renaming the existing one.
   */
  name?: string | undefined;
  /** The 12-digit ID of the AWS account that owns the caches. */
  account: string;
  /**
   * The Regions that contain a datastore member or a backed-up cache. Do not list any others. One stack is deployed to
   * each Region.
   */
  regions: string[];
  /**
   * A Region outside `regions` that is used to check whether the ElastiCache API in the primary Region is responding.
   * This counts as one of the signals that confirm an outage. A witness is recommended: it does not need a VPC and
   * costs nothing while idle.
   */
  witness?: string | undefined;
  /**
   * The email addresses that receive every page. Each recipient must confirm the subscription within 48 hours, once per
   * Region.
   * @default []
   */
  pageTo?: string[] | undefined;
  /**
   * Adds the `failover-pager` topic to each Region, for PagerDuty or any other pager that accepts CloudWatch alarms.
   * The topic only receives pages that require action.
   * @default false
   */
  pager?: boolean | undefined;
  /**
   * Adds the `failover-chat` topic to each Region, for Slack or Teams through Amazon Q Developer. The topic receives
   * every page.
   * @default false
   */
  chat?: boolean | undefined;
  /**
   * Adds a CloudWatch dashboard named `failover-<region>` for each Region.
   * @default false
   */
  dashboard?: boolean | undefined;
  /**
   * Adds the `failover-approval` workflow, which lets you approve or decline a request from the AWS console. Anyone who
   * can start this workflow can approve, so review who has permission to start all workflows in the account.
   * @default false
   */
  approveInConsole?: boolean | undefined;
  /**
   * The URL of your copy of the runbook, without a `#` fragment. The copy must keep the same headings, because every
   * page and alarm links to it. Always set this: the default is a file path, which cannot be opened from an email.
   * @default 'docs/runbook.md'
   */
  runbook?: string | undefined;
  /**
   * Whether functions with the same privileges share a role, and all functions in a stack share three log groups. This
   * halves the number of roles to review. Changing it later deletes the functions' logs, as well as roles that your
   * policies may reference.
   * @default false
   */
  compact?: boolean | undefined;
  /**
   * Up to 50 tags for the resources in the stacks, such as `{ team: 'payments' }`, or 49 with backups.
   * Only the first nine are applied to a
   * `dns.takeover` health check. The tags also apply to restore test clusters. Any other restored cluster inherits the
   * original cluster's tags, and only gets these tags if AWS rejects the originals. A snapshot, and a stack that
   * `gdf deploy` creates, get them only if AWS denies the request without them. In GovCloud and China, stacks, dashboards
   * and event source mappings are otherwise not tagged.
   */
  tags?: Record<string, string> | undefined;
  /**
   * The permissions boundary for every role. Specify the part after `policy/` in the ARN of a managed policy in
   * `account`, such as `'platform/Boundary'`. The boundary must allow everything that the roles' policies allow, in
   * every Region.
   */
  permissionsBoundary?: string | undefined;
  /**
   * The number of days to retain logs. Use a value that CloudWatch Logs supports, such as 14, 30 or 365.
   * @default 90
   */
  logRetention?: number | undefined;
  /**
   * The Global Datastores, keyed by a name such as `sessions`. The name appears in the datastore's parameters, alarms
   * and runs. With `compact`, a Region usually supports at least 25 datastores and backed-up caches together.
   */
  datastores: Record<string, DatastoreInput>;
  /**
   * The caches that have no standby, keyed by a name such as `catalog`. The name must differ from every datastore name.
   * It also must not begin with another cache's name followed by a hyphen, such as `catalog-eu`.
   */
  backups?: Record<string, BackedUpCacheInput> | undefined;
};

/** One Global Datastore. */
type DatastoreInput = {
  /** The ID of the Global Datastore, including the prefix that ElastiCache adds, such as `ldgnf-sessions`. */
  globalReplicationGroupId: string;
  /** The ID of the replication group in each of the two or three member Regions. */
  replicationGroups: Record<string, string>;
  /**
   * Whether the caches have cluster mode enabled, so that the sandbox can simulate them in that mode. The deployed
   * functions read the mode from ElastiCache instead. If it is `compatible`, `true` publishes the configuration endpoint.
   * @default false
   */
  clusterMode?: boolean | undefined;
  /** How the functions connect and authenticate to the caches. */
  access: AccessInput;
  /** The network settings for the functions that connect to the caches, for each member Region. */
  network: Record<string, NetworkInput>;
  /**
   * The memory size of the functions that connect to the caches, in MB. The default is enough for 90 shards. For more
   * shards, use 1769, which provides one full vCPU.
   * @default 1024 with TLS, 256 without
   */
  functionMemory?: number | undefined;
  /** The DNS record that clients use, or `'none'` if clients only read the parameter. */
  dns: 'none' | DnsInput;
  /**
   * Your application's CloudWatch alarms, which count as one of the signals that confirm an outage. They must fire only
   * when clients in every Region are unable to write. Create them in a Region that does not host a member cluster.
   * @default []
   */
  clientAlarms?: ClientAlarmInput[] | undefined;
  /**
   * The order in which the member Regions should take over. List each member Region once, with the usual primary last.
   * Only the first secondary in the list promotes itself automatically.
   */
  preference: string[];
  /**
   * Controls when a Region is promoted, and when your approval is required.
   * @default {}
   */
  policy?: PolicyInput | undefined;
  /**
   * How often the caches are checked: every 60 s with `'economy'`, or every 10 s with `'fast'`. `'fast'` detects
   * outages sooner and allows a lower `lossLimit`, but costs more.
   * @default 'economy'
   */
  profile?: 'fast' | 'economy' | undefined;
  /** Enables game days, which are rehearsals in AWS that move the primary to another Region and back. */
  gameDays?: GameDaysInput | undefined;
  /**
   * Also publishes the hosts, the port and a URL as plain-text parameters without an epoch, for clients that cannot
   * parse JSON.
   * @default false
   */
  plainParameters?: boolean | undefined;
  /**
   * Also announces the primary in the cache key `failover:primary`, so that clients can follow a failover without
   * calling any AWS API. It also lets a Region pause writes to a primary that a failover has replaced. Turn it off only
   * if your applications cannot tolerate that key.
   * @default true
   */
  announcePrimary?: boolean | undefined;
  /**
   * The ECS services to restart when their Region publishes a new host, keyed by Region. This setting also publishes
   * the hosts, the port, the cluster ID and the cluster's Region as plain-text parameters.
   */
  ecsServices?: Record<string, EcsServiceInput[]> | undefined;
  /**
   * Adjusts the datastore's backups, which are taken daily and after each promotion. `false` turns them off. A flush
   * or an empty restart then leaves no copy of the keys. Omit this if an entry under `backups` has its cluster.
   */
  backup?: false | DatastoreBackupInput | undefined;
};

/** The schedule of a datastore's backups. */
type DatastoreBackupInput = {
  /**
   * The interval between backups: `'2h'` to `'24h'`, or `'1d'` to `'30d'`.
   * @default '1d'
   */
  every?: string | undefined;
  /** The time of day for backups in UTC, such as `'03:00'`. Without it, they follow the time of deployment. */
  at?: string | undefined;
  /**
   * The minimum number of complete backups to retain.
   * @default 7
   */
  keep?: number | undefined;
  /**
   * Set this if your application flushes the cache. A flush then wakes nobody and makes no backup suspect, even if it
   * was a mistake.
   * @default false
   */
  flushedOnPurpose?: boolean | undefined;
};

/** An ECS service in the configured account. Its tasks read the host from a parameter at startup. */
type EcsServiceInput = {
  /** The name of the ECS cluster. */
  cluster: string;
  /** The name of the service. */
  service: string;
};

/** Controls when a Region is promoted, and when your approval is required. */
type PolicyInput = {
  /**
   * The response to an outage. `'auto'` promotes without approval, `'approve'` requests your approval first,
   * `'observe'` only reports, and `'off'` does not start a run. `'auto'` requires two ways to confirm an outage.
   * @default 'approve'
   */
  automation?: 'auto' | 'approve' | 'observe' | 'off' | undefined;
  /**
   * How long an outage must last before a promotion, in seconds. Allow more time than ElastiCache needs to replace a
   * failed primary node. This adds directly to the downtime in every real outage.
   * @default 120
   */
  persistence?: number | undefined;
  /**
   * How long a run waits while ElastiCache is modifying the Global Datastore, in seconds. After this time, a manual run
   * stops and an automatic run requests approval.
   * @default 180
   */
  grace?: number | undefined;
  /**
   * The maximum data loss that a failover may cause without approval, in seconds of writes. The loss is the replication
   * lag plus any time during which the primary was observed accepting writes without replicating them. The minimum is
   * three check intervals of the `profile`, so that one missed check does not force an approval.
   * @default 180
   */
  lossLimit?: number | undefined;
  /**
   * How long automatic promotion is suspended in all Regions after a failover, in seconds. This prevents the primary
   * from flapping. Allow enough time to review a failover. `gdf acknowledge` ends the cooldown early.
   * @default 3600
   */
  cooldown?: number | undefined;
  /**
   * How long an approval request stays open, in seconds. Allow more time than the on-call engineer needs to reach a
   * terminal. If the request expires, the next run requests approval again.
   * @default 900
   */
  approval?: number | undefined;
  /**
   * How long to wait for every shard to accept writes after a promotion or separation, in seconds. You are paged if it
   * takes longer. Set this well above the switchover time that `gdf report` shows.
   * @default 300
   */
  promotion?: number | undefined;
  /**
   * How long a switchover may pause writes, in seconds. If the secondary has not been promoted by then, the old primary
   * starts accepting writes again. Those writes may be lost. Allow more time than a promotion takes. During a network
   * partition, the old primary's Region holds the pause for up to 15 minutes instead.
   * @default 180
   */
  freeze?: number | undefined;
  /**
   * The response if ElastiCache does not complete a promotion. With `'approve'`, the run requests your approval to
   * remove the secondary from its Global Datastore. This makes the secondary writable and cannot be undone. With
   * `'never'`, no function has permission to do this.
   * @default 'never'
   */
  separation?: 'never' | 'approve' | undefined;
  /**
   * The interval between checks while a run waits for evidence, in seconds. With a lower value, the run reacts sooner
   * but calls AWS more often.
   * @default 5
   */
  poll?: number | undefined;
};

/** How the functions connect and authenticate to the caches. */
type AccessInput = {
  /** Whether the caches use encryption in transit. */
  tls: boolean;
  /**
   * The authentication method: `'none'`, `{ secret: { <Region>: <name or ARN> } }` or `{ iam: { user } }`.
   * @default 'none'
   */
  auth?: 'none' | SecretAuthInput | IamAuthInput | undefined;
  /**
   * The certificate of a private certificate authority, in PEM format. Not required for the certificates that
   * ElastiCache issues.
   */
  ca?: string | undefined;
};

type SecretAuthInput = {
  /**
   * The name or complete ARN of a secret in each of the cache's Regions. A replica has the same name as its original.
   * A secret in another account needs its ARN. The secret contains a bare AUTH token, a `rediss://`
   * URL, or `{"username": "…", "password": "…"}`, where the user name is optional. All secrets must contain the same
   * credentials, and every Region must accept them. [Other keys](clients.md#authentication), such as `auth_token`, are also
   * supported.
   */
  secret: Record<string, string>;
};

type IamAuthInput = {
  /** IAM authentication. Requires `tls: true`. */
  iam: IamUserInput;
};

type IamUserInput = {
  /** The ID of an ElastiCache user (not an IAM user). */
  user: string;
};

/** The network settings in one Region for the functions that connect to the caches. */
type NetworkInput = {
  /**
   * The ID of the VPC. Specify `vpc`, `subnets` and `securityGroups` together, or omit all three if you pass a VPC to
   * the `GlobalDatastoreFailover` construct.
   */
  vpc?: string | undefined;
  /** The IDs of up to 16 subnets that can reach the cache. They do not need NAT or VPC endpoints. */
  subnets?: string[] | undefined;
  /**
   * The IDs of up to 5 security groups for the functions. They must allow outbound traffic to the cache's port. The
   * cache's own security group often lacks this rule. The cache must allow inbound traffic from these groups.
   */
  securityGroups?: string[] | undefined;
  /**
   * Whether this network can also reach the caches in the other Regions, through VPC peering or a transit gateway. A
   * failed test write only confirms an outage if this is `true`. If it is `false`, the test write is sent from the
   * primary Region. This setting does not create any routes.
   * @default false
   */
  reachesOthers?: boolean | undefined;
  /**
   * Marks a network that your applications cannot reach yet, such as the VPC that `gdf init --bootstrap` creates. A
   * restore there creates the cluster, but [moves clients](backups.md#restore-into-an-isolated-network) only with
   * `--existing --accept`. Allowed only in the recovery Region of a cache under `backups`, and not with `reachesOthers`.
   * @default false
   */
  isolated?: boolean | undefined;
  /**
   * A TCP endpoint, such as a host in a third Region behind the same transit gateway, that is used to tell a routing
   * failure from a primary failure. Applies only with `reachesOthers`. It must not be in another member Region. While
   * it is unreachable, a failed test write does not confirm an outage.
   */
  control?: ControlInput | undefined;
};

type ControlInput = {
  /** The host name or IP address of the service. */
  host: string;
  /** The TCP port of the service. */
  port: number;
};

/** The DNS record that points to the primary. */
type DnsInput = {
  /** The ID of the Route 53 hosted zone, such as `Z0123456789ABC`. */
  zone: string;
  /**
   * The name that clients use, in lower case and without a trailing dot. If the record already exists, it must be a
   * CNAME that points to this cache.
   */
  record: string;
  /**
   * The TTL for a new record, in seconds. Clients may keep using the old endpoint for this long after a failover. An
   * existing record keeps its current TTL (capped at 300 s). To reduce it, edit the record in Route 53.
   * @default 5
   */
  ttl?: number | undefined;
  /**
   * An additional DNS name that fails over even while the Route 53 control plane is down. Set this if a member is in
   * us-east-1. Not supported for `backups`.
   */
  takeover?: TakeoverInput | undefined;
};

/** A static name in front of the DNS record. See docs/takeover.md. */
type TakeoverInput = {
  /**
   * A new name in the same hosted zone. It normally points to `record`. Changing it deletes the old name as soon as you
   * deploy, so point clients to `record` first.
   */
  name: string;
  /**
   * The member Region that `takeover.name` fails over to. Use the first Region in `preference`, but never us-east-1.
   */
  region: string;
  /**
   * The primary endpoint of the takeover Region's cluster, without the port. In cluster mode, use the configuration
   * endpoint.
   */
  endpoint: string;
};

/** An application alarm that fires when your clients cannot use the cache. */
type ClientAlarmInput = {
  /** The Region of the alarm. An alarm in the Region that is down cannot confirm an outage. */
  region: string;
  /** The name of the CloudWatch alarm (not its ARN). */
  name: string;
};

/** Rehearsals in AWS that move the primary away from `home` and back while everything is healthy. */
type GameDaysInput = {
  /**
   * The Region in which the primary normally runs. A game day moves the primary to the first other Region in
   * `preference`, and then back.
   */
  home: string;
  /**
   * The schedule for automatic game days, as an EventBridge Scheduler cron expression in UTC. For example,
   * `'cron(0 10 ? * TUE#1 *)'` runs on the first Tuesday of each month. Choose a time with little traffic.
   */
  schedule?: string | undefined;
  /**
   * How long the primary stays in the other Region, in minutes. Allow enough time to confirm that your application
   * works there.
   * @default 10
   */
  soak?: number | undefined;
  /**
   * Enables simulated outages in game days. The value is the maximum time, in seconds, that writes are paused before
   * the promotion is requested. Requires a datastore with two members. Set it to at least `persistence` plus 180 s to
   * allow time for approval (300 with the default policy).
   */
  outageLimit?: number | undefined;
  /**
   * The criteria that a game day must meet to pass.
   * @default { outage: 180 }
   */
  criteria?: CriteriaInput | undefined;
};

type CriteriaInput = {
  /**
   * How long clients may be unable to write during each cutover, in seconds. For a game day with an outage,
   * `persistence` and the wait for approval are added to this limit.
   */
  outage: number;
};

/** A cache that has no standby and is backed up to another Region. It does not need a Global Datastore. */
type BackedUpCacheInput = {
  /** The Region in which the cache normally runs. */
  home: string;
  /**
   * `'serverless'` for a serverless cache, or `'node'` for a standalone node that is not in a replication group.
   * @default a replication group
   */
  kind?: 'node' | 'serverless' | undefined;
  /**
   * The cluster ID in each of two Regions. For `home`, specify the ID of the existing cluster or node, or the name of
   * the serverless cache. For the recovery Region, specify the ID to give a restored cluster.
   */
  replicationGroups: Record<string, string>;
  /**
   * Whether the cache has cluster mode enabled, so that the sandbox can simulate it in that mode. A restore reads the
   * mode from the backup instead. If the mode is `compatible`, `true` publishes the configuration endpoint.
   * @default false
   */
  clusterMode?: boolean | undefined;
  /**
   * The interval between backups: `'2h'` to `'24h'`, or `'1d'` to `'30d'`. A restore loses all writes since the last
   * backup.
   * @default '1d'
   */
  every?: string | undefined;
  /**
   * The time of day for backups in UTC, such as `'03:00'`. `every` must then divide evenly into a day. For example,
   * with `'12h'` a second backup runs at 15:00. Without `at`, the interval is measured from the time of deployment.
   */
  at?: string | undefined;
  /**
   * The minimum number of complete backups to retain. Backups are retained for at least `keep` × `every` (a week by
   * default). Retain enough backups to recover from data corruption that is not detected right away.
   * @default 7
   */
  keep?: number | undefined;
  /**
   * Set this if your application flushes the cache. By default, a backup that follows a flush or a sharp drop in the
   * key count is marked as suspect. With `true` it is not marked, even if the flush was a mistake. A backup taken after
   * a node restarts with no data is still marked as suspect.
   * @default false
   */
  flushedOnPurpose?: boolean | undefined;
  /** The settings for a restored cluster in the recovery Region and, optionally, in `home`. */
  restore: Record<string, RestoreInput>;
  /** How the functions connect and authenticate to the cache. */
  access: AccessInput;
  /** The network settings for the function that connects to the cache, for both Regions. */
  network: Record<string, NetworkInput>;
  /**
   * The memory size of the function that connects to the cache, in MB. For more than 90 shards, use 1769.
   * @default 1024 with TLS, 256 without
   */
  functionMemory?: number | undefined;
  /** The DNS record that clients use, or `'none'` if clients only read the parameter. */
  dns: 'none' | DnsInput;
  /**
   * Also publishes the hosts, the port and a URL as plain-text parameters.
   * @default false
   */
  plainParameters?: boolean | undefined;
  /**
   * The ECS services to restart when their Region publishes a new host, keyed by Region. Works the same way as for a
   * datastore.
   */
  ecsServices?: Record<string, EcsServiceInput[]> | undefined;
};

/** The resources that a restored cluster needs in its Region. They are Regional, so a backup cannot contain them. */
type RestoreInput = {
  /** The name of an ElastiCache subnet group in this Region. Required unless the cache is serverless. */
  subnetGroup?: string | undefined;
  /**
   * For a serverless cache, the IDs of two or three subnets in this Region. They must be in the same VPC and in
   * different Availability Zones.
   */
  subnets?: string[] | undefined;
  /**
   * The IDs of the cluster's security groups. They must allow inbound traffic from your clients and from the functions.
   */
  securityGroups: string[];
  /**
   * A second, unused cluster ID in this Region. If set, a restore creates the new cluster alongside the one in use, so
   * the host changes. Use the first ID as its prefix, as in `catalog-use1-b`.
   */
  spare?: string | undefined;
  /**
   * The node type of the restored cluster, such as `cache.r7g.large`. Set this if the Region does not offer the
   * original one.
   * @default the backed-up cluster's node type
   */
  nodeType?: string | undefined;
  /**
   * The name of a parameter group in this Region. If the cache uses a custom parameter group, create an identical group
   * in this Region.
   * @default the group that the cache last had in this Region, or else ElastiCache's default group
   */
  parameterGroup?: string | undefined;
  /** The ID of a user group in this Region. Required if the cache has users, for example with `iam`. */
  userGroups?: string[] | undefined;
  /** The ARN of your KMS key in this Region, for encryption at rest. */
  kmsKey?: string | undefined;
  /** The ARN of your Lambda function in this Region that warms up the cache before clients are moved to it. */
  warmUp?: string | undefined;
  /**
   * The schedule for automatic restore tests, as a cron expression in UTC, such as `'cron(0 10 ? * WED#1 *)'`. AWS
   * bills each test cluster by the hour.
   */
  testSchedule?: string | undefined;
};
