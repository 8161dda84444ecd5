import { terminal } from '../../cli/output/terminal.ts';
import type { ActionName } from './actions.ts';
import { type Command, getConfiguredPort, helpCommand, parseCommandLine, UsageError } from './command-line.ts';
import { requestSandboxAction } from './registry.ts';

interface Action {
  readonly action: ActionName;
  /** The names of its arguments. */
  readonly argumentNames: readonly string[];
  readonly summary: string;
}

/** Creates a command that acts on a running sandbox. */
const createRemoteCommand = ({ action, argumentNames, summary }: Action): Command => ({
  arguments: argumentNames.map((name) => `<${name}>`).join(' '),
  summary,
  run: async (args) => {
    const options = { port: { type: 'string' } } as const;
    const { values, positionals } = parseCommandLine({ args: [...args], options, allowPositionals: true }, helpCommand);
    if (positionals.length !== argumentNames.length)
      throw new UsageError(
        `${action} expects ${argumentNames.map((name) => `<${name}>`).join(' ') || 'no arguments'}: see ${helpCommand}`,
      );
    terminal.print(
      ...(await requestSandboxAction(action, { args: positionals, port: getConfiguredPort(values.port) })),
    );
    return 0;
  },
});

/** The commands that act on a running sandbox. */
export const remoteCommands: Readonly<Record<ActionName, Command>> = {
  status: createRemoteCommand({
    action: 'status',
    argumentNames: [],
    summary: 'shows the Regions, roles and published endpoints',
  }),
  addresses: createRemoteCommand({
    action: 'addresses',
    argumentNames: [],
    summary: 'shows how to connect your clients and the AWS CLI',
  }),
  blackout: createRemoteCommand({
    action: 'blackout',
    argumentNames: ['region'],
    summary: 'blocks all traffic to and from the Region',
  }),
  heal: createRemoteCommand({
    action: 'heal',
    argumentNames: ['region'],
    summary: "ends a blackout and restores all of the Region's links",
  }),
  cut: createRemoteCommand({
    action: 'cut',
    argumentNames: ['region', 'region'],
    summary: 'cuts only the link between two Regions',
  }),
  mend: createRemoteCommand({ action: 'mend', argumentNames: ['region', 'region'], summary: 'restores a cut link' }),
  kill: createRemoteCommand({
    action: 'kill',
    argumentNames: ['cache'],
    summary: 'kills the active cluster of a cache under backups',
  }),
  revive: createRemoteCommand({
    action: 'revive',
    argumentNames: ['cache'],
    summary: 'restarts its dead clusters, with no data',
  }),
  write: createRemoteCommand({
    action: 'write',
    argumentNames: ['cache'],
    summary: 'writes to it once, as your application would',
  }),
};
