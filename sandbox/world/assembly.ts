import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { SandboxError } from './options.ts';

/** The files that `cdk synth` depends on. */
const inputs = [
  'failover.config.ts',
  'cdk.json',
  'package-lock.json',
  'tsconfig.json',
  'functions/**/*',
  'infra/**/*',
  'state-machines/**/*',
];

/** Stored in the assembly directory, so that it is deleted together with the assembly. */
const digestFile = 'inputs.sha256';

interface AssemblyOptions {
  /** @default this checkout */
  readonly root?: string;
  /** @default cdk.out */
  readonly directory?: string;
  /** Runs the CDK. Resolves with its exit status and output. @default `cdk synth --quiet` */
  readonly synth?: (directory: string) => Promise<{ readonly status: number; readonly output: string }>;
  /** The number of half-second waits for another process that is synthesising into the same directory. @default 120 */
  readonly maxWaits?: number;
}

/** The CDK's message when another CDK process is using the directory. That process may be writing the same assembly. */
const concurrentCdkMessage = /Another CLI .* is currently/;

/**
 * Re-synthesises the assembly if it is missing or any of its inputs has changed. Returns its directory and whether it
 * was synthesised. Throws `SandboxError` with the CDK's output on failure.
 */
export const freshAssembly = async (
  options: AssemblyOptions = {},
): Promise<{ directory: string; synthesised: boolean }> => {
  const {
    root = join(import.meta.dirname, '../..'),
    synth = createCdkSynth(root),
    maxWaits: retriesLeft = 120,
  } = options;
  const directory = join(root, options.directory ?? 'cdk.out');
  const digest = hashInputs(root);
  const digestPath = join(directory, digestFile);
  if (
    existsSync(join(directory, 'manifest.json')) &&
    existsSync(digestPath) &&
    readFileSync(digestPath, 'utf8') === digest
  )
    return { directory, synthesised: false };

  const { status, output } = await synth(directory);
  if (status !== 0 && concurrentCdkMessage.test(output) && retriesLeft > 0) {
    await wait(500);
    return await freshAssembly({ ...options, maxWaits: retriesLeft - 1 });
  }
  if (status !== 0) throw new SandboxError(`cdk synth failed:\n${output.trim()}`);
  writeFileSync(digestPath, digest);
  return { directory, synthesised: true };
};

const hashInputs = (root: string): string => {
  const digest = createHash('sha256');
  for (const { file, content } of readInputFiles(root)) digest.update(`${file}\0${content.length}\0`).update(content);
  return digest.digest('hex');
};

const readInputFiles = (root: string) =>
  globSync(inputs, { cwd: root, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => ({ file: file.slice(root.length), content: readFileSync(file) }));

/**
 * An environment that disables CDK telemetry and hides credentials, so that the CDK does not look up the account in
 * AWS.
 */
const buildOfflineEnvironment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(AWS|AMAZON)_/.test(name))),
  AWS_CONFIG_FILE: devNull,
  AWS_SHARED_CREDENTIALS_FILE: devNull,
  AWS_EC2_METADATA_DISABLED: 'true',
  CDK_DISABLE_CLI_TELEMETRY: 'true',
});

const createCdkSynth =
  (root: string): NonNullable<AssemblyOptions['synth']> =>
  (directory) =>
    new Promise((resolve, reject) => {
      const args = ['synth', '--quiet', '--no-notices', '--output', directory];
      // cdk.json calls `node`, which must be the binary that is running this process. The system's Node may not support
      // TypeScript.
      const env = { ...buildOfflineEnvironment(), PATH: `${dirname(process.execPath)}${delimiter}${process.env.PATH}` };
      const cdk = spawn(join(root, 'node_modules/.bin/cdk'), args, {
        cwd: root,
        env,
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      let output = '';
      for (const stream of [cdk.stdout, cdk.stderr])
        stream.on('data', (chunk) => {
          output += chunk;
        });
      cdk.once('error', reject);
      cdk.once('close', (status) => resolve({ status: status ?? 1, output }));
    });
