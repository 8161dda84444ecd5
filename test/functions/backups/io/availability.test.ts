import { expect, test } from '@jest/globals';
import config from '../../../../failover.config.ts';
import { checkCacheAvailability } from '../../../../functions/backups/io/availability.ts';
import type { CallResult, MemberView } from '../../../../functions/views.ts';

const { catalog } = config.backups ?? {};
if (!catalog) throw new Error('the demo names its cache catalog');
const parameter = {
  datastore: 'catalog',
  epoch: { counter: 1, region: 'us-east-1' },
  primaryRegion: 'us-east-1',
  primary: 'catalog.example.com',
  port: 6379,
  tls: false,
};
const member: MemberView = {
  status: 'available',
  cluster: false,
  primary: parameter.primary,
  port: 6379,
  shards: [],
  nodes: [],
};

/**
 * Returns the availability of the us-east-1 cluster as observed from the Region `localRegion`. Without `wrote`,
 * `TouchCache` does not report a write. `there` is the result of the write from within us-east-1.
 */
const seenFrom = async (
  localRegion: string,
  {
    wrote,
    refusal,
    reach = wrote || refusal ? 'alive' : 'unreachable',
    api,
    primary = parameter.primary,
    cache = catalog,
    there: theirs = 'the same',
  }: {
    wrote?: boolean;
    refusal?: string;
    reach?: string;
    api: CallResult<MemberView>;
    primary?: string;
    cache?: typeof catalog;
    there?: 'the same' | 'passes' | 'silent';
  },
) => {
  const ports = {
    secrets: { credentials: async () => undefined },
    functions: {
      touchCache: async (_: string, { remote }: { remote?: unknown }, there?: string) => {
        if (wrote === undefined || !remote || (there && theirs === 'silent')) return {};
        if (there && theirs === 'passes') return { remote: { reach: 'alive', wrote: true } };
        return { remote: { reach, wrote, refusal } };
      },
    },
    journal: { readAddress: async () => 'catalog.example.com:6379' },
    topology: { readMember: async () => api },
  };
  return (
    await checkCacheAvailability(ports as never, {
      localRegion,
      name: 'catalog',
      cache,
      parameter: { ...parameter, primary },
    })
  ).state;
};
const answers: CallResult<MemberView> = { outcome: 'answered', value: member };
const dark: CallResult<MemberView> = { outcome: 'dark', detail: 'no answer' };

test("an unreachable cache does not count as a Region outage while that Region's API responds", async () => {
  expect(await seenFrom('us-west-2', { wrote: false, api: answers, there: 'silent' })).toBe('unknown');
  expect(await seenFrom('us-west-2', { wrote: false, api: dark, there: 'silent' })).toBe('unserved');
  expect(await seenFrom('us-east-1', { wrote: false, api: answers })).toBe('unserved');
  expect(await seenFrom('us-west-2', { wrote: true, api: dark })).toBe('served');
  // A Region reports that clients cannot write to its local cache only if a write failed.
  expect(await seenFrom('us-east-1', { api: dark })).toBe('unknown');
});

test("a write from within the cluster's Region is decisive, with or without a network path to it", async () => {
  for (const cache of [catalog, { ...catalog, network: {} }])
    for (const api of [answers, dark]) {
      expect(await seenFrom('us-west-2', { wrote: false, there: 'passes', api, cache })).toBe('served');
      expect(await seenFrom('us-west-2', { wrote: false, api, cache })).toBe('unserved');
    }
});

test('a write that an unknown host would accept proves nothing', async () => {
  const primary = 'cache.example.org';
  expect(await seenFrom('us-west-2', { wrote: true, api: answers, primary })).toBe('unknown');
  expect(await seenFrom('us-east-1', { wrote: true, api: dark, primary })).toBe('unknown');
  expect(await seenFrom('us-west-2', { wrote: true, api: dark, primary })).toBe('unknown');
});

test('a cluster that rejects only our credentials may still be serving clients', async () => {
  for (const refusal of ['WRONGPASS', 'NOAUTH', 'NOPERM'])
    for (const api of [answers, dark])
      for (const localRegion of ['us-east-1', 'us-west-2'])
        expect(await seenFrom(localRegion, { wrote: false, refusal, api })).toBe('unknown');
  expect(await seenFrom('us-east-1', { wrote: false, refusal: 'OOM', api: answers })).toBe('unserved');
});

test('a Region that throttles the request may still be serving clients, but a Region without the cluster is not', async () => {
  const refused = (code: string): CallResult<MemberView> => ({ outcome: 'refused', code, detail: 'any words' });
  const throttled = refused('Throttling');
  expect(await seenFrom('us-west-2', { wrote: false, api: throttled, there: 'silent' })).toBe('unknown');
  const gone = refused('ReplicationGroupNotFoundFault');
  expect(await seenFrom('us-west-2', { wrote: false, api: gone, there: 'silent' })).toBe('unserved');
});

test('with a network path, a cluster with some unresponsive shards is down if its own Region confirms it', async () => {
  const shardDown = { wrote: false, reach: 'alive', api: answers };
  expect(await seenFrom('us-west-2', shardDown)).toBe('unserved');
  expect(await seenFrom('us-west-2', { ...shardDown, there: 'silent' })).toBe('unknown');
});
