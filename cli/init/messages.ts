import type { ConfigInput } from '../../functions/contract/config.ts';
import { getKindTraits } from '../../functions/contract/kinds.ts';
import { gdf, sandboxProgram } from '../programs.ts';
import { terminal } from '../terminal.ts';
import { hang, shellQuote } from '../text.ts';

export const warn = (lines: readonly string[]): void =>
  terminal.printMessage(...lines.map((text) => ({ text, style: 'warn' as const })));

export const printList = (heading: string, items: readonly string[]): void => {
  if (items.length > 0)
    terminal.printMessage('', { text: heading, style: 'strong' }, ...items.map((item) => ['  - ', hang, item]));
};

const infrastructureAsCodeWarning =
  'If Terraform or CloudFormation manages these caches, its next run may undo a failover or a restore. Protect them first: see docs/terraform.md#protect-your-caches';

interface GeneratedConfig {
  readonly to: string;
  readonly dryRun?: true | undefined;
}

/** Suggests deploying only if the configuration is complete and does not replace a deployed one. */
export const printRemainingSteps = (
  problems: readonly string[],
  replacementWarnings: readonly string[],
  { to: file, dryRun }: GeneratedConfig,
): void => {
  warn(['', infrastructureAsCodeWarning]);
  printList('Fix these problems before you deploy:', problems);
  if (replacementWarnings.length > 0) warn(['', ...replacementWarnings]);
  else if (problems.length === 0 && !dryRun)
    terminal.printMessage(
      '',
      'Review the configuration and add your email addresses to pageTo.',
      `To rehearse without AWS: ${sandboxProgram} up${formatConfigOption(file)}`,
      `To list the steps of a deployment: ${gdf} checklist${formatConfigOption(file)}`,
    );
};

/**
 * Warns about caches that require a restore test to show that they can be restored. Prints nothing if there are none.
 */
export const warnAboutUnprovenCaches = ({ backups = {} }: ConfigInput, file: string): void => {
  const names = Object.entries(backups).flatMap(([name, cache]) =>
    getKindTraits(cache).requiresRestoreTest ? name : [],
  );
  if (names.length === 0) return;
  warn([
    '',
    'A serverless cache is unproven until a restore test has passed in your account. We are not aware of any confirmed restore of a serverless cache from S3.',
  ]);
  terminal.printMessage(
    ...names.map(
      (name) => `After the first backup of ${name}: ${gdf} restore ${name} --test${formatConfigOption(file)}`,
    ),
  );
};

/** The option that later commands need to find the file. */
const formatConfigOption = (file: string): string =>
  file === 'failover.config.ts' ? '' : ` --config ${shellQuote(file)}`;
