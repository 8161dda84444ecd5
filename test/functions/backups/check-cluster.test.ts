import { expect, test } from '@jest/globals';
import demo from '../../../failover.config.ts';
import { checkCluster } from '../../../functions/handlers/check-cluster.ts';
import { aDoubt, answered, aRestoration, away, catalog, denied, home, manifest, now } from './a-backup.ts';

const restore = { [away]: { ...catalog.restore[away], warmUp: 'fill' } };
const settings = { region: away, config: { ...demo, backups: { catalog: { ...catalog, restore } } } };

const check = ({ isTest, keys }: { isTest: boolean; keys: number }, more: object) => {
  const made = { status: 'available', backup: manifest.backup, testedBy: 'one' };
  const ports = {
    clock: { now: () => now },
    clusters: { read: async (id: string) => (id.includes('test') === isTest ? made : undefined) },
    topology: { readMember: async () => answered({ primary: 'host', port: 6379 }) },
    secrets: { credentials: async () => undefined },
    functions: { touchCache: async () => ({ local: { shards: [{ keys, wrote: true }] } }) },
    ...more,
  };
  return checkCluster(ports as never, settings as never)({ state: { restore: aRestoration({ test: isTest }) } });
};

const leadingTo = (region: string) =>
  answered({
    version: 1,
    value: JSON.stringify({
      ...aDoubt.parameter,
      primary: 'a.host',
      primaryRegion: region,
      epoch: { counter: 1, region },
    }),
  });

test.each([
  ['points elsewhere', 'Delete it', leadingTo(home)],
  ['points to it', 'Clients may already be using it', leadingTo(away)],
  ['cannot be read', 'Clients may already be using it', denied],
])('if a restored cluster is missing keys and the parameter %s, the message is: %s', async (_, words, parameter) => {
  const parameters = { read: async () => parameter };
  await expect(check({ isTest: false, keys: 0 }, { parameters })).rejects.toThrow(words);
});

test('a test fails only if the warmUp function is known to be missing', async () => {
  const tested = (hasFunction: () => Promise<boolean>) =>
    check({ isTest: true, keys: 10 }, { prerequisites: { hasFunction } });
  await expect(tested(async () => false)).rejects.toThrow('The warmUp function fill does not exist');
  expect(await tested(async () => true)).toHaveProperty('measured');
  expect(await tested(() => Promise.reject(new Error('denied')))).toHaveProperty('measured');
});
