import type { CommandUnknownOpts as Command } from '@commander-js/extra-typings';
import { gdf } from '../output/programs.ts';

/** Moves any options that precede the command to after it: `--profile x status` becomes `status --profile x`. Pure. */
export const withCommandFirst = (args: readonly string[], commands: readonly Command[]): readonly string[] => {
  const takesValue = (word: string): boolean =>
    commands.some(({ options }) =>
      options.some(({ long, short, required }) => required && [long, short].includes(word)),
    );
  let index = 0;
  for (let word = args[index]; word?.startsWith('-') && word !== '--'; word = args[index])
    index += takesValue(word) ? 2 : 1;
  const [name, ...rest] = args.slice(index);
  if (args.slice(0, index).some(isVersionFlag)) return ['--version'];
  // Options without a command print the list of commands.
  if (name === undefined) return args.filter((word) => word === '--help' || word === '-h');
  if (name === '--') return args;
  // These two commands are separate programs, which know their own options.
  if (name === 'help' && (rest[0] === 'sandbox' || rest[0] === 'drill')) return [rest[0], '--help'];
  // The sandbox has subcommands, which must also come before the options.
  return name === 'sandbox' ? [name, ...rest, ...args.slice(0, index)] : [name, ...args.slice(0, index), ...rest];
};

const isVersionFlag = (word: string): boolean => word === '--version' || word === '-v';

/** The names that other tools use for our commands. A spelling-based suggestion would map `unpause` to its opposite. */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  '--version': ['version'],
  status: ['list', 'ls', 'show', 'health', 'watch'],
  explain: ['runbook', 'why', 'man', 'docs'],
  ready: ['check', 'doctor', 'readiness'],
  plan: ['dry-run', 'diff'],
  failover: ['promote'],
  switchover: ['switch'],
  move: ['failback', 'migrate'],
  'approve --decline': ['decline', 'reject', 'deny', 'disapprove', 'unapprove'],
  acknowledge: ['ack'],
  pause: ['disable', 'suspend', 'stop', 'off'],
  resume: ['unpause', 'un-pause', 'enable', 'continue', 'on'],
  history: ['log', 'logs', 'runs'],
  validate: ['lint', 'verify'],
};

/** Returns the error message for a synonym of a command, or undefined for any other word. Pure. */
export const suggestCommandForSynonym = (word: string): string | undefined => {
  const [intendedCommand] = Object.entries(synonyms).find(([, words]) => words.includes(word.toLowerCase())) ?? [];
  return intendedCommand && `unknown command '${word}'. Did you mean ${gdf} ${intendedCommand}?`;
};

/** Commander repeats an unknown option with its value, which may be a password. Pure. */
export const hideUnknownValue = (message: string): string =>
  message.replace(/(unknown option '(?:--[^=']+(?==)|-[^-])).*'/s, "$1'");

/** Makes a message safe to print, whichever arguments it repeats. Pure. */
export const sanitiseEchoedArguments = (message: string, args: readonly string[]): string => {
  // The arguments show where a password ends, even if it has characters that a URL would have to encode.
  const credentials = args.flatMap((word) => word.match(/(?<=:\/\/).+@|(?<=[?&,;] ?)password=.+/gis) ?? []);
  const hide = (text: string): string =>
    credentials.reduce((rest, secret) => rest.replaceAll(secret, secret.endsWith('@') ? '***@' : 'password=***'), text);
  return truncateEchoedArguments(hide(message), args.map(hide));
};

const maxEchoLength = 200;

const truncateEchoedArguments = (message: string, args: readonly string[]): string =>
  args
    .map((word) => word.replace(/^--[a-z-]+=/, ''))
    .filter((word) => word.length > maxEchoLength)
    .toSorted((a, b) => b.length - a.length)
    .reduce((text, word) => text.replaceAll(word, () => `${word.slice(0, 40)}… (${word.length} characters)`), message);
