import { expect, test } from '@jest/globals';
import { classifyServices } from '../../cli/operate/move/clients.ts';
import type { MoveRow } from '../../cli/operate/move/move-row.ts';
import { compareWithConfirmed } from '../../cli/operate/move/prepare.ts';
import { selectCaches } from '../../cli/operate/move/request.ts';
import { isStillWritten, showsWriterDuringMove } from '../../cli/operate/move/writers.ts';
import type { Config } from '../../functions/contract/config.ts';

const [east, west, europe] = ['us-east-1', 'us-west-2', 'eu-west-1'];

/** A cache in two Regions, the first of which is its home. Its services run in both. */
const cache = (id: string, services: string[], { regions = [east, west], isPeered = false } = {}) => ({
  home: regions[0],
  replicationGroups: Object.fromEntries(regions.map((region) => [region, id])),
  network: Object.fromEntries(regions.map((region) => [region, { reachesOthers: isPeered }])),
  ecsServices: Object.fromEntries(
    regions.map((region) => [region, services.map((service) => ({ cluster: 'production', service }))]),
  ),
});

const config = {
  regions: [east, west, europe],
  datastores: { sessions: cache('a', ['web']), limits: cache('b', ['api'], { isPeered: true }) },
  backups: {
    catalog: cache('c', ['web', 'worker']),
    jobs: cache('d', ['worker']),
    search: cache('e', ['api'], { isPeered: true }),
    archive: cache('a', []),
    eu: cache('f', [], { regions: [europe, east] }),
  },
} as unknown as Config;

test.each([
  [
    'a name brings the caches of its services, and those of their other services',
    ['sessions'],
    west,
    ['sessions', 'catalog', 'jobs'],
  ],
  ['a declared path leaves the other caches where they are', ['limits'], west, ['limits']],
  [
    'no name means every cache that can be there, but no copy of a datastore',
    [],
    west,
    ['sessions', 'limits', 'catalog', 'jobs', 'search'],
  ],
  ['a failback leaves a cache in its other home Region', [], east, ['sessions', 'limits', 'catalog', 'jobs', 'search']],
  ['such a cache moves if it is named', ['eu', 'eu'], east, ['eu']],
])('%s', (_, names, region, selected) => {
  expect(selectCaches(config, { names, region })).toEqual(selected);
});

test.each([
  [['sesions'], west, "unknown datastore or backed-up cache 'sesions': did you mean sessions?"],
  [[], 'us-west-1', "unknown member Region 'us-west-1': did you mean us-west-2?"],
  [['eu'], west, "'us-west-2' is not a Region of eu"],
  [['archive'], west, 'archive is a copy of the datastore sessions and has no clients: specify sessions'],
])('moving %j to %s is rejected', (names, region, message) => {
  expect(() => selectCaches(config, { names, region })).toThrow(message);
});

const service = (name: string, region: string, isIdle?: true) =>
  ({ cluster: 'production', service: name, region, state: 'follows', detail: '', ...(isIdle && { isIdle }) }) as const;

test.each([
  ['runs in the Region that is cut off', [service('web', east)], false, true],
  ['runs there under another name', [service('web-east', east)], false, true],
  ['runs in a Region with a path', [service('web', east)], true, false],
  [
    'is stopped everywhere, although another service runs',
    [service('web', east, true), service('api', east)],
    false,
    false,
  ],
])('a service without tasks in the target Region that %s', (_, others, isPeered, needsTasks) => {
  const [idle] = classifyServices([service('web', west, true), ...others], {
    cache: cache('a', [], { isPeered }) as never,
    to: west,
  });
  expect(idle?.needsTasks).toBe(needsTasks);
});

const pointsOf = (shards: number[][]) =>
  shards.flatMap((values) => values.map((value, minute) => ({ at: new Date(minute * 60_000), value })));

test.each([
  ['has no data', [], false],
  ['shows only the health checks in the last minute', [[500, 12]], false],
  ['shows one more write than they can send', [[0, 13]], true],
  ['has the last minute of only the quiet shard', [[500], [0, 0]], true],
  ['has the last minute of only the busy shard', [[0, 500], [0]], true],
])('if CloudWatch %s (%j), a writer is still running: %s', (_, shards, expected) => {
  expect(isStillWritten(pointsOf(shards))).toBe(expected);
});

test.each([
  ['the runs of the move in one minute', [[2, 14]], false],
  ['those runs on every shard', [[20], [20]], false],
  ['one more write than they can send', [[0], [21]], true],
  ['a few more than the health checks in every minute', [[15, 15, 15]], true],
])('if CloudWatch shows %s since the backup (%j), writes were lost: %s', (_, shards, expected) => {
  expect(showsWriterDuringMove(pointsOf(shards))).toBe(expected);
});

test.each([
  ['monday', 'planned'],
  ['tuesday', 'held'],
])('if the backup of monday was confirmed, the cutover to a cluster with that of %s is %s', (backup, outcome) => {
  const confirmed = {
    name: 'catalog',
    outcome: 'planned',
    ok: true,
    from: east,
    copy: { backup: 'monday' },
  } as MoveRow;
  const ready = { ...confirmed, move: { to: { id: 'c' } }, cutover: {}, copy: { backup } } as MoveRow;
  expect(compareWithConfirmed(ready, confirmed).outcome).toBe(outcome);
});
