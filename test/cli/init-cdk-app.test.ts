import { existsSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { packageRoot } from '../../cli/output/programs.ts';
import { init, mixedAccount } from './mock-account.ts';

const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'gdf-app-')));
afterAll(() => rmSync(folder, { recursive: true }));

const findHintIn = async (cwd: string) =>
  /GlobalDatastoreFailover construct.*:\s+(\S+stacks\.md)/.exec(
    (await init({ ...mixedAccount, environment: { PWD: cwd } })).err,
  )?.[1];

test('only beside a cdk.json, gdf init names the construct and the path of its page', async () => {
  expect(await findHintIn(folder)).toBeUndefined();
  writeFileSync(path.join(folder, 'cdk.json'), '{ "app": "npx tsx bin/shop.ts" }');
  expect(existsSync(path.resolve(folder, (await findHintIn(folder)) ?? 'no hint'))).toBe(true);
});

test("this project's own cdk.json does not count as an app", async () => {
  expect(await findHintIn(packageRoot)).toBeUndefined();
});
