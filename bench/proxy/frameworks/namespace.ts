import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { onSignals } from '../../../sandbox/commands/on-signals.ts';
import { startWatchdog } from '../../../sandbox/redis/server.ts';
import { run } from '../../clients/toolchain.ts';

/** When the first process in a PID namespace exits, the kernel kills all the others. */
const namespaces = ['--map-root-user', '--net', '--mount', '--pid', '--mount-proc', '--fork', '--kill-child'];

/** This chain only exists in the namespace, so a rule can never affect the host's firewall. */
const chain = 'ip gdf_bench arriving';

/** Names are resolved through DNS, because some clients only read the hosts file once. */
const setUp = `
cover() { echo "$2" > "$1"; mount --no-mtab --bind "$1" "/etc/$1"; }
cover hosts "127.0.0.1 localhost $(uname -n)"
cover resolv.conf 'nameserver 127.0.0.1'
cover nsswitch.conf 'hosts: files dns'
ip link set lo up
nft 'add table ip gdf_bench; add chain ${chain} { type filter hook input priority 0; }'
exec "$@"
`;

/**
 * Runs a command in a temporary folder with a loopback-only network. Does not require root. Returns the reason for a
 * failure, or undefined. None of its processes outlive this one.
 */
export const runIsolated = async (command: readonly string[]): Promise<string | undefined> => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'gdf-'));
  const watchdog = startWatchdog(cwd);
  const stopListening = onSignals(watchdog.killProcesses);
  const child = spawn('unshare', [...namespaces, 'sh', '-ec', setUp, 'sh', ...command], {
    cwd,
    // A regular user's PATH may not include nft and ip.
    env: { ...process.env, TMPDIR: cwd, PATH: `${process.env.PATH}:/usr/sbin:/sbin` },
    stdio: ['ignore', 'inherit', 'pipe'],
    detached: true,
  });
  if (child.pid) watchdog.guard([child.pid]);
  try {
    const [[status, signal], stderr] = await Promise.all([once(child, 'exit'), text(child.stderr)]);
    return status === 0 ? undefined : stderr.trim() || `it exited with ${signal ?? status}`;
  } catch (error) {
    if (Object(error).code !== 'ENOENT') throw error;
    return 'unshare is not on the PATH';
  } finally {
    await watchdog.release();
    stopListening();
  }
};

/** Drops all packets to and from this address. Only works under `runIsolated`. */
export const dropPackets = async (ip: string): Promise<void> => {
  await run(['nft', `add rule ${chain} ip saddr ${ip} drop; add rule ${chain} ip daddr ${ip} drop`]);
};

/** Stops dropping packets. */
export const stopDroppingPackets = async (): Promise<void> => {
  await run(['nft', `flush chain ${chain}`]);
};
