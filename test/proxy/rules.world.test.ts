import { expect } from '@jest/globals';
import { lua } from './lua.ts';
import type { Changes, Moment } from './table.ts';
import {
  ago,
  east,
  epoch,
  failing,
  knownAt,
  members,
  now,
  routeTo,
  silent,
  steer,
  table,
  third,
  west,
} from './table.ts';

/** Table tests for the proxy's pure decisions. Each row changes a few facts about a healthy datastore. */
const opens = (route: object, why_end?: string) => ({ route, is_open: true, why_end });
const keeps = { route: routeTo(east), is_open: false };
const ends = (why_end: string) => ({ is_open: false, why_end });

const promoted = { role: 'master', epoch: epoch(6, west) };
const moved = { primary: west, highest: epoch(6, west) };
const never = { ...silent(500), heard_at: undefined };
const elsewhere = (seconds: number) => ({ address: 'other:1', moved_at: ago(seconds) });

table<Moment>('connections', steer, [
  ['go to a healthy primary', {}, opens(routeTo(east))],
  ['go to a primary that rejects the credentials of the proxy', { east: failing('refused') }, opens(routeTo(east))],
  ['go to a primary that returns an error', { east: failing('failing') }, opens(routeTo(east))],
  ['stay while only the primary is unresponsive', { east: silent(300) }, keeps],
  ['stay when the primary has recovered', { east: { since: now, back_at: now } }, opens(routeTo(east))],
  ['stay on an unresponsive primary without a path to the other Region', { east: silent(300), west: never }, keeps],
  ['stay while a third member responds', { east: silent(7), west: silent(7), third: {} }, keeps],
  ['stay until the second member is lost', { east: silent(7), west: silent(6) }, keeps],
  ['stay on a full primary while the other is lost', { east: failing('closing', 300), west: silent(300) }, keeps],
  ['end when no member responds', { east: silent(6.1), west: silent(6.1) }, ends('cut_off')],
  ['end in a stopped process without a successor', { known: { is_abandoned: true } }, ends('abandoned')],
  ['end on a replica', { east: { role: 'replica' } }, ends('demoted')],
  ['end on a replica that is loading', { east: { ...failing('failing'), role: 'replica' } }, ends('demoted')],
  ['follow the key', { west: promoted, known: moved }, opens(routeTo(west), 'replaced')],
  ['end although the new primary is unresponsive', { west: silent(1), known: moved }, ends('replaced')],
  ['end when the key points to an unknown Region', { known: { primary: third } }, ends('replaced')],
  ['wait while there is no primary', { known: { primary: undefined, route: undefined } }, { is_open: false }],
  ['wait for a new address to be checked', { east: { ...failing(undefined), ...elsewhere(0) } }, keeps],
  ['stay while the new address has a replica', { east: { role: 'replica', ...elsewhere(6) } }, keeps],
  ['end if the name stays elsewhere', { east: { ...silent(1), ...elsewhere(6.1) } }, ends('new_address')],
  ['follow the name to a master', { east: elsewhere(0) }, opens({ region: east, address: 'other:1' }, 'new_address')],
  ['wait for the other members after a recovery', { east: { back_at: ago(1.9) }, west: silent(2) }, keeps],
  ['wait no longer than 2 s for them', { east: { back_at: ago(2) }, west: never }, opens(routeTo(east))],
]);

const keyless = { epoch: undefined };
const choose = (moment: Moment) =>
  `return rules.primary(${members(moment)}, ${lua({ highest: epoch(5, east), ...moment.known })})`;
const noKey = { highest: undefined };

table<Moment>('the primary', choose, [
  ['is the Region in the highest epoch', { west: promoted, known: { highest: epoch(6, west) } }, west],
  ['is unknown until each member is checked', { west: failing(undefined) }, null],
  ['is known although a member is unresponsive', { west: silent(2) }, east],
  ['is uncertain if there is a flushed master', { west: { role: 'master', ...keyless } }, null],
  ['may be flushed itself', { east: keyless }, east],
  ['is certain if remembered', { west: { role: 'master', ...keyless }, known: { is_remembered: true } }, east],
  ['is the only master, without a key', { known: noKey }, east],
  ['is not one of two masters', { west: { role: 'master' }, known: noKey }, null],
  ['is not the only master that responds', { west: silent(2), known: noKey }, null],
  ['stays without a key', { west: { role: 'master' }, known: { ...noKey, current: west } }, west],
  ['moves immediately for a running proxy', { west: failing(undefined), known: { current: west } }, east],
]);

const byRegion = (...epochs: ReturnType<typeof epoch>[]) =>
  Object.fromEntries(epochs.map((each) => [each.region, each]));
const remember = ([changes, ...before]: [Changes, ...ReturnType<typeof epoch>[]]) =>
  `return require('epoch').highest(rules.epochs(${members(changes)}, ${lua(byRegion(...before))}, ${now})).text`;
const top = epoch(999_999_999_999, east);

table('the highest epoch', remember, [
  ['rises with any key', [{ west: promoted }, epoch(5, east)], '6 us-west-2'],
  ['uses the Region to break a tie', [{ west: { ...promoted, epoch: epoch(5, west) } }], '5 us-west-2'],
  ['outlives the member that reported it', [{ west: silent(300) }, epoch(6, west)], '6 us-west-2'],
  ['survives a flush', [{ west: { role: 'master', ...keyless } }, epoch(6, west)], '6 us-west-2'],
  ['survives a second master', [{ west: { role: 'master' } }, epoch(6, west)], '6 us-west-2'],
  ['survives a short agreement', [{ west: { since: ago(6) } }, epoch(6, west)], '6 us-west-2'],
  ['falls when all members agree', [{ west: { since: ago(6.1) } }, epoch(6, west)], '5 us-east-1'],
  ["falls with the primary's own key", [{ west: never }, top, epoch(4, west)], '5 us-east-1'],
  ["does not fall below another Region's", [{ west: never }, epoch(7, east), epoch(6, west)], '7 us-east-1'],
  ['does not fall with the key of a replica', [{ east: { role: 'replica' }, west: never }, top], top.text],
]);

const isReady = (moment: Moment) =>
  `return rules.is_ready(${members(moment)}, ${lua({ ...moment.known })}, ${now}) or false`;
const refused = failing('refused');

table<Moment>('a proxy that has served nothing', isReady, [
  ['is ready while the primary is lost', { east: silent(2) }, true],
  ['is not ready before all checks', { east: failing(undefined) }, false],
  ['is not ready after slow first checks', { east: silent(6), west: silent(7) }, false],
  ['is ready when all members are lost', { east: silent(6.1), west: silent(7) }, true],
  ['is not ready with wrong credentials', { east: refused }, false],
  ['is not ready with a wrong certificate', { east: failing('untrusted') }, false],
  ['stays ready through an outage', { east: silent(2), west: silent(2), known: { was_ready: true } }, true],
  ['stays ready while its credentials work somewhere', { east: refused, known: { was_ready: true } }, true],
  [
    'is no longer ready if its credentials prove wrong',
    { east: refused, west: silent(9), known: { was_ready: true } },
    false,
  ],
  ['stays ready once it serves', { east: refused, west: refused, known: { has_served: true } }, true],
]);

const doubt = (moment: Moment) => `return sentences.doubt(${members(moment)}, ${knownAt(moment)}, ${now})`;
const remembersWest = { ...moved, epoch_file: '/epoch' };

table<Moment>('the advice to forget an epoch', doubt, [
  ['is not given when all is well', {}, null],
  ['is not given while a key contains that epoch', { west: promoted, known: remembersWest }, null],
  ['is not given in a short outage', { west: silent(6), known: remembersWest }, null],
  ['is not given while no master points to itself', { east: silent(9), west: silent(9), known: remembersWest }, null],
  [
    'states its condition and the file',
    { west: silent(9), known: remembersWest },
    expect.stringContaining('Only if gdf status reports us-east-1 as the primary, delete the epoch file /epoch'),
  ],
]);

const wait = (moment: Moment) => `return sentences.connections(${members(moment)}, ${knownAt(moment)})`;
const reading = { has_stale_reads: true };
const unreachable = 'connections are waiting: the primary, us-east-1, cannot be reached';

table<Moment>('the line about waiting connections', wait, [
  ['does not mention reads without the setting', { east: silent(9), west: keyless }, unreachable],
  ['does not mention reads that will begin', { east: silent(3), known: reading }, unreachable],
  [
    'explains why reads will not begin',
    { east: silent(9), west: keyless, known: reading },
    expect.stringContaining('No replica'),
  ],
]);

const note = ([before, result]: [Changes['east'], object]) =>
  `local member = (${members({ east: before })})["${east}"]
   facts.note_check(member, ${lua({ state: 'healthy', role: 'master', took_s: 0.1, ...result })}, ${now})
   return member`;
const has = expect.objectContaining;
const timeout = (took_s: number) => ({ state: 'silent', role: undefined, took_s });
const noStall = expect.not.objectContaining({ silence: expect.anything() });

table('a health check', note, [
  ['changes nothing if the result is the same', [{}, {}], has({ since: ago(500), back_at: ago(500), fastest_s: 0.07 })],
  ['records a new role', [{}, { role: 'replica' }], has({ since: now })],
  ['dates an outage from its own start', [{}, timeout(1)], has({ since: ago(1) })],
  ['does not count the time that the proxy was suspended', [{}, timeout(20)], has({ since: ago(2) })],
  ['does not record a recovery after a short outage', [silent(6), {}], has({ back_at: ago(500), heard_at: now })],
  ['forgets a short outage', [silent(6), {}], noStall],
  ['forgets a replica outage', [silent(30), { role: 'replica' }], noStall],
  ['records a long outage', [silent(30), {}], has({ back_at: now, silence: { length_s: 30, ended_at: now } })],
]);

const afterHandshake = (before: Changes['east']) =>
  `local member = (${members({ east: before })})["${east}"]
   facts.note_handshake(member, ${now})
   return { is_lost = facts.is_lost(member, ${now}), is_hesitating = facts.is_hesitating(member, ${now}), since = member.since }`;

table<Changes['east']>('a member that finishes a handshake', afterHandshake, [
  ['is not lost, however long its checks have failed', silent(60), has({ is_lost: false })],
  ['keeps its time if it is healthy', {}, has({ since: ago(500), is_hesitating: false })],
  [
    'gets more while its check takes the usual time',
    { fastest_s: 1, asked_at: ago(1.5) },
    has({ is_hesitating: false }),
  ],
  ['gets no more while its check is late', { fastest_s: 1, asked_at: ago(1.6) }, has({ is_hesitating: true })],
]);
