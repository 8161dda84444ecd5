import { expect, test } from '@jest/globals';
import {
  findCutoverEvidence,
  findValueBeforeEdit,
  isObsolete,
  isParameterLost,
} from '../../../functions/backups/parameter/lost-parameter.ts';
import { buildCacheUnpublishedPage } from '../../../functions/backups/watch/cache-pages.ts';
import { aDoubt, answered, away, catalog, denied, home } from './a-backup.ts';

const naming = (region: string, counter = 5) => ({
  ...aDoubt.parameter,
  primaryRegion: region,
  epoch: { counter, region },
});
const cluster = (primary = 'host', status = 'available') => answered({ status, cluster: false, primary, port: 6379 });
const absent = { ...denied, code: 'ReplicationGroupNotFoundFault' };

test.each([
  ['deleted', true, answered(undefined)],
  ['garbled', true, { ...denied, garbled: true }],
  ['rolled back', true, answered(naming(home, 1))],
  ['unchanged', false, answered(naming(away))],
  ['newer', false, answered(naming(home, 6))],
  ['unreadable', false, denied],
])('a parameter that is %s is lost: %s', (_, expected, own) => {
  expect(isParameterLost(own as never, naming(away))).toBe(expected);
});

test.each([
  ['is unchanged', false, away, cluster()],
  ['is in an unresponsive Region', false, away, undefined],
  ['cannot be read', false, away, denied],
  ['has new endpoints here', false, home, cluster('other')],
  ['is being created again here', true, home, cluster('other', 'creating')],
  ['has new endpoints elsewhere', true, away, cluster('other')],
  ['was deleted', true, away, absent],
  ['is no longer configured', true, 'eu-west-1', undefined],
])('a record whose cluster %s is obsolete: %s', (_, expected, region, member) => {
  expect(isObsolete(naming(region), { localRegion: home, cache: catalog, member } as never)).toBe(expected);
});

const doubtWith = (traces: object) =>
  findCutoverEvidence({
    remoteRegion: away,
    recorded: answered(undefined),
    address: answered(undefined),
    ...traces,
  } as never);
const moved = { recordEpoch: naming(away).epoch, address: answered('host:6379') };

test.each([
  ['in a first deployment alongside an unresponsive Region', {}],
  ['after clients failed back', { ...moved, recorded: answered(naming(home, 6)) }],
  ['if the other cluster is gone', { ...moved, recorded: denied, member: absent }],
])('a Region without parameters publishes itself %s', (_, traces) => {
  expect(doubtWith(traces)).toBeUndefined();
});

test.each([
  ['DNS', moved],
  ['DNS', { ...moved, recorded: answered(naming(home, 1)) }],
  ['have used', { recorded: answered(naming(away)), member: cluster() }],
  ['have used', { address: moved.address }],
  ['cannot be read', { recorded: denied }],
  ['cannot be read', { address: denied }],
])('a Region without parameters waits, and says "%s" (%#)', (words, traces) => {
  expect(doubtWith(traces)).toContain(words);
});

test('a Region that waits offers a move to either cluster', () => {
  const { requests } = buildCacheUnpublishedPage({ localRegion: home, name: 'catalog', cache: catalog }, 'any words');
  expect(requests).toMatchObject([home, away].map((region) => ({ region, input: { existing: true } })));
});

const edited = { ...naming(home, 9), primary: 'cache.stranger.example' };

test.each([
  ['its own cluster', [naming(away, 4), naming(home)], naming(home)],
  ['its own cluster, before an earlier edit', [edited, naming(home)], naming(home)],
  ['the other Region, whose own parameter decides', [naming(away, 6), naming(home)], undefined],
  ['an unknown cluster', [], undefined],
])('the value that an edit replaced pointed to %s', (_, values, expected) => {
  const clusters = [{ region: home, id: catalog.replicationGroups[home], member: cluster() }];
  expect(findValueBeforeEdit({ localRegion: home, cache: catalog, values, clusters } as never)?.parameter).toEqual(
    expected,
  );
});

test('a move to a Region that does not respond is offered only for later', () => {
  const published = new Map([[away, { outcome: 'dark', detail: 'no answer' } as const]]);
  const { requests = [] } = buildCacheUnpublishedPage(
    { localRegion: home, name: 'catalog', cache: catalog, published },
    'why',
  );
  expect(Object.fromEntries(requests.map(({ region, condition }) => [region, condition]))).toEqual({
    [home]: 'if',
    [away]: 'once',
  });
});
