import { expect, test } from '@jest/globals';
import type { Call, Connection, Episode, History } from '../../bench/proxy/faults/history.ts';
import { evaluateProxy } from '../../bench/proxy/faults/judge.ts';

// In each case, the fault lasts from second 100 to second 120. `old` is the primary before the fault.
const span = (node: string, from: number, to = from) => ({ node, from: from * 1000, to: to * 1000 });
const episode = { title: '', from: 100_000, to: 120_000, primary: 'new', reloadsAt: [], pendingClients: 0 };
const stall = { ...episode, primary: 'old', silent: span('old', 100, 120) };
const failover = { ...episode, silent: span('old', 100, 120), replaced: span('old', 120) };
const switchover = { ...episode, demoted: span('old', 117), replaced: span('old', 117, 120) };
const address = { ...episode, replaced: span('old', 115, 120), isAddressChange: true } as const;
const misleading = { ...address, misled: span('new', 118, 120) };

const visitor = { client: 'visitor', role: 'visitor', mode: 'proxy' } as const;
const end = (second: number, node?: string, more: Partial<Connection> = {}): Connection => ({
  ...visitor,
  openedAt: 0,
  endedAt: second * 1000,
  ...(node && { node }),
  ...more,
});
const call = (second: number, node: string, more: Partial<Call> = {}) => ({
  ...visitor,
  at: second * 1000,
  node,
  ...more,
});
const lost = (second: number, node = 'old') => ({ calls: [call(second, node, { write: 'lost' })] });
const ended = (second: number, node?: string) => ({ connections: [end(second, node)] });
const refused = (second: number, node: string) => ({ calls: [call(second, node, { error: 'READONLY' })] });

const subscriber = { client: 'subscriber', role: 'subscriber' } as const;
/** The direct subscriber receives messages again at second 121. */
const heard = (second: number, node = 'new') => ({
  connections: [{ ...visitor, ...subscriber, openedAt: 0 }],
  calls: [call(121, 'new', { ...subscriber, client: 'control', mode: 'direct' }), call(second, node, subscriber)],
});
/** The last connection in a burst gets its response at second 126. */
const behindBurst = (openedAt: number, second: number) => ({
  connections: [{ ...visitor, ...subscriber, openedAt }],
  calls: [call(126, 'new'), ...heard(second).calls],
});
const stale = ({ calls = [], ...more }: Partial<History>, readAt = 108) => ({
  ...more,
  staleReads: true,
  calls: [call(readAt, 'replica', { role: 'reader' }), ...calls],
});

test.each<[string, Episode, Partial<History>, string[]]>([
  ['a write that is kept', stall, { calls: [call(110, 'old', { write: 'kept' })] }, []],
  ['a write lost in a stall', stall, lost(100), ['lost-write']],
  ['the replication lag', failover, lost(99), []],
  ['a lost write from before the lag', failover, lost(98.9), ['lost-write']],
  ['a lost write before the next check', failover, lost(122), []],
  ['a lost write after the next check', failover, lost(122.1), ['lost-write']],
  ['a write that the new primary loses', failover, lost(121, 'new'), ['lost-write']],
  ['a write lost in a switchover', switchover, lost(117), ['lost-write']],
  ['a lost write before the next DNS query', address, lost(123), []],
  ['a lost write after the next DNS query', address, lost(123.1), ['lost-write']],
  ['a close in a stall', stall, ended(110, 'old'), ['needless-end']],
  [
    'a close that the control also sees',
    stall,
    { connections: [end(110, 'old'), end(111, 'old', { mode: 'direct' })] },
    [],
  ],
  ['a close before the key changes', failover, ended(119.9, 'old'), ['needless-end']],
  ['a close when the key changes', failover, ended(120, 'old'), []],
  ['a close on the way to the old primary', failover, ended(120), []],
  ['a close long after the key changed', failover, ended(122.1, 'old'), ['needless-end']],
  ['a late close in the handshake', failover, { connections: [end(125, undefined, { openedAt: 101_000 })] }, ['stuck']],
  [
    'a close after its timeout',
    failover,
    { connections: [end(138, undefined, { openedAt: 101_000 })] },
    ['needless-end'],
  ],
  [
    'a late close of a later connection',
    failover,
    { connections: [end(125, undefined, { openedAt: 101_001 })] },
    ['needless-end'],
  ],
  ['a close on the new primary', address, ended(119, 'new'), ['needless-end']],
  ['a close after DNS pointed to another master', misleading, ended(119, 'new'), []],
  ['a subscriber that recovers in time', failover, heard(125), []],
  ['a subscriber that recovers late', failover, heard(125.1), ['late']],
  ['a subscriber that connects behind a burst', failover, behindBurst(120_000, 130), []],
  ['a subscriber that recovers late after the burst', failover, behindBurst(120_000, 130.1), ['late']],
  ['a connected subscriber that recovers late in a burst', failover, behindBurst(0, 130), ['late']],
  ['a subscriber that only receives from the old primary', failover, heard(121, 'old'), ['late']],
  ['a burst without a response', { ...stall, pendingClients: 1 }, {}, ['late']],
  ['READONLY before the next check', switchover, refused(119, 'old'), []],
  ['READONLY after the next check', switchover, refused(119.1, 'old'), ['error']],
  ['READONLY in a stall', stall, refused(110, 'replica'), ['error']],
  ['READONLY with stale reads', stall, stale(refused(110, 'replica')), []],
  ['READONLY long after the stall', stall, stale(refused(124.1, 'replica')), ['error']],
  ['the switch to stale reads', stall, stale(ended(105.5, 'old')), []],
  ['an early switch to stale reads', stall, stale(ended(105.4, 'old')), ['needless-end']],
  [
    'a late close in the handshake with a replica',
    stall,
    stale({ connections: [end(125, undefined, { openedAt: 121_000 })] }),
    ['stuck'],
  ],
  [
    'a late close at a switchover',
    switchover,
    { connections: [end(125, undefined, { openedAt: 116_000 })] },
    ['stuck'],
  ],
  ['a late stale read', stall, stale({}, 108.1), ['no-read']],
  ['a late stale read after a reload', { ...stall, reloadsAt: [101_000] }, stale({}, 109), []],
])('the seeded run evaluates %s', (_, played, seen, rules) => {
  const quiet = { staleReads: false, connections: [], calls: [], stored: new Set(['kept']) };
  expect(evaluateProxy({ ...quiet, episodes: [played], ...seen }).violations.map(({ rule }) => rule)).toEqual(rules);
});
