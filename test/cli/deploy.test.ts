import { beforeAll, beforeEach, expect, test } from '@jest/globals';
import { away } from './mock-account.ts';
import { type Account, createAccount, fileFor, publish, runInAccount } from './mock-stacks.ts';

const [deploy, destroy] = ['gdf deploy --skip-checks', 'gdf destroy'];
const [live, staging, older] = [fileFor('live'), fileFor('staging'), fileFor('live', { keep: 2 })];

const production = createAccount();
let account: Account;
beforeAll(async () => {
  expect(await runInAccount(production, { line: deploy, config: live })).toMatchObject({ status: 0 });
  publish(production, 'live-use1');
});
beforeEach(() => {
  account = structuredClone(production);
});

const run = (line: string, config = live, more = {}) => runInAccount(account, { line, config, ...more });
const rejected = (words: RegExp) => ({ status: 2, result: expect.stringMatching(words), changes: [] });
const applied = (words: RegExp) => ({
  status: 0,
  text: expect.stringMatching(words),
  changes: expect.arrayContaining([expect.stringMatching(/ExecuteChangeSet|DeleteStack/)]),
});

test('a published cluster loses its name only with the option that gdf prints, which can be repeated', async () => {
  const first = await run(deploy, staging);
  expect(first).toMatchObject(rejected(/of catalog points to the cluster live-use1 in us-east-1, but/));
  const line = `${deploy} ${/--remove .*/.exec(first.result)}`;
  expect(await run(line, staging)).toMatchObject(applied(/"live-use1" → "staging-use1".*will no longer be protected/s));
  expect(await run(line, staging)).toMatchObject({ status: 0, changes: [] });
});

test('--yes is enough for another setting, and the plan shows it', async () =>
  expect(await run(deploy, older)).toMatchObject(applied(/backups\.catalog\.keep: 30 → 2\n.*older than 2 days/)));

test('--region deploys during a restore, with a warning, and calls no other Region', async () => {
  account.running.push('restore');
  expect(await run(`${deploy} --region ${away}`, older)).toMatchObject({
    ...applied(/A restore run is in progress in us-west-2/),
    regions: [away],
  });
});

test('a role that can read only the stacks still deploys, but does not replace a cluster unasked', async () => {
  account.denied.push('GetObject', 'ssm', 'elasticache', 'states');
  expect(await run(deploy, staging)).toMatchObject(rejected(/clients may use live-use1/));
  expect(await run(deploy, older)).toMatchObject(applied(/Unknown which settings change.*s3:GetObject is missing/));
});

test.each([[[]], [['GetObject']]])("gdf destroy rejects another environment's file (denied: %j)", async (denied) => {
  account.denied = denied;
  expect(await run(destroy, staging)).toMatchObject(rejected(/protects live-use1 in us-east-1/));
});

test('gdf destroy accepts an older file, says what differs, and lists the deployed clients', async () =>
  expect(await run(destroy, fileFor('live', { dns: 'none' }))).toMatchObject(
    applied(/users of catalog\..*differ from what is deployed: backups\.catalog\.dns\./s),
  ));

const deployAsColleague = () => {
  for (const stack of Object.values(account.stacks)) stack.template = stack.template.replace('{', '{"Changed":true,');
};
const startRestore = () => account.running.push('restore');

test.each([
  [deploy, 'a colleague deploys', deployAsColleague, /has changed since the plan/],
  [deploy, 'a restore starts', startRestore, /new warning.*restore run/],
  [destroy, 'a colleague deploys', deployAsColleague, /has changed since the plan/],
  [destroy, 'a restore starts', startRestore, /restore run is in progress/],
])('%s changes nothing if, during the prompt, %s', async (line, _, whileAsked, words) =>
  expect(await run(line, older, { typed: line.split(' ')[1], whileAsked })).toMatchObject(rejected(words)),
);
