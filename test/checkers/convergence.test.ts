import { expect, test } from '@jest/globals';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { findViewDifferences, type RegionView, type View } from '../../sandbox/checkers/convergence.ts';
import { east, epoch, hostOf, published, west } from './a-run.ts';
import { recordOf } from './checker-cases.ts';

const host = hostOf(west);
const settings = { ...recordOf([]).config.datastores.sessions, plainParameters: true, announcePrimary: true };
const plain: Record<string, string> = {
  '/failover/sessions/primary': host,
  '/failover/sessions/port': '6379',
  '/failover/sessions/url': `redis://${host}:6379`,
  '/failover/sessions/address': `${host}:6379`,
};
const value = (counter: number, more = {}) => PublishedEndpoint.parse(JSON.parse(published(counter, west, more)));

const agreeing = (region: string): RegionView => ({
  region,
  published: value(2),
  parameter: (name) => plain[name],
  journal: { epoch: epoch(2), lockedBy: undefined },
  taskHosts: [host],
});
const converged: View = {
  name: 'sessions',
  isCache: false,
  settings: settings as View['settings'],
  primary: { region: west, id: 'sessions-usw2', host },
  regions: [east, west].map(agreeing),
  dns: { target: host, epoch: epoch(2) },
  takeover: { isRaised: false, target: host },
  key: { value: `2 ${west}` },
};
const differs = (where: string, change: Partial<RegionView>): Partial<View> => ({
  regions: converged.regions.map((each) => (each.region === where ? { ...each, ...change } : each)),
});
const ahead = { journal: { epoch: epoch(3), lockedBy: undefined } };

test.each<[string, Partial<View>]>([
  ['everything names the primary', {}],
  ["a secondary's journal has the epoch of a failed promotion", differs(east, ahead)],
  ["a cache's TXT record has an older epoch", { isCache: true, dns: { target: host, epoch: epoch(1) } }],
  ['the key has a higher counter', { key: { value: `40 ${west}` } }],
  [
    'there is no DNS record to keep',
    { settings: { ...converged.settings, dns: 'none' }, dns: { target: undefined, epoch: undefined } },
  ],
])('converged: %s', (_, change) => {
  expect(findViewDifferences({ ...converged, ...change })).toEqual([]);
});

test.each<[string, Partial<View>]>([
  ['no cluster of sessions accepts writes', { primary: undefined }],
  ['us-east-1 publishes nothing', differs(east, { published: undefined })],
  ['us-east-1 publishes epoch 1', differs(east, { published: value(1) })],
  ['us-east-1 publishes epoch 2', differs(west, { published: value(3) })],
  [`us-east-1 publishes x${host}`, differs(east, { published: value(2, { primary: `x${host}` }) })],
  ['/port in us-east-1 contains nothing', differs(east, { parameter: () => undefined })],
  [`:6379, not rediss://${host}:6379`, differs(east, { published: value(2, { tls: true }) })],
  ['/address in us-east-1 contains nothing', differs(east, { parameter: () => undefined })],
  ['a run still holds the lock', differs(east, { journal: { epoch: undefined, lockedBy: 'a run' } })],
  ['the journal in us-west-2 is at epoch 3', differs(west, ahead)],
  ['a task in us-east-1 has old', differs(east, { taskHosts: [host, 'old'] })],
  ['the DNS record points to old', { dns: { target: 'old', epoch: epoch(2) } }],
  ['the TXT record has epoch none', { dns: { target: host, epoch: undefined } }],
  ['the TXT record has epoch 1', { dns: { target: host, epoch: epoch(1) } }],
  ['the TXT record has epoch 3', { isCache: true, dns: { target: host, epoch: epoch(3) } }],
  ['the takeover flag is raised', { takeover: { isRaised: true, target: host } }],
  ['DNS clients resolve to old', { takeover: { isRaised: false, target: 'old' } }],
  ['the key in us-west-2 contains 1 us-east-1', { key: { value: `1 ${east}` } }],
  ['the key in us-west-2 contains 2', { settings: { ...converged.settings, announcePrimary: false } }],
])('not converged: %s', (difference, change) => {
  expect(findViewDifferences({ ...converged, ...change })).toContainEqual(expect.stringContaining(difference));
});
