import { terminal } from '../../cli/terminal.ts';
import type { ActionName } from './actions.ts';
import { type Command, helpCommand, namedPort, parse, UsageError } from './command-line.ts';
import { ask } from './running.ts';

interface Action {
  readonly action: ActionName;
  /** The names of its arguments. */
  readonly takes: readonly string[];
  readonly summary: string;
}

/** Creates a command that acts on a running sandbox. */
const onRunning = ({ action, takes, summary }: Action): Command => ({
  arguments: takes.map((name) => `<${name}>`).join(' '),
  summary,
  run: async (args) => {
    const options = { port: { type: 'string' } } as const;
    const { values, positionals } = parse({ args: [...args], options, allowPositionals: true }, helpCommand);
    if (positionals.length !== takes.length)
      throw new UsageError(
        `${action} expects ${takes.map((name) => `<${name}>`).join(' ') || 'no arguments'}: see ${helpCommand}`,
      );
    terminal.print(...(await ask(action, { args: positionals, port: namedPort(values.port) })));
    return 0;
  },
});

/** The commands that act on a running sandbox. */
export const onRunningSandbox: Readonly<Record<ActionName, Command>> = {
  status: onRunning({ action: 'status', takes: [], summary: 'shows the Regions, roles and published endpoints' }),
  addresses: onRunning({
    action: 'addresses',
    takes: [],
    summary: 'shows how to connect your clients and the AWS CLI',
  }),
  blackout: onRunning({ action: 'blackout', takes: ['region'], summary: 'blocks all traffic to and from the Region' }),
  heal: onRunning({ action: 'heal', takes: ['region'], summary: 'ends a blackout and restores all its links' }),
  cut: onRunning({ action: 'cut', takes: ['region', 'region'], summary: 'cuts only the link between two Regions' }),
  mend: onRunning({ action: 'mend', takes: ['region', 'region'], summary: 'restores a cut link' }),
  kill: onRunning({ action: 'kill', takes: ['cache'], summary: 'kills the active cluster of a cache under backups' }),
  revive: onRunning({ action: 'revive', takes: ['cache'], summary: 'restarts its dead clusters, with no data' }),
  write: onRunning({ action: 'write', takes: ['cache'], summary: 'writes to it once, as your application would' }),
};
