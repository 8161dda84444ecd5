import { type Connection, formatSessionFlags } from '../../aws/session.ts';
import { formatDeploymentNotice, readSelectedConfig } from '../../config/load-config.ts';
import { terminal } from '../../output/terminal.ts';
import { hang, renderLine, splitLines } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Action } from './action.ts';
import { listSteps } from './steps.ts';

/** Prints the deployment steps for the selected configuration. Does not call AWS. Throws `UsageError`. */
export const printChecklist = async ({ output, ...connection }: Connection): Promise<void> => {
  if (connection.sandbox)
    throw new UsageError(
      'the commands in the checklist change your AWS account: omit --sandbox, or unset GDF_SANDBOX. To read the sandbox, add --check',
    );
  const config = await readSelectedConfig(connection);
  terminal.printMessage(...formatDeploymentNotice(config, connection));
  const steps = listSteps({
    config,
    flags: formatSessionFlags(connection),
    awsFlags: formatSessionFlags({ profile: connection.profile }),
  });
  if (output === 'json') return terminal.printData(steps);
  terminal.print('docs/deploy.md explains each step under the same heading.');
  for (const { title, actions } of steps) {
    terminal.print('', { text: title, style: 'strong' });
    for (const action of actions) printAction(action, '  [ ] ');
  }
};

export const printAction = ({ instruction, text }: Action, prefix: string): void => {
  terminal.print([prefix, hang, instruction]);
  // Text that is pasted must not be wrapped to the terminal width.
  for (const line of text ? splitLines(text) : [])
    process.stdout.write(`${' '.repeat(prefix.length + 2)}${renderLine(line, false)}\n`);
};
