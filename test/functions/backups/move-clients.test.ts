import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { watchCache } from '../../../functions/backups/io/watch.ts';
import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { openBackup } from '../../../functions/handlers/open-backup.ts';
import { publishLocalCache } from '../../../functions/handlers/publish-cache.ts';
import type { CallResult, Parameter } from '../../../functions/views.ts';

const { catalog } = config.backups ?? {};
if (!catalog) throw new Error('the demo names its cache catalog');
const cache = { ...catalog, dns: 'none' as const };
const [home, away] = ['us-east-1', 'us-west-2'];

const answer = <T>(value: T): CallResult<T> => ({ outcome: 'answered', value });
const throttled = { outcome: 'refused', detail: 'ThrottlingException: Rate exceeded' } as const;
const dark = { outcome: 'dark', detail: 'TimeoutError' } as const;

/**
 * Both Regions point to the cluster in `led`. Both clusters exist, and the clusters in `broken` do not accept writes.
 */
const worldOf = (led: string, broken: readonly string[] = []) => {
  const endpoint = { primaryRegion: led, primary: `${led}.example.com`, port: 6379, tls: false };
  const value = JSON.stringify({ datastore: 'catalog', epoch: { counter: 2, region: led }, ...endpoint });
  const written: string[] = [];
  const ports = {
    clock: { now: () => new Date(), sleep: async () => {} },
    journal: { readAddress: async (_: string, region: string) => `${region}.example.com:6379` },
    secrets: { credentials: async () => undefined },
    functions: {
      touchCache: async (
        _: string,
        { remote }: { remote?: { target: { host: string } } },
        _there?: string,
      ): Promise<object> => {
        const wrote = !broken.some((region) => remote?.target.host.startsWith(region));
        return { remote: remote && { wrote, reach: wrote ? 'alive' : 'unreachable' } };
      },
    },
    topology: {
      readMember: async (region: string): Promise<CallResult<unknown>> =>
        answer({
          status: 'available',
          cluster: false,
          primary: `${region}.example.com`,
          port: 6379,
          shards: [1],
          nodes: [],
        }),
    },
    parameters: {
      read: async (_region: string): Promise<CallResult<Parameter | undefined>> => answer({ value, version: 1 }),
      write: async (_: string, text: string) => written.push(text) + 1,
    },
  };
  return { ports, written };
};

/** Runs `PublishCache` in the Region to which clients would move. */
const publish = (
  { ports }: ReturnType<typeof worldOf>,
  restore: object = {},
  backups: Config['backups'] = { catalog: cache },
) =>
  publishLocalCache(
    ports as never,
    { config: { ...config, backups }, region: away } as never,
  )({
    state: { restore: { cache: 'catalog', execution: {}, ...restore } },
  } as never);

test('a Region that cannot read the parameter does not fail clients back', async () => {
  const { ports, written } = worldOf(away);
  const { read } = ports.parameters;
  const answers = [throttled, throttled];
  ports.parameters.read = async (region) => answers.pop() ?? read(region);
  await expect(watchCache(ports as never, { localRegion: home, name: 'catalog', cache, config })).rejects.toThrow(
    'Rate exceeded',
  );
  expect(written).toEqual([]);
});

test('a restore moves clients away only if neither ElastiCache nor Parameter Store responds in their Region', async () => {
  const world = worldOf(home, [home]);
  const { functions, parameters, topology } = world.ports;
  const { touchCache } = functions;
  functions.touchCache = async (name, request, there) => (there === home ? {} : touchCache(name, request));
  const { read } = parameters;
  const { readMember } = topology;
  topology.readMember = async (region) => (region === home ? dark : readMember(region));
  expect(await publish(world)).toMatchObject({
    held: expect.stringMatching(/cannot reach us-east-1, but its Parameter Store is reachable$/),
    isDown: true,
  });
  parameters.read = async (region) => (region === home ? dark : read(region));
  expect(await publish(world)).toMatchObject({ record: { primaryRegion: away } });
});

test('a restore moves clients if their Region reports the cache as dead, unless it accepted writes when the run began', async () => {
  expect(await publish(worldOf(home, [home]))).toMatchObject({ record: { primaryRegion: away } });
  expect(await publish(worldOf(home, [home]), { servedBy: home })).toMatchObject({
    held: expect.stringContaining('accepted writes when the run began'),
    isDown: true,
  });
});

test('an isolated Region does not create a backup if DNS shows that its clients have left', async () => {
  const { ports } = worldOf(home);
  const { read } = ports.parameters;
  ports.parameters.read = async (region) => (region === away ? dark : read(region));
  const sourceWith = async (epoch: string) => {
    ports.functions.touchCache = async () => ({ names: [{ txt: [epoch] }] });
    const request = { request: { cache: 'catalog' }, execution: { startedAt: '2026-12-22T20:04:00.000Z' } };
    return (await openBackup(ports as never, { config, region: home } as never)(request as never)).source;
  };
  expect([await sourceWith(`2 ${home}`), await sourceWith(`3 ${away}`)]).toEqual([expect.anything(), undefined]);
});

test('a Region that has lost its parameter does not back up a cluster that clients may have left', async () => {
  const { ports } = worldOf(away);
  const noted = Object(await ports.parameters.read(home)).value.value;
  ports.parameters.read = async (region) => (region === away ? dark : answer(undefined));
  const openWith = (note?: string) =>
    openBackup(
      { ...ports, journal: { ...ports.journal, readNote: async () => note } } as never,
      { config, region: home } as never,
    )({ request: { cache: 'catalog' }, execution: { startedAt: '2026-12-22T20:04:00.000Z' } } as never);
  expect(await openWith(noted)).not.toHaveProperty('source');
  await expect(openWith()).rejects.toThrow('clients have used us-west-2');
});

test('a restore leaves clients with a cluster that serves them, although both parameters are lost', async () => {
  const world = worldOf(home);
  const { journal, parameters } = world.ports;
  const noted = Object(await parameters.read(away)).value.value;
  Object.assign(journal, { readNote: async () => noted });
  parameters.read = async () => answer(undefined);
  expect(await publish(world)).toMatchObject({ held: 'a test write to us-east-1 succeeded' });
});

test('a Region that never copied the parameter restores under an epoch above the one in DNS', async () => {
  const { ports, written } = worldOf(home);
  const aheadOfClock = 90_000_000;
  const txt = { type: 'TXT', ttl: 5, values: [`"${aheadOfClock} ${home}"`], isUnsupported: false };
  const others = {
    parameters: { read: async (region: string) => (region === home ? dark : answer(undefined)), write: async () => 1 },
    functions: { touchCache: async () => ({ remote: { wrote: true }, names: [{ txt: [`${aheadOfClock} ${home}`] }] }) },
    records: {
      read: async (_: string, name: string) => (name === Object(catalog.dns).record ? [] : [txt]),
      change: async () => 'a change',
    },
  };
  const published = await publish({ ports: { ...ports, ...others } as never, written }, {}, { catalog });
  expect(published).toMatchObject({ record: { epoch: { counter: aheadOfClock + 1, region: away } }, degraded: [] });
});

test('a restored copy of a Global Datastore never receives clients, and the datastore is backed up as before', async () => {
  const world = worldOf(away);
  const replicationGroups = { [home]: 'sessions-use1', [away]: 'sessions-copy' };
  const backups = { catalog: { ...cache, replicationGroups } };
  const published = await publish(world, {}, backups);
  const restore = {
    cache: 'catalog',
    region: away,
    replicationGroupId: 'sessions-copy',
    execution: {},
    obstacles: [],
    notes: [],
  };
  const report = buildRestoreReport({ restore, published } as never, '');
  expect(report.reason).toContain('they follow the datastore sessions,');
  const run = { execution: 'an execution', error: undefined, config: { ...config, backups } };
  expect(buildRestoreResultPage({ ...report, reason: 'any words' }, run)).toMatchObject({
    action: expect.stringContaining('Copy the data that you need from the restored cluster.'),
    requests: [],
  });
  const open = openBackup(world.ports as never, { config: { ...config, backups }, region: home } as never);
  const execution = { startedAt: '2026-12-22T20:04:00.000Z' };
  expect(await open({ request: { cache: 'catalog' }, execution } as never)).toHaveProperty('source');
});

test.each([
  ['VerificationFailed', 'any words', []],
  ['WarmUpFailed', 'any words', [{ existing: true }]],
  ['ClusterRefused', 'InsufficientCacheClusterCapacityFault: any words', [{ nodeType: 'cache.r7g.xlarge' }]],
  ['ClusterRefused', 'InvalidParameterValueException: any words', [{ dryRun: true }, {}]],
  ['RestoreFailed', 'this quotes InsufficientCacheClusterCapacityFault', [{}]],
])('the page for a restore chooses its offer by the code of %s, not by the reason', (name, Cause, offers) => {
  const error = { Error: name, Cause };
  const restore = {
    cache: 'catalog',
    region: away,
    execution: {},
    obstacles: [],
    notes: [],
    order: { nodeType: 'cache.r7g.large' },
  };
  const report = { ...buildRestoreReport({ restore, error } as never, ''), reason: 'any words' };
  const { requests } = buildRestoreResultPage(report, { execution: 'an execution', error, config });
  expect(requests?.map(({ input }) => input)).toEqual(offers.map((offer) => ({ cache: 'catalog', ...offer })));
});

test('clients stay on their working cluster if the target cluster does not accept writes', async () => {
  const { ports, written } = worldOf(home, [away]);
  const lead = publish({ ports, written }, { existing: true, servedBy: home });
  await expect(lead).rejects.toThrow('us-east-1 is serving clients, and a write to us-west-2 failed');
  expect(written).toEqual([]);
});

test('a backup that starts during a scale-out records the replica count of a single shard', async () => {
  const { ports } = worldOf(home);
  // Eight shards of two nodes each. Six of them do not own any slots yet and are not listed.
  const scaled = { shards: [{ nodes: 2 }, { nodes: 2 }], nodes: Array.from({ length: 16 }, () => 'node') };
  const { readMember } = ports.topology;
  ports.topology.readMember = async (region) => answer({ ...Object(await readMember(region)).value, ...scaled });
  const open = openBackup(
    ports as never,
    { config: { ...config, backups: { catalog: cache } }, region: home } as never,
  );
  const execution = { startedAt: '2026-12-22T20:04:00.000Z' };
  expect(await open({ request: { cache: 'catalog' }, execution } as never)).toMatchObject({ source: { replicas: 1 } });
});

test('an edited record neither moves clients away from a cluster that serves them, nor starts backups of old data', async () => {
  const world = worldOf(home);
  const { parameters } = world.ports;
  const { read } = parameters;
  const forged = { datastore: 'catalog', epoch: { counter: 9, region: away }, primaryRegion: away };
  const value = JSON.stringify({ ...forged, primary: 'cache.example.org', port: 6379, tls: false });
  parameters.read = async (region) => (region === away ? answer({ value, version: 1 }) : read(region));
  expect(await publish(world)).toMatchObject({ held: 'a test write to us-east-1 succeeded' });

  const request = { request: { cache: 'catalog' }, execution: { startedAt: '2026-12-22T20:04:00.000Z' } };
  const sourceIn = async (region: string) =>
    (await openBackup(world.ports as never, { config, region } as never)(request as never)).source?.replicationGroupId;
  expect([await sourceIn(home), await sourceIn(away)]).toEqual(['catalog-use1', undefined]);
});

test('a record that was overwritten with an older one is published again, because its Region had published it', async () => {
  const { ports, written } = worldOf(away);
  const { read } = ports.parameters;
  const old = { datastore: 'catalog', epoch: { counter: 1, region: home }, primaryRegion: home };
  const value = JSON.stringify({ ...old, primary: `${home}.example.com`, port: 6379, tls: false });
  const parameters = {
    write: async (_: string, text: string) => written.push(text) + 2,
    read: async (region: string, name: string) =>
      region === away && !name.includes(':') ? answer({ value, version: 2 }) : read(region),
  };
  const nothing = async () => undefined;
  const journal = {
    ...ports.journal,
    readIncident: async () => ({}),
    readReconcile: nothing,
    writeReconcile: nothing,
    readNote: nothing,
    keep: nothing,
  };
  await watchCache({ ...ports, parameters, journal } as never, { localRegion: away, name: 'catalog', cache, config });
  expect(written.map((text) => JSON.parse(text).epoch)).toEqual([{ counter: 2, region: away }]);
});

test('with a dashboard, a check logs the Region of the active cluster', async () => {
  const { ports } = worldOf(away);
  const nothing = async () => undefined;
  const notes = { readIncident: async () => ({}), readReconcile: nothing, readNote: nothing, keep: nothing };
  const lines: unknown[] = [];
  const log = { info: (...line: unknown[]) => lines.push(line), warn: nothing };
  const watched = { localRegion: home, name: 'catalog', cache, config: { ...config, dashboard: true } };
  await watchCache({ ...ports, journal: { ...ports.journal, ...notes }, log } as never, watched);
  expect(lines).toMatchObject([['primary', { datastore: 'catalog', primary: away, state: 'ok' }]]);
});
