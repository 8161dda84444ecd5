import { expect, test } from '@jest/globals';
import type { ListedService } from '../../../functions/contract/protected-caches.ts';
import type { RestartRecord } from '../../../functions/contract/restarts.ts';
import { pruneRestartRecord, withHosts } from '../../../functions/restart/changes.ts';
import { after, aNote, aRestart, at, web } from './fixtures.ts';

const shared = { ...web, caches: ['sessions', 'carts', 'constructor'] } as const;

/**
 * Returns the record after these observations. Each has the second at which a host was written and observed, its cache,
 * and the host.
 */
const seen = (service: ListedService, sightings: readonly [number, string, string][], from?: RestartRecord) =>
  sightings.reduce(
    (note, [second, cache, address]) =>
      withHosts(note, {
        services: [service],
        hosts: { [cache]: { address, changedAt: at(second), publishedAt: at(second) } },
        now: after(second),
      }),
    from ??
      aNote({
        hosts: Object.fromEntries(
          service.caches.map((each) => [each, { address: 'a', changedAt: at(-99), publishedAt: at(-99) }]),
        ),
      }),
  );
const restartIn = (note: RestartRecord) => note.services['production/web']?.restart;

test.each<[string, RestartRecord]>([
  ['the first observation of a host', seen(web, [[0, 'sessions', 'a']], aNote())],
  ['the first observation for a cache called constructor', seen(shared, [[0, 'constructor', 'a']], aNote())],
  ['the same host, written again', seen(web, [[0, 'sessions', 'a']])],
  ['a reading that is older than the record', seen(web, [[-99, 'sessions', 'b']])],
])('%s restarts nothing', (_, note) => expect(note).toMatchObject({ services: {}, untold: [] }));

test('a new host immediately makes the services of its cache due, and no others', () => {
  const other = { cluster: 'production', service: 'shop', caches: ['carts'] } as const;
  const hosts = { sessions: { address: 'b', changedAt: at(0), publishedAt: at(0) } };
  const note = withHosts(seen(web, []), { services: [web, other], hosts, now: after(1) });
  expect(note).toMatchObject({ hosts, untold: ['sessions'] });
  expect(note.services).toEqual({ 'production/web': { restart: aRestart({ state: 'due', at: at(1) }), earlier: [] } });
});

test('a service with several caches collects changes for 32 s after the first, or until all have changed', () => {
  const two = seen(shared, [
    [0, 'sessions', 'b'],
    [30, 'carts', 'b'],
  ]);
  expect(restartIn(two)).toEqual({ caches: ['sessions', 'carts'], changedAt: at(30), state: 'due', at: at(32) });
  expect(two.services['production/web']?.earlier).toEqual([]);
  expect(restartIn(seen(shared, [[31, 'constructor', 'b']], two))).toMatchObject({ changedAt: at(31), at: at(31) });
});

test('a change after that window triggers a separate restart, which starts a new window', () => {
  const note = seen(shared, [
    [0, 'sessions', 'b'],
    [10, 'carts', 'b'],
    [32, 'constructor', 'b'],
  ]);
  expect(restartIn(note)).toEqual({ caches: ['constructor'], changedAt: at(32), state: 'due', at: at(64) });
});

test('the three restarts before the last one are kept', () => {
  const note = seen(
    web,
    [1, 2, 3, 4, 5].map((second) => [second, 'sessions', `host ${second}`]),
  );
  expect(note.services['production/web']?.earlier?.map(({ changedAt }) => changedAt)).toEqual([2, 3, 4].map(at));
});

const standing = { carts: [{ reason: 'RestartStuck (production/shop)', lastSeenAt: at(0), pagedAt: at(0) }] };
const stored = { ...seen(shared, [[0, 'carts', 'b']]), standing };

test('hosts from before the setting was last turned on do not indicate a change, but open incidents are kept', () => {
  expect(pruneRestartRecord(stored, { installation: 'second', services: [shared] })).toEqual(
    aNote({ installation: 'second', standing }),
  );
  expect(pruneRestartRecord(undefined, { installation: 'first', services: [shared] })).toEqual(aNote());
});

test('services and caches that are no longer listed are forgotten', () => {
  const note = pruneRestartRecord(stored, { installation: 'first', services: [{ ...web, service: 'api' }] });
  expect(note).toEqual(
    aNote({ hosts: { sessions: { address: 'a', changedAt: at(-99), publishedAt: at(-99) } }, standing }),
  );
});

test('a host that changed and changed back counts as a change, but only in the first pass that detects it', () => {
  const back = (second: number) => ({
    sessions: { address: 'a', changedAt: at(second), publishedAt: at(second), awayUntil: at(1) },
  });
  const first = withHosts(seen(web, []), { services: [web], hosts: back(1), now: after(2) });
  expect(restartIn(first)).toMatchObject({ state: 'due', changedAt: at(1) });
  expect(withHosts(first, { services: [web], hosts: back(3), now: after(4) }).services).toEqual(first.services);
});
