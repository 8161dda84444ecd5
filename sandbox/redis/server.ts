import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants } from 'node:fs';
import path from 'node:path';
import type { Address } from '../relay.ts';

/** Finds a Redis-compatible server on the PATH, preferring Valkey. Undefined if there is none. */
export const findRedisServer = (searchPath: string = process.env.PATH ?? ''): string | undefined =>
  findProgram('valkey-server', searchPath) ?? findProgram('redis-server', searchPath);

export const findProgram = (name: string, searchPath: string): string | undefined =>
  searchPath
    .split(path.delimiter)
    .map((folder) => path.join(folder || '.', name))
    .find(isExecutable);

const isExecutable = (file: string): boolean => {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
};

/**
 * No Redis-compatible server was found, or it failed to start. The message is a single line that explains what to do.
 * Programs exit with status 2.
 */
export class RedisServerUnusable extends Error {
  override readonly name = 'RedisServerUnusable';
  readonly exitStatus = 2;
}

/** The credentials that a cache requires. */
export interface ServerCredentials {
  /** The default user's password, equivalent to an AUTH token. */
  readonly password: string;
  /** A user that authenticates with an IAM token. The server cannot verify these tokens, so it accepts any. */
  readonly iamUser?: string;
}

interface ServerConfig {
  /** Undefined disables authentication. */
  readonly login: ServerCredentials | undefined;
  readonly folder: string;
  readonly socket: string;
  readonly password: string;
  /** The address at which the node reaches its primary. Undefined for a primary. */
  readonly replicaOf: Address | undefined;
  /** Whether the control user can write timestamps to the replication stream. */
  readonly timestamps: boolean;
  /** The cluster mode directives. Undefined if cluster mode is disabled. */
  readonly cluster?: readonly string[] | undefined;
  readonly isServerless?: boolean | undefined;
}

/**
 * ElastiCache writes `REPLCONF TIMESTAMP` to the replication stream every second, even while writes are paused:
 * https://github.com/tair-opensource/RedisShake/issues/506. Other servers do not support that command, so this
 * substitute has the same length (53 bytes) and also leaves the data unchanged.
 */
export const timestampCommand = ['PING', 'timestamp'.padEnd(32, '.')] as const;

/** Redis 7 added `DEBUG REPLICATE`, for the timestamps, and `cluster-port` and `bind-source-addr`, for cluster mode. */
export const isVersion7OrLater = (server: string): boolean =>
  Number(/ v=(\d+)/.exec(spawnSync(server, ['--version'], { encoding: 'utf8' }).stdout ?? '')?.[1]) >= 7;

/** The sandbox's internal user, for replication and for simulated control plane operations. */
export const controlUser = 'sandbox-control';

/**
 * The commands that ElastiCache restricts (user guide, "Supported and restricted commands"), so that sandbox clients
 * cannot promote or reconfigure a node either. ElastiCache reports them as unknown commands, whereas the sandbox
 * rejects them with NOPERM.
 */
const restrictedCommands = [
  'acl',
  'bgrewriteaof',
  'bgsave',
  'config',
  'debug',
  'migrate',
  'psync',
  'replicaof',
  'save',
  'shutdown',
  'slaveof',
  'sync',
];

/**
 * The commands that change a role or a slot in cluster mode. Servers older than version 7 would not start with these
 * rules.
 */
const restrictedClusterCommands = [
  'addslots',
  'addslotsrange',
  'bumpepoch',
  'delslots',
  'delslotsrange',
  'failover',
  'flushslots',
  'forget',
  'meet',
  'replicate',
  'reset',
  'setslot',
].map((name) => `cluster|${name}`);

/** The additional commands that a serverless cache rejects, limited to those that applications are likely to send. */
const restrictedServerlessCommands = ['keys', 'wait', 'memory', 'client|kill', 'client|list', 'client|pause'];

const listRestrictedCommands = ({
  cluster,
  isServerless,
}: Pick<ServerConfig, 'cluster' | 'isServerless'>): readonly string[] => [
  ...restrictedCommands,
  ...(cluster ? restrictedClusterCommands : []),
  ...(isServerless ? restrictedServerlessCommands : []),
];

const buildAclRules = (commands: readonly string[]): string =>
  `~* &* +@all ${commands.map((name) => `-${name}`).join(' ')} +acl|whoami`;

/**
 * Configures a small node without persistence or a TCP port. It listens on a Unix socket, so every client and replica
 * has to go through a relay. Timeouts are short, so that a network partition takes effect within seconds.
 */
export const buildServerConfig = ({
  folder,
  socket,
  password,
  replicaOf: primaryAddress,
  timestamps,
  login: credentials,
  ...mode
}: ServerConfig): string =>
  `${[
    'port 0',
    `unixsocket "${socket}"`,
    `dir "${folder}"`,
    'save ""',
    'appendonly no',
    // Enough for a million keys.
    'maxmemory 1gb',
    'repl-backlog-size 1mb',
    'repl-timeout 5',
    'repl-ping-replica-period 1',
    'repl-diskless-sync yes',
    'repl-diskless-sync-delay 0',
    'replica-read-only yes',
    ...(timestamps ? ['enable-debug-command local'] : []),
    'replica-serve-stale-data yes',
    ...Object.entries(getAclUsers(credentials)).map(
      ([user, password]) => `user ${user} on ${password} ${buildAclRules(listRestrictedCommands(mode))}`,
    ),
    `user ${controlUser} on >${password} ~* &* +@all`,
    `masteruser ${controlUser}`,
    `masterauth ${password}`,
    ...(primaryAddress ? [`replicaof ${primaryAddress.host} ${primaryAddress.port}`] : []),
    ...(mode.cluster ?? []),
  ].join('\n')}\n`;

const getAclUsers = (credentials: ServerCredentials | undefined): Readonly<Record<string, string>> => ({
  default: credentials ? `>${credentials.password}` : 'nopass',
  ...(credentials?.iamUser && { [credentials.iamUser]: 'nopass' }),
});

interface Watchdog {
  /** Sets the process groups that must not outlive this process. */
  readonly guard: (pids: readonly number[]) => void;
  /** Stops the watchdog, which removes the folder. Call this when no processes remain. */
  readonly release: () => Promise<void>;
  /** Makes the watchdog kill the guarded processes immediately and remove the folder. */
  readonly killProcesses: () => Promise<void>;
}

/**
 * Reads lines of process group ids. When the pipe closes for any reason, kills the groups on the last line and removes
 * the folder.
 */
const watchdogScript = `
pids=
while read -r line; do pids=$line; done
for pid in $pids; do kill -s KILL -- "-$pid" 2>/dev/null; done
rm -rf "$1"
`;

/**
 * Starts a shell in its own session that waits for this process to exit. Even a SIGKILL of this process closes the pipe
 * between them, so no servers or files are left behind.
 */
export const startWatchdog = (folder: string): Watchdog => {
  const shell = spawn('sh', ['-c', watchdogScript, 'watchdog', folder], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  const exitPromise = once(shell, 'exit');
  shell.stdin.on('error', () => {});
  return {
    guard: (pids) => void shell.stdin.write(`${pids.join(' ')}\n`),
    release: async () => {
      shell.stdin.end('\n');
      await exitPromise;
    },
    killProcesses: async () => {
      shell.stdin.end();
      await exitPromise;
    },
  };
};
