import { once } from 'node:events';
import { connect } from 'node:net';
import { describe, expect, test } from '@jest/globals';
import { seededRandom } from '../../sandbox/world/options.ts';
import { eventually } from '../support/eventually.ts';
import { key, type Member } from './member.ts';
import { testConcurrently, withProxyStage } from './stage.ts';

/** Connection routing, with a real HAProxy. */
describe('in isolation, because the new primary must respond within two seconds', () => {
  test(
    'a new proxy waits for every member, even if the old primary responds first',
    withProxyStage(async ({ east, west, third, all, start }) => {
      await third.promote(2);
      third.setDark(true);
      const proxy = await start({ members: all });
      const connection = proxy.connect();
      await Promise.all([east.checked(2), west.checked(2)]);
      third.setDark(false);
      await connection.reaches(third);
    }),
  );

  test(
    'a proxy that was cut off during a failover sends nothing to the old primary, even if it recovers first',
    withProxyStage(async ({ east, west, start }) => {
      const proxy = await start();
      const old = await proxy.connectedTo(east);
      for (const member of [east, west]) member.setDark(true);
      await west.promote(2);
      await old.ends();
      const held = proxy.connect();
      east.setDark(false);
      await east.checked(2);
      west.setDark(false);
      await held.reaches(west);
    }),
  );
});

describe('concurrently', () =>
  testConcurrently({
    'a long primary outage does not close any connection, whether idle, subscribed, waiting or new': async (stage) => {
      const { east, west, start } = stage;
      const proxy = await start();
      const open = await Promise.all(['', 'SUBSCRIBE c\r\n'].map((more) => proxy.connectedTo(east, more)));
      east.setDark(true);
      const early = proxy.connect();
      await west.checked(32);
      const late = proxy.connect();
      east.setDark(false);
      await Promise.all([early.reaches(east), late.reaches(east)]);
      for (const connection of open) await connection.works();
    },

    'idle, blocked and subscribed connections survive DNS failures and every timeout, but not a move': async (
      stage,
    ) => {
      const { east, west, names, start } = stage;
      const proxy = await start();
      const open = await Promise.all(
        ['', 'BLPOP q 0\r\n', 'SUBSCRIBE c\r\n'].map((more) => proxy.connectedTo(east, more)),
      );
      names.clear();
      await east.checked(26);
      expect(open.map(({ socket }) => socket.closed)).toEqual([false, false, false]);
      await west.promote(2);
      await Promise.all(open.map(({ ends }) => ends()));
      await proxy.connectedTo(west);
      await proxy.says('the primary moved from us-east-1 to us-west-2 (epoch 2)');
    },

    'a move closes a connection that is stuck in the middle of a large write': async ({ east, west, start }) => {
      const proxy = await start();
      const stuck = await proxy.connectedTo(east);
      east.setDark(true);
      stuck.socket.write(Buffer.alloc(30_000_000, '\n'));
      await proxy.says('us-east-1 is not responding');
      await west.promote(2);
      await stuck.ends();
    },

    'an old primary that recovers without being demoted gets nothing, even while the new one is unresponsive': async ({
      east,
      west,
      start,
    }) => {
      east.setDark(true);
      await west.promote(2);
      const proxy = await start();
      await proxy.connectedTo(west);
      west.setDark(true);
      east.setDark(false);
      await proxy.says('the primary, us-west-2, cannot be reached');
      const held = proxy.connect();
      await east.checked(10);
      west.setDark(false);
      await held.reaches(west);
    },

    'without a primary, a connection waits; one that leaves or overflows is closed and runs nothing': async (stage) => {
      const { east, west, start } = stage;
      east.setDark(true);
      const proxy = await start();
      const [patient, leaving, large] = [proxy.connect(), proxy.connect(), proxy.connect('PING\r\n'.repeat(7000))];
      await proxy.says('the primary, us-east-1, cannot be reached');
      leaving.socket.end();
      await Promise.all([leaving.ends(), large.ends()]);
      await west.promote(2);
      await patient.reaches(west);
      expect(await west.control.get('connections')).toBe('1');
    },

    'a health check handles a fragmented reply, and gives up on one that never ends': async ({ east, start }) => {
      let pauseMs = 1500;
      // HAProxy's own timeout does not always fire.
      const edit = (text: string) => text.replace('settimeout(facts.SILENT_S)', 'settimeout(600)');
      const proxy = await start({ edit, tls: false, members: [await east.trickling(() => pauseMs)] });
      await proxy.says('us-east-1 is not responding');
      pauseMs = 2;
      await proxy.connectedTo(east);
    },

    'many queued connections all proceed': async ({ east, start }) => {
      await east.demote();
      const proxy = await start();
      const held = Array.from({ length: 110 }, () => proxy.connect());
      await east.checked();
      await east.promote(1);
      for (const connection of held) await connection.reaches(east);
    },

    'a missing or garbled key does not change the routing': async ({ east, west, start }) => {
      const proxy = await start();
      const connection = await proxy.connectedTo(east);
      await west.promote(0);
      await east.control.multi().del(key).lpush(key, 1).exec();
      for (const value of ['', '9 x', '9 us--west-2', `${'9'.repeat(13)} us-west-2`, '9 us-west-2\n'.repeat(20_000)]) {
        await west.control.set(key, value);
        await west.checked(2);
      }
      await connection.works();
      await proxy.connectedTo(east);
      expect((await proxy.get('/ready')).text).toContain('us-west-2 is a master, and has no valid key');
      expect(proxy.log()).not.toMatch(/moved|error/);
    },

    'without any key, a new proxy needs all three members and only one master, and then stays': async (stage) => {
      const { east, west, third, all, start } = stage;
      await third.promote(2);
      await Promise.all(all.map(({ control }) => control.del(key)));
      third.setDark(true);
      const proxy = await start({ members: all });
      const held = proxy.connect();
      await proxy.says('neither keys nor roles show');
      third.setDark(false);
      await third.checked();
      expect(proxy.log()).not.toContain('connections go to');
      await east.demote();
      await held.reaches(third);
      await west.control.replicaof('NO', 'ONE');
      await west.checked();
      await proxy.connectedTo(third);
    },

    'a new proxy does not trust an old primary alongside a flushed master, even after a restart': async (stage) => {
      const { west, start, file } = stage;
      await west.promote(2);
      await west.control.del(key);
      const first = await start({ env: { PROXY_EPOCH_FILE: file } });
      await first.says('neither keys nor roles show');
      await first.stop();
      const held = (await start({ env: { PROXY_EPOCH_FILE: file } })).connect();
      await west.checked(4);
      await west.promote(2);
      await held.reaches(west);
    },

    'epochs are ordered by counter, then Region; an unknown Region stops all writes': async ({ east, west, start }) => {
      await Promise.all([east.promote(9), west.promote(9)]);
      const proxy = await start();
      const connection = await proxy.connectedTo(west);
      await east.control.set(key, '10 eu-west-1');
      await connection.ends();
      await proxy.says('the key points to eu-west-1, which is not in these files');
      const held = proxy.connect();
      await east.promote(999_999_999_999);
      await held.reaches(east);
    },

    'a demoted node loses its connections, and new ones wait for the key': async ({ east, west, start }) => {
      const proxy = await start();
      const connection = await proxy.connectedTo(east);
      await east.demote();
      await connection.ends();
      const held = proxy.connect();
      await east.checked();
      await west.promote(2);
      await held.reaches(west);
    },

    'connections and health checks follow the name to another node': async ({ east, third, names, start }) => {
      const proxy = await start();
      const connection = await proxy.connectedTo(east);
      await third.control.replicaof('NO', 'ONE');
      names.set(east.host, third.address);
      await connection.ends();
      await third.checked();
      await proxy.connectedTo(third);
      expect(proxy.log()).not.toContain('is not responding at 127.0.1.2');
    },

    'the last command of a client that sends and closes is executed': async ({ east, start }) => {
      const proxy = await start();
      for (let count = 0; count < 10; count += 1) {
        const { socket } = await proxy.connectedTo(east);
        await once(
          socket.end('INCR last\r\n', () => socket.destroy()),
          'close',
        );
      }
      await eventually(async () => (await east.control.get('last')) === '10');
    },

    'the only command of a client that sends and closes is executed': async ({ east, start }) => {
      const proxy = await start({ tls: false, members: [await east.trickling(() => 0)] });
      await proxy.connectedTo(east);
      connect(proxy.port, '127.0.0.1').end('AUTH shop\r\nINCR only\r\n').resume();
      await eventually(async () => (await east.control.get('only')) === '1');
    },

    'through random moves, flushes and restarts, only the latest primary of three gets connections': async (stage) => {
      const { east, all, start, file } = stage;
      const random = seededRandom(Number(process.env.SEED ?? 1));
      const any = (members: Member[]) => members[Math.floor(random() * members.length)] ?? east;
      const settings = { members: all, env: { PROXY_EPOCH_FILE: file } };
      let [proxy, primary] = [await start(settings), east];
      await proxy.connectedTo(east);
      for (let counter = 2; counter < 10; counter += 1) {
        const old = primary;
        primary = any(all.filter((member) => member !== old));
        primary.setDark(false);
        old.setDark(random() < 0.3);
        if (random() < 0.3) await old.demote();
        await primary.promote(counter);
        await proxy.says(`(epoch ${counter})`);
        await proxy.connectedTo(primary);
        if (random() < 0.5) await any(all).control.flushdb();
        if (random() < 0.5) proxy = await proxy.stop().then(() => start(settings));
        await proxy.connectedTo(primary);
      }
    },
  }));
