import { expect } from '@jest/globals';
import { testConcurrently } from './stage.ts';

const env = { PROXY_STALE_READS: 'true' };
const active = (backend: string, count: number) => `haproxy_backend_active_servers{proxy="${backend}"} ${count}`;

/** Reads during an outage, with a real HAProxy. */
testConcurrently({
  'connections read from the replica while the primary is down, which is reported, and then return': async ({
    east,
    west,
    start,
  }) => {
    const proxy = await start({ env });
    const before = await proxy.connectedTo(east);
    east.setDark(true);
    await before.ends();
    const reading = await proxy.connectedTo(west);
    const state =
      /^connections are read-only, from the replica us-west-2, whose data may be stale: the primary, us-east-1,/;
    expect(await proxy.get('/ready')).toEqual({ status: 200, text: expect.stringMatching(state) });
    expect((await proxy.get('/ready')).text).toContain('Its link to the primary is down');
    const { text } = await proxy.get('/metrics');
    for (const line of [active('primary', 0), active('stale-reads', 1)]) expect(text).toContain(line);
    east.setDark(false);
    await reading.ends();
    await proxy.connectedTo(east);
    expect((await proxy.get('/metrics')).text).toContain(active('stale-reads', 0));
  },

  'a promoted replica is unused until the key changes, and serves reads again once demoted': async (stage) => {
    const { east, west, start } = stage;
    east.setDark(true);
    const proxy = await start({ env });
    const first = await proxy.connectedTo(west);
    await west.control.replicaof('NO', 'ONE');
    await first.ends();
    const held = proxy.connect();
    await west.checked();
    expect(await west.control.get('connections')).toBe('1');
    await west.demote();
    await held.reaches(west);
    await west.promote(2);
    await held.ends();
    await proxy.says('connections go to us-west-2');
    await proxy.connectedTo(west);
  },

  'a mistyped setting is rejected': async ({ start }) => {
    await expect(start({ env: { PROXY_STALE_READS: 'ture' } })).rejects.toThrow(
      'PROXY_STALE_READS must be true or false',
    );
  },
});
