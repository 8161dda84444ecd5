/*
 * The configuration as people write it. The types are written out because the compiler drops the comments of a type
 * that it infers from a schema, and an editor shows only what the package's declarations hold.
 *
 * `node script/write-configuration.ts` makes the tables of docs/configuration.md from these comments and the schemas.
 */

/** The whole configuration, before `defineConfig` fills in the defaults. docs/configuration.md is its reference. */
export type ConfigInput = {
  /** The 12-digit id of the AWS account that holds the caches and gets the stacks. */
  account: string;
  /** Every Region that holds a member of a datastore or a backed-up cache, and no other. Each gets one stack. */
  regions: string[];
  /**
   * A Region without members. On request, a function there tests whether the API of the primary Region answers, which
   * is one confirmation of an outage. Recommended: it needs no VPC, and costs nothing while it is idle.
   */
  witness?: string | undefined;
  /**
   * The e-mail addresses that receive every page. Each must confirm its subscription, once per Region.
   * @default []
   */
  pageTo?: string[] | undefined;
  /**
   * Adds the topic `failover-pager` to each Region, for PagerDuty or another pager that reads CloudWatch's alarms. It
   * gets only what needs a person.
   * @default false
   */
  pager?: boolean | undefined;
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
   * The URL of the runbook, without `#`: the page in your repository, or a copy in your wiki with the same headings.
   * Every page and alarm links to it. Set it, because the default does not work as a link in a mail.
   * @default 'docs/runbook.md'
   */
  runbook?: string | undefined;
  /**
   * Up to 50 tags for every resource of the stacks that takes tags, such as `{ team: 'payments' }`. A health check of
   * `dns.takeover` has room for the first nine. Snapshots and restored clusters get none.
   */
  tags?: Record<string, string> | undefined;
  /**
   * The permissions boundary of every role: what follows `policy/` in the ARN of a managed policy of `account`, such as
   * `'platform/Boundary'`. It must allow all that the roles' own policies allow, in every Region of the configuration.
   */
  permissionsBoundary?: string | undefined;
  /**
   * How long the logs of the functions and workflows are kept, in days. Choose a number that CloudWatch Logs offers,
   * such as 14, 30, 365 or 3653.
   * @default 90
   */
  logRetention?: number | undefined;
  /**
   * The Global Datastores, each under a name of your choice, such as `sessions`. The names of its parameters, alarms
   * and runs contain that name. About 39 can have a member in one Region, or about 35 with game days.
   */
  datastores: Record<string, DatastoreInput>;
  /**
   * Caches without a standby, each under a name of your choice, such as `catalog`. No datastore may have that name, and
   * it must not begin with another cache's name and a hyphen.
   */
  backups?: Record<string, BackedUpCacheInput> | undefined;
};

/** One Global Datastore. */
type DatastoreInput = {
  /** The id of the Global Datastore, with the prefix that ElastiCache gave it, such as `ldgnf-sessions`. */
  globalReplicationGroupId: string;
  /** For each of the two or three member Regions: the id of its replication group. */
  replicationGroups: Record<string, string>;
  /** How the functions log in to the caches. */
  access: AccessInput;
  /** For each member Region: the network of the functions that connect to the caches. */
  network: Record<string, NetworkInput>;
  /**
   * The memory of the functions that connect to the caches, in MB. Lambda allots CPU in proportion to it. The default is
   * enough for 90 shards. More shards need 1769, which is a whole core.
   * @default 1024 with TLS, 256 without
   */
  functionMemory?: number | undefined;
  /** The DNS record that clients use, or `'none'` if they read only the parameter. */
  dns: 'none' | DnsInput;
  /**
   * Alarms of your application that go off when its clients fail. They are one confirmation of an outage, so they must
   * never go off while the clients of any Region can write. Keep them in a Region without members.
   * @default []
   */
  clientAlarms?: ClientAlarmInput[] | undefined;
  /**
   * Each member Region once, in the order in which they take over. Only the first one that is SECONDARY may promote
   * itself automatically. Put the usual primary last.
   */
  preference: string[];
  /**
   * When a Region is promoted, and when people are asked first.
   * @default {}
   */
  policy?: PolicyInput | undefined;
  /**
   * How often `Probe` checks the caches: every 60 s with `'economy'`, every 10 s with `'fast'`. Choose `'fast'` if a
   * minute of outage matters: it finds one sooner, allows a smaller `lossLimit`, and costs more.
   * @default 'economy'
   */
  profile?: 'fast' | 'economy' | undefined;
  /** Allows game days: rehearsals in AWS, in which the primary moves away and back. */
  gameDays?: GameDaysInput | undefined;
  /**
   * Also publishes the host names and the port as plain-text parameters, for clients that cannot parse JSON. These
   * carry no epoch.
   * @default false
   */
  plainParameters?: boolean | undefined;
  /**
   * Also names the primary in the cache, in the key `failover:primary`, so that clients can follow it without any AWS
   * API. Upgrade every Region to 0.3.0 before you turn this on.
   * @default false
   */
  announcePrimary?: boolean | undefined;
};

/** When a Region is promoted, and when people are asked first. */
type PolicyInput = {
  /**
   * What happens in an outage. `'auto'` promotes without people, `'approve'` asks them first, `'observe'` only reports,
   * and `'off'` starts no run. Keep `'approve'` until you trust the system. `'auto'` is accepted only where two
   * confirmations of an outage are possible.
   * @default 'approve'
   */
  automation?: 'auto' | 'approve' | 'observe' | 'off' | undefined;
  /**
   * How long an outage must last before a promotion, in seconds. Choose more than ElastiCache needs to replace a failed
   * primary node within its Region. Clients wait this long in every real outage.
   * @default 120
   */
  persistence?: number | undefined;
  /**
   * How long a run waits for a change of the Global Datastore that is already under way, in seconds. After that it asks
   * people. Raise it if you would rather wait than be asked.
   * @default 180
   */
  grace?: number | undefined;
  /**
   * The largest loss of writes that is accepted without asking people, in seconds. It covers the delay of replicated
   * data, and the time for which the primary was seen to take writes without replication. Choose what your application
   * can afford to lose. The minimum is three checks of the `profile`, so that one failed check does not exceed it.
   * @default 180
   */
  lossLimit?: number | undefined;
  /**
   * How long after a failover no Region promotes automatically, in seconds. It keeps the primary from moving back and
   * forth. Choose the time that people need to review a failover: `gdf acknowledge` ends it early.
   * @default 3600
   */
  cooldown?: number | undefined;
  /**
   * How long people have to answer a request for approval, in seconds. Choose more than the person on call needs to
   * reach a terminal. If nobody answers, the next run asks again.
   * @default 900
   */
  approval?: number | undefined;
  /**
   * How long a promotion or a separation may take until every shard takes writes, in seconds. After that people are
   * paged. Choose well above what `gdf report` shows for a switchover.
   * @default 300
   */
  promotion?: number | undefined;
  /**
   * How long a switchover may pause writes while the primary has not moved, in seconds. After that clients write to the
   * old primary again, and those writes may be lost. Choose more than a promotion takes.
   * @default 180
   */
  freeze?: number | undefined;
  /**
   * Whether a run may ask people for the last resort when a promotion leads to no writes: the cluster leaves its Global
   * Datastore, which cannot be undone. Only with `'approve'` does any function have the permission for that call.
   * @default 'never'
   */
  separation?: 'never' | 'approve' | undefined;
  /**
   * The time between two readings while a run waits for evidence, in seconds. A smaller value saves
   * a few seconds, and makes more calls to AWS.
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
  /**
   * The certificate of a private certificate authority, as PEM text and not as a path. ElastiCache's own certificates
   * need none.
   */
  ca?: string | undefined;
};

type SecretLoginInput = {
  /**
   * For each Region of the cache: the complete ARN of a secret in that Region. It holds only the AUTH token, or
   * `{"username": "…", "password": "…"}`, in which the user name is optional. All secrets hold the same login, and the
   * caches of every Region must accept it.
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
   * The id of the VPC. Give `vpc`, `subnets` and `securityGroups` together. Leave all three out if you pass a VPC to the
   * construct `GlobalDatastoreFailover`.
   */
  vpc?: string | undefined;
  /** The ids of up to 16 subnets from which the cache can be reached. They need neither NAT nor VPC endpoints. */
  subnets?: string[] | undefined;
  /**
   * The ids of the functions' security groups, at most 5. They must allow egress to the cache's port, and the cache must
   * allow ingress from them. A cache's own group often allows no egress.
   */
  securityGroups?: string[] | undefined;
  /**
   * Whether this network also reaches the caches of the other Regions, by peering or a transit gateway. A failed test
   * write to the primary is then one confirmation of an outage. Without a path, the primary's own Region makes the test
   * write, and its failure confirms nothing.
   * @default false
   */
  reachesOthers?: boolean | undefined;
  /**
   * A service outside the other member Regions that accepts TCP connections. While it does not answer either, this
   * network is at fault, and its failures confirm no outage. Choose one that is reached by the same route as the caches.
   */
  control?: ControlInput | undefined;
};

type ControlInput = {
  /** The host name or address of the service. */
  host: string;
  /** The TCP port of the service. */
  port: number;
};

/** The DNS record that follows the primary. */
type DnsInput = {
  /** The id of the hosted zone in Route 53, such as `Z0123456789ABC`. */
  zone: string;
  /**
   * The name that clients use, in lower case and without a trailing dot. It must be a CNAME of this cache alone, or not
   * exist yet.
   */
  record: string;
  /**
   * The time to live of a new DNS record, in seconds. Its clients may follow a failover that much later. An existing
   * record keeps its TTL of up to 300 s: change that in Route 53.
   * @default 5
   */
  ttl?: number | undefined;
  /**
   * A second name for clients, which follows a failover to one Region even while Route 53's control plane in us-east-1
   * is down. Set it if a member is in us-east-1. Not for a cache under `backups`.
   */
  takeover?: TakeoverInput | undefined;
};

/** A static name in front of the DNS record. docs/takeover.md explains it. */
type TakeoverInput = {
  /**
   * The name for clients, in the same hosted zone. It must not exist yet. It usually points to `record`. A deployment
   * with another name deletes the old one at once: move its clients to `record` first.
   */
  name: string;
  /** The refuge: the member Region that can point `name` to itself. Choose the first of `preference`, never us-east-1. */
  region: string;
  /** The primary endpoint of the refuge's cluster, or with cluster mode its configuration endpoint. Without the port. */
  endpoint: string;
};

/** An alarm of your application that goes off when its clients fail. */
type ClientAlarmInput = {
  /** The Region of the alarm. An alarm in the lost Region confirms nothing. */
  region: string;
  /** The name of the CloudWatch alarm, not its ARN. */
  name: string;
};

/** Rehearsals in AWS: the primary moves away from `home` and back while everything is healthy. */
type GameDaysInput = {
  /** The member Region to which the primary belongs. It moves to the first other Region of `preference`. */
  home: string;
  /**
   * When game days start by themselves, in UTC, as a cron expression of EventBridge Scheduler. For example,
   * `'cron(0 10 ? * TUE#1 *)'` is the first Tuesday of each month. Choose a quiet time. Without it, only people start
   * them.
   */
  schedule?: string | undefined;
  /**
   * How long the primary stays away from home, in minutes. Choose enough to see your application work there.
   * @default 10
   */
  soak?: number | undefined;
  /**
   * Allows game days with an outage, and says how long one waits for the promotion call, in seconds. Clients cannot
   * write in that time. Choose `persistence` and the time that your people need to approve: at least 180 s more than
   * `persistence`. The datastore must have two members.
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
   * How long clients may be unable to write during each move, in seconds. Choose what your application can bear. In a
   * game day with an outage, `persistence` and the wait for an approval come on top.
   */
  outage: number;
};

/** A cache without a standby, which is backed up to another Region. It needs no Global Datastore. */
type BackedUpCacheInput = {
  /** The Region in which the cache normally runs. */
  home: string;
  /** For `home`: the id of the existing cluster. For one other Region: the id that a restored cluster gets there. */
  replicationGroups: Record<string, string>;
  /**
   * The interval between two backups: `'2h'` to `'24h'`, or `'1d'` to `'30d'`. A restore loses what was written since
   * the last backup, so choose what you can afford to lose.
   * @default '1d'
   */
  every?: string | undefined;
  /**
   * The time of day of a backup, in UTC, such as `'03:00'`. Choose a quiet time. `every` must then divide a day: with
   * `'12h'`, there is another backup at 15:00. Without `at`, the interval counts from the deployment.
   */
  at?: string | undefined;
  /**
   * How many complete backups are kept at least. None that is younger than `keep` × `every` is deleted. Choose enough to
   * reach back before damage that you notice late.
   * @default 2
   */
  keep?: number | undefined;
  /** For the other Region: the settings of the restored cluster. */
  restore: Record<string, RestoreInput>;
  /** How the functions log in to the cache. */
  access: AccessInput;
  /** For both Regions: the network of the function that connects to the cache. */
  network: Record<string, NetworkInput>;
  /**
   * The memory of the function that connects to the cache, in MB. The default is enough for 90 shards. More shards need
   * 1769, which is a whole core.
   * @default 1024 with TLS, 256 without
   */
  functionMemory?: number | undefined;
  /** The DNS record that clients use, or `'none'` if they read only the parameter. */
  dns: 'none' | DnsInput;
  /**
   * Also publishes the host names and the port as plain-text parameters, for clients that cannot parse JSON.
   * @default false
   */
  plainParameters?: boolean | undefined;
};

/** What a restored cluster needs in its Region. These resources are Regional, so a backup cannot contain them. */
type RestoreInput = {
  /** The name of an ElastiCache subnet group in this Region. */
  subnetGroup: string;
  /** The ids of the cluster's security groups. They must allow ingress from your clients and from the functions. */
  securityGroups: string[];
  /**
   * The node type of the restored cluster, such as `cache.r7g.large`. Set it if this Region lacks the usual one.
   * @default that of the backed-up cluster
   */
  nodeType?: string | undefined;
  /**
   * The name of an ElastiCache parameter group in this Region. If the cache has a group of its own, create the same one
   * here.
   * @default ElastiCache's default group
   */
  parameterGroup?: string | undefined;
  /** The id of an ElastiCache user group in this Region, in a list. Needed if the cache has users, as with `iam`. */
  userGroups?: string[] | undefined;
  /** The ARN of your own KMS key in this Region, for encryption at rest. */
  kmsKey?: string | undefined;
  /** The ARN of your own Lambda function in this Region, which fills the restored cache before it is published. */
  warmUp?: string | undefined;
  /**
   * When restore tests start by themselves, in UTC, as a cron expression of EventBridge Scheduler. For example,
   * `'cron(0 10 ? * WED#1 *)'` is the first Wednesday of each month. AWS bills each test's nodes by the hour. Without
   * it, only people start tests.
   */
  testSchedule?: string | undefined;
};
