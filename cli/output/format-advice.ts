import type { GdfCall } from '../../functions/contract/advice.ts';
import {
  type Advice,
  type Audience,
  getAdviceParts,
  print,
  runbookSection,
  toAnchor,
} from '../../functions/contract/advice.ts';
import type { Config } from '../../functions/contract/config.ts';
import { runbookPath } from '../../functions/contract/names.ts';
import { gdfCleanupCommand } from '../../functions/paging/pages/cluster-commands.ts';
import { gdf as program } from './programs.ts';

/** The session settings that control how advice is printed. */
export interface PrintOptions {
  readonly config: Audience & Pick<Config, 'backups'>;
  readonly flags: string;
  readonly awsFlags: string;
}

/**
 * Formats advice as in a page, but adds the session's options to each AWS CLI command. Sandbox clusters can share names
 * with real ones, so a command without these options could change production. Pure.
 */
export const formatAsInPage = ({ config, awsFlags }: Omit<PrintOptions, 'flags'>, text: Advice): string =>
  print({ ...config, awsFlags }, text);

/** Formats advice so that its commands can be run in this terminal. Pure. */
export const formatForTerminal = ({ config, flags, awsFlags }: PrintOptions, text: Advice): string =>
  print({ ...config, awsFlags, terminal: { program, flags } }, text);

/**
 * Returns a reference to a runbook section. Unless `runbook` is configured, a link would point to a file in this
 * repository, which does not exist in a project that installed the package. Pure.
 */
export const formatRunbookReference = (config: Audience, heading: string): string => {
  if ((config.runbook ?? runbookPath) !== runbookPath) return print(config, runbookSection(heading));
  const flags = config.name === undefined ? '' : ` --deployment ${config.name}`;
  return `${program} explain ${heading.includes(' ') ? toAnchor(heading) : heading}${flags}`;
};

/**
 * Replaces the `gdf cleanup` commands in a list with one that has all their names, so that it waits only once. That is a
 * dry run if any of them is. Pure.
 */
export const mergeCleanupCommands = (commands: readonly Advice[]): readonly Advice[] => {
  const calls = commands.flatMap((command) => findCleanupCall(command) ?? []);
  const names = [...new Set(calls.flatMap((call) => call.names))];
  const options = { dryRun: calls.some((call) => call.options.dryRun) };
  const others = commands.filter((command) => !findCleanupCall(command));
  // biome-ignore lint/plugin: It merges commands that the planner has advised.
  return names.length > 0 ? [gdfCleanupCommand(names, options), ...others] : others;
};

const findCleanupCall = (command: Advice): GdfCall | undefined => {
  const [part] = getAdviceParts(command);
  const call = typeof part === 'object' ? part.call : undefined;
  return call?.verb === 'cleanup' && call.names.length > 0 ? call : undefined;
};
