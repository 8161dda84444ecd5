/** The comment above the first use of each setting, keyed by setting name. */
export const comments: Readonly<Record<string, string>> = {
  name: 'The prefix for stack, workflow and topic names. Do not change it after you deploy. See docs/deployments.md.',
  account: 'The AWS account that contains all of the resources below.',
  regions: 'Every Region that contains a datastore member, a cache or its backups. One stack is deployed in each.',
  witness: 'A Region without members that independently checks whether another Region is down.',
  pageTo:
    'The email addresses that receive pages. Each recipient must confirm the subscription within 48 hours, once per Region.',
  approveInConsole:
    'Adds a workflow for approving from the AWS console. Anyone with permission to start it can approve. See SECURITY.md.',
  compact:
    'Functions with the same privileges share a role, and all functions share three log groups. Do not change this after you deploy, because that deletes the function logs. See SECURITY.md.',
  backups:
    'Each entry is backed up to a second Region and restored on demand. A datastore without an entry is backed up too, but its restore cannot be tested. See docs/backups.md.',
  backup: 'AWS cannot export a cluster with data tiering, so this datastore is not backed up.',
  home: 'The Region of the existing cluster. The ID in the other Region is for the cluster that a restore creates.',
  kind: "'serverless', or 'node' for a standalone node. The IDs go in `replicationGroups` for every kind of cache.",
  clusterMode: 'Makes the sandbox simulate cluster mode. The proxy does not support cluster mode. See docs/restart.md.',
  every:
    "From '2h' to '30d'. A restore loses all writes since the last backup. Restored sessions may have expired, and completed jobs in a queue run again.",
  keep: 'The number of backups to retain. Keep enough to recover from damage that you do not notice right away.',
  restore:
    'The settings for a restored cluster in each Region. `spare` is a second cluster ID, so that a restore can create a new cluster alongside the active one.',
  access: "How the functions authenticate: 'none', { secret: { <Region>: <name or ARN> } } or { iam: { user } }.",
  network:
    "The network for the functions that connect to the caches. Its security groups must allow outbound traffic to the cache port, and the cache's groups must allow that traffic in. Add `reachesOthers: true` if this network can reach the caches in the other Regions.",
  isolated:
    'Your applications cannot reach this network yet, so a restore here does not move them. See docs/backups.md#restore-into-an-isolated-network.',
  nodeType:
    "gdf sets this if AWS no longer creates the cache's own node type. A T3 node has less memory than a T2 node, so choose a larger one if the cache is nearly full.",
  plainParameters: 'Publishes the host, port and URL as separate parameters, which a task definition can read.',
  functionMemory: 'In MB. The functions need more than the default to read this many shards in time.',
  dns: "The CNAME that clients use. gdf looks for a single simple record that points to the primary. With 'none', clients must read the parameter.",
  ttl: 'Applies to a new record. An existing record keeps its TTL if it is 300 s or less. To change it, use Route 53.',
  preference: 'The order in which Regions take over. The current primary comes last.',
  policy:
    "'approve' requires your approval for each promotion. 'auto' requires two ways to confirm an outage. A witness is one. For the second, add a client alarm, or set reachesOthers if the VPCs are peered. See docs/deploy.md#turn-on-automatic-failover.",
  profile: "'fast' checks the caches every 10 s. 'economy' checks every 60 s and costs less.",
  ecsServices:
    'The ECS services to restart when the endpoint changes. List a service once it reads its host from the failover parameters, or RestartWouldFail pages you after an hour. Its tasks need a NAT gateway or an interface endpoint for Systems Manager (ssm). gdf checklist has the steps. gdf cannot detect hosts in secrets, files or images. See docs/restart.md.',
  announcePrimary:
    'Stores the primary Region in the failover:primary key, so that clients can query the caches to find the primary, and pauses writes to a replaced primary. See docs/clients.md.',
};

/** A choice that the user must make for each datastore, because gdf cannot detect whether the VPCs are peered. */
export const peeringNote =
  "You do not need restarts if the VPCs are not peered and each Region runs a service that uses its local cluster's endpoint. In that case, omit `ecsServices` unless a service reads the failover parameters or uses other caches too. If the VPCs are peered, set `reachesOthers` in each `network`.";

/** Useful optional settings. Each list is written as comments below the first use of its key. */
export const optionalSettings: Readonly<Record<string, readonly string[]>> = {
  pageTo: [
    'pager: true, // Adds a topic for PagerDuty. It receives only actionable alerts.',
    'chat: true, // Adds a topic for Slack or Teams.',
    'dashboard: true, // Adds a CloudWatch dashboard for each Region.',
    "runbook: 'https://wiki.example.com/failover', // Your copy of docs/runbook.md. Every page links to it.",
    "permissionsBoundary: 'policy-name', // For every role in the stacks, if your organisation requires one.",
  ],
  spare: ["testSchedule: 'cron(0 9 ? * TUE#1 *)', // Tests a restore every month. AWS charges for each test cluster."],
  preference: [
    "clientAlarms: [{ region: 'eu-west-1', name: 'writes-fail' }], // Confirms an outage. In a Region without members.",
  ],
};
