import { expect, test } from '@jest/globals';
import { extractHosts, isHostOfCluster, parseClusterIdFromHost } from '../../../functions/shared/host.ts';

const host = 'master.carts.abc123.use1.cache.amazonaws.com';
const isOfCache = (name: string) => parseClusterIdFromHost(name) !== undefined;

test.each([
  host,
  `${host}:6379`,
  `${host.toUpperCase()}.`,
  `rediss://app:an-invented.password@${host}:6379/2`,
  `{"host":"${host}"}`,
  `${host}:6379,${host}:6380,ssl=true`,
  `--redis-host=${host}`,
])('only the host is extracted from %s', (text) => {
  expect(extractHosts(text, isOfCache)).toEqual([host]);
});

test.each([
  ['master.carts.abc123.use1', true],
  ['replica.carts.abc123.use1', true],
  ['clustercfg.carts.abc123.use1', true],
  ['carts.abc123.ng.0001.use1', true],
  ['carts-ro.abc123.ng.0001.use1', true],
  ['carts-002.abc123.0001.use1', true],
  ['carts-0001-002.carts.abc123.use1', true],
  ['carts-x1y2z3.serverless.use1', true],
  ['master.carts-b.abc123.use1', false],
  ['old-carts.abc123.ng.0001.use1', false],
])('%s is a host of the cluster carts: %s', (name, isSo) => {
  expect(isHostOfCluster('carts', `${name}.cache.amazonaws.com`)).toBe(isSo);
  expect(isHostOfCluster('carts', `${name}.example.com`)).toBe(false);
});

test('a longer name that contains the host is another host', () => {
  expect(extractHosts(`old-${host} ${host}.example.com`, (name) => name === host)).toEqual([]);
});
