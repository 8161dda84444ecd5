import { expect, test } from '@jest/globals';
import {
  type CutoverPass,
  type DisconnectionCheck,
  getResolvedMs,
  listReplacedClusters,
  trackDisconnection,
} from '../../../functions/backups/old-clusters/disconnect.ts';
import type { Disconnection } from '../../../functions/contract/disconnection.ts';
import { dayMs, hourMs, minuteMs } from '../../../functions/shared/time.ts';
import type { MemberView } from '../../../functions/views.ts';
import { abroad, ago, answered, atHome, away, catalog, denied, home, now } from './a-backup.ts';

const host = 'catalog-usw2.sbx001.ng.0001.usw2.cache.amazonaws.com';
const movedAt = ago(5 * minuteMs);
const epoch = { counter: 9, region: away };
const parameter = {
  datastore: 'catalog',
  epoch,
  primaryRegion: away,
  primary: host,
  port: 6379,
  tls: false,
  promotedAt: movedAt,
};
const member = { status: 'available', cluster: false, port: 6379, shards: [], nodes: [], createdAt: ago(9 * dayMs) };
const withMember = (more: Partial<MemberView>) => ({
  clusters: [{ ...atHome, member: answered({ ...member, ...more }) }],
});
const pass: CutoverPass = { localRegion: home, cache: catalog, parameter, now, ...withMember({}) };

test('a cluster that a recent cutover has replaced may have connections to close', () =>
  expect(listReplacedClusters(pass)).toMatchObject([atHome]));

test.each<[string, Partial<CutoverPass>]>([
  ['the cache has no DNS record', { cache: { ...catalog, dns: 'none' } }],
  ['the cache is serverless', { cache: { ...catalog, kind: 'serverless' } }],
  ['no path to the new cluster is declared', { cache: { ...catalog, network: {} } }],
  ['there has been no cutover', { parameter: { ...parameter, promotedAt: undefined } }],
  ['the cutover is more than a day old', { parameter: { ...parameter, promotedAt: ago(25 * hourMs) } }],
  ['the cluster was created after the cutover', withMember({ createdAt: ago(minuteMs) })],
  ['the cluster is being deleted', withMember({ status: 'deleting' })],
  ['the cluster cannot be read', { clusters: [{ ...atHome, member: denied }] }],
  ['it is the active cluster', { localRegion: away, clusters: [{ ...abroad, member: answered(member) }] }],
])('nothing is closed if %s', (_, more) => expect(listReplacedClusters({ ...pass, ...more })).toEqual([]));

const seeing = (cname: string, more: Partial<DisconnectionCheck['availability']> = {}): DisconnectionCheck => ({
  parameter,
  now,
  availability: {
    state: 'served',
    name: { name: 'catalog.example.internal', outcome: 'found', cname, txt: [] },
    ...more,
  },
});
const unanswered = seeing(host, { name: { name: 'catalog.example.internal', outcome: 'unknown', txt: [] } });
const resolved = { movedAt, resolvedAt: ago(minuteMs) };
const closed = { ...resolved, closedAt: ago(1000) };

test.each<[string, Disconnection | undefined, DisconnectionCheck, Disconnection, number | undefined]>([
  ['begins with the first new answer', undefined, seeing(host), { movedAt, resolvedAt: ago(0) }, 0],
  ['continues', resolved, seeing(host), resolved, minuteMs],
  ['begins again after an old answer', resolved, seeing('old'), { movedAt }, undefined],
  ['is not over while the resolver fails', resolved, unanswered, resolved, undefined],
  ['is not over without a lookup', resolved, seeing(host, { name: undefined }), resolved, undefined],
  ['is not over while the new cluster fails', resolved, seeing(host, { state: 'unserved' }), resolved, undefined],
  ['is not repeated after an old answer', closed, seeing('old'), closed, undefined],
  [
    'is not repeated for a new epoch of the same cutover',
    closed,
    { ...seeing(host), parameter: { ...parameter, epoch: { ...epoch, counter: 10 } } },
    closed,
    undefined,
  ],
  ['begins again after another cutover', { ...closed, movedAt: ago(hourMs) }, seeing('old'), { movedAt }, undefined],
])('the wait for the TTL %s', (_, stored, check, expected, resolvedMs) => {
  const record = trackDisconnection(stored, check);
  expect([record, getResolvedMs(record, check)]).toEqual([expected, resolvedMs]);
});
