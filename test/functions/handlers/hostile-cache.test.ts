import net from 'node:net';
import { afterEach, expect, test } from '@jest/globals';
import type { TouchRequest } from '../../../functions/contract/touch.ts';
import { touchCacheStep } from '../../../functions/handlers/touch-cache.ts';
import { aWorld } from '../a-world.ts';

const password = 'HUNTER2-OF-THE-CACHE';
/** Redis quotes only the beginning of a long argument. */
const quoted = 'HUNTER2';

const stops: (() => unknown)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

/** Returns the `TouchCache` response and everything that it logs. */
const touch = async (request: Omit<TouchRequest, 'datastore'>) => {
  const { world, lines } = aWorld();
  const answer = await touchCacheStep.inWorld(world)({ datastore: 'sessions', ...request }, { awsRequestId: 'r' });
  return { answer, lines };
};

/** Starts a local server that responds to every packet with the result of `answer`. It sends `greeting` unprompted. */
const server = async (answer: (asked: string) => string, greeting = '') => {
  const listener = net.createServer((socket) => {
    socket.on('error', () => {}).on('data', (chunk) => socket.write(answer(chunk.toString())));
    socket.write(greeting);
  });
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
  stops.push(() => listener.close());
  const address = listener.address();
  const port = typeof address === 'object' ? (address?.port ?? 0) : 0;
  return { host: '127.0.0.1', port, tls: false, cluster: false };
};

test.each([
  ['an unsolicited reply', '+PONG\r\n$-1\r\n'],
  ['a push', '>1\r\n$9\r\nsubscribe\r\n'],
  ['arrays that declare gigabytes', '*33000000\r\n'.repeat(4)],
  ['endlessly nested arrays', '*1\r\n'.repeat(5_000)],
  ['another protocol', 'HTTP/1.1 400 Bad Request\r\n\r\n'],
])('a hostile server that sends %s does not exhaust memory or affect the rest of the check', async (_, said) => {
  const local = await server((asked) =>
    asked.includes('PING') ? '+PONG\r\n' : '$10\r\nrole:slave\r\n$-1\r\n:7\r\n$-1\r\n',
  );
  const before = process.memoryUsage().heapUsed;
  // An uncaught exception would be enough to fail the test.
  const remote = await server(() => said);
  const { answer } = await touch({ local: { target: local, beat: false, canary: false }, remote: { target: remote } });
  expect(process.memoryUsage().heapUsed - before).toBeLessThan(100_000_000);
  expect(answer).toMatchObject({
    local: { reach: 'alive', shards: [{ role: 'slave', keys: 7 }] },
    remote: { reach: 'unknown', wrote: false, detail: expect.stringContaining('UnreadableReply') },
  });
});

const refusing = (command: string, refusal: string) => (asked: string) =>
  asked.includes(command) ? `-${refusal}\r\n` : '+OK\r\n';

test.each([
  ['AUTH', refusing('AUTH', `ERR unknown command 'AUTH', with args beginning with: 'failover' '${quoted}'`)],
  ['AUTH, as its first word', refusing('AUTH', `${quoted} is what you sent`)],
  ['AUTH, when it is full', refusing('AUTH', `ERR max number of clients reached, ${quoted}`)],
  ['a write', refusing('SET', `ERR after ${password}`)],
  ['nothing', () => `+OK\r\n-ERR after ${password}\r\n`],
  ['a command that was not sent yet', () => '+OK\r\n', `-DENIED ${password}\r\n`],
])(
  'N24: if a server quotes the password when it rejects %s, the password is not passed on',
  async (_, answer, greeting = '') => {
    const target = { ...(await server(answer, greeting)), credentials: { username: 'failover', password } };
    const seen = await touch({ local: { target, beat: true, canary: true }, remote: { target } });
    expect(seen.answer.remote).toMatchObject({ wrote: false });
    expect(JSON.stringify(seen)).not.toContain(quoted);
  },
);
