import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Redis } from 'ioredis';
import { findRedisServer } from '../../../sandbox/redis/server.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';

/** A real server in memory, with any of its directives. */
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
  // The default port of the cluster bus is 10,000 higher, where an outgoing connection may hold it.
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
    /** In cluster mode, other nodes meet this one on that port. */
    busPort,
    /** A client without credentials, with which the test looks at the server. */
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
