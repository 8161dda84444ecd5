import type { ContainerDefinition } from '@aws-sdk/client-ecs';
import { expect, test } from '@jest/globals';
import { buildCacheHostMap } from '../../cli/setup/account/cache-hosts.ts';
import { normaliseCaches } from '../../cli/setup/account/normalise-caches.ts';
import { findCacheReferences } from '../../cli/setup/draft/cache-uses.ts';
import { chooseServices, withServices } from '../../cli/setup/draft/choose-services.ts';
import { composeConfig } from '../../cli/setup/draft/compose-config.ts';
import type { DiscoveredService } from '../../cli/setup/draft/read-services.ts';
import { generateConfigFile } from '../../cli/setup/init/config-text.ts';
import { listContainerChanges } from '../../cli/setup/init/service-changes.ts';
import { describeServiceChanges } from '../../cli/setup/init/services-text.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { container } from './mock-ecs.ts';

const [east, west, account] = ['us-east-1', 'us-west-2', '111122223333'];
const hostOf = (label: string, region = east) => `${label}.sessions.abc123.${region}.cache.amazonaws.com`;
const [primary, reader, node] = [hostOf('master'), hostOf('replica'), hostOf('sessions-002')];
const [sharded, serverless] = ['clustercfg.scores.abc123.use1.cache.amazonaws.com', 'carts-a1.serverless.example.com'];

const member = (region: string) =>
  normaliseCaches(region, {
    groups: [
      {
        ReplicationGroupId: 'sessions',
        TransitEncryptionEnabled: true,
        NodeGroups: [
          {
            PrimaryEndpoint: { Address: hostOf('master', region), Port: 6379 },
            ReaderEndpoint: { Address: hostOf('replica', region) },
          },
        ],
      },
    ],
    nodes: ['001', '002'].map((id) => ({
      ReplicationGroupId: 'sessions',
      CacheNodes: [{ Endpoint: { Address: hostOf(`sessions-${id}`, region) } }],
    })),
    serverless: [],
    networks: [],
  }).clusters.map((each) => ({ ...each, vpc: 'vpc-1', subnets: ['subnet-1'], securityGroups: ['sg-1'] }));
const clusters = [...member(east), ...member(west)];
const others = normaliseCaches(east, {
  groups: [{ ReplicationGroupId: 'scores', ConfigurationEndpoint: { Address: sharded, Port: 7000 } }],
  nodes: [],
  serverless: [{ ServerlessCacheName: 'carts', Endpoint: { Address: serverless, Port: 6379 } }],
  networks: [],
}).clusters;
const hosts = buildCacheHostMap(
  [{ name: 'sessions', clusters }, ...others.map((each) => ({ name: 'other', clusters: [each] }))],
  [
    { record: 'alias.example.internal', host: 'cache.example.internal' },
    { record: 'cache.example.internal', host: primary },
    { record: 'loop.example.internal', host: 'loop.example.internal' },
  ],
);
const config = composeConfig([{ id: 'ldgnf-sessions', clusters }], { account, records: [] });

const found = (
  containers: ContainerDefinition | readonly ContainerDefinition[],
  { region = east, ...more }: Partial<DiscoveredService> = {},
): DiscoveredService => ({
  ...{ region, cluster: 'production', service: 'web', controller: 'ECS', hasShortArn: false, hasExecutionRole: true },
  containers: [containers].flat().map((each) => findCacheReferences(each, { hosts, account, region })),
  ...more,
});
const textOf = (services: readonly DiscoveredService[], chosen = config) =>
  describeServiceChanges(chooseServices(services, chosen), chosen).join('\n');
const changeOf = (definition: ContainerDefinition, chosen = config) =>
  chooseServices([found(definition)], chosen).flatMap((each) => listContainerChanges(each, chosen))[0]?.change;
const listedOf = (services: readonly DiscoveredService[]) =>
  defineConfig(withServices(config, chooseServices(services, config))).datastores.sessions?.ecsServices;

const fixed = container({ REDIS_HOST: primary });
const following = container({}, { REDIS_URL: '/failover/sessions/url' });

test.each([
  [primary, 'primary'],
  [`${primary.toUpperCase()}.`, 'primary'],
  [node, 'primary'],
  ['alias.example.internal', 'primary'],
  [reader, 'reader'],
  [sharded, 'configuration'],
  [serverless, 'configuration'],
  [`${primary}:6379`, 'address'],
  [`${sharded}:7000`, 'address'],
  [`rediss://${primary}:6379`, 'url'],
  [`rediss://${primary}`, 'url'],
  [`rediss://${primary}:6379/0`, 'url'],
  [`redis://${sharded}:7000`, 'url'],
  [`rediss://${serverless}:6379`, 'url'],
  [`redis://${primary}:6379`, undefined],
  [`rediss://${primary}:6379/2`, undefined],
  [`rediss://${primary}:6379/`, undefined],
  [`rediss://:secret@${primary}:6379`, undefined],
  [`rediss://${primary}:6379?timeout=1`, undefined],
  [`rediss://${reader}:6379`, undefined],
  [`${serverless}:6380`, undefined],
  [`{"host":"${primary}"}`, undefined],
])('the parameter equivalent to %s is %s', (value, replacement) => {
  const uses = findCacheReferences(container({ CACHE: value }), { hosts, account, region: east });
  expect(uses.hardCoded).toEqual([expect.objectContaining({ place: { variable: 'CACHE' }, replacement })]);
});

test.each<[string, ContainerDefinition, boolean]>([
  ['a host in a variable', fixed, true],
  ['a host in its command', { command: ['worker', `--redis=${primary}:6379`] }, true],
  ['a host in its entry point', { entryPoint: ['sh', '-c', `HOST=${reader} run`] }, true],
  ['our parameter', following, true],
  ['our JSON parameter', container({}, { A: '/failover/sessions/endpoint' }), true],
  ['a longer host', container({ A: `x${primary}`, B: `${primary}.example.com` }), false],
  ['only our port', container({}, { A: '/failover/sessions/port' }), false],
  ['the parameter of another cache', container({}, { A: '/failover/sessions-old/url' }), false],
])('a service with %s counts only if it uses the cache', (_, definition, isClient) => {
  expect(chooseServices([found(definition)], config)).toHaveLength(Number(isClient));
});

test.each<[Partial<DiscoveredService>, string]>([
  [{ controller: 'CODE_DEPLOY' }, 'the CODE_DEPLOY deployment controller'],
  [{ controller: 'EXTERNAL' }, 'the EXTERNAL deployment controller'],
  [{ hasShortArn: true }, 'Migrate it to the long ARN format'],
  [{ region: 'eu-west-1' }, 'only us-east-1 and us-west-2 publish the endpoint'],
  [{ service: "o'brien" }, 'does not accept this name'],
  [found(container({ EAST: primary, WEST: hostOf('master', west) })), 'the endpoints of several members'],
])('a service that a restart cannot help is reported but not listed: %#', (facts, why) => {
  expect(listedOf([found(fixed, facts)])).toBeUndefined();
  expect(textOf([found(fixed, facts)])).toMatch(new RegExp(`production/.* will not be restarted: .*${why}`));
});

test('with 101 services in a Region, one that still needs changes is omitted, and another Region has its own limit', () => {
  const many = Array.from({ length: 100 }, (_, at) => found(following, { service: `worker-${at}` }));
  const services = [found(fixed, { service: 'api' }), ...many, found(following, { region: west })];
  expect(Object.values(listedOf(services) ?? {}).map(({ length }) => length)).toEqual([100, 1]);
  expect(textOf(services)).toMatch(/production\/api in us-east-1 will not be restarted: .* 100 services per Region/);
});

test.each([
  [`arn:aws:ssm:${east}:${account}:parameter/failover/sessions/primary`, false],
  [`arn:aws:ssm:${west}:${account}:parameter/failover/sessions/primary`, true],
  [`arn:aws:ssm:${east}:444455556666:parameter/failover/sessions/primary`, true],
  ['/failover/sessions/primary:3', true],
])("a secret from %s is replaced unless it reads this Region's parameter", (from, isReplaced) => {
  expect(changeOf(container({}, { HOST: from }))?.secrets).toEqual(
    isReplaced ? [{ name: 'HOST', valueFrom: '/failover/sessions/primary' }] : undefined,
  );
});

test.each([
  [reader, undefined],
  [primary, ['LOCAL']],
])("alongside our parameter, only the reader endpoint in the service's own Region can stay: %s", (LOCAL, moved) => {
  expect(changeOf(container({ LOCAL }, { HOST: '/failover/sessions/primary' }))?.moved).toEqual(moved);
});

test('with IAM authentication, a service also gets cluster-id and region if it lacks them', () => {
  const access = { tls: true, auth: { iam: { user: 'failover' } } };
  const withIam = { ...config, datastores: { sessions: Object({ ...config.datastores.sessions, access }) } };
  const sourcesOf = (secrets: Record<string, string>) =>
    changeOf(container({}, secrets), withIam)?.secrets.map(({ valueFrom }) => valueFrom.split('/').at(-1));
  expect(sourcesOf({ A: '/failover/sessions/url' })).toEqual(['cluster-id', 'region']);
  expect(sourcesOf({ A: '/failover/sessions/url', B: '/failover/sessions/region' })).toEqual(['cluster-id']);
  expect(sourcesOf({ A: '/failover/sessions/endpoint' })).toBeUndefined();
  // These two parameters do not exist without `ecsServices`, so a task that reads them would not start.
  expect(textOf([found(fixed)], withIam)).toContain('list a service and deploy before');
  expect(textOf([found(fixed)])).not.toContain('list a service');
});

test('services that need the same change share one block of JSON to paste', () => {
  const both = container({ REDIS_URL: `rediss://${primary}`, READER: reader });
  const text = textOf([
    found(both),
    found([{ name: 'logs' }, both], { service: 'api' }),
    found(both, { region: west, hasExecutionRole: false }),
    found(following, { service: 'done' }),
  ]);
  expect(text).toContain('production/api (container app), production/web in us-east-1; production/web in us-west-2:\n');
  expect(text).not.toContain('production/done');
  expect(text).toContain('Create an execution role for production/web in us-west-2.');
  expect((text.match(/(^ {2}.*\n)+/gm) ?? []).map((block) => JSON.parse(`[${block}]`))).toEqual([
    [
      { name: 'READER', valueFrom: '/failover/sessions/reader' },
      { name: 'REDIS_URL', valueFrom: '/failover/sessions/url' },
    ],
  ]);
});

test.each([
  ['none is ready', [], undefined],
  ['one is ready', [found(following, { service: 'api' })], { [east]: [{ cluster: 'production', service: 'api' }] }],
])('a service with a hard-coded host is commented out, and can be uncommented: %s', async (_, ready, listed) => {
  const lineBreaks = container({ 'A\nthrow 1\u2028throw 2': primary });
  const clients = chooseServices([...ready, found(fixed), found(lineBreaks, { region: west })], config);
  const text = generateConfigFile(withServices(config, clients), 'x', { clients });
  const load = async (source: string) => {
    const code = source.replace(/^import .*/, 'const defineConfig = (config) => config;');
    return defineConfig((await import(`data:text/javascript,${encodeURIComponent(code)}`)).default).datastores.sessions;
  };
  const written = await load(text);
  expect([written?.plainParameters, written?.ecsServices]).toEqual([true, listed]);
  const web = { cluster: 'production', service: 'web' };
  const edited = await load(text.replace(/(\/\/ )?ecsServices: .*/s, (block) => block.replaceAll('// ', '')));
  expect(edited?.ecsServices).toEqual({ [east]: [...(listed?.[east] ?? []), web], [west]: [web] });
});

test.each([[[found(fixed)]], [[]]])(
  "a datastore's comment gives both conditions and the alternative: %#",
  (services) => {
    const text = generateConfigFile(withServices(config, chooseServices(services, config)), 'x').replace(
      /\n *\/\//g,
      '',
    );
    expect(text).toMatch(
      /not need restarts if the VPCs are not peered and each Region runs a service that uses its local cluster's endpoint\..* If the VPCs are peered, set `reachesOthers`.*\s+ecsServices: /,
    );
  },
);
