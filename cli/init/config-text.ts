import type { ConfigInput } from '../../functions/contract/config.ts';
import { initPlaceholder } from '../../functions/contract/placeholders.ts';
import { route53Region } from '../../functions/contract/takeover.ts';
import type { DiscoveredDatastore } from './compose-config.ts';

/** The comment written above each setting, keyed by setting name. */
const comments: Readonly<Record<string, string>> = {
  name: 'The prefix for stack, workflow and topic names. Do not change it after you deploy. See docs/deployments.md.',
  account: 'The AWS account that contains all of the resources below.',
  regions: 'Every Region that contains a datastore member, a cache or its backups. One stack is deployed in each.',
  witness: 'A Region without members that independently checks whether another Region is down.',
  pageTo:
    'The email addresses that receive pages. Each recipient must confirm the subscription within 48 hours, once per Region.',
  wakeOnCompositeAlarms:
    'Sends persistent problems to the pager, but not the two alarms that routine maintenance can trigger.',
  fewerWakes:
    'A known problem does not open another incident, and all backed-up caches in a failed Region share one incident. Your pager must accept composite alarms. Use the test pages to check that it does.',
  approveInConsole:
    'Adds a workflow for approving from the AWS console. Anyone with permission to start it can approve. See SECURITY.md.',
  compact:
    'Functions with the same privileges share a role, and all functions share three log groups. Do not change this after you deploy, because that deletes the function logs. See SECURITY.md.',
  backups:
    'Caches without a standby. Each is backed up to a second Region and restored on demand. See docs/backups.md.',
  home: 'The Region of the existing cluster. The ID in the other Region is for the cluster that a restore creates.',
  kind: "'serverless', or 'node' for a standalone node. The IDs go in `replicationGroups` for every kind of cache.",
  clusterMode: 'Makes the sandbox simulate cluster mode. The proxy does not support cluster mode. See docs/restart.md.',
  every: "From '2h' to '30d'. A restore loses all writes since the last backup.",
  keep: 'The number of backups to retain. Keep enough to recover from damage that you do not notice right away.',
  restore:
    'The settings for a restored cluster in each Region. `spare` is a second cluster ID, so that a restore can create a new cluster alongside the active one.',
  access: "How the functions authenticate: 'none', { secret: { <Region>: <secret ARN> } } or { iam: { user } }.",
  network:
    "The network for the functions that connect to the caches. These are the caches' subnets and security groups, so each group must allow the cache port from itself (ingress) and to itself (egress). Add `reachesOthers: true` if this network can reach the caches in the other Regions.",
  functionMemory: 'In MB. The functions need more than the default to read this many shards in time.',
  dns: "The CNAME that clients use. Use 'none' if clients only read the parameter.",
  ttl: 'Applies to a new record. An existing record keeps its TTL if it is 300 s or less. To change it, use Route 53.',
  preference: 'The order in which Regions take over.',
  policy:
    "'approve' requires your approval for each promotion. 'auto' requires two ways to confirm an outage. A witness is one. For the second, add a client alarm, or set reachesOthers if the VPCs are peered. See docs/deploy.md#turn-on-automatic-failover.",
  profile: "'fast' checks the caches every 10 s. 'economy' checks every 60 s and costs less.",
  ecsServices:
    'The ECS services to restart when the endpoint changes. Each must read its host from the failover parameters. Otherwise, RestartWouldFail pages you an hour after you deploy. See docs/restart.md.',
  announcePrimary:
    'Stores the primary Region in the failover:primary key, so that clients can query the caches to find the primary. See docs/clients.md.',
};

/** A choice that the user must make for each datastore, because gdf cannot detect whether the VPCs are peered. */
export const peeringNote =
  "You do not need restarts if the VPCs are not peered and each Region runs a service that uses its local cluster's endpoint. In that case, omit `ecsServices` unless a service reads the failover parameters or uses other caches too. If the VPCs are peered, set `reachesOthers` in each `network`.";

/** Useful optional settings. Each list is written as comments below the setting with the same key. */
const optionalSettings: Readonly<Record<string, readonly string[]>> = {
  pageTo: [
    'pager: true, // Adds a topic for PagerDuty. It receives only actionable alerts.',
    'chat: true, // Adds a topic for Slack or Teams.',
    'dashboard: true, // Adds a CloudWatch dashboard for each Region.',
    "runbook: 'https://wiki.example.com/failover', // Your copy of docs/runbook.md. Every page links to it.",
  ],
  preference: ["clientAlarms: [{ region: 'eu-west-1', name: 'writes-fail' }], // In a Region without members."],
};

/** Comment lines to append to `dns`, keyed by DNS record name. */
type Proposals = ReadonlyMap<string, readonly string[]>;

/** The content of the file other than the values. */
interface FormatContext {
  readonly proposals: Proposals;
  /** The expression to print in place of a value, keyed by object identity. */
  readonly references: ReadonlyMap<unknown, string>;
}

/** Generates the text of a configuration file that the user can edit. Pure. */
export const generateConfigFile = (
  config: ConfigInput,
  importPath: string,
  proposals: Proposals = new Map(),
): string => {
  const unknownGroups = findUnknownSecurityGroups(config);
  const references = new Map(
    unknownGroups.flatMap(({ key, lists }) => lists.map((list) => [list, `securityGroups[${quote(key)}]`] as const)),
  );
  const securityGroupLines = [
    '// The security groups for a restored cluster and for the functions that connect to it.',
    'const securityGroups = {',
    ...unknownGroups.map(({ key }) => `  ${quote(key)}: [${quote(initPlaceholder)}],`),
    '};',
    '',
  ];
  return [
    `import { defineConfig } from '${importPath}';`,
    '',
    ...(unknownGroups.length > 0 ? securityGroupLines : []),
    '/** Generated by gdf init from the resources in your account. Review it before you deploy. */',
    `export default defineConfig(${formatLiteral(config, '', { proposals, references })});`,
    '',
  ].join('\n');
};

/**
 * Finds the unknown security groups that both `restore` and `network` need, so that the user fills in each one only
 * once.
 */
const findUnknownSecurityGroups = ({ backups = {} }: ConfigInput) =>
  Object.entries(backups).flatMap(([name, { restore, network }]) =>
    Object.entries(restore)
      .map(([region, { securityGroups }]) => ({
        key: `${name} in ${region}`,
        lists: [securityGroups, network[region]?.securityGroups],
      }))
      .filter(({ lists }) => lists.every((list) => list?.includes(initPlaceholder))),
  );

const formatLiteral = (value: unknown, indent: string, context: FormatContext): string => {
  const innerIndent = `${indent}  `;
  if (Array.isArray(value)) return context.references.get(value) ?? formatList(value, indent);
  if (typeof value !== 'object' || value === null) return quote(value);
  if (Object.keys(value).length === 0) return '{}';
  const members = Object.entries(value).map(([key, member]) => {
    const line = `${innerIndent}${formatKey(key)}: ${formatLiteral(member, innerIndent, context)},\n`;
    // A cache can have the same name as a setting, such as `profile`.
    if ('replicationGroups' in Object(member)) return line;
    const leadingComment =
      key === 'ecsServices' ? formatServicesComment(value, innerIndent) : formatComment(comments[key], innerIndent);
    return `${leadingComment}${line}${formatOptionalSettingLines(key, innerIndent)}`;
  });
  const proposalLines = (context.proposals.get(Object(value).record) ?? []).map((line) => `${innerIndent}// ${line}\n`);
  return `{\n${[...members, ...proposalLines].join('')}${formatServicesExample(value, innerIndent)}${indent}}`;
};

const formatServicesComment = (cache: object, indent: string): string =>
  formatComment(comments.ecsServices, indent) +
  ('globalReplicationGroupId' in cache ? formatComment(peeringNote, indent) : '');

/** Adds an example for a cache without any discovered services, because a service may read its host from a secret. */
const formatServicesExample = (value: object, indent: string): string => {
  const [region] = Object.keys(Object(value).replicationGroups ?? {});
  if (region === undefined || 'ecsServices' in value) return '';
  const example = `ecsServices: { ${quote(region)}: [{ cluster: 'production', service: 'web' }] },`;
  return `${formatServicesComment(value, indent)}${indent}// ${example}\n`;
};

/** Primitive values share one line. Each object, such as a service, gets its own line. */
const formatList = (items: readonly unknown[], indent: string): string => {
  if (!items.some((item) => typeof item === 'object')) return `[${items.map(quote).join(', ')}]`;
  const lines = items.map((item) => {
    const members = Object.entries(Object(item)).map(([key, member]) => `${formatKey(key)}: ${quote(member)}`);
    return `${indent}  { ${members.join(', ')} },\n`;
  });
  return `[\n${lines.join('')}${indent}]`;
};

const quote = (value: unknown): string =>
  typeof value === 'string'
    ? `'${escapeLineSeparators(JSON.stringify(value)).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
    : JSON.stringify(value);

/** JSON does not escape the Unicode line and paragraph separators, and either one would end a comment. */
const escapeLineSeparators = (json: string): string =>
  json.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');

const formatKey = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? key : quote(key));

const formatOptionalSettingLines = (key: string, indent: string): string =>
  (optionalSettings[key] ?? []).map((line) => `${indent}// ${line}\n`).join('');

const formatComment = (text: string | undefined, indent: string): string =>
  (text?.match(/.{1,100}(\s|$)/g) ?? []).map((line) => `${indent}// ${line.trimEnd()}\n`).join('');

/**
 * Builds comment lines that suggest `dns.takeover`, keyed by DNS record name. It is not enabled by default, because it
 * has a cost and clients must switch to a new name. Pure.
 */
export const buildTakeoverProposals = (
  { datastores }: ConfigInput,
  discoveredDatastores: readonly DiscoveredDatastore[],
): ReadonlyMap<string, readonly string[]> =>
  new Map(
    Object.values(datastores).flatMap(({ dns, preference, globalReplicationGroupId }) => {
      const region = preference.find((member) => member !== route53Region);
      if (dns === 'none' || !preference.includes(route53Region) || region === undefined) return [];
      const { clusters = [] } = discoveredDatastores.find(({ id }) => id === globalReplicationGroupId) ?? {};
      const { ConfigurationEndpoint, NodeGroups } = clusters.find((cluster) => cluster.region === region)?.group ?? {};
      const endpoint = (ConfigurationEndpoint ?? NodeGroups?.[0]?.PrimaryEndpoint)?.Address ?? initPlaceholder;
      const lines = [
        `This record cannot be changed while ${route53Region} is down. Clients that use the name below would still fail over.`,
        'Read docs/takeover.md, and then uncomment the next line.',
        `takeover: { name: ${quote(dns.record.replace('.', '-ha.'))}, region: ${quote(region)}, endpoint: ${quote(endpoint)} },`,
      ];
      return [[dns.record, lines] as const];
    }),
  );
