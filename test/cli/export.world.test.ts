import { execFile, spawnSync } from 'node:child_process';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from '@jest/globals';
import { exportOf, type Files } from '../../cli/export/export-files.ts';
import { indexFile, moduleFile, scriptFile } from '../../cli/export/export-index.ts';
import { changesIn, writeExport } from '../../cli/export/write-export.ts';
import config from '../../failover.config.ts';
import { type Assembly, readAssembly } from '../../sandbox/cloudformation.ts';
import { assemblyOf, freshAssembly } from '../../sandbox/world.ts';
import { pathOf } from '../support/path-of.ts';

const { directory } = await freshAssembly();
const { index, files } = exportOf(directory, config);
const root = mkdtempSync(path.join(tmpdir(), 'gdf-export-'));
afterAll(() => rmSync(root, { recursive: true }));

const exportTo = (name: string, these: Files = files): string => {
  const folder = path.join(root, name);
  writeExport(folder, these, changesIn(folder, these));
  return folder;
};
const write = (file: string, text: string, mode = 0o644): void => {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), text, { mode });
};
const exported = exportTo('failover');

/** The resources of each stack, with the size of each function's code in place of where it is. */
const deployed = ({ stacks, assets }: Assembly) =>
  Object.fromEntries(
    stacks.map(({ name, region, template: { Resources, Outputs } }) => [
      `${name} ${region}`,
      JSON.stringify({ Resources, Outputs }, (key, value) =>
        key === 'Code' ? readFileSync(path.join(String(assets.get(value.S3Key)), 'index.mjs')).length : value,
      ),
    ]),
  );

test('the sandbox finds in an export the resources and the code of cdk synth, and nothing of cdk bootstrap', async () => {
  expect(deployed(readAssembly(await assemblyOf(config, exported)))).toEqual(deployed(readAssembly(directory)));
  for (const { template } of index.stacks) expect(String(files.get(template))).not.toMatch(/hnb659fds|Bootstrap/);
  await expect(assemblyOf({ ...config, pageTo: [] }, exported)).rejects.toThrow('another configuration');
});

test('an export replaces and removes the files of the last one, and no others', () => {
  const old = { name: 'old', region: 'us-east-1', template: 'templates/old.json', functions: [], after: [] };
  const others = ['main.tf', 'README.md', 'templates/mine.json', 'functions/abc.zip'];
  for (const file of [...others, moduleFile, old.template]) write(`shared/${file}`, 'before');
  write(`shared/${indexFile}`, JSON.stringify({ ...index, stacks: [old] }));
  const folder = exportTo('shared');
  expect(globSync('**/*.*', { cwd: folder }).sort()).toEqual([...others, ...files.keys()].sort());
  expect(others.map((file) => readFileSync(path.join(folder, file), 'utf8'))).toEqual(others.map(() => 'before'));
  expect(changesIn(folder, files)).toEqual({ write: [], remove: [] });
});

test('an export writes nothing if a file of somebody else has the name of one of its own', () => {
  write(`taken/${moduleFile}`, 'mine');
  expect(() => exportTo('taken')).toThrow(`${moduleFile} is in the way`);
  expect(() => exportTo(`taken/${moduleFile}`)).toThrow('--to: cannot export into');
  expect(globSync('**', { cwd: path.join(root, 'taken') }).filter((file) => file !== '.')).toEqual([moduleFile]);
});

/** Runs the script with an `aws` that only notes its arguments. */
const deployAs = (account: string, ...stacks: string[]) => {
  write('bin/aws', `#!/bin/sh\nif [ $1 = sts ]; then echo ${account}; else echo "aws $*"; fi`, 0o755);
  const env = { PATH: `${path.join(root, 'bin')}:/usr/bin:/bin` };
  return spawnSync(path.join(exported, scriptFile), stacks, { env, encoding: 'utf8' });
};

test('the script deploys the copies first, or only the named stack, and only into the account of the configuration', () => {
  const stacksIn = (text: string) =>
    [...text.matchAll(/deploy --region (\S+) --stack-name (\S+)/g)].map(([, , name]) => name);
  const all = stacksIn(deployAs(config.account).stdout);
  expect(all.toSorted()).toEqual(
    readAssembly(directory)
      .stacks.map(({ name }) => name)
      .sort(),
  );
  expect(all.slice(0, 2)).toEqual(['failover-copies-us-east-1', 'failover-copies-us-west-2']);
  expect(deployAs(config.account, 'failover-us-west-2').stdout).toMatch(
    /^(?!.*us-east-1).*--stack-name failover-us-west-2/s,
  );
  expect(deployAs(config.account, 'failover')).toMatchObject({ status: 2, stdout: '' });
  expect(deployAs('999999999999')).toMatchObject({ status: 2, stdout: '' });
});

/** The provider where conda-forge's `terraform-provider-aws` puts it, beside `opentofu`. The test downloads nothing. */
const tofu = pathOf('tofu');
const providers = tofu && path.join(realpathSync(tofu), '../../plugins/registry.terraform.io');
const withTofu = existsSync(providers) ? test : test.skip;

const mocked = (account: string) => `
  override_data {
    target = data.aws_caller_identity.current
    values = { account_id = "${account}" }
  }`;

const wiring = `
mock_provider "aws" {}

run "another_account" {
  command = plan
  ${mocked('999999999999')}
  expect_failures = [aws_s3_bucket.code]
}

run "wiring" {
  ${mocked(config.account)}
  assert {
    condition     = length(output.stacks) == ${index.stacks.length}
    error_message = "a stack is missing"
  }
  assert {
    condition = alltrue(flatten([for stack in local.stacks : [
      for code in compact([for resource in jsondecode(file(stack.template)).Resources : try(resource.Properties.Code.S3Key, "")]) :
      aws_s3_object.function["\${stack.region}/\${code}"].key == code && fileexists(aws_s3_object.function["\${stack.region}/\${code}"].source)
      && aws_s3_bucket.code[stack.region].bucket == jsondecode(file(stack.template)).Parameters.CodeBucket.Default
    ]]))
    error_message = "a function's code is not in the bucket of its Region"
  }
  assert {
    condition     = endswith(aws_cloudformation_stack.failover-us-west-2.template_url, "-\${filesha256("templates/failover-us-west-2.json")}.json")
    error_message = "a changed template would not change the stack"
  }
}`;

withTofu(
  'the module passes tofu validate, and tofu test with a mocked provider (needs OpenTofu and its AWS provider)',
  async () => {
    const cwd = exportTo('module');
    write('module/wiring.tftest.hcl', wiring);
    // OpenTofu looks for `hashicorp/aws` under the name of its own registry.
    for (const build of globSync('hashicorp/aws/*/*', { cwd: providers })) {
      const link = path.join(root, 'plugins/registry.opentofu.org', build);
      mkdirSync(path.dirname(link), { recursive: true });
      symlinkSync(path.join(providers, build), link);
    }
    const env = { HOME: root, AWS_EC2_METADATA_DISABLED: 'true', AWS_ENDPOINT_URL: 'http://127.0.0.1:1' };
    for (const args of [
      ['init', `-plugin-dir=${path.join(root, 'plugins')}`],
      ['fmt', '-check', '-diff', moduleFile],
      ['validate'],
      ['test'],
    ])
      await promisify(execFile)(tofu, [args[0] ?? '', '-no-color', ...args.slice(1)], { cwd, env }).catch((error) => {
        throw new Error(`${error.message}${error.stdout}`);
      });
  },
);
