import tab from '@bomb.sh/tab/commander';
import { Command } from '@commander-js/extra-typings';
import { acknowledge } from './commands/acknowledge.ts';
import { approve } from './commands/approve.ts';
import { backup } from './commands/backup.ts';
import { backups } from './commands/backups.ts';
import { drill } from './commands/drill.ts';
import { evacuate } from './commands/evacuate.ts';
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
import { version } from './programs.ts';

/** In the order of the help text: the most needed commands come first. */
export const commands = [
  status,
  ready,
  plan,
  failover,
  switchover,
  evacuate,
  gameDay,
  trial,
  restore,
  backup,
  backups,
  approve,
  acknowledge,
  pause,
  resume,
  history,
  report,
  init,
  validate,
  exportStacks,
  proxy,
  drill,
  sandbox,
] as const;

/** The command line. Each command has a file in `commands/`. */
export const program = new Command('gdf')
  .enablePositionalOptions()
  .configureHelp({ subcommandTerm: (command) => command.name() })
  .description('Check, fail over and switch over ElastiCache Global Datastores.')
  .version(version(), '-v, --version', 'print the version of gdf')
  .addHelpText(
    'after',
    `
Options such as --profile, --config, --sandbox and --json may stand before or
after the command.

Exit status:
  0  done
  1  a run stopped or failed, or a problem was found
  2  the command was refused, and nothing changed`,
  );
for (const command of commands) program.addCommand(command);
/** Adds `gdf complete <shell>`, which prints the completion script for that shell. */
const complete = (): void => {
  // Both packages use the same class, but declare different types for it.
  const completion = tab(program as unknown as Parameters<typeof tab>[0]);
  for (const command of commands) {
    const known = completion.commands.get(command.name());
    if (known) known.description = command.summary();
  }
};
complete();
