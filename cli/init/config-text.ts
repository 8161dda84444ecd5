import type { ConfigInput } from '../../functions/contract/config.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import { route53Region } from '../../functions/contract/takeover.ts';
import type { Found } from './compose-config.ts';

/** The comment above each setting, by its name. */
const comments: Readonly<Record<string, string>> = {
  name: 'Stands before the names of the stacks, workflows and topics. Keep it once you have deployed. See docs/deployments.md.',
  account: 'The AWS account that holds everything below.',
  regions: 'Every Region that holds a member of some datastore, or a cache or its backups. Each gets one stack.',
  witness: 'A Region without members, which checks a lost Region from outside.',
  pageTo: 'Who gets the pages: e-mail addresses. Each must confirm its subscription within 48 hours, once per Region.',
  wakeOnCompositeAlarms: 'A pager gets trouble that lasts, but not the two alarms that routine maintenance can fire.',
  fewerWakes:
    'A known problem does not wake you again, and the backed-up caches of a lost Region share one incident. A pager must accept composite alarms: the test pages show whether it does.',
  approveInConsole:
    'Adds a workflow to approve from the AWS console. Whoever may start it is an approver. See SECURITY.md.',
  compact:
    "Functions of the same privilege share a role, and all share three log groups. Keep it once you have deployed: a change deletes the functions' logs. See SECURITY.md.",
  backups:
    'Caches without a standby. Each is backed up to a second Region, and restored when you ask. See docs/backups.md.',
  home: 'The Region of the cluster that exists. The id in the other Region is for the cluster that a restore creates.',
  kind: "'serverless', or 'node' for a node without a replication group. `replicationGroups` has the ids of every kind.",
  clusterMode: 'So that the sandbox plays cluster mode too. The proxy cannot serve such a cache: see docs/restart.md.',
  every: "From '2h' to '30d'. A restore loses what was written since the last backup.",
  keep: 'How many backups are kept. Keep enough to undo damage that you notice late.',
  restore:
    'What a restored cluster gets in each Region. `spare` is a second id, so that a restore can create its cluster beside the one in use.',
  access: "How the functions log in: 'none', { secret: { <Region>: <secret ARN> } } or { iam: { user } }.",
  network:
    "Where the functions that connect to the caches run. These are the caches' own subnets and security groups: a group must allow the cache's port from itself (ingress) and to itself (egress). Add `reachesOthers: true` where this network reaches the other Regions' caches.",
  functionMemory: 'In MB. The functions need more than the default to read this many shards in time.',
  dns: "The CNAME that clients use. 'none' if they read the parameter only.",
  ttl: 'For a new record. An existing one keeps a TTL of up to 300 s: change that in Route 53.',
  preference: 'The order in which Regions take over.',
  policy:
    "'approve' asks you before each promotion. 'auto' needs two ways to confirm an outage, and a witness is one. Add a client alarm, or set reachesOthers if the VPCs are peered. See docs/deploy.md#turn-on-automatic-failover.",
  profile: "'fast' checks the caches every 10 s. 'economy' checks every 60 s, and costs less.",
  ecsServices:
    'The ECS services to restart when the host changes. Each must read its host from our parameters, or RestartWouldFail pages you an hour after the deployment. See docs/restart.md.',
  announcePrimary:
    "Keeps the primary's Region in the key failover:primary, so that clients can ask the caches where to write. See docs/clients.md.",
};

/** A datastore's choice, which gdf cannot make: it does not see whether the VPCs are peered. */
export const onPeering =
  "You need no restart if there is no peering between the VPCs, and each Region has a service on its own cluster's endpoint. Then leave out `ecsServices`, unless a service reads our parameters. If you have peering, set `reachesOthers` in each `network`.";

/** Optional settings that are worth knowing. They are written as comments, below the setting that has their key. */
const optional: Readonly<Record<string, readonly string[]>> = {
  pageTo: [
    'pager: true, // Adds a topic for PagerDuty. It gets only what needs action.',
    'chat: true, // Adds a topic for Slack or Teams.',
    'dashboard: true, // Adds a CloudWatch dashboard for each Region.',
    "runbook: 'https://wiki.example.com/failover', // Your copy of docs/runbook.md. Every page links to it.",
  ],
  preference: ["clientAlarms: [{ region: 'eu-west-1', name: 'writes-fail' }], // In a Region without members."],
};

/** Comment lines to put at the end of `dns`, by the name of its record. */
type Proposals = ReadonlyMap<string, readonly string[]>;

/** What the text has besides the values. */
interface Extras {
  readonly proposals: Proposals;
  /** The expression that stands for a value, by the value's identity. */
  readonly references: ReadonlyMap<unknown, string>;
}

/** The text of a configuration file that the user can go on editing. Pure. */
export const configText = (config: ConfigInput, from: string, proposals: Proposals = new Map()): string => {
  const open = openGroupsIn(config);
  const references = new Map(
    open.flatMap(({ key, lists }) => lists.map((list) => [list, `securityGroups[${quoted(key)}]`] as const)),
  );
  const shared = [
    '// The security groups of a restored cluster, and of the functions that connect to it.',
    'const securityGroups = {',
    ...open.map(({ key }) => `  ${quoted(key)}: [${quoted(toFillIn)}],`),
    '};',
    '',
  ];
  return [
    `import { defineConfig } from '${from}';`,
    '',
    ...(open.length > 0 ? shared : []),
    '/** Written by gdf init from what is in the account: check it, then deploy. */',
    `export default defineConfig(${literal(config, '', { proposals, references })});`,
    '',
  ].join('\n');
};

/** The unknown security groups that both `restore` and `network` need, so that the user fills each in once. */
const openGroupsIn = ({ backups = {} }: ConfigInput) =>
  Object.entries(backups).flatMap(([name, { restore, network }]) =>
    Object.entries(restore)
      .map(([region, { securityGroups }]) => ({
        key: `${name} in ${region}`,
        lists: [securityGroups, network[region]?.securityGroups],
      }))
      .filter(({ lists }) => lists.every((list) => list?.includes(toFillIn))),
  );

const literal = (value: unknown, indent: string, extras: Extras): string => {
  const inner = `${indent}  `;
  if (Array.isArray(value)) return extras.references.get(value) ?? listOf(value, indent);
  if (typeof value !== 'object' || value === null) return quoted(value);
  if (Object.keys(value).length === 0) return '{}';
  const members = Object.entries(value).map(([key, member]) => {
    const line = `${inner}${nameOf(key)}: ${literal(member, inner, extras)},\n`;
    // A cache may have the name of a setting, such as `profile`.
    if ('replicationGroups' in Object(member)) return line;
    const above = key === 'ecsServices' ? onServices(value, inner) : comment(comments[key], inner);
    return `${above}${line}${optionalBelow(key, inner)}`;
  });
  const proposed = (extras.proposals.get(Object(value).record) ?? []).map((line) => `${inner}// ${line}\n`);
  return `{\n${[...members, ...proposed].join('')}${servicesExample(value, inner)}${indent}}`;
};

const onServices = (cache: object, indent: string): string =>
  comment(comments.ecsServices, indent) + ('globalReplicationGroupId' in cache ? comment(onPeering, indent) : '');

/** For a cache in which no service was found, because a secret may hold its host. */
const servicesExample = (value: object, indent: string): string => {
  const [region] = Object.keys(Object(value).replicationGroups ?? {});
  if (region === undefined || 'ecsServices' in value) return '';
  const example = `ecsServices: { ${quoted(region)}: [{ cluster: 'production', service: 'web' }] },`;
  return `${onServices(value, indent)}${indent}// ${example}\n`;
};

/** Plain values share a line. An object, such as a service, gets its own. */
const listOf = (items: readonly unknown[], indent: string): string => {
  if (!items.some((item) => typeof item === 'object')) return `[${items.map(quoted).join(', ')}]`;
  const lines = items.map((item) => {
    const members = Object.entries(Object(item)).map(([key, member]) => `${nameOf(key)}: ${quoted(member)}`);
    return `${indent}  { ${members.join(', ')} },\n`;
  });
  return `[\n${lines.join('')}${indent}]`;
};

const quoted = (value: unknown): string =>
  typeof value === 'string'
    ? `'${oneLine(JSON.stringify(value)).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
    : JSON.stringify(value);

/** JSON leaves Unicode's line and paragraph separators as they are, and either would end a comment. */
const oneLine = (json: string): string => json.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');

const nameOf = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? key : quoted(key));

const optionalBelow = (key: string, indent: string): string =>
  (optional[key] ?? []).map((line) => `${indent}// ${line}\n`).join('');

const comment = (text: string | undefined, indent: string): string =>
  (text?.match(/.{1,100}(\s|$)/g) ?? []).map((line) => `${indent}// ${line.trimEnd()}\n`).join('');

/**
 * Comment lines that propose `dns.takeover`, by the name of the DNS record. It is only proposed, because it costs money,
 * and clients must change their name. Pure.
 */
export const takeoverProposals = (
  { datastores }: ConfigInput,
  found: readonly Found[],
): ReadonlyMap<string, readonly string[]> =>
  new Map(
    Object.values(datastores).flatMap(({ dns, preference, globalReplicationGroupId }) => {
      const region = preference.find((member) => member !== route53Region);
      if (dns === 'none' || !preference.includes(route53Region) || region === undefined) return [];
      const { clusters = [] } = found.find(({ id }) => id === globalReplicationGroupId) ?? {};
      const { ConfigurationEndpoint, NodeGroups } = clusters.find((each) => each.region === region)?.group ?? {};
      const endpoint = (ConfigurationEndpoint ?? NodeGroups?.[0]?.PrimaryEndpoint)?.Address ?? toFillIn;
      const lines = [
        `This record cannot be changed while ${route53Region} is lost. Clients of the name below would follow all the same.`,
        'Read docs/takeover.md, then remove the slashes from the next line.',
        `takeover: { name: ${quoted(dns.record.replace('.', '-ha.'))}, region: ${quoted(region)}, endpoint: ${quoted(endpoint)} },`,
      ];
      return [[dns.record, lines] as const];
    }),
  );
