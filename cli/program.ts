import tab from '@bomb.sh/tab/commander';
import { Command } from '@commander-js/extra-typings';
import { acknowledge } from './commands/acknowledge.ts';
import { approve } from './commands/approve.ts';
import { backup } from './commands/backup.ts';
import { backups } from './commands/backups.ts';
import { bootstrap } from './commands/bootstrap.ts';
import { checklist } from './commands/checklist.ts';
import { deploy } from './commands/deploy.ts';
import { destroy } from './commands/destroy.ts';
import { drill } from './commands/drill.ts';
import { evacuate } from './commands/evacuate.ts';
import { explain } from './commands/explain.ts';
import { exportStacks } from './commands/export.ts';
import { failover } from './commands/failover.ts';
import { gameDay } from './commands/game-day.ts';
import { history } from './commands/history.ts';
import { init } from './commands/init.ts';
import { pause } from './commands/pause.ts';
import { plan } from './commands/plan.ts';
import { proxy } from './commands/proxy.ts';
import { ready } from './commands/ready.ts';
import { report } from './commands/report.ts';
import { restore } from './commands/restore.ts';
import { resume } from './commands/resume.ts';
import { sandbox } from './commands/sandbox.ts';
import { status } from './commands/status.ts';
import { switchover } from './commands/switchover.ts';
import { trial } from './commands/trial.ts';
import { validate } from './commands/validate.ts';
import { readEntries } from './explain/entries.ts';
import { readVersion } from './programs.ts';

/**
 * The command groups in the help and in docs/cli.md. The outage commands come first for an engineer who has just been
 * paged.
 */
export const groups = {
  'In an outage': [status, explain, approve, failover, evacuate, restore, pause],
  'After an outage': [resume, acknowledge, switchover, history, report],
  Readiness: [ready, plan, gameDay, backup, backups, bootstrap],
  'Try it': [drill, sandbox, trial],
  'Set up': [init, validate, deploy, checklist, exportStacks, proxy, destroy],
} as const;

export const commands = Object.values(groups).flat();

/** The command-line program. Each command has its own file in `commands/`. */
export const program = new Command('gdf')
  .enablePositionalOptions()
  .usage('<command> [options]')
  .version(readVersion(), '-v, --version', 'print the gdf version')
  .addHelpText(
    'after',
    `
Options such as --profile, --config, --sandbox and --json can appear before or after the command. For the version: gdf --version
Exit status: 0 success; 1 a run was held or failed, or a problem was found; 2 the command was rejected and nothing changed.`,
  );
for (const [heading, members] of Object.entries(groups)) {
  program.commandsGroup(`${heading}:`);
  for (const command of members) program.addCommand(command);
}
// The next two commands are added to the last group.
program.helpCommand('help [command]', 'show the options and examples for a command');

/** Adds `gdf complete <shell>`, which prints the completion script for that shell. */
const addCompletion = (): void => {
  // Both packages use the same class but declare different types for it.
  const completion = tab(program as unknown as Parameters<typeof tab>[0]);
  for (const command of commands) {
    const entry = completion.commands.get(command.name());
    if (entry) entry.description = command.summary();
  }
  const completeNames = (addCandidate: (name: string, description: string) => void): void => {
    for (const { names, under: parentTitle = '' } of readEntries()) addCandidate(names[0], parentTitle);
  };
  completion.commands.get(explain.name())?.argument('name', completeNames, true);
  program.commands.find((command) => command.name() === 'complete')?.summary('print the completion script for a shell');
};
addCompletion();

// Commander would list --version and --help above the commands. They can be hidden here because the completion has
// already registered them.
program.configureHelp({ subcommandTerm: (command) => command.name(), visibleOptions: () => [] });
