import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { variables } from '../functions/contract/settings.ts';
import { failoverGroups } from '../infra/bundle-functions.ts';
import { readAssembly } from '../sandbox/cloudformation.ts';
import { freshAssembly } from '../sandbox/world.ts';
import { releasedFunctions, releases } from '../test/upgrade/released.ts';
import { deployedFunctions } from './deployments.ts';
import { median, printTable } from './table.ts';

/** These functions need the most SDK clients, and their cold start never delays a promotion. */
const sizeLimitKb = (name: string): number =>
  ({ Reconcile: 1340, WatchCaches: 1390, OpenRestore: 1270, MeasureBackups: 1210 })[name] ??
  (isInFailover(name) ? 950 : 1000);

/**
 * Limits for the functions on the failover path. Tests do not measure time, so they limit the number of files instead,
 * because each file adds to a cold start.
 */
const [ratioLimit, fileLimit] = [1.15, 12];

const isInFailover = (name: string): boolean => failoverGroups.flat().includes(kebabCase(name));

/** Lists the limits that a function exceeds by loading these files. */
export const listExceededLimits = (name: string, files: readonly string[]): readonly string[] => [
  ...(sizeKb(files) > sizeLimitKb(name) ? [`${sizeKb(files)} KB`] : []),
  ...(isInFailover(name) && files.length > fileLimit ? [`${files.length} files`] : []),
];

/** A function and the module that Lambda imports for it. */
interface Entry {
  readonly name: string;
  readonly file: string;
}

/**
 * Measures each function's loaded code and cold start time, compared with the last release that had one bundle per
 * function.
 */
export const bundles = async (): Promise<void> => {
  const released = await releasedBundles();
  const functions = deployedFunctions(readAssembly((await freshAssembly()).directory));
  const rows = [...new Map(functions.map(({ name, code }) => [name, path.join(code, 'index.mjs')]))]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([name, file]) => buildRow({ name, file }, path.join(released, `${kebabCase(name)}.mjs`)));
  printTable('Cold start: import and warm-up call in a new process, alternating with 0.5.0', rows, [
    `Times and ratios are medians. For functions on the failover path, the ratio must not exceed ${ratioLimit}.`,
    "Measured on this machine's CPU. A small Lambda function gets only a fraction of a core.",
  ]);
};

const buildRow = (entry: Entry, released: string) => {
  const { name } = entry;
  const starts = Array.from({ length: isInFailover(name) ? 21 : 3 }, () => ({
    now: coldStart(entry),
    before: existsSync(released) ? coldStart({ name, file: released }) : undefined,
  }));
  const ratio = (time: keyof Times) =>
    median(starts.flatMap(({ now, before }) => (before ? now[time] / before[time] : [])));
  const formatRatio = (value: number) => (Number.isNaN(value) ? 'new' : value.toFixed(2));
  const files = listLoadedModules(entry);
  const isAbove = listExceededLimits(name, files).length > 0 || (isInFailover(name) && ratio('cpuMs') > ratioLimit);
  return {
    function: name,
    failover: isInFailover(name) ? 'yes' : '',
    files: files.length,
    'loads KB': sizeKb(files),
    'limit KB': sizeLimitKb(name),
    starts: starts.length,
    'wall ms': Math.round(median(starts.map(({ now }) => now.wallMs))),
    'CPU ms': Math.round(median(starts.map(({ now }) => now.cpuMs))),
    'wall ratio': formatRatio(ratio('wallMs')),
    'CPU ratio': formatRatio(ratio('cpuMs')),
    '': isAbove ? 'ABOVE THE LIMIT' : 'ok',
  };
};

const sizeKb = (files: readonly string[]): number =>
  Math.ceil(files.reduce((bytes, file) => bytes + statSync(file).size, 0) / 1000);

/** Lists the modules that Node loads for a function's first invocation. Throws if the invocation fails. */
export const listLoadedModules = (entry: Entry): readonly string[] => {
  const urls: string[] = runInNewProcess(
    entry,
    `const urls = [];
    (await import('node:module')).registerHooks({ load: (url, context, next) => (urls.push(url), next(url, context)) });
    ${firstInvocation}
    console.log(JSON.stringify(urls));`,
  );
  return urls.filter((url) => url.startsWith('file:')).map((url) => fileURLToPath(url));
};

interface Times {
  readonly wallMs: number;
  readonly cpuMs: number;
}

/** Excludes Node's own startup time. */
const coldStart = (entry: Entry): Times =>
  runInNewProcess(
    entry,
    `const [from, cpu] = [performance.now(), process.cpuUsage()];
    ${firstInvocation}
    const { user, system } = process.cpuUsage(cpu);
    console.log(JSON.stringify({ wallMs: performance.now() - from, cpuMs: (user + system) / 1000 }));`,
  );

/** A warm-up reads the configuration and creates the adapters, but does not make any calls. */
const firstInvocation = `await (await import(process.argv[1])).handler({ warmUp: true }, { awsRequestId: 'first' });`;

const runInNewProcess = ({ name, file }: Entry, script: string) => {
  const settings = Object.fromEntries(Object.values(variables).map((variable) => [variable, 'unused']));
  const env = { ...settings, AWS_REGION: 'us-east-1', POWERTOOLS_SERVICE_NAME: name };
  const args = ['--input-type=module', '-e', script, pathToFileURL(file).href];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', env, stdio: 'pipe' }));
};

/** Bundles the release with its own bundler and demo configuration, using the currently installed dependencies. */
const releasedBundles = async (): Promise<string> => {
  const root = fileURLToPath(new URL('..', releasedFunctions('0.5.0')));
  const imported = (file: string) => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), execFileSync('git', ['show', `${releases['0.5.0']}:${file}`]));
    return import(pathToFileURL(path.join(root, file)).href);
  };
  const folder = path.join(root, 'bundles');
  const { outputs } = await (await imported('infra/bundle-functions.ts')).bundleFunctions(folder);
  const configuration = `const FAILOVER_CONFIG=${JSON.stringify((await imported('failover.config.ts')).default)};\n`;
  for (const file of Object.keys(outputs)) writeFileSync(file, configuration + readFileSync(file, 'utf8'));
  return folder;
};

const kebabCase = (name: string): string => name.replace(/(?<=[a-z0-9])[A-Z]/g, '-$&').toLowerCase();
