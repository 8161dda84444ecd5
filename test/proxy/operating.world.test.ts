import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@jest/globals';
import { isAlive } from '../../sandbox/drill/machine.ts';
import { eventually } from '../support/eventually.ts';
import { login } from './member.ts';
import { testConcurrently } from './stage.ts';

/** Authentication, certificates, restarts and monitoring, with a real HAProxy. */
testConcurrently({
  'an unwritable file is reported and retried, and does not stop the proxy': async ({ east, start, file }) => {
    const proxy = await start({ env: { PROXY_EPOCH_FILE: `${file}/epoch` } });
    await proxy.connectedTo(east);
    await proxy.says('cannot write PROXY_EPOCH_FILE');
    mkdirSync(file);
    await eventually(() => readFileSync(`${file}/epoch`, 'utf8').endsWith('\n1 us-east-1\n'));
    expect((await proxy.get('/ready')).text).not.toContain('cannot write');
    await proxy.says('can write PROXY_EPOCH_FILE again');
  },

  'the file keeps a restarted proxy away from the old primary, but is ignored by a proxy for other members': async (
    stage,
  ) => {
    const { east, west, third, start, file } = stage;
    const env = { PROXY_EPOCH_FILE: file };
    writeFileSync(file, '\0nonsense'.repeat(100));
    await west.promote(2);
    const first = await start({ env });
    await first.connectedTo(west);
    await first.stop();
    west.setDark(true);
    const second = await start({ env, members: [west, east] });
    await second.says('the primary, us-west-2, cannot be reached');
    await second.stop();
    const other = await start({ env, members: [east, west, third] });
    await other.connectedTo(east);
    await other.says('does not contain an epoch for these members');
  },

  'an epoch in format 1 is dropped only when all members respond and all keys point to the only master': async (
    stage,
  ) => {
    const { east, west, announce, start, file } = stage;
    const head = `gdf-proxy-epoch 1\nus-east-1=${east.host}:${east.port} us-west-2=${west.host}:${west.port}\n`;
    writeFileSync(file, `${head}900 ap-south-1\n`);
    await west.promote(0);
    await announce('1 us-east-1');
    const proxy = await start({ env: { PROXY_EPOCH_FILE: file } });
    await west.checked();
    await west.promote(0);
    await west.checked();
    await west.demote();
    await west.checked();
    expect(proxy.log()).not.toContain('discarding');
    await announce('1 us-east-1');
    await proxy.connectedTo(east);
    await proxy.says('is discarding the stored epoch "900 ap-south-1"');
    await proxy.says('connections go to');
    expect(proxy.log()).not.toContain('moved');
    expect(readFileSync(file, 'utf8').trim()).toBe(`${head}1 us-east-1`);
  },

  'a proxy whose own credentials are rejected keeps its member, logs the problem, and recovers': async ({
    east,
    west,
    all,
    start,
  }) => {
    const proxy = await start({ env: { CACHE_PASSWORD: `${login.CACHE_PASSWORD}\r\n` } });
    const connection = await proxy.connectedTo(east);
    for (const { control } of all) {
      await control.acl('SETUSER', 'proxy', 'resetpass', '>rotated');
      await control.client('KILL', 'USER', 'proxy');
    }
    await proxy.says("us-east-1 rejects the proxy's credentials: wrong password");
    await proxy.says('the proxy keeps this member, but may miss a failover');
    await connection.works();
    await proxy.connectedTo(east);
    expect(await proxy.get('/ready')).toMatchObject({ status: 200 });
    expect((await proxy.get('/metrics')).text).toContain('haproxy_backend_active_servers{proxy="check-us-east-1"} 0');
    await west.control.acl('SETUSER', 'proxy', `>${login.CACHE_PASSWORD}`);
    await west.promote(2);
    await connection.ends();
    await proxy.connectedTo(west);
  },

  'a user without INFO still follows the key, and the log shows the missing permission': async ({
    east,
    west,
    all,
    start,
  }) => {
    for (const { control } of all) await control.acl('SETUSER', 'proxy', '-info');
    const proxy = await start();
    const connection = await proxy.connectedTo(east);
    await proxy.says('+get +info');
    await west.promote(2);
    await connection.ends();
    await proxy.connectedTo(west);
  },

  'a new proxy with wrong credentials or a wrong certificate logs which, serves nothing, and is not ready': async (
    stage,
  ) => {
    const { east, names, start } = stage;
    const host = 'other.cache.amazonaws.com';
    names.set(host, east.address);
    const mistakes = {
      'wrong password': { env: { CACHE_PASSWORD: 'wrong' } },
      'requires authentication: set CACHE_PASSWORD': { env: { CACHE_PASSWORD: '' } },
      'an authority that the proxy does not trust': { ca: undefined },
      [`its certificate is not for ${host}`]: { members: [{ ...east, host }] },
    };
    for (const [words, mistake] of Object.entries(mistakes)) {
      const proxy = await start(mistake);
      proxy.connect();
      await proxy.says(words);
      await proxy.says('the health check is failing for every member');
      expect(await proxy.get('/ready')).toEqual({ status: 503, text: expect.stringContaining(words) });
    }
    expect(await east.control.get('connections')).toBeNull();
  },

  'a proxy starts and is ready without any cache, and its metrics show whether it is serving': async (stage) => {
    const { east, west, names, start } = stage;
    names.delete(east.host);
    west.setDark(true);
    const proxy = await start();
    await proxy.says(`us-west-2 is not responding at 127.0.2.1:${west.port}`);
    await proxy.says(`us-east-1 has no address: DNS does not resolve ${east.host}`);
    await eventually(async () => (await proxy.get('/ready')).status === 200);
    expect((await proxy.get('/ready')).text).toMatch(/^connections are waiting/);
    expect((await proxy.get('/metrics')).text).toContain('haproxy_backend_active_servers{proxy="primary"} 0');
    names.set(east.host, east.address);
    await proxy.connectedTo(east);
    expect((await proxy.get('/metrics')).text).toContain('haproxy_server_weight{proxy="primary",server="us-east-1"} 1');
  },

  'connections survive a reload and still close on a move, and then the old process exits': async (stage) => {
    const { east, west, start } = stage;
    const proxy = await start({ flags: ['-W'] });
    const connection = await proxy.connectedTo(east);
    process.kill(proxy.pid, 'SIGUSR2');
    await eventually(() => proxy.log().split('connections go to').length > 2);
    await east.checked(6);
    await connection.works();
    await west.promote(2);
    await connection.ends();
    await proxy.says('Former worker');
    await eventually(() => proxy.connectedTo(west));
  },

  'after two reloads, connections still follow the name to another node': async ({ east, third, names, start }) => {
    const proxy = await start({ flags: ['-W'] });
    const connection = await proxy.connectedTo(east);
    for (const processes of [2, 3]) {
      process.kill(proxy.pid, 'SIGUSR2');
      await eventually(() => proxy.log().split('connections go to').length > processes);
    }
    await third.control.replicaof('NO', 'ONE');
    names.set(east.host, third.address);
    await connection.ends();
    await eventually(() => proxy.log().split('Former worker').length > 2);
    expect(proxy.log()).toContain('because its address has changed');
  },

  'a connection that waits in an old process never reaches the old address': async ({ east, third, names, start }) => {
    await east.demote();
    const proxy = await start({ flags: ['-W'] });
    const held = proxy.connect();
    await proxy.says('is a replica');
    await east.checked();
    process.kill(proxy.pid, 'SIGUSR2');
    await proxy.says('application stopped');
    await third.control.replicaof('NO', 'ONE');
    names.set(east.host, third.address);
    await eventually(() => held.socket.closed || held.received().includes('-1\r\n'));
    expect(await east.control.get('connections')).toBeNull();
  },

  'a stopped process without a successor does not keep connections forever': async ({ east, start }) => {
    const proxy = await start({ edit: (text) => text.replace('MAX_ISOLATION_S = 30', 'MAX_ISOLATION_S = 1') });
    const connection = await proxy.connectedTo(east);
    process.kill(proxy.pid, 'SIGUSR1');
    await connection.ends();
    await eventually(() => !isAlive(proxy.pid));
    expect(proxy.log()).toContain('was told to stop');
  },

  'a soft stop ends with the last connection': async ({ east, start }) => {
    const proxy = await start();
    const connection = await proxy.connectedTo(east);
    process.kill(proxy.pid, 'SIGUSR1');
    await east.checked();
    await connection.works();
    connection.socket.end();
    await eventually(() => !isAlive(proxy.pid));
  },

  'a second proxy cannot use the same port as the first': async ({ start }) => {
    const { port } = await start();
    await expect(start({ env: { PROXY_LISTEN: `127.0.0.1:${port}` } })).rejects.toThrow(/cannot bind/);
  },
});
