import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { redisKeys } from '../../../functions/contract/names.ts';
import { SandboxError } from '../../../sandbox/world/options.ts';
import { run } from '../../clients/toolchain.ts';
import { adminCredentials } from '../../production/servers.ts';
import { printTable, type Row } from '../../table.ts';
import type { Pair } from './pair.ts';

const connections = 500;
const moves = 200;

/**
 * Measures the proxy's resident memory while the primary moves repeatedly. After each move, all clients reconnect at
 * the same time.
 */
export const memory = async ({ east, west, proxy, version }: Pair): Promise<void> => {
  const rows: Row[] = [];
  const recordMemory = async (when: string): Promise<void> => {
    const kibibytes = Number(await run(['ps', '-o', 'rss=', '-p', `${proxy.pid}`]));
    rows.push({ when, MB: ((kibibytes * 1024) / 1e6).toFixed(1) });
  };
  const openAll = (length: number): Promise<Socket[]> => Promise.all(Array.from({ length }, () => open(proxy.port)));
  (await open(proxy.port)).destroy();
  await recordMemory('idle');
  let sockets = await openAll(connections);
  await recordMemory(`with ${connections} connections`);
  for (let move = 1; move <= moves; move += 1) {
    const [{ control }, region] = move % 2 === 1 ? [west, 'us-west-2'] : [east, 'us-east-1'];
    if (sockets.some(({ closed }) => closed)) throw new SandboxError(`a connection closed before move ${move}`);
    const ended = sockets.map((socket) => new Promise((resolve) => socket.once('close', resolve)));
    await Promise.all([control.set(redisKeys.primary, `${move + 1} ${region}`), ...ended]);
    sockets = await openAll(move % 10 === 0 ? connections : connections / 10);
    if (move === 10 || move % 50 === 0) await recordMemory(`the same, after ${move} moves`);
  }
  for (const socket of sockets) socket.destroy();
  printTable(`Memory usage of ${version}`, rows, [
    `Includes TLS, shared libraries and the public CAs. Every tenth move has ${connections} connections, and the others have ${connections / 10}.`,
  ]);
};

/** Resolves once the server has responded. */
const open = async (port: number): Promise<Socket> => {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  socket.write(`AUTH ${adminCredentials.username} ${adminCredentials.password}\r\n`);
  const [reply] = await Promise.race([once(socket, 'data'), once(socket, 'end')]);
  if (!reply) throw new SandboxError('the proxy closed a new connection');
  return socket;
};
