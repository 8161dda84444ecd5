import type { Moment } from './table.ts';
import { ago, east, epoch, failing, routeTo, silent, steer, table, third, west } from './table.ts';

/** The pure decisions with PROXY_STALE_READS. reading.world.test.ts tests them on real servers. */
const lost = silent(6.1);
const keeps = { route: routeTo(east), is_open: false };
const readsFrom = (region: string, why_end?: string) => ({ route: routeTo(region, east), is_open: true, why_end });
const turns = readsFrom(west, 'stale_reads');
/**
 * The primary has been unresponsive for this many seconds, starting `after` seconds after the previous outage ended.
 */
const again = (seconds: number, { length_s, after }: { length_s: number; after: number }) => ({
  east: { ...silent(seconds), silence: { length_s, ended_at: ago(seconds + after) } },
});
const withSetting = (moment: Moment) => steer({ ...moment, known: { has_stale_reads: true, ...moment.known } });

table<Moment>('connections to the primary', withSetting, [
  ['switch to a replica when the primary is lost', { east: lost }, turns],
  ['stay without the setting', { east: lost, known: { has_stale_reads: false } }, keeps],
  ['stay for 6 s', { east: silent(6) }, keeps],
  ['stay for 30 s soon after a stall', again(30, { length_s: 8, after: 59 }), keeps],
  ['switch after those 30 s', again(30.1, { length_s: 8, after: 59 }), turns],
  ['switch as usual a minute after a stall', again(7, { length_s: 8, after: 60 }), turns],
  ['stay for longer than the last stall', again(52, { length_s: 35, after: 59 }), keeps],
  ['switch as usual after a short outage', again(7, { length_s: 36, after: 10 }), turns],
  ['stay if a very slow command is repeated immediately', again(180, { length_s: 120, after: 9 }), keeps],
  ['switch as usual right after a long outage', again(7, { length_s: 121, after: 1 }), turns],
  ['stay on a full primary', { east: failing('closing', 300) }, keeps],
  ['switch when the primary has closed them all', { east: { ...failing('closing', 7), connections: 0 } }, turns],
  ['stay if the replica is loading', { east: lost, west: { ...failing('failing'), role: 'replica' } }, keeps],
  ['stay if the replica has no key', { east: lost, west: { epoch: undefined } }, keeps],
  ['stay if the replica has missed a failover', { east: lost, west: { epoch: epoch(3, east) } }, keeps],
  ['stay if the other member accepts writes', { east: lost, west: { role: 'master' } }, keeps],
  ['switch to the nearest replica', { east: lost, third: { fastest_s: 0.08 } }, turns],
  ['switch to a nearer third one', { east: lost, third: { fastest_s: 0.06 } }, readsFrom(third, 'stale_reads')],
  ['choose by name if two are equally near', { east: lost, third: {} }, readsFrom(third, 'stale_reads')],
  ['need not exist', { east: lost, known: { route: undefined } }, readsFrom(west)],
  [
    'switch in a long switchover',
    { east: { role: 'replica', since: ago(6.1), fastest_s: 0.001 }, known: { route: undefined } },
    readsFrom(east),
  ],
]);

const whileReading = (moment: Moment) =>
  withSetting({ east: silent(60), ...moment, known: { route: routeTo(west, east), ...moment.known } });
const ends = (why_end: string) => ({ is_open: false, why_end });
const returns = (region: string, why_end: string) => ({ route: routeTo(region), is_open: true, why_end });
const promoted = { role: 'master', epoch: epoch(6, west), since: ago(0) };

table<Moment>('connections to a replica', whileReading, [
  ['stay although a nearer one appears', { third: { fastest_s: 0.001 } }, readsFrom(west)],
  ['stay through a brief response from the primary', { east: { since: ago(2) } }, readsFrom(west)],
  ['stay when the primary stops responding again', { east: silent(2) }, readsFrom(west)],
  ['return to a steady primary', { east: { since: ago(2.1) } }, returns(east, 'primary_is_back')],
  [
    'follow the key immediately',
    { west: promoted, known: { primary: west, highest: epoch(6, west) } },
    returns(west, 'new_primary'),
  ],
  ['end when the replica is promoted', { west: { role: 'master' } }, ends('promoted')],
  ['then go to a third member', { west: { role: 'master' }, third: {} }, readsFrom(third, 'promoted')],
  ['stay on a busy replica, and new ones wait', { west: silent(6) }, { route: routeTo(west, east), is_open: false }],
  ['end when the replica is lost', { west: silent(6.1) }, ends('unfit')],
  ['end when the proxy cannot read its role', { west: failing('refused') }, ends('unfit')],
  ['end when its address changes', { west: { ...failing(undefined), address: 'other:1' } }, ends('new_address')],
]);
