import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { strToU8, zipSync } from 'fflate';
import { names } from '../../functions/contract/names.ts';
import { type MockService, mockEcs } from './mock-ecs.ts';
import { runGdf } from './run-gdf.ts';

export const [home, away] = ['us-east-1', 'us-west-2'];
export const toAway = ['--backup-region', away];
export const keyIn = (region: string): string => `arn:aws:kms:${region}:111122223333:key/mrk-1234abcd`;

/** The items in one Region's ElastiCache lists, by list name. */
type Lists = Readonly<Record<string, readonly object[]>>;

interface Account {
  readonly regions: Readonly<Record<string, readonly Lists[]>>;
  /** The target of each CNAME. */
  readonly records?: Readonly<Record<string, string>>;
  /** Actions or services that are denied. */
  readonly denied?: readonly string[];
  /** A protected name and its deployment, by Region. */
  readonly deployed?: Readonly<Record<string, readonly string[]>>;
  /** The configuration in the deployed functions' zip file. */
  readonly deployedConfig?: object;
  /** The ECS services in each Region. */
  readonly services?: Readonly<Record<string, readonly MockService[]>>;
  /** Each security group's rules, as EC2 returns them. No other groups exist. */
  readonly securityGroups?: Readonly<Record<string, object>>;
  /** Is called for each request, and can return a different response body. */
  readonly intercept?: (call: {
    readonly action: string;
    readonly body: string;
  }) => Promise<string | undefined> | string | undefined;
  readonly environment?: Readonly<Record<string, string>>;
}

export const cache = (id: string, group: object = {}, node: object = {}): Lists => ({
  ReplicationGroups: [{ ReplicationGroupId: id, ...group }],
  CacheClusters: [
    {
      ReplicationGroupId: id,
      CacheSubnetGroupName: 'caches',
      SecurityGroups: { member: { SecurityGroupId: 'sg-00000001' } },
      ...node,
    },
  ],
});
/** `zones` contains the last letter of each subnet's Availability Zone. */
export const subnets = (name: string, zones = 'a'): Lists => {
  const Subnet = [...zones].map((zone, at) => ({
    SubnetIdentifier: `subnet-${at + 1}`,
    SubnetAvailabilityZone: { Name: zone },
  }));
  return { CacheSubnetGroups: [{ CacheSubnetGroupName: name, VpcId: 'vpc-1', Subnets: { Subnet } }] };
};
export const node = (id: string, more: object = {}): Lists => ({
  CacheClusters: [
    {
      CacheClusterId: id,
      Engine: 'redis',
      CacheSubnetGroupName: 'caches',
      SecurityGroups: { member: { SecurityGroupId: 'sg-00000001' } },
      CacheNodes: { CacheNode: { Endpoint: { Address: `${id}.abc123.0001.use1.cache.amazonaws.com` } } },
      ...more,
    },
  ],
});
export const serverless = (name: string, more: object = {}): Lists => ({
  ServerlessCaches: [
    {
      ServerlessCacheName: name,
      ARN: `arn:aws:elasticache:${home}:111122223333:serverlesscache:${name}`,
      Engine: 'valkey',
      Status: 'available',
      Endpoint: { Address: `${name}-abc123.serverless.use1.cache.amazonaws.com` },
      SubnetIds: { SubnetId: ['subnet-a', 'subnet-b'] },
      SecurityGroupIds: { SecurityGroupId: 'sg-0000000a' },
      ...more,
    },
  ],
});
/** One member of a Global Datastore. Both members have the same id. */
export const datastore = (id: string, group: object = {}): readonly Lists[] => {
  const global = { GlobalReplicationGroupId: `ldgnf-${id}` };
  const GlobalReplicationGroupMember = Object.entries({ [home]: 'PRIMARY', [away]: 'SECONDARY' }).map(
    ([ReplicationGroupRegion, Role]) => ({ ReplicationGroupId: id, ReplicationGroupRegion, Role }),
  );
  return [
    cache(id, { GlobalReplicationGroupInfo: global, ...group }),
    { GlobalReplicationGroups: [{ ...global, Members: { GlobalReplicationGroupMember } }] },
  ];
};
export const user = (UserId: string, Type: string, AccessString = 'on ~* +@all'): Lists => ({
  Users: [{ UserId, UserName: UserId, AccessString, Authentication: { Type }, UserGroupIds: { member: 'shop' } }],
});

export const xml = (value: unknown): string =>
  typeof value === 'object'
    ? Object.entries(Object(value))
        .flatMap(([name, inner]) => [inner ?? []].flat().map((each) => `<${name}>${xml(each)}</${name}>`))
        .join('')
    : String(value);

/** Returns one item per page. A node's endpoint is only included on request. */
const pageOf = (query: URLSearchParams, all: readonly Lists[]): object => {
  const list = String(query.get('Action')).replace('Describe', '');
  const items = all.flatMap((lists) => lists[list] ?? []);
  const marker = list === 'ServerlessCaches' ? 'NextToken' : 'Marker';
  const at = Number(query.get(marker) ?? 0);
  const item = ['Users', 'UserGroups', 'ServerlessCaches'].includes(list) ? 'member' : list.slice(0, -1);
  const shown = items[at] && { ...items[at], ...(!query.has('ShowCacheNodeInfo') && { CacheNodes: undefined }) };
  return { [list]: { [item]: shown }, [marker]: at + 1 < items.length ? at + 1 : undefined };
};

const route53 = (url: string, { records = {} }: Account): object => {
  const ResourceRecordSet = Object.entries(records).map(([Name, Value]) => ({
    Name,
    Type: 'CNAME',
    TTL: 5,
    ResourceRecords: { ResourceRecord: { Value } },
  }));
  return url.includes('rrset')
    ? { ResourceRecordSets: { ResourceRecordSet } }
    : { HostedZones: { HostedZone: { Id: '/hostedzone/Z1' } } };
};

const denialOf = (service: string): readonly [number, string] => {
  if (['kms', 'lambda'].includes(service)) return [400, '{"__type":"AccessDeniedException"}'];
  const ec2Response = { Code: 'UnauthorizedOperation', Message: 'You are not authorized to perform this operation.' };
  if (service === 'ec2') return [403, xml({ Response: { Errors: { Error: ec2Response } } })];
  return [403, xml({ ErrorResponse: { Error: { Code: 'AccessDenied' } } })];
};

/** Each subnet has the CIDR block 10.0.1.0/24. */
const ec2 = (query: URLSearchParams, { securityGroups = {} }: Account): object => {
  const id = query.get('Filter.1.Value.1') ?? '';
  const subnet = { subnetId: id, vpcId: id.replace('subnet', 'vpc'), cidrBlock: '10.0.1.0/24' };
  const group = securityGroups[id] && { groupId: id, ...securityGroups[id] };
  return query.get('Action') === 'DescribeSubnets'
    ? { DescribeSubnetsResponse: { subnetSet: { item: subnet } } }
    : { DescribeSecurityGroupsResponse: { securityGroupInfo: { item: group } } };
};

const ecsResponse = (ask: () => object): readonly [number, string] => {
  try {
    return [200, JSON.stringify(ask())];
  } catch (error) {
    return [400, JSON.stringify({ __type: Object(error).name, message: Object(error).message })];
  }
};

const codePath = '/code.zip?X-Amz-Signature=a%2Fb';

/** Responds as AWS would for this account. The subnet `subnet-x` is in `vpc-x` unless it belongs to a subnet group. */
export const createMockServer = (account: Account): Server => {
  const { regions, denied = [], deployed = {}, services = {} } = account;
  const ecs = new Map(Object.entries(services).map(([region, these]) => [region, mockEcs(these, { denied })]));
  return createServer(async (request, response) => {
    const body = await text(request);
    const query = new URLSearchParams(body);
    const [, , region = '', service = ''] = request.headers.authorization?.split('/') ?? [];
    const action =
      service === 'ecs'
        ? String(request.headers['x-amz-target']).replace(/.*\./, '')
        : (query.get('Action') ?? service);
    const replaced = await account.intercept?.({ action, body });
    if (replaced !== undefined) return response.end(replaced);
    if (request.url === codePath)
      return response.end(zipSync({ 'config.json': strToU8(JSON.stringify(account.deployedConfig)) }));
    if (account.deployedConfig && request.url?.includes(names.touchCache('')))
      return response.end(JSON.stringify({ Code: { Location: `http://${request.headers.host}${codePath}` } }));
    if (service === 'ecs') {
      const [status, answer] = ecsResponse(() =>
        (ecs.get(region) ?? mockEcs([], { denied })).answer(action, JSON.parse(body)),
      );
      return response.writeHead(status).end(answer);
    }
    const [status, denial] = denialOf(service);
    if (denied.includes(action)) return response.writeHead(status).end(denial);
    if (request.url?.includes(names.touchCache('')) && !deployed[region])
      return response.writeHead(404, { 'x-amzn-errortype': 'ResourceNotFoundException' }).end('{}');
    if (service === 'route53') return response.end(xml({ Response: route53(request.url ?? '', account) }));
    if (service === 'kms') return response.end('{"KeyMetadata":{"Enabled":true}}');
    if (service === 'ec2') return response.end(xml(ec2(query, account)));
    const [name, DEPLOYMENT_NAME] = deployed[region] ?? [];
    const Functions = name
      ? [{ FunctionName: names.touchCache(name), Environment: { Variables: { DEPLOYMENT_NAME } } }]
      : [];
    if (service === 'lambda') return response.end(JSON.stringify({ Functions }));
    const result = service === 'sts' ? { Account: '111122223333' } : pageOf(query, regions[region] ?? []);
    return response.end(xml({ [`${action}Response`]: { [`${action}Result`]: result } }));
  });
};

/** Runs `gdf init` against this account. */
export const init = async (account: Account, more: readonly string[] = [], name = 'failover.config.json') => {
  const server = createMockServer(account);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-init-'));
  const file = path.resolve(folder, name);
  try {
    const ran = await runGdf(['init', '--to', file, '--timeout', '60', ...more], {
      AWS_ACCESS_KEY_ID: 'key',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_ENDPOINT_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      ...account.environment,
    });
    const written = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
    return { ...ran, written, config: written && name.endsWith('.json') ? JSON.parse(written) : undefined };
  } finally {
    server.close();
    rmSync(folder, { recursive: true });
  }
};

/** Joins the wrapped lines of each comment. */
export const unwrapComments = (source: unknown): string => String(source).replace(/\n *\/\/ (?! )/g, ' ');

/** The commented configuration that `gdf init` generates for this account. */
export const readComments = async (account: Account, more: readonly string[] = []): Promise<string> =>
  unwrapComments((await init(account, more, 'failover.config.ts')).written);

const members = [
  ...datastore('sessions'),
  ...datastore('scores', { ClusterEnabled: true, TransitEncryptionEnabled: true }),
  subnets('caches', 'abc'),
];

/** Two Global Datastores, two replication groups, a standalone node, two serverless caches and a Memcached cluster. */
export const mixedAccount: Account = {
  regions: {
    [home]: [
      ...members,
      cache('catalog', { TransitEncryptionEnabled: true, AuthTokenEnabled: true }),
      cache('search'),
      node('legacy'),
      node('pages', { Engine: 'memcached' }),
      serverless('carts', { UserGroupId: 'shop' }),
      serverless('jobs'),
      user('failover', 'iam'),
    ],
    [away]: members,
  },
  records: {
    'legacy.example.internal.': 'legacy.abc123.0001.use1.cache.amazonaws.com',
    'carts.example.internal.': 'carts-abc123.serverless.use1.cache.amazonaws.com',
  },
};
