import { groupIdOf, hostsIn } from '../../../functions/shared/host.ts';

const host = 'master.carts.abc123.use1.cache.amazonaws.com';
const isOfCache = (name: string) => groupIdOf(name) !== undefined;

test.each([
  host,
  `${host}:6379`,
  `${host.toUpperCase()}.`,
  `rediss://app:an-invented.password@${host}:6379/2`,
  `{"host":"${host}"}`,
  `${host}:6379,${host}:6380,ssl=true`,
  `--redis-host=${host}`,
])('the host is found in %s, and nothing else of the text', (text) => {
  expect(hostsIn(text, isOfCache)).toEqual([host]);
});

test('a longer name that contains the host is another host', () => {
  expect(hostsIn(`old-${host} ${host}.example.com`, (name) => name === host)).toEqual([]);
});
