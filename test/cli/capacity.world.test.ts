import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { strToU8, zipSync } from 'fflate';
import { unzipConfig } from '../../cli/setup/stacks/stack-config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { usualConfig } from '../infra/usual-config.ts';
import { cheapCaches } from '../support/cheap-caches.ts';
import { away, datastore, home, init, serverless, subnets, toAway } from './mock-account.ts';
import { runGdf } from './run-gdf.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'gdf-capacity-'));
afterAll(() => rmSync(folder, { recursive: true }));

const tooLarge = usualConfig({ datastores: 40, caches: 0 }, 'iam');
const unwrap = (text: string): string => text.replace(/\s+/g, ' ');

test('gdf export rejects a configuration that does not fit, and writes nothing', async () => {
  const [file, to] = [path.join(folder, 'failover.config.json'), path.join(folder, 'export')];
  writeFileSync(file, JSON.stringify(tooLarge));
  const { status, err } = await runGdf(['export', '--config', file, '--to', to], {
    AWS_ENDPOINT_URL: 'http://127.0.0.1:1',
  });
  expect(unwrap(err)).toMatch(
    /us-east-1: 40 datastores do not fit in one stack\. .* About 2\d datastores fit\. .*#split-a-deployment/,
  );
  expect([status, existsSync(to)]).toEqual([2, false]);
});

/** As many datastores as caches. Their drafts have placeholders for the recovery network and the passwords. */
const accountWith = (count: number) => {
  const password = { TransitEncryptionEnabled: true, AuthTokenEnabled: true };
  const datastores = Array.from({ length: count }, (_, index) => datastore(`d${index}`, password));
  const caches = Array.from({ length: count }, (_, index) => serverless(`c${index}`));
  const members = [...datastores.flat(), subnets('caches')];
  return { regions: { [home]: [...members, ...caches], [away]: members } };
};

const options = ['--all', ...toAway];

test('gdf init says how many of the caches fit', async () => {
  const { status, err } = await init(accountWith(45), options);
  expect(unwrap(err)).toMatch(
    /45 datastores and 45 caches do not fit in one stack\. .* About \d\d datastores and .* fit\. .* init NAME\.\.\. --deployment NAME/,
  );
  expect(status).toBe(1);
});

test('gdf init --bootstrap creates nothing for caches that do not fit', async () => {
  const actions = new Set<string>();
  const intercept = ({ action }: { action: string }) => void actions.add(action);
  const { status, err, written } = await init({ ...accountWith(45), intercept }, [...options, '--bootstrap', '--yes']);
  expect([status, written, unwrap(err)]).toEqual([2, undefined, expect.stringContaining('45 caches do not fit')]);
  expect([...actions].filter((action) => /^(Create|Put|Update)/.test(action))).toEqual([]);
});

test('gdf init says nothing about the capacity if synthesis shows that the caches fit', async () =>
  expect(unwrap((await init(accountWith(14), options)).err)).not.toMatch(/not fit/));

test.each([
  ['40 datastores', tooLarge],
  ['63 caches', defineConfig(cheapCaches(63))],
])('a deployment of %s can still be read and operated, because only synthesis rejects it', (_, config) => {
  expect(defineConfig(config)).toEqual(config);
  expect(unzipConfig(zipSync({ 'config.json': strToU8(JSON.stringify(config)) }))).toEqual(config);
});
