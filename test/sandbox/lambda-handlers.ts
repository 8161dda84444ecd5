/** Functions for the Lambda tests, bundled the way the CDK bundles them. */
import { lookup, resolveCname, resolveTxt } from 'node:dns/promises';
import { createConnection } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { DescribeGlobalReplicationGroupsCommand, ElastiCacheClient } from '@aws-sdk/client-elasticache';

const errorOf = (error: Error & { code?: string }) => ({ name: error.name, message: error.message, code: error.code });

export const echo = async (event: unknown, context: { getRemainingTimeInMillis: () => number }) => ({
  event,
  context,
  remainingMs: context.getRemainingTimeInMillis(),
  env: process.env,
});

export const fails = async () => {
  console.log('about to fail');
  throw Object.assign(new Error('sessions is modifying'), { name: 'DatastoreBusy' });
};
export const exits = async () => process.exit(3);
export const hangs = () => {
  console.log('hanging');
  return new Promise(() => {});
};
export const spins = () => {
  for (;;);
};

/** Sleeps for an hour. With `calls`, that sleep is the time limit of a call that gets no response. */
export const sleeps = async ({ calls }: { calls?: boolean }) => {
  const limit = sleep(3_600_000);
  if (calls) setTimeout(() => {}, 7_200_000);
  console.log('sleeping');
  await limit;
};

/** Calls ElastiCache in a Region through the SDK. */
export const describe = async ({ region }: { region: string }) => {
  const requestHandler = { connectionTimeout: 1000, requestTimeout: 20_000, throwOnRequestTimeout: true };
  const client = new ElastiCacheClient({ region, maxAttempts: 1, requestHandler });
  return client.send(new DescribeGlobalReplicationGroupsCommand({})).then(() => 'answered', errorOf);
};

/** Opens a TCP connection and returns what happened within a second. */
export const open = async ({ host, port }: { host: string; port: number }) => {
  const socket = createConnection({ host, port });
  const outcome = await new Promise((resolve) => {
    socket.once('connect', () => resolve('connect'));
    socket.once('error', (error) => resolve(errorOf(error).code));
    setTimeout(resolve, 1000, 'silence');
  });
  socket.destroy();
  return outcome;
};

export const names = async ({ name }: { name: string }) => ({
  lookup: await lookup(name).catch(errorOf),
  cname: await resolveCname(name).catch(errorOf),
  txt: await resolveTxt(`_failover.${name}`).catch(errorOf),
});
