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
import { FileSystem } from 'aws-cdk-lib';
import { unzipSync } from 'fflate';
import { generateDeployScript } from '../../cli/setup/export/deploy-script.ts';
import { buildExportFiles, type Files, serialiseTemplate } from '../../cli/setup/export/export-files.ts';
import {
  attributesFile,
  bootstrapModuleFile,
  indexFile,
  moduleFile,
  readmeFile,
  scriptFile,
} from '../../cli/setup/export/export-index.ts';
import { getLayoutChangeWarning } from '../../cli/setup/export/export-stacks.ts';
import { diffExport, writeExport } from '../../cli/setup/export/write-export.ts';
import config from '../../failover.config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { synthesise } from '../../infra/synthesise.ts';
import { type Assembly, readAssembly } from '../../sandbox/cloudformation.ts';
import { freshAssembly, getCloudAssembly } from '../../sandbox/world.ts';
import { pathOf } from '../support/path-of.ts';
import { pluginsForTofu, providersIn } from '../support/plugins-for-tofu.ts';

const { directory } = await freshAssembly();
const { index, files } = buildExportFiles(directory, config);
const root = mkdtempSync(path.join(tmpdir(), 'gdf-export-'));
afterAll(() => rmSync(root, { recursive: true }));

const exportTo = (name: string, these: Files = files): string => {
  const folder = path.join(root, name);
  writeExport(folder, these, diffExport(folder, these));
  return folder;
};
const write = (file: string, text: string, mode = 0o644): void => {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), text, { mode });
};
const exported = exportTo('failover');

const hashes = new Map<string, string>();
const hashOf = (folder: string): string => {
  const known = hashes.get(folder) ?? FileSystem.fingerprint(folder);
  hashes.set(folder, known);
  return known;
};

/** Each stack's resources, with a hash of each function's code instead of its location. */
const deployed = ({ stacks, assets }: Assembly) =>
  Object.fromEntries(
    stacks.map(({ name, region, template: { Resources, Outputs } }) => [
      `${name} ${region}`,
      JSON.stringify({ Resources, Outputs: { ...Outputs, DeployedRevision: undefined } }, (key, value) =>
        key === 'Code' ? hashOf(String(assets.get(value.S3Key))) : value,
      ),
    ]),
  );

test('an export has the same resources and code as cdk synth, and does not depend on cdk bootstrap', async () => {
  expect(deployed(readAssembly(await getCloudAssembly(config, exported)))).toEqual(deployed(readAssembly(directory)));
  for (const { template } of index.stacks) expect(String(files.get(template))).not.toMatch(/hnb659fds|Bootstrap/);
  await expect(getCloudAssembly({ ...config, pageTo: [] }, exported)).rejects.toThrow('a different configuration');
});

/** The files in an export's only zip. */
const unzipped = (these: Files) => {
  const zips = [...these].flatMap(([file, content]) => (file.endsWith('.zip') ? [content] : []));
  expect(zips.map(({ length }) => length <= 2_100_000)).toEqual([true]);
  return new Map(
    zips.flatMap((zip) => Object.entries(unzipSync(zip))).map(([name, bytes]) => [name, Buffer.from(bytes)]),
  );
};

test('an export has one zip of at most 2.1 MB, in which changing a setting only changes config.json', async () => {
  const changed = { ...config, tags: { team: 'cache' } };
  const [before, after] = [unzipped(files), unzipped(buildExportFiles(await synthesise(changed), changed).files)];
  expect([...after.keys()]).toEqual([...before.keys()]);
  expect([...after].flatMap(([name, bytes]) => (before.get(name)?.equals(bytes) ? [] : name))).toEqual(['config.json']);
  expect(String(after.get('config.json'))).toBe(`${JSON.stringify(changed, undefined, 2)}\n`);
});

test("an export only replaces and removes the previous export's files", () => {
  const functions = ['functions/01.zip', 'functions/02.zip'];
  const old = { name: 'old', region: 'us-east-1', template: 'templates/old.json', functions, after: [] };
  const others = ['main.tf', 'README.md', 'templates/mine.json', 'functions/abc.zip'];
  for (const file of [...others, moduleFile, old.template, ...functions]) write(`shared/${file}`, 'before');
  write(`shared/${indexFile}`, JSON.stringify({ ...index, stacks: [old] }));
  const folder = exportTo('shared');
  expect(globSync(['**/*.*', '.*'], { cwd: folder }).sort()).toEqual([...new Set([...others, ...files.keys()])].sort());
  expect(others.map((file) => readFileSync(path.join(folder, file), 'utf8'))).toEqual(others.map(() => 'before'));
  expect(diffExport(folder, files)).toEqual({ write: [], remove: [] });
});

test('an export rewrites its own README, even after an editor has saved it', () => {
  const folder = exportTo('readme');
  write(`readme/${readmeFile}`, `\ufeff${files.get(readmeFile)}`.replaceAll('\n', '\r\n'));
  expect(diffExport(folder, files).write).toEqual([readmeFile]);
});

test('an export does not share a folder with the bootstrap module', () => {
  write(`bootstrap/${bootstrapModuleFile}`, '');
  expect(() => exportTo('bootstrap')).toThrow('contains the bootstrap module');
});

test('an export warns if compact differs from the previous export', () => {
  const folder = path.join(root, 'layout');
  const warnings = () =>
    [undefined, false, true].map((compact) => getLayoutChangeWarning(folder, { ...config, compact })?.split('.')[0]);
  expect(warnings()).toEqual([undefined, undefined, undefined]);
  write(`layout/${indexFile}`, JSON.stringify({ stacks: [], configuration: {} }));
  expect(warnings()).toEqual([undefined, undefined, 'The previous export had compact off']);
  write(`layout/${indexFile}`, JSON.stringify({ stacks: [], configuration: { compact: true } }));
  expect(warnings()).toEqual(['The previous export had compact on', 'The previous export had compact on', undefined]);
});

test('an export writes nothing if it would overwrite a file that it does not own', () => {
  write(`taken/${moduleFile}`, 'mine');
  expect(() => exportTo('taken')).toThrow(`${moduleFile} already exists and is not part of a previous export`);
  expect(() => exportTo(`taken/${moduleFile}`)).toThrow('--to: cannot export to');
  expect(globSync('**', { cwd: path.join(root, 'taken') }).filter((file) => file !== '.')).toEqual([moduleFile]);
});

test('an export replaces a symlink without touching its target', () => {
  const link = path.join(exportTo('linked'), moduleFile);
  write('elsewhere.tf', 'mine');
  rmSync(link);
  symlinkSync(path.join(root, 'elsewhere.tf'), link);
  const folder = exportTo('linked');
  expect(readFileSync(path.join(root, 'elsewhere.tf'), 'utf8')).toBe('mine');
  expect(diffExport(folder, files).write).toEqual([]);
});

test('an export includes a .gitattributes for its text files, but never changes an existing one', () => {
  spawnSync('git', ['init', '-q', exported]);
  const texts = [...files.keys()].filter((file) => !file.endsWith('.zip'));
  const { stdout } = spawnSync('git', ['check-attr', 'eol', ...texts], { cwd: exported, encoding: 'utf8' });
  expect(stdout).toBe(texts.map((file) => `${file}: eol: lf\n`).join(''));
  write(`attributes/${attributesFile}`, 'mine');
  exportTo('attributes');
  expect(readFileSync(path.join(exportTo('attributes'), attributesFile), 'utf8')).toBe('mine');
});

test('a template is indented as long as it stays within 1,000,000 bytes', () => {
  for (const { template } of index.stacks) expect(String(files.get(template))).toMatch(/^{\n {2}"/);
  const Description = 'é'.repeat(499_988);
  expect(serialiseTemplate({ Description })).toHaveLength(1_000_000);
  expect(String(serialiseTemplate({ Description: `${Description}.` }))).toMatch(/^{"Description":"/);
});

test('changing only the revision changes an output in each stack, so CloudFormation applies the update', () => {
  for (const { template } of index.stacks) {
    const { Parameters, Outputs } = JSON.parse(String(files.get(template)));
    expect(Parameters.Revision).toHaveProperty('Default');
    expect(Object.values(Outputs)).toContainEqual({ Value: { Ref: 'Revision' } });
  }
});

const recordingAws = `#!/bin/sh
case $2 in
  get-caller-identity) echo "$ACCOUNT" ;;
  get-bucket-tagging) echo "\${TAG_ERROR:-NoSuchTagSet}" >&2; exit 254 ;;
  describe-stacks) echo "$STATUS" ;;
  list-stack-resources) if [ "$ERROR" ]; then echo "$ERROR" >&2; exit 254; else printf '%s\\r\\n' "$FUNCTIONS"; fi ;;
  *) echo "aws $*" ;;
esac`;

/**
 * Runs the script with a fake `aws` that responds to queries from environment variables and records the arguments of
 * other calls.
 */
const deploy = (args: string[], answers = {}, folder = exported) => {
  write('bin/aws', recordingAws, 0o755);
  const env = { PATH: `${path.join(root, 'bin')}:/usr/bin:/bin`, ACCOUNT: config.account, ...answers };
  return spawnSync(path.join(folder, scriptFile), args, { env, encoding: 'utf8' });
};

test('the script deploys the backup copies first, or only the named stack, and only to the configured account', () => {
  const stacksIn = (text: string) =>
    [...text.matchAll(/deploy --region (\S+) --stack-name (\S+)/g)].map(([, , name]) => name);
  const all = stacksIn(deploy([]).stdout);
  expect(all.toSorted()).toEqual(
    readAssembly(directory)
      .stacks.map(({ name }) => name)
      .sort(),
  );
  expect(all.slice(0, 2)).toEqual(['failover-copies-us-east-1', 'failover-copies-us-west-2']);
  expect(deploy(['failover-us-west-2']).stdout).toMatch(/^(?!.*us-east-1).*--stack-name failover-us-west-2/s);
  expect(deploy(['failover'])).toMatchObject({ status: 2, stdout: '' });
  expect(deploy([], { ACCOUNT: '999999999999' })).toMatchObject({ status: 2, stdout: '' });
});

test.each([
  ['ROLLBACK_COMPLETE', ['delete-stack', 'wait', 'deploy']],
  ['ROLLBACK_FAILED', ['delete-stack', 'wait', 'deploy']],
  ['UPDATE_ROLLBACK_COMPLETE', ['deploy']],
  ['UPDATE_ROLLBACK_FAILED', ['deploy']],
])('the script only deletes a stack that was never created: %s', (STATUS, calls) => {
  expect(deploy(['failover-us-west-2'], { STATUS }).stdout.match(/(?<=aws cloudformation )\S+/g)).toEqual(calls);
});

test('the script uploads the code without comparing it with the bucket, where it may have been replaced', () => {
  expect(deploy(['failover-us-west-2']).stdout.match(/^aws s3 .*/gm)).toEqual([
    expect.stringMatching(/^aws s3 cp functions s3:\/\/failover-code-\d+-us-west-2\/functions --recursive /),
  ]);
});

test('the script reports a datastore that was removed from the configuration, and deploys', () => {
  const FUNCTIONS = ['sessions', 'carts'].map(names.touchCache).join('\t');
  expect(deploy([], { FUNCTIONS })).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/protection.*: carts\n$/),
  });
});

test('the script only replaces another configuration if --remove lists each of its datastores', () => {
  const touched = ['carts', 'session'].map(names.touchCache);
  const answers = { FUNCTIONS: [deploymentNames(config).reconcile, ...touched].join('\t') };
  const refused = deploy([], answers);
  expect(refused).toMatchObject({ status: 2, stdout: '' });
  expect(refused.stderr).toMatch(/protection.*: carts session\n.* --remove=carts --remove=session\n$/);
  expect(deploy(['--remove=carts'], answers).stderr).toContain('removes their protection: session\n');
  expect(deploy(['--remove=carts', '--remove=session'], answers)).toMatchObject({ status: 0, stderr: '' });
  expect(deploy(['--remove=sessions'])).toMatchObject({ status: 2, stdout: '' });
});

test.each([
  ['(ValidationError) Stack with id failover-us-west-2 does not exist', 0, /^$/],
  ['(AccessDenied) not authorized', 0, /cannot check whether failover-us-west-2 has other datastores/],
  ['(Throttling) Rate exceeded', 1, /Rate exceeded/],
])("the script handles a failure to list a stack's resources: %s", (ERROR, status, stderr) => {
  expect(deploy(['failover-us-west-2'], { ERROR })).toMatchObject({ status, stderr: expect.stringMatching(stderr) });
});

test('the script applies the configured tags to the code bucket, and leaves tags alone if there are none', () => {
  write(
    `tagged/${scriptFile}`,
    generateDeployScript({ ...config, tags: { 'cost center': '$1' } }, index.stacks),
    0o755,
  );
  expect(deploy([], {}, path.join(root, 'tagged')).stdout).toContain(
    '--tagging {"TagSet":[{"Key":"cost center","Value":"$1"}]}\n',
  );
  expect(deploy([]).stdout).not.toContain('tagging');
});

test('the script deploys without replacing the tags of a bucket if it cannot read them', () => {
  write(`tagged/${scriptFile}`, generateDeployScript({ ...config, tags: { team: 'a' } }, index.stacks), 0o755);
  expect(deploy([], { TAG_ERROR: 'SlowDown' }, path.join(root, 'tagged'))).toMatchObject({
    status: 0,
    stdout: expect.not.stringContaining('put-bucket-tagging'),
    stderr: expect.stringMatching(/were not updated.*SlowDown/),
  });
});

/** The conda-forge environment that has `opentofu` and the provider. The test does not download anything. */
const tofu = pathOf('tofu');
const environment = tofu && path.join(realpathSync(tofu), '../..');
const withTofu = tofu && existsSync(providersIn(environment)) ? test : test.skip;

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
  assert {
    condition     = aws_cloudformation_stack.failover-us-west-2.parameters.Revision == aws_s3_object.template["failover-us-west-2"].key
    error_message = "an update that rolled back would not be tried again"
  }
}`;

withTofu(
  'the module passes tofu validate, and tofu test with a mocked provider (needs OpenTofu and its AWS provider)',
  async () => {
    const cwd = exportTo('module');
    write('module/wiring.tftest.hcl', wiring);
    const env = { HOME: root, AWS_EC2_METADATA_DISABLED: 'true', AWS_ENDPOINT_URL: 'http://127.0.0.1:1' };
    for (const args of [
      ['init', `-plugin-dir=${pluginsForTofu(environment, root)}`],
      ['fmt', '-check', '-diff', moduleFile],
      ['validate'],
      ['test'],
    ])
      await promisify(execFile)(tofu, [args[0] ?? '', '-no-color', ...args.slice(1)], { cwd, env }).catch((error) => {
        throw new Error(`${error.message}${error.stdout}`);
      });
  },
);
