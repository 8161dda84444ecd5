import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { expect } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import { key } from './member.ts';
import { testConcurrently } from './stage.ts';

/**
 * Limits, unusual keys and misconfigurations, with a real HAProxy. The proxy must keep tracking the primary, and log
 * each problem.
 */
testConcurrently({
  'with few file descriptors, the proxy rejects clients explicitly and still detects a failover': async ({
    east,
    west,
    start,
  }) => {
    const proxy = await start({ edit: (text) => text.replace('no strict-limits', '$&\n  ulimit-n 120') });
    const first = await proxy.connectedTo(east);
    const crowd = Array.from({ length: 100 }, () => proxy.connect());
    await eventually(() => crowd.every(({ received, socket }) => received() !== '' || socket.closed));
    expect(crowd.map(({ received }) => received())).toContain('-ERR max number of clients reached in the proxy\r\n');
    expect((await proxy.get('/ready')).text).toMatch(/accepts at most 10 connections.*\nis rejecting new connections/);
    await west.control.client('KILL', 'USER', 'proxy');
    await west.promote(2);
    await first.ends();
    await eventually(() => proxy.connectedTo(west));
  },

  'a burst reaches the cache a few handshakes at a time': async ({ east, west, start }) => {
    const edit = (text: string) =>
      text
        .replace('MAX_HANDSHAKES = 100', 'MAX_HANDSHAKES = 3')
        .replace(/(SILENT|HESITATION|CHECK)_S = [\d.]+/g, '$1_S = 600');
    const proxy = await start({ edit });
    await proxy.connectedTo(east);
    east.setDark(true);
    const burst = Array.from({ length: 10 }, () => proxy.connect());
    await west.checked();
    expect((await proxy.get('/metrics')).text).toContain('current_sessions{proxy="primary",server="us-east-1"} 4\n');
    east.setDark(false);
    for (const connection of burst) await connection.reaches(east);
  },

  'a proxy without room for any connection is not ready': async ({ start }) => {
    const proxy = await start({ edit: (text) => text.replace('no strict-limits', '$&\n  ulimit-n 64') });
    await proxy.says('connections go to');
    expect(await proxy.get('/ready')).toEqual({ status: 503, text: expect.stringContaining('at most 0 connections') });
  },

  'a primary that passes its health check but does not accept new connections is reported': async ({ east, start }) => {
    const proxy = await start();
    await proxy.connectedTo(east);
    await east.checked();
    east.stopListening();
    await proxy.connect().ends();
    await proxy.says('us-east-1 is responding, but new connections to it fail');
  },

  'a full cache is reported, and its connections do not switch to a replica': async ({ east, west, start }) => {
    const proxy = await start({ env: { PROXY_STALE_READS: 'true' } });
    const connection = await proxy.connectedTo(east);
    await east.control.config('SET', 'maxclients', '1');
    await east.control.client('KILL', 'USER', 'proxy');
    await proxy.says('max number of clients');
    await west.checked(30);
    await connection.works();
  },

  'a client that starts with TLS is disconnected, and the reason is logged only once': async ({ east, start }) => {
    const proxy = await start();
    await proxy.connectedTo(east);
    for (const _ of [1, 2]) await once(connect(proxy.port, '127.0.0.1'), 'error');
    await proxy.says('use redis:// in the application');
    expect(proxy.log().split('start with TLS')).toHaveLength(2);
  },

  "the application's password goes only to a server whose own certificate is valid": async ({ east, names, start }) => {
    const host = 'other.cache.amazonaws.com';
    names.set(host, east.address);
    // The health check passes, like one that connected before the address moved to another server.
    const edit = (text: string) => text.replaceAll('allow-dup-ip', '$& verify none');
    for (const mistake of [{ ca: undefined }, { members: [{ ...east, host }] }]) {
      const proxy = await start({ edit, ...mistake });
      await proxy.says('connections go to');
      const { socket, received } = proxy.connect();
      await eventually(() => socket.closed || received() !== '');
      expect(received()).toBe('');
    }
    expect(await east.control.get('connections')).toBeNull();
  },

  'commands from a queued client that disconnected are not executed, even once there is a route': async (stage) => {
    const { east, start } = stage;
    await east.demote();
    // Without tickets, the client is still queued when the route opens, as in the rush after an outage.
    const edit = (text: string) => text.replace('MAX_HANDSHAKES = 100', 'MAX_HANDSHAKES = 0');
    const proxy = await start({ edit, tls: false, members: [await east.trickling(() => 0)] });
    const leaving = proxy.connect();
    await east.checked();
    await east.promote(1);
    await proxy.says('connections go to');
    leaving.socket.end();
    await leaving.ends();
    await east.checked();
    expect(await east.control.get('connections')).toBeNull();
  },

  'a long key value is read in full only once, and the next epoch is accepted': async ({ east, west, start }) => {
    await west.control.acl('SETUSER', 'proxy', '+getrange');
    await west.control.set(key, Buffer.alloc(2 ** 20, '9'));
    const proxy = await start();
    const connection = await proxy.connectedTo(east);
    const calls = () => west.control.info('commandstats');
    await eventually(async () => Number(/getrange:calls=(\d+)/.exec(await calls())?.[1]) >= 3);
    expect(await calls()).toContain('cmdstat_get:calls=1,');
    await west.promote(2);
    await connection.ends();
  },

  'a running proxy forgets a false epoch once the keys are correct again': async ({ east, west, announce, start }) => {
    const proxy = await start();
    await proxy.connectedTo(east);
    await announce('4000000000 ap-south-1');
    await proxy.says('the key points to ap-south-1');
    await announce('1 us-east-1');
    await proxy.connectedTo(east);
    await west.promote(2);
    await proxy.says('the primary moved from us-east-1 to us-west-2');
  },

  'a stale address neither closes connections nor receives any': async ({ east, third, names, start }) => {
    const proxy = await start({ edit: (text) => text.replace('LOST_S = 6', 'LOST_S = 600') });
    const connection = await proxy.connectedTo(east);
    names.set(east.host, third.address);
    await third.checked(2);
    const held = proxy.connect();
    await third.checked(2);
    names.set(east.host, east.address);
    await held.reaches(east);
    await connection.works();
  },

  'PROXY_CA_FILE replaces the system CAs, and an empty variable counts as unset': async (stage) => {
    const { east, start, ca, file } = stage;
    writeFileSync(file, ca);
    await (await start({ ca: undefined, env: { PROXY_CA_FILE: file } })).connectedTo(east);
    await (await start({ ca: undefined, env: { PROXY_CA_FILE: '' } })).says('does not trust');
    await (await start({ env: { PROXY_CA_FILE: '', PROXY_EPOCH_FILE: '', PROXY_STALE_READS: '' } })).connectedTo(east);
  },
});
