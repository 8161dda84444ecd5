import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from '@jest/globals';
import { moduleFile, readIndex } from '../../cli/setup/export/export-index.ts';
import config from '../../failover.config.ts';
import { runGdf } from '../cli/run-gdf.ts';
import { pathOf } from '../support/path-of.ts';
import { pluginsForTofu, providersIn } from '../support/plugins-for-tofu.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedCheckout } from './released.ts';

/* Terraform destroys a resource whose address disappears, and replaces one whose name or Region changes. */

const root = mkdtempSync(path.join(tmpdir(), 'gdf-upgrade-'));
afterAll(() => rmSync(root, { recursive: true }));
const inRoot = (...parts: string[]): string => path.join(root, ...parts);
const run = promisify(execFile);
const offline = { HOME: root, AWS_EC2_METADATA_DISABLED: 'true' };

const upgrades = { plain: config, compact: { ...config, compact: true } };
const folders = ['release', ...Object.keys(upgrades)];

/** Exports with the release, and then with the current gdf over a copy of that export. */
const exportAll = async (): Promise<void> => {
  const exportTo = (folder: string, content: object): string[] => {
    writeFileSync(inRoot(`${folder}.json`), JSON.stringify(content));
    return ['export', '--config', inRoot(`${folder}.json`), '--to', inRoot(folder)];
  };
  const gdf = path.join(releasedCheckout(newestRelease), 'cli/main.ts');
  await run(process.execPath, [gdf, ...exportTo('release', config)], { env: offline });
  for (const [folder, content] of Object.entries(upgrades)) {
    cpSync(inRoot('release'), inRoot(folder), { recursive: true });
    expect(await runGdf(exportTo(folder, content))).toMatchObject({ status: 0 });
  }
};
let exported: Promise<void> | undefined;
const exportOnce = (): Promise<void> => {
  exported ??= exportAll();
  return exported;
};

withRelease(`an export over one from ${newestRelease} keeps its stack and bucket blocks${skipped}`, async () => {
  await exportOnce();
  const [before, ...after] = folders.map((folder) => ({
    blocks: readFileSync(inRoot(folder, moduleFile), 'utf8').match(
      /^resource "aws_(cloudformation_stack|s3_bucket)" .*(\n {2}(for_each|name|region|bucket) .*)+/gm,
    ),
    stacks: readIndex(inRoot(folder))?.stacks.map(({ name, region }) => ({ name, region })),
  }));
  expect(before?.blocks).toHaveLength(7);
  expect(after).toEqual([before, before]);
});

const tofu = pathOf('tofu');
const environment = tofu && path.join(realpathSync(tofu), '../..');
const withTofu = tofu && existsSync(providersIn(environment)) ? withRelease : test.skip;

interface Planned {
  readonly address: string;
  readonly change: { readonly after: { readonly name?: string; readonly bucket?: string; readonly region: string } };
}

withTofu(
  'a plan has the same addresses, names and Regions for them (needs OpenTofu and its AWS provider)',
  async () => {
    await exportOnce();
    const planned = await planAll();
    const [before, ...after] = folders.map((folder) =>
      planned
        .filter(({ address }) =>
          new RegExp(`^module\\.${folder}\\.aws_(cloudformation_stack|s3_bucket)\\.`).test(address),
        )
        .map(({ address, change: { after } }) => [
          address.replace(folder, ''),
          after.name ?? after.bucket,
          after.region,
        ]),
    );
    expect(before).toHaveLength(9);
    expect(after).toEqual([before, before]);
  },
);

/**
 * Creates one plan from an empty state, with each export as a module. Its only AWS call is for the account, which a
 * mock handles.
 */
const planAll = async (): Promise<readonly Planned[]> => {
  const identity = `<Account>${config.account}</Account><Arn>arn:aws:iam::${config.account}:root</Arn>`;
  const sts = createServer((_, response) =>
    response.end(
      `<GetCallerIdentityResponse><GetCallerIdentityResult>${identity}</GetCallerIdentityResult></GetCallerIdentityResponse>`,
    ),
  );
  await once(sts.listen(0, '127.0.0.1'), 'listening');
  const env = {
    ...offline,
    AWS_ENDPOINT_URL: `http://127.0.0.1:${(sts.address() as AddressInfo).port}`,
    AWS_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: 'mock',
    AWS_SECRET_ACCESS_KEY: 'mock',
  };
  const call = (...args: string[]) => run(tofu, args, { cwd: root, env, maxBuffer: 2 ** 26 });
  writeFileSync(inRoot('main.tf'), folders.map((name) => `module "${name}" { source = "./${name}" }\n`).join(''));
  try {
    await call('init', `-plugin-dir=${pluginsForTofu(environment, root)}`);
    await call('plan', '-out=plan');
    return JSON.parse((await call('show', '-json', 'plan')).stdout).resource_changes;
  } finally {
    sts.close();
  }
};
