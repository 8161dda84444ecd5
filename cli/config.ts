import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ParseError } from 'jsonc-parser';
import type { Config, ConfigInput } from '../functions/contract/config.ts';
import { limitLines } from '../functions/contract/config-problem.ts';
import { defineConfig } from '../functions/contract/define-config.ts';
import { describeDeployment } from '../functions/contract/deployment.ts';
import { shortLine } from '../functions/contract/plain-line.ts';
import { gdf } from './programs.ts';
import { terminal } from './terminal.ts';
import { UsageError } from './usage-error.ts';

const extensions = ['ts', 'mts', 'js', 'mjs', 'json'];

/** Returns the default configuration file name for a deployment. */
export const configFileName = (deployment?: string, extension = 'ts'): string =>
  `failover.${deployment === undefined ? '' : `${deployment}.`}config.${extension}`;

/** Finds the configuration file in the current folder, if there is one. */
export const findConfigFile = (deployment?: string): string | undefined =>
  [deployment, undefined]
    .flatMap((name) => extensions.map((each) => configFileName(name, each)))
    .find((file) => existsSync(file));

/** The options that select a configuration. */
export interface ConfigChoice {
  readonly config?: string | undefined;
  readonly deployment?: string | undefined;
}

/** The file exists but does not contain a valid configuration. Each problem is one line. */
export class UnusableConfig extends UsageError {
  readonly problems: readonly string[];

  constructor(heading: string, problems: readonly string[], options?: ErrorOptions) {
    super(`${heading}: ${problems.join('\n')}`, options);
    this.problems = problems;
  }
}

/** Called with a message for each duplicate key in a file. */
type OnRepeatedKey = (line: string, file: string) => void;

const warnAboutDuplicateKey: OnRepeatedKey = (line, file) => terminal.say({ text: `${file}: ${line}`, style: 'warn' });

/**
 * Reads the selected configuration. Throws `UsageError` if it is invalid or does not belong to the specified
 * deployment.
 */
export const readSelectedConfig = async (
  { config: specifiedFile, deployment }: ConfigChoice,
  onRepeatedKey: OnRepeatedKey = warnAboutDuplicateKey,
): Promise<Config> => {
  if (deployment === undefined) return readConfig(specifiedFile, onRepeatedKey);
  const file = specifiedFile ?? findConfigFile(deployment);
  const usageError = (line: string) => new UsageError(`--deployment ${deployment}: ${line}`);
  const missing = `there is no ${configFileName(deployment)} in ${process.cwd()}`;
  if (file === undefined) throw usageError(`${missing}: change to its folder, or specify the file with --config`);
  const config = await readConfig(file, onRepeatedKey);
  if (config.name === deployment) return config;
  const found = `${file} belongs to ${describeDeployment(config.name)}`;
  if (specifiedFile !== undefined) throw usageError(`${found}: specify a different file with --config`);
  if (file !== findConfigFile())
    throw usageError(`${found}. If it is meant for a new deployment, add name: '${deployment}' to it`);
  throw usageError(`${missing}, and ${found}: omit the option to use that deployment, or change to another folder`);
};

/** Lists the files in the current folder that are named like configurations of other deployments. */
const otherConfigFiles = (deployment?: string): readonly string[] => {
  const pattern = new RegExp(`^failover\\.([a-z0-9]+)\\.config\\.(${extensions.join('|')})$`);
  try {
    return readdirSync('.').filter((file) => ![undefined, deployment].includes(pattern.exec(file)?.[1]));
  } catch {
    // The list is only a hint, so an unreadable folder must not fail the command.
    return [];
  }
};

/**
 * States which deployment a command acts on. Empty if --deployment is specified or if there appears to be only one
 * deployment.
 */
export const deploymentNotice = ({ name }: Config, choice: ConfigChoice): readonly string[] => {
  if (choice.deployment !== undefined) return [];
  const others = choice.config === undefined ? otherConfigFiles(name) : [];
  if (others.length > 0)
    return [`Using only ${describeDeployment(name)}. This folder also contains ${others.join(', ')}.`];
  return name === undefined ? [] : [`Using ${describeDeployment(name)}.`];
};

const missingConfigHint = (): string => {
  const others = otherConfigFiles();
  return others.length > 0
    ? `choose ${others.join(' or ')} with --deployment or --config`
    : `change to its folder, specify it with --config, or create one with ${gdf} init`;
};

/**
 * Reads the specified configuration, or the one in the current folder, and warns about duplicate keys. Throws
 * `UsageError` if there is no valid configuration.
 */
export const readConfig = async (
  specifiedFile: string | undefined,
  onRepeatedKey: OnRepeatedKey = warnAboutDuplicateKey,
): Promise<Config> => {
  const found = specifiedFile ?? findConfigFile();
  if (found === undefined || !existsSync(found))
    throw new UsageError(
      specifiedFile === undefined
        ? `there is no ${configFileName()} in ${process.cwd()}: ${missingConfigHint()}`
        : `--config: there is no file ${resolve(specifiedFile)}`,
    );
  const file = resolve(found);
  try {
    // `defineConfig` validates the file's contents.
    return defineConfig((await loadConfigInput(file, onRepeatedKey)) as ConfigInput);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UnusableConfig(`${file} cannot be used`, describeLoadError(error, file).split('\n'), { cause: error });
  }
};

/** The repository's demo configuration, which is also bundled into the package. */
export const demoConfig = async (): Promise<Config> => (await import('../failover.config.ts')).default;

const loadConfigInput = async (file: string, onRepeatedKey: OnRepeatedKey): Promise<unknown> => {
  const isJson = /^\.jsonc?$/i.test(extname(file));
  if (!isJson && !/^\.[cm]?[jt]s$/i.test(extname(file)))
    throw new UsageError(`${file}: expected a TypeScript, JavaScript or JSON file, such as ${configFileName()}`);
  const text = readText(file);
  const { findDuplicateKeys: repeatedKeys } = await import('./duplicate-keys.ts');
  for (const line of limitLines(repeatedKeys(text, { isJson }), 'duplicate keys'))
    onRepeatedKey(shortLine(line, 2000), file);
  if (isJson) return parseJson(file, text);
  const { default: input } = await load(file);
  if (input === undefined) throw new UnusableConfig(file, ['expected `export default defineConfig({ … })`']);
  return input;
};

/** 39 datastores take about 65 kB. Validating a much larger file would make gdf appear to hang for minutes. */
const maxMegabytes = 2;

/** Reads a text file, handling the byte order marks that Windows writes. */
const readText = (file: string): string => {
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
 * Tries Node's own loader first, because it is the fastest. jiti handles everything else: TypeScript before Node 22.18,
 * `import` in a CommonJS package, and imports without an extension. jiti also reports the line of a syntax error.
 */
const load = async (file: string): Promise<Module> => {
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    if (isInvalidConfig(error)) throw error;
    const { createJiti } = await import('jiti/static');
    // Disable `fsCache`, which would store code in a temporary folder that all users of the machine share.
    const options = { fsCache: false, moduleCache: false, interopDefault: false };
    return createJiti(file, options)
      .import<Module>(file)
      .catch((failure) => {
        if (Object(failure).code !== 'MODULE_NOT_FOUND') throw failure;
        // The file that gdf init generates must also load where this package or the CDK is not installed.
        const virtualModules = { 'global-datastore-failover': { defineConfig } };
        return createJiti(file, { ...options, virtualModules }).import<Module>(file);
      });
  }
};

/** Accepts comments and trailing commas. */
const parseJson = async (file: string, text: string): Promise<unknown> => {
  const { parse, printParseErrorCode } = await import('jsonc-parser');
  const errors: ParseError[] = [];
  const input: unknown = parse(text, errors, { allowTrailingComma: true });
  const [first] = errors;
  if (first === undefined) return input;
  const summary = printParseErrorCode(first.error)
    .replace(/\B[A-Z]/g, ' $&')
    .toLowerCase();
  const line = text.slice(0, first.offset).split(/\r\n?|\n/).length;
  throw new UnusableConfig(`${file} cannot be used`, [`invalid JSON: ${summary} (${basename(file)}:${line})`]);
};

/** Checks the error name, because the configuration may import a different copy of the class than gdf does. */
const isInvalidConfig = (error: unknown): boolean => Object(error).name === 'InvalidConfig';

/**
 * Returns the problems in an invalid configuration. For any other error, returns one line with its location, if known.
 */
const describeLoadError = (error: unknown, file: string): string => {
  const { message = String(error), stack = '' } = Object(error);
  if (isInvalidConfig(error)) return message;
  if (String(message).includes('Maximum call stack size exceeded'))
    return 'its brackets are nested too deeply, or its code recurses infinitely';
  const [summary = '', ...rest] = String(message).split('\n');
  // jiti prints the location of a syntax error below the message. For other errors, the location is in the stack trace.
  const frames = [
    ...rest,
    ...String(stack)
      .split('\n')
      .filter((frame) => frame.includes(basename(file))),
  ];
  const [location] = frames.flatMap((frame) => /([^\\/]+:\d+):\d+\)?$/.exec(frame)?.[1] ?? []);
  return location === undefined ? summary.trim() : `${summary.trim()} (${location})`;
};
