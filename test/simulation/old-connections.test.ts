import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { away, home, told } from './with-gdf.ts';

const notice = /connections will be closed once/;
const [original, spare] = ['catalog-use1', 'catalog-use1-b'];
const cutOverTo = (id: string) => `gdf restore catalog --region ${home} --existing --cluster-id ${id} --accept`;

const listKills = ({ history }: Stage) => history.entries.filter(({ name }) => name === 'redis:ClientsKilled');
const listClosed = (stage: Stage) => listKills(stage).map(({ detail }) => detail?.cluster);

/** The spare is ready for a cutover. */
const withSpare = (shape: Shape, story: (stage: Stage, gdf: Gdf['run']) => Promise<void>): Promise<void> =>
  told(shape, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf(`gdf restore catalog --region ${home} --keep-clients`);
    await story(stage, gdf);
  });

test.each<Shape>(['spares', 'lone-node'])('%s: each cutover announces and closes the old connections once', (shape) =>
  withSpare(shape, async (stage, gdf) => {
    await stage.advance(3 * minuteMs);
    expect(listClosed(stage)).toEqual([]);
    expect((await gdf(cutOverTo(spare), { typed: 'catalog' })).text).toMatch(notice);
    await stage.advance(10 * minuteMs);
    expect(listClosed(stage)).toEqual([original]);
    await gdf(cutOverTo(original));
    await stage.advance(10 * minuteMs);
    expect(listClosed(stage)).toEqual([original, spare]);
  }),
);

test("connections stay open until the change has propagated and the record's own TTL has passed", () =>
  withSpare('spares', async (stage, gdf) => {
    await stage.people.setRecordTtl(300);
    stage.flag.stallChanges(3 * minuteMs);
    await gdf(cutOverTo(spare));
    await stage.advance(7.5 * minuteMs);
    expect(listClosed(stage)).toEqual([]);
    await stage.advance(3 * minuteMs);
    expect(listClosed(stage)).toEqual([original]);
  }));

const freeze =
  (id: string) =>
  ({ caches }: Stage) => {
    caches.pause({ region: home, id });
    return () => caches.resume({ region: home, id });
  };

test.each<[string, (stage: Stage) => () => void]>([
  ['the new cluster is down', freeze(spare)],
  ['the old cluster is unreachable', freeze(original)],
  ['the attempt cannot be recorded', ({ faults }) => faults.add({ service: 'dynamodb' }, { kind: '500-before' })],
])('connections are not closed while %s, but afterwards', (_, begin) =>
  withSpare('spares', async (stage, gdf) => {
    await gdf(cutOverTo(spare));
    const end = begin(stage);
    await stage.advance(5 * minuteMs);
    expect(listClosed(stage)).toEqual([]);
    end();
    await stage.advance(4 * minuteMs);
    expect(listClosed(stage)).toEqual([original]);
  }),
);

test('a cluster that clients return to during the pass keeps its connections', () =>
  withSpare('spares', async (stage, gdf) => {
    await gdf(cutOverTo(spare));
    const current = stage.see.published(home);
    const epoch = { region: home, counter: Number(current?.epoch.counter) + 500 };
    const primary = current?.primary?.replace(spare, original);
    stage.faults.add({ service: 'dynamodb' }, { kind: 'slow', ms: 300 });
    const isAttempt = ({ detail }: Entry): boolean => {
      const { item, text } = Object(detail?.after);
      return item === 'note#connections closed' && 'closedAt' in JSON.parse(text);
    };
    await stage.next('the attempt is recorded', isAttempt, { within: 5 * minuteMs });
    await stage.people.putParameter(home, '/failover/catalog/endpoint', JSON.stringify({ ...current, epoch, primary }));
    await stage.advance(20_000);
    expect(listClosed(stage)).toEqual([]);
  }));

test('a cache user without CLIENT KILL causes neither a page nor a second attempt', () =>
  withSpare('spares', async (stage, gdf) => {
    stage.caches.nemesis.ail({ region: home, id: original }, 'no-kill');
    await gdf(cutOverTo(spare));
    await stage.advance(4 * minuteMs);
    stage.caches.nemesis.cure({ region: home, id: original }, 'no-kill');
    await stage.advance(4 * minuteMs);
    expect(listClosed(stage)).toEqual([]);
    expect(JSON.stringify(stage.see.pages())).not.toMatch(/NOPERM/);
  }));

test.each<[Shape, boolean]>([
  ['cache-both-ways', true],
  // No path is declared, so a pool would lose the only cluster that it can reach.
  ['cache', false],
])('%s: a move to the other Region closes the old connections on all three shards: %s', (shape, closes) =>
  told(shape, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    expect(notice.test((await gdf(`gdf move --region ${away} --keep-writing`)).text)).toBe(closes);
    await stage.advance(5 * minuteMs);
    expect(listClosed(stage)).toEqual(closes ? [original, original, original] : []);
  }),
);
