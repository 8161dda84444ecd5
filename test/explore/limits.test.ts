import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { gdf } from '../../functions/contract/advice.ts';
import { formatGuardViolation } from '../../functions/paging/pages/lines.ts';
import { difference, east, event, incident, page, ran, type StoryOverrides, story, until, west } from './a-story.ts';
import { deriveAbilities } from './answers.ts';
import { findLimit, limits } from './limits.ts';
import type { ServiceSnapshot } from './services.ts';
import { MINUTE_MS as minute, type Snapshot } from './story.ts';

interface Example {
  /** The kind of a finding in minute 20. */
  readonly kind: string;
  readonly told: StoryOverrides;
  /** Each changes one fact, so that the limit no longer applies. */
  readonly nearMisses: readonly StoryOverrides[];
}

const during = (act: string, region?: string): StoryOverrides => ({
  events: [{ ...event(0, act, region), until: 25 * minute }],
});
const moved = (more: Partial<Snapshot> = {}): StoryOverrides =>
  until(30, { writer: west, informed: [], isPartitioned: true, ...more });
const unknownMove = {
  told: { ...moved(), ...during('region-down', west) },
  nearMisses: [{ events: [] }, moved({ informed: [east] }), moved({ taking: [] })],
};

const journalSavedAt = (at: number, region = west): StoryOverrides => ({
  events: [event(at, 'journal-restored', region)],
});
const earlierOutage = (to: number): StoryOverrides => ({ alerts: incident(5, to, { says: { kind: 'began' } }) });
const wholeAtFirst = until(15, { contents: { isWhole: true, corruption: undefined } });
const cooling = page(25, 'held', { facts: [formatGuardViolation({ guard: 'CoolingDown', reason: '' })] });
const refused = difference(1, 'PrimaryOutOfReach');
const unpublished = difference(17, 'AutomationOff', {
  requests: [{ label: '', purpose: 'PointClients', region: west, input: {} }],
  commands: [{ label: '', command: gdf('resume') }],
});
const upgradeAt = (at: number) => event(at, 'upgrade-engine', east);
const lossAt10 = { ...event(10, 'region-down', east), until: 25 * minute };
const forbidden = during('info-denied');
const expiring = during('store-expiring-keys');
const oldTasks = { region: west, hosts: ['old'], published: 'new', newest: 'new', rollout: 'failed' } as const;
const [renewed, reverted] = [{ hosts: ['new'] }, { fixed: 'old' }];
/** How the service differs from `oldTasks` in each minute. */
const serviceBy = (change: (minutes: number) => Partial<ServiceSnapshot>): StoryOverrides => ({
  looks: story({}).looks.map((look) => ({ ...look, services: [{ ...oldTasks, ...change(look.at / minute) }] })),
});
const noteLost = event(10, 'journal-loses-restart', west);
const revert = { ...event(14, 'task-definition-old-host', west), until: 18 * minute };

const farEpoch = event(1, 'key-future-epoch');

const failedAfter = (minutes: number): StoryOverrides => ({
  looks: story({}).looks.map((look) => (look.at > minutes * minute ? { ...look, down: ['the parameters'] } : look)),
});
const lostAt = (minutes: number): StoryOverrides => ({
  events: [{ ...event(minutes, 'region-down', east), until: 25 * minute }],
});

const failedOver = { ...page(20, 'failedOver'), region: west };
const promoting = (to: string, until: number): StoryOverrides => ({
  promotions: [{ at: 19 * minute, until: until * minute, to }],
});

const evicted = event(2, 'key-evicted');

const examples: Readonly<Record<string, Example>> = {
  'a cutover that only a lost Region knows of': {
    kind: 'silence: no incident is open for clients of the parameters',
    ...unknownMove,
  },
  'an epoch that only clients have seen': {
    kind: 'silence: no incident is open for clients of the key',
    told: { events: [farEpoch, evicted] },
    nearMisses: [
      { events: [farEpoch] },
      { events: [event(0, 'key-evicted'), farEpoch] },
      { pages: [difference(1.5, 'PrimaryNotAnnounced')] },
      { events: [event(1, 'endpoint-first-value', west)] },
      { events: [event(1, 'endpoint-first-value', west), { ...event(9, 'dynamodb-fails', west), until: 25 * minute }] },
    ],
  },
  'a journal that is restored to an earlier outage': {
    kind: 'cache, silence: no incident is open for clients of the parameters',
    told: { ...earlierOutage(10), ...journalSavedAt(8) },
    nearMisses: [
      { events: [] },
      { alerts: incident(5, 10) },
      earlierOutage(13),
      journalSavedAt(11),
      journalSavedAt(8, east),
    ],
  },
  'a loss of keys while the cache refuses our login': {
    kind: 'cache, data is kept: a restore brings a loss that nobody accepted',
    told: { ...wholeAtFirst, pages: [refused] },
    nearMisses: [
      { pages: [] },
      { pages: [refused, page(2, 'over', { resolvesKeys: ['DIFFERENCE/PrimaryOutOfReach'] })] },
      { pages: [refused, page(19, 'emptied')] },
    ],
  },
  'a full cache that refuses our login': {
    kind: 'cache, woken: only an older incident, for clients of the parameters',
    told: { ...during('cache-full'), pages: [refused] },
    nearMisses: [
      { pages: [] },
      during('cache-down'),
      { pages: [refused, page(2, 'over', { resolvesKeys: ['DIFFERENCE/PrimaryOutOfReach'] })] },
    ],
  },
  'a Region that is lost before it pages its cache': {
    kind: 'cache, woken: up to five minutes late, for clients of the parameters',
    told: { ...failedAfter(13), ...lostAt(16) },
    nearMisses: [failedAfter(16), lostAt(13), { ...failedAfter(5), ...lostAt(8) }],
  },
  'a loss of keys while no check runs': {
    kind: 'cache, data is kept: a restore brings a loss that nobody accepted',
    told: { ...wholeAtFirst, ...during('watch-caches-stops', east) },
    nearMisses: [during('watch-caches-stops', west), { pages: [page(19, 'emptied')] }],
  },
  'expiry while INFO is forbidden': {
    kind: 'cache, true: a loss or a doubt, and nothing is lost',
    told: { events: [forbidden, expiring].flatMap(({ events = [] }) => events) },
    nearMisses: [forbidden, expiring],
  },
  "a rollout that the old cluster's Region cannot see": {
    kind: 'cache, stray writes are reported: not by an incident',
    told: {
      peeredServiceRegions: [west],
      strayWrites: [{ at: 19 * minute, by: east, cluster: 'old' }],
      moves: [{ at: 5 * minute }] as never,
    },
    nearMisses: [{ peeredServiceRegions: [east] }, { moves: [{ at: -60 * minute }] as never }],
  },
  'the time that a parameter gets to follow': {
    kind: 'woken: resolved too early, for clients of one parameter',
    told: { pages: [page(17, 'failedOver'), difference(21, 'NotFollowing')] },
    nearMisses: [
      { pages: [page(17, 'failedOver')] },
      { pages: [page(17, 'failedOver'), difference(23, 'NotFollowing')] },
    ],
  },
  'a publication that the switch forbids': {
    kind: 'clients follow: not those of the key',
    told: { ...moved(), ...during('pause'), pages: [unpublished] },
    nearMisses: [{ pages: [] }, moved({ writer: east }), during('switch-observe')],
  },
  'a replaced primary that cannot know': {
    kind: 'true: "served", and those of DNS are not',
    told: { ...moved(), pages: [{ ...page(20, 'over'), region: east }] },
    nearMisses: [moved({ informed: [east] }), moved({ isPartitioned: false }), moved({ byDns: [undefined] })],
  },
  'an acknowledgement that a Region cannot confirm': {
    kind: 'advice works: an acknowledged cooldown holds a run',
    told: {
      ...until(30, { isPartitioned: true }),
      pages: [{ ...cooling, truth: { ...cooling.truth, isBehind: true } }],
    },
    nearMisses: [{ pages: [cooling] }, until(22, { isPartitioned: true })],
  },
  'a promotion that is taken back during a change': {
    kind: 'clients follow: not those of the key',
    told: {
      ...during('datastore-modifying'),
      ...until(30, { astray: [{ of: 'key', region: east, restarts: false, epoch: { counter: 9, region: west } }] }),
      promotions: [{ at: 0, to: west, until: minute }],
    },
    nearMisses: [{ events: [] }, { promotions: [{ at: 0, to: east, until: minute }] }],
  },
  'a promotion of an old primary that was never demoted': {
    kind: 'true: "can write", to a replaced primary',
    told: { ...promoting(west, 21), pages: [{ ...difference(15, 'NotDemoted'), region: west }, failedOver] },
    nearMisses: [promoting(east, 21), promoting(west, 19.5), { pages: [failedOver] }],
  },
  'a Region that is lost during a restore': {
    kind: 'cache, advice works: "To see what a restore in @ would do instead" calls a lost Region',
    told: { commands: [ran(10, 'gdf restore', { endedAt: 20 * minute })], ...lostAt(15) },
    nearMisses: [lostAt(4), { commands: [ran(10, 'gdf restore')] }],
  },
  'a Region that is lost right after a rollback': {
    kind: 'cache, data is kept: a restore brings back what people rolled back',
    told: {
      tasks: [{ line: 'gdf restore --backup b', at: minute, until: 10 * minute, isDone: true }],
      ...lostAt(10.5),
    },
    nearMisses: [lostAt(12), { tasks: [] }],
  },
  'a cache that is lost within an hour of its upgrade': {
    kind: 'cache, the cache comes back: a restore undoes an upgrade of the engine',
    told: { ...until(30, { runs: { engine: 'valkey', engineVersion: '9.0' } }), events: [upgradeAt(5), lossAt10] },
    nearMisses: [{ events: [upgradeAt(-60), lossAt10] }, { events: [upgradeAt(5)] }],
  },
  'a serverless cache whose export has unknown files': {
    kind: 'cache, advice works: "To restore the latest backup" holds at once',
    told: { serverless: deriveAbilities({ serverlessExport: 'unexpected' }) },
    nearMisses: [{ serverless: undefined }, { serverless: deriveAbilities({ serverlessFromS3: 'refused' }) }],
  },
  'a deleted serverless cache whose export has unknown files': {
    kind: 'cache, served: not after ALARM',
    told: {
      serverless: deriveAbilities({ serverlessExport: 'unexpected' }),
      events: [event(5, 'cluster-deleted', east)],
    },
    nearMisses: [{ serverless: deriveAbilities({ serverlessFromS3: 'refused' }) }, { events: [lossAt10] }],
  },
  'a serverless cache that AWS does not load': {
    kind: 'cache, advice works: gdf restore does not end the outage',
    told: { serverless: deriveAbilities({ serverlessFromS3: 'refused' }) },
    nearMisses: [
      { serverless: deriveAbilities({ serverlessFromS3: 'first-file' }) },
      { serverless: { ...deriveAbilities({ serverlessFromS3: 'refused' }), provenAt: minute } },
    ],
  },
  'keys that AWS does not load, and that may have expired': {
    kind: 'cache, data is kept: a restore brings a loss that nobody accepted',
    told: { serverless: deriveAbilities({ serverlessFromS3: 'first-file', serverlessExport: 'several' }) },
    nearMisses: [{ serverless: deriveAbilities() }, { serverless: deriveAbilities({ serverlessFromS3: 'empty' }) }],
  },
  'expiry that a serverless cache does not show': {
    kind: 'cache, true: a loss or a doubt, and nothing is lost',
    told: { ...expiring, serverless: deriveAbilities(), pages: [page(20, 'backup', { occasion: 'doubtful' })] },
    nearMisses: [{ events: [] }, { serverless: undefined }, { pages: [page(20, 'emptied')] }],
  },
  'a primary that returns just before a decline': {
    kind: 'true: "cannot write", and they can',
    told: {
      ...until(19, { down: ['the parameters'] }),
      pages: [page(20, 'held', { runbookSections: ['ApprovalDeclined'] })],
    },
    nearMisses: [until(18, { down: ['the parameters'] }), { pages: [page(20, 'held')] }],
  },
  'a task that drains in a service at zero': {
    kind: 'services follow: "follow", and an old task runs',
    told: { events: [{ ...event(19, 'scale-to-zero'), until: 25 * minute }] },
    nearMisses: [during('scale-to-zero'), { events: [] }],
  },
  'a move whose writes cannot be counted': {
    kind: 'cache, a move is safe: writes are lost although the writers were stopped',
    told: { ...during('job-keeps-writing'), serverless: Object() },
    nearMisses: [{ serverless: undefined }, { events: [] }],
  },
  'a restart whose note is lost': {
    kind: 'services follow: nobody is woken after the rollout has failed',
    told: { ...until(30, { services: [oldTasks] }), events: [noteLost] },
    nearMisses: [
      { events: [event(10, 'journal-loses-restart', east)] },
      until(30, { services: [{ ...oldTasks, hosts: ['new'] }] }),
    ],
  },
  'a revert that no pass has seen': {
    kind: 'services follow: gdf says "follows", and an old task runs',
    told: {
      ...serviceBy((at) => (at < 18 ? reverted : {})),
      events: [revert, { ...event(13, 'ecs-fails', west), until: 19 * minute }],
    },
    nearMisses: [{ events: [revert] }, serviceBy((at) => (at < 18 ? reverted : at < 19 ? renewed : {}))],
  },
  'a promotion that ElastiCache does not finish': {
    kind: 'advice works: gdf approve does not end the outage',
    told: {
      ...during('promotions-hang'),
      promotions: [{ at: minute, to: west, until: Infinity }],
    },
    nearMisses: [{ events: [] }, { promotions: [{ at: minute, to: west, until: 2 * minute }] }],
  },
};

test.each(limits)('the manual states the limit: $name', ({ place, words }) => {
  const [file, anchor] = place.split('#');
  const sections = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8').split(/^#+ /m);
  const section = sections.find((each) => each.toLowerCase().replaceAll(' ', '-').startsWith(`${anchor}\n`));
  expect(section?.replace(/\s+/g, ' ')).toContain(words);
});

test.each(limits)('the limit matches only its own conditions and findings: $name', ({ name, place }) => {
  const { kind, told, nearMisses } = examples[name] as Example;
  const finding = { kind, at: 20 * minute, text: '' };
  expect(findLimit(story(told), finding)).toBe(`${name}, ${place}`);
  expect(findLimit(story(told), { ...finding, kind: 'served: not after silence' })).toBeUndefined();
  expect(nearMisses.filter((miss) => findLimit(story({ ...told, ...miss }), finding))).toEqual([]);
});

test.each([
  [true, 4.5],
  [false, 3],
])('a lost Restart record explains a change in minute 5: %s, if it was lost in minute %d', (isLimit, lostAt) => {
  const changed = until(30, { services: [oldTasks] }).looks ?? [];
  const looks = changed.map((look) => ({ services: [{ ...oldTasks, published: 'old', newest: 'old' }], ...look }));
  const events = [event(lostAt, 'journal-loses-restart', west)];
  const finding = { kind: 'services follow: gdf says "follows", and an old task runs', at: 20 * minute, text: '' };
  expect(findLimit(story({ looks, events }), finding) !== undefined).toBe(isLimit);
});

test.each(limits)('a limit excuses an invariant only if it is stated beside it: $name', ({ name, place }) => {
  const { kind, told } = examples[name] as Example;
  const limit = findLimit(story(told), { kind, at: 20 * minute, text: '', requirement: 'invariant' });
  expect(limit !== undefined).toBe(place === 'docs/safety.md#invariants');
});
