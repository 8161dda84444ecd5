import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import type { RedisNode } from '../../sandbox/redis/redis-node.ts';
import { type Address, startRelay } from '../../sandbox/relay.ts';
import type { Cleanup } from '../../sandbox/world/options.ts';
import { eventually } from '../support/eventually.ts';

export const key = 'failover:primary';
export const domain = 'test.cache.amazonaws.com';
export const login = { CACHE_USER: 'proxy', CACHE_PASSWORD: 'a b"c\'d$E#f%[g]\\h&é' };

/**
 * A real server behind a link that can be cut. It accepts writes even as a replica, so that stray writes are always
 * visible.
 */
export const openMember = async (node: RedisNode, at: { listen: Address; path: string; cleanup: Cleanup }) => {
  const { control, id: region } = node;
  await node.start();
  await control.config('SET', 'replica-read-only', 'no');
  // The permissions that docs/proxy-reference.md requires.
  await control.acl('SETUSER', login.CACHE_USER, 'on', `>${login.CACHE_PASSWORD}`, `~${key}`, '+get', '+info');
  await control.select(1);
  await control.set('region', region);
  await control.select(0);

  let isUnreachable = false;
  const changes = new EventEmitter().setMaxListeners(0);
  const onChange = (listener: () => void) => {
    changes.on('change', listener);
    return () => void changes.off('change', listener);
  };
  const target = () => ({ path: at.path });
  const link = await startRelay({ listen: at.listen, target, gate: { open: () => !isUnreachable, onChange } });
  const nowhere = await startRelay({
    listen: { ...at.listen, port: 0 },
    target,
    gate: { open: () => false, onChange },
  });
  at.cleanup.add(() => Promise.all([link.close(), nowhere.close()]));

  const keyReads = async () => Number(/cmdstat_get:calls=(\d+)/.exec(await control.info('commandstats'))?.[1] ?? 0);
  return {
    region,
    control,
    host: `${region}.${domain}`,
    address: link.address.host,
    port: link.address.port,
    stopListening: link.stopListening,
    setDark: (dark: boolean) => {
      isUnreachable = dark;
      changes.emit('change');
    },
    /** Another endpoint, without TLS. It sends each reply in three-byte chunks, with this delay between them. */
    trickling: async (pauseMs: () => number) => {
      const server = createServer({ noDelay: true }, (client) => {
        const trickle = async function* (replies: AsyncIterable<Buffer>) {
          for await (const reply of replies)
            for (let from = 0; from < reply.length; from += 3)
              yield await wait(pauseMs(), reply.subarray(from, from + 3));
        };
        pipeline(client, connect(node.socket), trickle, client, () => {});
      });
      await once(server.listen(0, link.address.host), 'listening');
      at.cleanup.add(() => void server.close());
      return { region, host: `${region}.${domain}`, port: (server.address() as AddressInfo).port };
    },
    demote: () => node.follow(nowhere.address),
    promote: async (counter: number) => {
      await node.follow(undefined);
      await control.set(key, `${counter} ${region}`);
    },
    /** Waits for enough health checks that the proxy must have acted on the first. */
    checked: async (times = 3) => {
      const enough = (await keyReads()) + times;
      await eventually(async () => (await keyReads()) >= enough, { everyMs: 100 });
    },
  };
};
export type Member = Awaited<ReturnType<typeof openMember>>;
