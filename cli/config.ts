import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ParseError } from 'jsonc-parser';
import type { Config, ConfigInput } from '../functions/contract/config.ts';
import { firstOf } from '../functions/contract/config-problem.ts';
import { defineConfig } from '../functions/contract/define-config.ts';
import { deploymentText } from '../functions/contract/deployment.ts';
import { shortLine } from '../functions/contract/plain-line.ts';
import { gdf } from './programs.ts';
import { terminal } from './terminal.ts';
import { UsageError } from './usage-error.ts';

const extensions = ['ts', 'mts', 'js', 'mjs', 'json'];

/** The name under which gdf finds the configuration of a deployment. */
export const configFileOf = (deployment?: string, extension = 'ts'): string =>
  `failover.${deployment === undefined ? '' : `${deployment}.`}config.${extension}`;

/** The name of the configuration in the current folder, if there is one. */
export const configInFolder = (deployment?: string): string | undefined =>
  [deployment, undefined]
    .flatMap((name) => extensions.map((each) => configFileOf(name, each)))
    .find((file) => existsSync(file));

/** The options that choose a configuration. */
export interface ConfigChoice {
  readonly config?: string | undefined;
  readonly deployment?: string | undefined;
}

/** A file that exists, but holds no valid configuration. Each problem is one line. */
export class UnusableConfig extends UsageError {
  readonly problems: readonly string[];

  constructor(heading: string, problems: readonly string[], options?: ErrorOptions) {
    super(`${heading}: ${problems.join('\n')}`, options);
    this.problems = problems;
  }
}

/** Gets a line for each key that a file repeats. */
type OnRepeatedKey = (line: string, file: string) => void;

const warnOfKey: OnRepeatedKey = (line, file) => terminal.say({ text: `${file}: ${line}`, style: 'warn' });

/** Reads the chosen configuration. Throws `UsageError` if it is not valid, or of another deployment than the named one. */
export const chosenConfig = async (
  { config: named, deployment }: ConfigChoice,
  onRepeatedKey: OnRepeatedKey = warnOfKey,
): Promise<Config> => {
  if (deployment === undefined) return readConfig(named, onRepeatedKey);
  const file = named ?? configInFolder(deployment);
  const refuse = (line: string) => new UsageError(`--deployment ${deployment}: ${line}`);
  const missing = `there is no ${configFileOf(deployment)} in ${process.cwd()}`;
  if (file === undefined) throw refuse(`${missing}: change to its folder, or name the file with --config`);
  const config = await readConfig(file, onRepeatedKey);
  if (config.name === deployment) return config;
  const found = `${file} is of ${deploymentText(config.name)}`;
  if (named !== undefined) throw refuse(`${found}: name another file with --config`);
  if (file !== configInFolder())
    throw refuse(`${found}. If it is meant for a new one, write name: '${deployment}' into it`);
  throw refuse(`${missing}, and ${found}: leave the option out for that one, or change the folder`);
};

/** The files in the current folder whose names are those of other deployments than this one. */
const otherConfigFiles = (deployment?: string): readonly string[] => {
  const form = new RegExp(`^failover\\.([a-z0-9]+)\\.config\\.(${extensions.join('|')})$`);
  try {
    return readdirSync('.').filter((file) => ![undefined, deployment].includes(form.exec(file)?.[1]));
  } catch {
    // The files are only a hint, so a folder that cannot be listed stops no command.
    return [];
  }
};

/** Says which deployment a command acts on, unless the options say so, or there is no sign of several. */
export const deploymentNotice = ({ name }: Config, choice: ConfigChoice): readonly string[] => {
  if (choice.deployment !== undefined) return [];
  const others = choice.config === undefined ? otherConfigFiles(name) : [];
  if (others.length > 0) return [`Only for ${deploymentText(name)}. This folder also has ${others.join(', ')}.`];
  return name === undefined ? [] : [`For ${deploymentText(name)}.`];
};

const withoutDefault = (): string => {
  const others = otherConfigFiles();
  return others.length > 0
    ? `choose ${others.join(' or ')} with --deployment or --config`
    : `change to its folder, name it with --config, or write one with ${gdf} init`;
};

/**
 * Reads the named configuration, or the one in the current folder, and warns of keys that it repeats. Throws `UsageError`
 * if there is no valid one.
 */
export const readConfig = async (
  named: string | undefined,
  onRepeatedKey: OnRepeatedKey = warnOfKey,
): Promise<Config> => {
  const found = named ?? configInFolder();
  if (found === undefined || !existsSync(found))
    throw new UsageError(
      named === undefined
        ? `there is no ${configFileOf()} in ${process.cwd()}: ${withoutDefault()}`
        : `--config: there is no file ${resolve(named)}`,
    );
  const file = resolve(found);
  try {
    // `defineConfig` checks whatever people wrote.
    return defineConfig((await writtenIn(file, onRepeatedKey)) as ConfigInput);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UnusableConfig(`${file} cannot be used`, whyOf(error, file).split('\n'), { cause: error });
  }
};

/** The configuration of this repository, which is also bundled into the package. */
export const demoConfig = async (): Promise<Config> => (await import('../failover.config.ts')).default;

const writtenIn = async (file: string, onRepeatedKey: OnRepeatedKey): Promise<unknown> => {
  const isJson = /^\.jsonc?$/i.test(extname(file));
  if (!isJson && !/^\.[cm]?[jt]s$/i.test(extname(file)))
    throw new UsageError(`${file}: expected a file of TypeScript, JavaScript or JSON, such as ${configFileOf()}`);
  const text = textOf(file);
  const { repeatedKeys } = await import('./repeated-keys.ts');
  for (const line of firstOf(repeatedKeys(text, { isJson }), 'repeated keys'))
    onRepeatedKey(shortLine(line, 2000), file);
  if (isJson) return parseJson(file, text);
  const { default: written } = await load(file);
  if (written === undefined) throw new UnusableConfig(file, ['expected `export default defineConfig({ … })`']);
  return written;
};

/** 39 datastores take about 65 kB. The checks of a much larger file would keep gdf silent for minutes. */
const maxMegabytes = 2;

/** Takes the byte order marks that Windows writes. */
const textOf = (file: string): string => {
  const { size } = statSync(file);
  if (size > maxMegabytes * 1e6)
    throw new UsageError(`${file}: expected a configuration of at most ${maxMegabytes} MB, got ${size} bytes`);
  const bytes = readFileSync(file);
  return new TextDecoder({ fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]).decode(bytes);
};

interface Module {
  readonly default?: unknown;
}

/**
 * Node is the fastest where it can load the file. jiti loads the rest: TypeScript before Node 22.18, `import` in a
 * CommonJS package, imports without an extension. It also knows the line of a syntax error.
 */
const load = async (file: string): Promise<Module> => {
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    if (isInvalidConfig(error)) throw error;
    const { createJiti } = await import('jiti/static');
    // Without `fsCache`, which would keep code in a temporary folder that all users of the machine share.
    const options = { fsCache: false, moduleCache: false, interopDefault: false };
    return createJiti(file, options)
      .import<Module>(file)
      .catch((failure) => {
        if (Object(failure).code !== 'MODULE_NOT_FOUND') throw failure;
        // gdf also runs where this package or the CDK is not installed, and what gdf init wrote must work there.
        const virtualModules = { 'global-datastore-failover': { defineConfig } };
        return createJiti(file, { ...options, virtualModules }).import<Module>(file);
      });
  }
};

/** Takes comments and trailing commas. */
const parseJson = async (file: string, text: string): Promise<unknown> => {
  const { parse, printParseErrorCode } = await import('jsonc-parser');
  const errors: ParseError[] = [];
  const written: unknown = parse(text, errors, { allowTrailingComma: true });
  const [first] = errors;
  if (first === undefined) return written;
  const what = printParseErrorCode(first.error)
    .replace(/\B[A-Z]/g, ' $&')
    .toLowerCase();
  const line = text.slice(0, first.offset).split(/\r\n?|\n/).length;
  throw new UnusableConfig(`${file} cannot be used`, [`this is no JSON: ${what} (${basename(file)}:${line})`]);
};

/** By its name, because the configuration may import another copy of the class than gdf's own. */
const isInvalidConfig = (error: unknown): boolean => Object(error).name === 'InvalidConfig';

/** The problems of an invalid configuration, or else one line with the place of the mistake, if that is known. */
const whyOf = (error: unknown, file: string): string => {
  const { message = String(error), stack = '' } = Object(error);
  if (isInvalidConfig(error)) return message;
  if (String(message).includes('Maximum call stack size exceeded'))
    return 'its brackets are nested too deeply, or its code calls itself without end';
  const [what = '', ...rest] = String(message).split('\n');
  // jiti writes the place of a syntax error below its message. Other errors have it in their stack.
  const frames = [
    ...rest,
    ...String(stack)
      .split('\n')
      .filter((frame) => frame.includes(basename(file))),
  ];
  const [place] = frames.flatMap((frame) => /([^\\/]+:\d+):\d+\)?$/.exec(frame)?.[1] ?? []);
  return place === undefined ? what.trim() : `${what.trim()} (${place})`;
};
