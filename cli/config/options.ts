import { Command, Help, InvalidArgumentError, Option } from '@commander-js/extra-typings';

interface HelpTexts {
  readonly summary: string;
  /** A longer description, in full sentences. */
  readonly description?: string;
  /** The condition for exit status 1, phrased to follow "The exit status is 1 if". */
  readonly failsIf?: string;
  /** The manual page that explains the task. docs/cli.md links to it. */
  readonly task?: string;
  /** Complete command lines. */
  readonly examples: readonly [string, ...string[]];
}

/** The help texts of each command, used to generate docs/cli.md. */
export const helpTexts = new WeakMap<object, HelpTexts>();

const createCommand = (name: string, texts: HelpTexts) => {
  const { summary, description = `${capitaliseFirst(summary)}.`, examples } = texts;
  const command = new Command(name)
    .summary(summary)
    .description([description, ...formatExitStatusNote(texts)].join('\n\n'));
  helpTexts.set(command, texts);
  return command.addHelpText('after', `\nExamples:\n${examples.map((example) => `  ${example}`).join('\n')}`);
};

export const capitaliseFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const formatExitStatusNote = ({ failsIf }: HelpTexts): readonly string[] =>
  failsIf ? [`The exit status is 1 if ${failsIf}.`] : [];

/** Creates a command that passes all of its arguments to another program. */
export const createPassthroughCommand = (name: string, texts: HelpTexts) =>
  createCommand(name, texts)
    .argument('[args...]', 'run this command with --help for details')
    .passThroughOptions()
    .allowUnknownOption()
    .helpOption(false);

/** Commander treats any value of a flag's environment variable as true, so values that mean false are removed. */
if (/^(0|false|no|off)?$/i.test(process.env.GDF_SANDBOX ?? '')) delete process.env.GDF_SANDBOX;

/** Creates a command with the global options. */
export const command = (name: string, texts: HelpTexts) =>
  createCommand(name, texts)
    .configureHelp({ groupItems: groupOwnOptionsFirst })
    .optionsGroup(globalOptionsHeading)
    .option('--config <file>', 'the configuration file (default: failover.config.ts in the current folder)')
    .option(
      '--deployment <name>',
      'a named deployment; loads failover.<name>.config.ts, falling back to the default file',
      parseDeploymentName,
    )
    .option('--profile <name>', 'the AWS profile to use')
    .addOption(
      new Option('--sandbox', 'use the local sandbox and the configuration that it simulates').env('GDF_SANDBOX'),
    )
    .addOption(new Option('--port <number>', 'the sandbox port (default: 4566)').env('GDF_PORT'))
    .addOption(
      new Option(
        '--timeout <seconds>',
        'how long to wait for a Region (default: 2.5, or 15 if it responds to other calls; at least 15 for init)',
      )
        .argParser(parseSeconds)
        .env('GDF_TIMEOUT'),
    )
    .addOption(
      new Option('-o, --output <format>', 'the output format')
        .choices(['text', 'json'] as const)
        .default('text' as const),
    )
    .addOption(new Option('--json', 'same as --output json').implies({ output: 'json' }))
    .optionsGroup('Options:');

/** Every command that makes a change has this option. */
export const createDryRunOption = () => new Option('--dry-run', 'show what would happen without making changes');

/** For commands that prompt you to type a name before making a change. */
export const createYesOption = () => new Option('-y, --yes', 'skip the confirmation prompt');

/** For operations that never prompt, so that a script can pass `--yes` to every operation. */
export const createIgnoredYesOption = () => createYesOption().hideHelp();

export const createReasonOption = () =>
  new Option('--reason <text>', 'the reason for the change; shown in pages and reports').argParser(parseReason);

/** The parser of an option that can be repeated. */
export const collect = (value: string, previous: readonly string[] | undefined): readonly string[] => [
  ...(previous ?? []),
  value,
];

/** The value is validated later, because Commander would repeat an invalid one, which may be a password. */
export const createPasswordOption = () =>
  new Option(
    '--password-from <name=source>',
    "where a cache's password is: the ARN of a secret or a parameter, or - for standard input; can be repeated (default: prompt)",
  ).argParser(collect);

export const createExportOption = (): Option<'--export <folder>'> =>
  new Option('--export <folder>', 'write the bootstrap stacks as a Terraform module, and change nothing in AWS');

/** The help heading for the global options. */
export const globalOptionsHeading = 'Global options:';

/** Lists a command's own options before the global ones. */
const groupOwnOptionsFirst: Help['groupItems'] = (items, visibleItems, getGroup) =>
  new Map(
    [...Help.prototype.groupItems(items, visibleItems, getGroup)].toSorted(
      ([a], [b]) => Number(a === globalOptionsHeading) - Number(b === globalOptionsHeading),
    ),
  );

/** The name becomes part of a file path. The configuration schema enforces the remaining rules. */
const parseDeploymentName = (text: string): string => {
  if (/^[a-z0-9]{1,12}$/.test(text)) return text;
  throw new InvalidArgumentError('Expected at most 12 lowercase letters and digits.');
};

export const maxTimeoutSeconds = 600;

const parseSeconds = (text: string): number => {
  const number = Number(text);
  if (/^[\d.]+$/.test(text) && number > 0 && number <= maxTimeoutSeconds) return number;
  throw new InvalidArgumentError(`Expected a number of seconds greater than 0 and at most ${maxTimeoutSeconds}.`);
};

/** Creates a parser for an integer within the given range. */
export const createIntegerParser =
  ({ min, max }: { readonly min: number; readonly max: number }) =>
  (text: string): number => {
    const number = Number(text);
    if (/^\d+$/.test(text) && number >= min && number <= max) return number;
    throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
  };

/**
 * Workflows and parameters enforce this length. An invalid reason would consume an approval request or make the switch
 * unreadable.
 */
const parseReason = (text: string): string => {
  if (text !== '' && text.length <= 500) return text;
  throw new InvalidArgumentError('Expected 1 to 500 characters.');
};
