import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from '@jest/globals';
import { names } from '../../functions/contract/names.ts';
import { unwrapComments } from './mock-account.ts';
import { runGdf } from './run-gdf.ts';

interface Account {
  /** CNAME records as `[name, Region of the cluster, more XML]`. */
  readonly records?: readonly (readonly string[])[];
  readonly shards?: number;
  /** The names of the Lambda functions in each Region. */
  readonly functions?: readonly string[];
  /** The name of those functions' deployment, if it has one. */
  readonly owner?: string;
  /** Returns the error code and message for a call. */
  readonly refuse?: (call: { region: string; service: string; action: string }) => readonly string[] | undefined;
}

const members = { 'us-west-2': 'PRIMARY', 'us-east-1': 'SECONDARY' };
const hostIn = (region = ''): string => `sessions.${region}.cache.example.com`;
const tag = (names: string, ...content: readonly string[]): string =>
  names.split(' ').reduceRight((inner, name) => `<${name}>${inner}</${name}>`, content.join(''));

const elastiCache = (region: string, shards: number): Record<string, string> => {
  const id = tag('ReplicationGroupId', 'sessions');
  const globalId = tag('GlobalReplicationGroupId', 'ldgnf-sessions');
  const subnetGroup = tag('CacheSubnetGroupName', 'caches');
  const listed = Object.entries(members).map(([each, role]) =>
    tag('GlobalReplicationGroupMember', id, tag('ReplicationGroupRegion', each), tag('Role', role)),
  );
  return {
    DescribeGlobalReplicationGroups: tag(
      'GlobalReplicationGroups GlobalReplicationGroup',
      globalId,
      tag('Members', ...listed),
    ),
    DescribeReplicationGroups: tag(
      'ReplicationGroups ReplicationGroup',
      ...[id, tag('GlobalReplicationGroupInfo', globalId)],
      tag('ARN', `arn:aws:elasticache:${region}:111122223333:replicationgroup:sessions`),
      tag('NodeGroups', tag('NodeGroup PrimaryEndpoint Address', hostIn(region)).repeat(shards)),
    ),
    DescribeCacheClusters: tag(
      'CacheClusters CacheCluster',
      id,
      subnetGroup,
      tag('SecurityGroups member SecurityGroupId', 'sg-1'),
    ).replace('</CacheClusters>', `${tag('CacheCluster CacheClusterId', 'lone')}$&`),
    DescribeCacheSubnetGroups: tag(
      'CacheSubnetGroups CacheSubnetGroup',
      ...[subnetGroup, tag('VpcId', 'vpc-1'), tag('Subnets Subnet SubnetIdentifier', 'subnet-1')],
    ),
  };
};

const route53 = (url: string, records: NonNullable<Account['records']>): string => {
  if (!url.includes('rrset')) return tag('Response HostedZones HostedZone Id', '/hostedzone/Z1');
  const sets = records.map(([name = '', region, more = '']) =>
    tag(
      'ResourceRecordSet',
      ...[tag('Name', `${name}.example.internal.`), tag('Type', 'CNAME'), tag('TTL', '60'), more],
      tag('ResourceRecords ResourceRecord Value', hostIn(region)),
    ),
  );
  return tag('Response ResourceRecordSets', ...sets);
};

/** One function per page. */
const lambda = (url: string, { functions = [], owner }: Account): string => {
  const page = Number(/Marker=(\d+)/.exec(url)?.[1] ?? 0);
  return JSON.stringify({
    Functions: functions
      .slice(page, page + 1)
      .map((FunctionName) => ({ FunctionName, Environment: { Variables: { DEPLOYMENT_NAME: owner } } })),
    NextMarker: page + 1 < functions.length ? String(page + 1) : undefined,
  });
};

/** Runs `gdf init` against a fake account with one Global Datastore. */
const init = async ({ records = [], shards = 1, functions, owner, refuse }: Account, more: readonly string[] = []) => {
  const server = createServer(async (request, response) => {
    const action = new URLSearchParams(await text(request)).get('Action') ?? '';
    const [, , region = '', service = ''] = request.headers.authorization?.split('/') ?? [];
    const [code, message = ''] = refuse?.({ region, service, action }) ?? [];
    if (code && ['lambda', 'ecs'].includes(service))
      return response.writeHead(403, { 'x-amzn-errortype': code }).end(JSON.stringify({ message }));
    if (code)
      return response.writeHead(400).end(tag('ErrorResponse Error', tag('Code', code), tag('Message', message)));
    if (service === 'ecs') return response.end('{}');
    if (service === 'route53') return response.end(route53(request.url ?? '', records));
    if (service === 'lambda') return response.end(lambda(request.url ?? '', { functions, owner }));
    const found =
      service === 'sts' ? tag('Account', '111122223333') : region in members && elastiCache(region, shards)[action];
    return response.end(tag(`${action}Response ${action}Result`, found || ''));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-init-'));
  const file = path.join(folder, 'failover.config.ts');
  try {
    const { status, err } = await runGdf(['init', '--to', file, '--timeout', '60', ...more], {
      AWS_ACCESS_KEY_ID: 'key',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_ENDPOINT_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    });
    return { status, err, written: existsSync(file) && readFileSync(file, 'utf8') };
  } finally {
    server.close();
    rmSync(folder, { recursive: true });
  }
};

test('gdf init selects the only simple DNS record for the primary despite throttling, and reports its choices', async () => {
  let asked = 0;
  const { status, err, written } = await init({
    records: [
      ['east', 'us-east-1'],
      ['pool', 'us-west-2', tag('SetIdentifier', 'a')],
      ['sessions', 'us-west-2'],
    ],
    shards: 500,
    refuse: ({ service }) => (service === 'route53' && ++asked <= 3 ? ['Throttling'] : undefined),
  });
  expect(status).toBe(0);
  expect(written).toMatch(/functionMemory: 1769,.*record: 'sessions.example.internal'.*announcePrimary: true,/s);
  expect(written).toMatch(/approveInConsole: true,.*compact: true,/s);
  for (const line of [
    /witness: 'us-east-2'/,
    /TTL is not changed, .* up to 60 s to follow a failover/,
    /east.example.internal .* is not used: it points to the secondary/,
    /pool.example.internal .* is not used: .* routing policy/,
  ])
    expect(unwrapComments(written)).toMatch(line);
  for (const line of [
    /ldgnf-sessions +us-west-2 +6.77 +failover to us-east-1 and daily backups, as sessions\nlone +us-east-1 +nothing yet: specify lone-use1/,
    /gdf deploy --config \S+\n$/,
  ])
    expect(err).toMatch(line);
});

test('gdf init lists what the deployed configuration protects but the new one does not, and does not suggest deploying', async () => {
  const { status, err, written } = await init({
    functions: ['other', ...['sessions', 'catalog', 'carts'].map(names.touchCache)],
  });
  expect(status).toBe(0);
  expect(err).toMatch(/already deployed in us-east-1, us-west-2\..*\n.*no longer be protected: carts, catalog\.\n/);
  expect(err).not.toContain('gdf deploy');
  expect(written).not.toMatch(/approveInConsole|compact/);
  expect(err).toMatch(/Could not read the configuration of the unnamed deployment.*including compact/s);
});

test('gdf init lets the user choose between several DNS records for the primary', async () => {
  const { status, written } = await init({
    records: [
      ['sessions', 'us-west-2'],
      ['west', 'us-west-2'],
    ],
  });
  expect({ status, written }).toEqual({ status: 1, written: expect.stringContaining("dns: 'none'") });
  expect(written).not.toContain('functionMemory');
  expect(unwrapComments(written)).toMatch(/Several records .* sessions.example.internal .* west.example.internal/);
});

test('gdf init writes what it found, reports what it could not read, and does not choose a denied Region as the witness', async () => {
  const denial = (action: string, why = '') => [
    'AccessDenied',
    `User: ada is not authorized to perform: ${action} ${why}`,
  ];
  const { status, err, written } = await init({
    refuse: ({ region, service, action }) => {
      if (service === 'route53') return denial('route53:ListHostedZones');
      if (service === 'sts' || action === 'DescribeServerlessCaches') return ['InvalidAction', 'no'];
      if (region === 'af-south-1') return ['InvalidClientTokenId'];
      if (region === 'us-west-2' || region === 'ca-central-1') return undefined;
      return denial(`elasticache:${action}`, 'with an explicit deny in a service control policy');
    },
  });
  expect(status).toBe(1);
  expect(written).toMatch(/account: '111122223333'.*witness: 'ca-central-1'.*'us-east-1': {\s+vpc: 'FILL IN'/s);
  expect(
    err
      .split('\n')
      .filter((line) => line.startsWith('Could not read'))
      .sort(),
  ).toEqual([
    expect.stringMatching(/the ECS clusters in us-east-1: .*service control policy/),
    expect.stringMatching(/the account ID from STS/),
    expect.stringMatching(
      /the caches in af-south-1: .* not enabled for the account; also in \d+ Regions: .*explicit deny in a service control policy.* The read succeeded only in ca-central-1, us-west-2$/,
    ),
    expect.stringMatching(/the hosted zones: .*AmazonRoute53ReadOnlyAccess/),
    expect.stringMatching(/the serverless caches in ca-central-1, us-west-2/),
    expect.stringMatching(/whether a configuration is deployed in us-east-1: .*service control policy/),
  ]);
});

test('gdf init only counts a Region as searched if it could list its Global Datastores', async () => {
  const { status, err, written } = await init({
    refuse: ({ region, action }) =>
      action === 'DescribeGlobalReplicationGroups' && region !== 'eu-west-1' ? ['AccessDenied'] : undefined,
  });
  expect({ status, written }).toEqual({ status: 2, written: false });
  expect(err).toMatch(/its Global Datastore ldgnf-sessions could not be read.*; 1 of \d+ Regions could be searched/s);
});

test('gdf init --deployment writes a new deployment alongside the others, without taking any of their datastores', async () => {
  const [beside, taken] = await Promise.all([
    init({ functions: [names.touchCache('carts')] }, ['--deployment', 'trial']),
    init({ functions: [names.touchCache('sessions')], owner: 'shop' }),
  ]);
  expect(beside).toMatchObject({ status: 0, written: expect.stringMatching(/name: 'trial'.*announcePrimary/s) });
  expect(beside.err).toMatch(/Terraform or CloudFormation can undo.*gdf checklist --config /s);
  expect(taken).toMatchObject({ status: 2, written: false, err: expect.stringContaining('to the deployment shop') });
});
