import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, extname, join, resolve } from 'node:path';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import type { ParseError } from 'jsonc-parser';
import type { Config, ConfigInput } from '../../functions/contract/config.ts';
import { limitLines } from '../../functions/contract/config-problem.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { describeDeployment } from '../../functions/contract/deployment.ts';
import { truncateLine } from '../../functions/contract/sanitise-line.ts';
import { gdf } from '../output/programs.ts';
import { terminal } from '../output/terminal.ts';
import { UsageError } from '../output/usage-error.ts';
import { cacheFolder } from './cache-folder.ts';

const extensions = ['ts', 'mts', 'js', 'mjs', 'json'];

/** Returns the default configuration file name for a deployment. */
export const getConfigFileName = (deployment?: string, extension = 'ts'): string =>
  `failover.${deployment === undefined ? '' : `${deployment}.`}config.${extension}`;

/** Finds the configuration file in the current folder, if there is one. */
export const findConfigFile = (deployment?: string): string | undefined =>
  [deployment, undefined]
    .flatMap((name) => extensions.map((extension) => getConfigFileName(name, extension)))
    .find((file) => existsSync(file));

/** The options that select a configuration. */
export interface ConfigSelection {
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
type DuplicateKeyHandler = (line: string, file: string) => void;

const warnAboutDuplicateKey: DuplicateKeyHandler = (line, file) =>
  terminal.printMessage({ text: `${file}: ${line}`, style: 'warn' });

/**
 * Reads the selected configuration. Throws `UsageError` if it is invalid or does not belong to the specified
 * deployment.
 */
export const readSelectedConfig = async (
  { config: specifiedFile, deployment }: ConfigSelection,
  onDuplicateKey: DuplicateKeyHandler = warnAboutDuplicateKey,
): Promise<Config> => {
  if (deployment === undefined) return readConfig(specifiedFile, onDuplicateKey);
  const file = specifiedFile ?? findConfigFile(deployment);
  const createUsageError = (line: string) => new UsageError(`--deployment ${deployment}: ${line}`);
  const missingFileMessage = `there is no ${getConfigFileName(deployment)} in ${process.cwd()}`;
  if (file === undefined)
    throw createUsageError(`${missingFileMessage}: change to its folder, or specify the file with --config`);
  const config = await readConfig(file, onDuplicateKey);
  if (config.name === deployment) return config;
  const found = `${file} belongs to ${describeDeployment(config.name)}`;
  if (specifiedFile !== undefined) throw createUsageError(`${found}: specify a different file with --config`);
  if (file !== findConfigFile())
    throw createUsageError(`${found}. If it is meant for a new deployment, add name: '${deployment}' to it`);
  throw createUsageError(
    `${missingFileMessage}, and ${found}: omit the option to use that deployment, or change to another folder`,
  );
};

/** Lists the files in the current folder that are named like configurations of other deployments. */
const listOtherConfigFiles = (deployment?: string): readonly string[] => {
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
export const formatDeploymentNotice = ({ name }: Config, selection: ConfigSelection): readonly string[] => {
  if (selection.deployment !== undefined) return [];
  const otherFiles = selection.config === undefined ? listOtherConfigFiles(name) : [];
  if (otherFiles.length > 0)
    return [`Using only ${describeDeployment(name)}. This folder also contains ${otherFiles.join(', ')}.`];
  return name === undefined ? [] : [`Using ${describeDeployment(name)}.`];
};

const formatMissingConfigHint = (): string => {
  const otherFiles = listOtherConfigFiles();
  return otherFiles.length > 0
    ? `choose ${otherFiles.join(' or ')} with --deployment or --config`
    : `change to its folder, specify it with --config, or create one with ${gdf} init`;
};

/**
 * Reads the specified configuration, or the one in the current folder, and warns about duplicate keys. Throws
 * `UsageError` if there is no valid configuration.
 */
export const readConfig = async (
  specifiedFile: string | undefined,
  onDuplicateKey: DuplicateKeyHandler = warnAboutDuplicateKey,
): Promise<Config> => {
  const found = specifiedFile ?? findConfigFile();
  if (found === undefined || !existsSync(found))
    throw new UsageError(
      specifiedFile === undefined
        ? `there is no ${getConfigFileName()} in ${process.cwd()}: ${formatMissingConfigHint()}`
        : `--config: there is no file ${resolve(specifiedFile)}`,
    );
  const file = resolve(found);
  try {
    // `defineConfig` validates the file's contents.
    const config = defineConfig((await loadConfigInput(file, onDuplicateKey)) as ConfigInput);
    rejectUnreadableCharacters(file, JSON.stringify(config, undefined, 1).split('\n'));
    return config;
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const problems = describeLoadError(error, file).split('\n');
    rejectUnreadableCharacters(file, problems);
    throw new UnusableConfig(`${file} cannot be used`, problems, { cause: error });
  }
};

/** Decoding replaces invalid bytes with U+FFFD. That is harmless in a comment, so the source itself is not checked. */
const rejectUnreadableCharacters = (file: string, lines: readonly string[]): void => {
  const line = lines.find((text) => text.includes('\uFFFD'));
  if (line === undefined) return;
  const problem = `unsupported encoding: save it and its imports as UTF-8: ${line.trim()}`;
  throw new UnusableConfig(`${file} cannot be used`, [problem]);
};

/** The repository's demo configuration, which is also bundled into the package. */
export const loadDemoConfig = async (): Promise<Config> => (await import('../../failover.config.ts')).default;

const loadConfigInput = async (file: string, onDuplicateKey: DuplicateKeyHandler): Promise<unknown> => {
  const extension = extname(file);
  const isJson = /^\.jsonc?$/i.test(extension);
  if (!isJson && !/^\.[cm]?[jt]s$/i.test(extension))
    throw new UsageError(`${file}: expected a TypeScript, JavaScript or JSON file, such as ${getConfigFileName()}`);
  // jiti recognises TypeScript by the exact extension.
  if (!isJson && extension !== extension.toLowerCase())
    throw new UsageError(`${file}: expected the extension in lower case: ${extension.toLowerCase()}`);
  const text = readText(file);
  const { findDuplicateKeys } = await import('./duplicate-keys.ts');
  for (const line of limitLines(findDuplicateKeys(text, { isJson }), 'duplicate keys'))
    onDuplicateKey(truncateLine(line, 2000), file);
  return isJson ? parseJson(file, text) : evaluateModule(file, text);
};

/** 39 datastores take about 65 kB. Validating a much larger file would make gdf appear to hang for minutes. */
const maxMegabytes = 2;

/** Reads UTF-8, or the UTF-16 with a byte order mark that Windows PowerShell writes. */
const readText = (file: string): string => {
  const { size } = statSync(file);
  if (size > maxMegabytes * 1e6)
    throw new UsageError(`${file}: expected a configuration of at most ${maxMegabytes} MB, got ${size} bytes`);
  const text = legacyHookDecode(readFileSync(file));
  if (text.includes('\0')) throw new UsageError(`${file}: unsupported encoding: save the file as UTF-8`);
  return text;
};

const packageName = 'global-datastore-failover';

/** Runs TypeScript or JavaScript, as an ES module or as CommonJS, and returns its default export. */
const evaluateModule = async (file: string, text: string): Promise<unknown> => {
  const { createJiti } = await import('jiti');
  const jiti = createJiti(file, {
    // While the file is unchanged, jiti then does not load its compiler.
    fsCache: cacheFolder ? join(cacheFolder, 'config') : false,
    moduleCache: false,
    interopDefault: false,
    virtualModules: { [packageName]: createLazyPackage(file) },
  });
  const exported = Object(await jiti.evalModule(text, { filename: file, async: true, forceTranspile: true }));
  const input = exported.__esModule || Object.keys(exported).length === 0 ? exported.default : exported;
  if (input === undefined) throw new UnusableConfig(file, ['expected `export default defineConfig({ … })`']);
  return input;
};

/**
 * Gives the file gdf's own `defineConfig`, and loads the package only for its other exports. The package needs the CDK,
 * which is slow to load and may not be installed.
 */
const createLazyPackage = (file: string): object =>
  new Proxy(
    { defineConfig, __esModule: true },
    // The import itself reads `then`, to see whether this is a promise.
    { get: (own, name) => Reflect.get(name in own || name === 'then' ? own : createRequire(file)(packageName), name) },
  );

/** Accepts comments and trailing commas. */
const parseJson = async (file: string, text: string): Promise<unknown> => {
  const { parse, printParseErrorCode } = await import('jsonc-parser');
  const errors: ParseError[] = [];
  const input: unknown = parse(text, errors, { allowTrailingComma: true });
  const [firstError] = errors;
  if (firstError === undefined) return input;
  const summary = printParseErrorCode(firstError.error)
    .replace(/\B[A-Z]/g, ' $&')
    .toLowerCase();
  const line = text.slice(0, firstError.offset).split(/\r\n?|\n/).length;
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
