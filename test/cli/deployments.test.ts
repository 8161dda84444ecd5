import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { formatDeploymentNotice, readSelectedConfig } from '../../cli/config/load-config.ts';
import { selectCaches } from '../../cli/setup/draft/select.ts';
import { assertSameDeployment, listDroppedNames } from '../../cli/setup/export/write-export.ts';
import demo from '../../failover.config.ts';
import { print } from '../../functions/contract/advice.ts';
import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import * as errors from '../../functions/contract/errors.ts';
import { renderPage } from '../../functions/paging/pages/page.ts';
import { differences, findings, restoreFindings } from '../../functions/problems/catalogue.ts';
import { getRemedy } from '../../functions/shared/errors.ts';
import { allPages } from '../functions/paging/a-page-of-each-kind.ts';
import { copyFor } from '../support/deployments.ts';
import { misdirectedIn } from '../support/misdirected.ts';
import { parseOnly } from './parse-only.ts';

const staging = copyFor('staging', demo);
const [before, folder] = [process.cwd(), mkdtempSync(path.join(tmpdir(), 'gdf-deployments-'))];
beforeAll(() => {
  process.chdir(folder);
  writeFileSync('failover.config.json', JSON.stringify(copyFor('shop', demo)));
  writeFileSync('failover.staging.config.json', JSON.stringify(staging));
  writeFileSync('failover.copied.config.json', JSON.stringify(demo));
  writeFileSync('gdf-export.json', JSON.stringify({ stacks: [], configuration: demo }));
});
afterAll(() => {
  process.chdir(before);
  rmSync(folder, { recursive: true });
});

test.each([
  [undefined, 'shop'],
  ['shop', 'shop'],
  ['staging', 'staging'],
])('in a folder with several configurations, --deployment %s selects the one for %s', async (deployment, name) => {
  expect(await readSelectedConfig({ deployment })).toMatchObject({ name });
});

test.each([
  [{ deployment: 'other' }, 'failover.config.json belongs to the deployment shop'],
  [{ deployment: 'copied' }, 'failover.copied.config.json belongs to the unnamed deployment'],
  [{ deployment: 'shop', config: 'failover.staging.config.json' }, 'belongs to the deployment staging'],
])('gdf never uses a configuration for a different deployment than %j', async (choice, line) => {
  await expect(readSelectedConfig(choice)).rejects.toThrow(line);
});

test('without the option, gdf reports which deployment it is using and lists the other files', () => {
  expect(formatDeploymentNotice(staging, {})).toEqual([
    'Using only the deployment staging. This folder also contains failover.copied.config.json.',
  ]);
  expect([
    formatDeploymentNotice(staging, { deployment: 'staging' }),
    formatDeploymentNotice(demo, { config: 'mine.ts' }),
  ]).toEqual([[], []]);
});

test('an export lists what the previous export protected but it does not', () => {
  expect([demo, staging].map((config) => listDroppedNames(folder, config))).toEqual([[], ['sessions', 'catalog']]);
});

test("an export does not overwrite another deployment's export", () => {
  assertSameDeployment(folder, demo);
  expect(() => assertSameDeployment(folder, staging)).toThrow('contains the export of the unnamed deployment');
});

test.each(['', 'Staging', 'pre-prod', '1st', 'thirteenchars', 'failover2', 'awsprod', 'ssm'])(
  'a deployment cannot be named %j',
  (name) => expect(() => defineConfig({ ...demo, name })).toThrow(/^name: expected [^\n]+$/),
);

const collectAdvice = (deployment: Config): string =>
  [
    // A function gets its execution ARN from AWS, and the test page gets its alarm name from the configuration.
    ...allPages.map(([, page]) =>
      renderPage(page, deployment).body.replace(/\S*arn:aws:states:\S+|using the \S+ alarm/g, ''),
    ),
    ...[differences, findings, restoreFindings].flatMap(Object.values).map(({ todo = '' }) => print(deployment, todo)),
    ...Object.keys(errors).map((name) => print(deployment, getRemedy(name) ?? '')),
  ].join('\n');

test('all advice targets its own deployment, and gdf accepts its commands', async () => {
  const [advice, directed] = [collectAdvice(demo), collectAdvice(staging)];
  expect(misdirectedIn(advice).length).toBeGreaterThan(20);
  expect(misdirectedIn(directed)).toEqual([]);
  // Some inputs depend on the kind of cache, and the copy has other caches than the pages.
  expect(collectAdvice({ ...demo, name: 'staging' }).match(/^\{.*/gm)).toEqual(advice.match(/^\{.*/gm));
  for (const line of new Set(directed.match(/^gdf .*/gm)))
    expect(await parseOnly(line)).toMatchObject({ deployment: 'staging' });
});

const clusters = [{ region: 'us-east-1', group: {}, vpc: '', subnets: [], securityGroups: [] }];
const datastores = ['ldgnf-sessions', 'ldgnf-test', 'ldgnf-carts'].map((id) => ({ id, clusters }));
const deployed = [{ region: 'us-east-1', name: 'sessions', deployment: undefined }];
const choices = { datastores, deployed, candidates: [], excluded: [], hasDatastore: true, regionsWithCaches: [] };
const selected = (specifiedNames: readonly string[]) =>
  selectCaches(choices, { specifiedNames, wantsAll: false, deployment: 'trial' });

test.each([
  [[], ['ldgnf-test', 'ldgnf-carts']],
  [['test'], ['ldgnf-test']],
  [['ldgnf-test'], ['ldgnf-test']],
])('gdf init %j selects %j', (typed, ids) => {
  expect(selected(typed).datastores.map(({ id }) => id)).toEqual(ids);
});

test('gdf init rejects a datastore name that is unknown or belongs to another deployment', () => {
  expect(() => selected(['tset'])).toThrow('test');
  expect(() => selected(['test', 'sessions'])).toThrow('sessions belongs to the unnamed deployment');
});
