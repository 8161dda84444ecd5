import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Redis } from 'ioredis';
import { findRedisServer } from '../../../sandbox/redis/server.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';

/** Starts a real in-memory server with the given directives. */
export const aServer = async (...directives: string[]) => {
  const port = await freePort();
  const program = findRedisServer() ?? 'redis-server';
  const usual = [
    '--port',
    `${port}`,
    '--bind',
    '127.0.0.1',
    '--save',
    '',
    '--repl-diskless-sync-delay',
    '0',
    '--repl-diskless-load',
    'swapdb',
  ];
  // The default cluster bus port is 10,000 higher, and an outgoing connection may be using it.
  const busPort = await freePort();
  const bus = directives.includes('--cluster-enabled') ? ['--cluster-port', `${busPort}`] : [];
  const child = spawn(program, [...usual, ...bus, ...directives]);
  let output = '';
  await new Promise<void>((resolve, reject) => {
    child.once('error', reject).once('exit', () => reject(new Error(output)));
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk;
      if (/Ready to accept connections/i.test(output)) resolve();
    });
  });
  const client = new Redis(port, '127.0.0.1', { lazyConnect: true, retryStrategy: null });
  client.on('error', () => {});
  return {
    port,
    /** In cluster mode, other nodes connect to this node on that port. */
    busPort,
    /** A client without credentials, which the test uses to inspect the server. */
    client,
    pause: () => child.kill('SIGSTOP'),
    stop: async () => {
      client.disconnect();
      child.removeAllListeners('exit');
      const gone = once(child, 'exit');
      child.kill('SIGCONT');
      child.kill('SIGKILL');
      await gone;
    },
  };
};
