import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { backUpAll, collectIncidents, flapping } from '../stage/nights.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { away, home, saying, told } from './with-gdf.ts';

const first = { region: home, id: 'catalog-use1' };

/** Plays a story after the first backup, and checks the incidents that the functions opened. */
const play = (shape: Shape, expected: readonly RegExp[], story: (stage: Stage, gdf: Gdf['run']) => Promise<void>) =>
  told({ shape, channels: true }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const incidents = (await collectIncidents(stage, () => story(stage, gdf)))
      .filter(({ key }) => key.startsWith('failover/'))
      .map(({ key, resolvedAt }) => `${key} ${resolvedAt === Infinity ? 'open' : 'resolved'}`);
    expect(incidents).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  });

const pages = ({ see }: Stage, subject: RegExp): readonly string[] =>
  see.pages().flatMap(({ detail }) => (subject.test(String(detail?.subject)) ? String(detail?.message) : []));

const findRestoreCommand = (text: string | undefined): string => String(/gdf restore .*/.exec(String(text)));

const stall = async ({ caches, advance }: Stage, minutes: number): Promise<void> => {
  caches.pause(first);
  await advance(minutes * minuteMs);
  caches.resume(first);
};

test.each(['sharded-spares', 'lone-node', 'serverless'] as const)(
  '%s: repeated short outages open one incident',
  (shape) =>
    play(shape, [/PrimaryFlapping resolved/], async (stage, gdf) => {
      await flapping('cache', 120)(stage);
      expect((await gdf('gdf status')).text).toMatch(/earlier writes have failed.*PrimaryFlapping: test writes/s);
      await stage.advance(12 * minuteMs);
    }),
);

test('gdf status still mentions the flapping while the cache is stalled again', () =>
  play('spares', [/PrimaryFlapping open/], async (stage, gdf) => {
    await flapping('cache', 120)(stage);
    const stalled = stall(stage, 2);
    await stage.advance(1.5 * minuteMs);
    expect((await gdf('gdf status')).text).toMatch(/Clients cannot write.*PrimaryFlapping: test writes/s);
    await stalled;
  }));

test('in a second outage, the dry run offers no cutover to the dead cluster of the first', () =>
  play('cache-both-ways', [/ALARM resolved/, /ALARM open/], async (stage, gdf) => {
    stage.caches.kill(first);
    await stage.advance(5 * minuteMs);
    await gdf('gdf restore catalog');
    await stage.advance(5 * minuteMs);
    expect((await gdf('gdf ready catalog')).text).toMatch(/held \d+ keys.*gdf cleanup catalog/);
    expect((await gdf('gdf cleanup catalog')).text).toMatch(/no recent metrics.*delete-replication-group/s);
    stage.caches.kill(away);
    await stage.advance(5 * minuteMs);
    const { text } = await gdf('gdf restore catalog --dry-run');
    expect(text).toMatch(/held \d+ keys.*It is not responding.*delete-replication-group .*--final-snapshot/);
    expect(text).not.toMatch(/--existing/);
  }));

test('a patch that fails over each shard in turn opens no incident', () =>
  play('sharded-spares', [], async ({ caches, advance }) => {
    for (const shard of [0, 1, 2]) {
      caches.nemesis.kill({ ...first, shard, nodes: 'primary' });
      await advance(1.5 * minuteMs);
      caches.nemesis.failoverWithin({ ...first, shard });
      caches.restart(first);
      await advance(2 * minuteMs);
    }
  }));

test.each([
  ['500-before', home],
  ['500-before', away],
  ['timeout-before', home],
] as const)('with the fault %s in DynamoDB, a dead cache is paged once and restored in %s', (kind, region) =>
  play('spares', [/ALARM resolved/], async (stage, gdf) => {
    stage.faults.add({ service: 'dynamodb', region: home }, { kind });
    await stall(stage, 1.5);
    await stage.advance(3 * minuteMs);
    stage.caches.kill(first);
    await stage.advance(8 * minuteMs);
    expect(await gdf(`gdf restore catalog --region ${region}`)).toMatchObject({ status: 0 });
    await stage.advance(3 * minuteMs);
    expect(pages(stage, /^(ALARM|RESTORED|OK): catalog/)).toHaveLength(3);
    expect(pages(stage, /caches-unwatched/)).toHaveLength(1);
  }),
);

test.each([{}, { operation: 'UpdateItem' }])(
  'an outage is not paged again when the journal recovers from %j',
  (calls) =>
    play('spares', [/east-1\/ALARM resolved/, /west-2\/ALARM resolved/], async (stage) => {
      stage.after(7 * minuteMs, stage.faults.add({ service: 'dynamodb', region: home, ...calls }, { kind: 'deny' }));
      await stall(stage, 13);
      await stage.advance(2 * minuteMs);
      expect(pages(stage, /^ALARM: catalog in us-east-1/)).toEqual([expect.stringContaining('journal')]);
      expect(pages(stage, /caches-unwatched/)).toHaveLength(1);
    }),
);

test('an incident ends although neither the journal nor the memory of the function lists it', () =>
  play('spares', [/ALARM resolved/], async (stage) => {
    stage.faults.add({ service: 'dynamodb', region: home }, { kind: '500-before' });
    await stall(stage, 6);
    stage.functions.redeploy(home);
    await stage.advance(2 * minuteMs);
  }));

test.each([
  ['spares', home],
  ['spares', away],
  ['lone-node', home],
  ['serverless', home],
] as const)('%s: an old cluster that returns long after a restore in %s is paged once', (shape, region) =>
  told(shape, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.caches.store(home, 700, { prefix: 'new' });
    await stage.advance(2 * minuteMs);
    stage.caches.pause(first);
    expect(await gdf(`gdf restore catalog --region ${region}`)).toMatchObject({ status: 0 });
    await stage.advance(hourMs / 3);
    if (region === home && shape !== 'serverless')
      expect((await gdf('gdf ready')).text).toMatch(/held 9\d\d keys.*can be deleted/);
    if (region === home)
      expect((await gdf(`gdf restore catalog --region ${home} --dry-run`)).text).toMatch(/held 9\d\d keys/);
    stage.caches.resume(first);
    await stage.advance(4 * minuteMs);
    const sent = pages(stage, /still has data/);
    expect(sent).toEqual([expect.stringMatching(/far more keys.*holds 9\d\d keys/s)]);
    expect(await gdf(findRestoreCommand(sent[0]))).toMatchObject({ status: 0 });
    await stage.advance(3 * minuteMs);
    expect(pages(stage, /still has data/)).toEqual(sent);
  }),
);

test.each([
  ['spares', [/ALARM resolved/, /EMPTIED/]],
  // Without a replica, the outage's page expects the loss, so the loss continues its incident.
  ['lone-node', [/ALARM\/\S+ open/]],
] as const)('%s: a replaced node sends no OK, and its page leads to a rollback', (shape, incidents) =>
  play(shape, incidents, async (stage, gdf) => {
    shortenDelays(stage);
    stage.caches.kill(first);
    await stage.advance(5 * minuteMs);
    stage.caches.restart(first);
    await stage.advance(3 * minuteMs);
    expect(pages(stage, /^OK: catalog/)).toEqual([]);
    const command = findRestoreCommand(pages(stage, /^DATA LOST/)[0]);
    expect((await gdf('gdf status')).text).toContain(command);
    expect(await gdf(findRestoreCommand((await gdf(command)).text))).toMatchObject(saying(0, /holds 2\d\d keys/));
  }),
);

test.each(['cache', 'cache-both-ways'] as const)(
  '%s: without a spare, the page for a flush shows how to roll back',
  (shape) =>
    play(shape, [/EMPTIED\/flush open/], async (stage, gdf) => {
      stage.caches.flush(home);
      await stage.advance(2 * minuteMs);
      const { text } = await gdf(findRestoreCommand(pages(stage, /^DATA LOST/)[0]));
      expect(text).toMatch(/gdf restore catalog --region \S+ --backup catalog-\d+/);
    }),
);

test('after a flush of a datastore, the command in its page names the backup to load', () =>
  told('sharded-backups', async (stage, gdf) => {
    await gdf('gdf backup archive');
    await stage.advance(3 * minuteMs);
    stage.caches.flush(home);
    await stage.advance(3 * minuteMs);
    expect(pages(stage, /^DATA LOST/)).toEqual([expect.stringContaining('gdf status archive')]);
    expect((await gdf('gdf status archive')).text).toMatch(/archive-\d{12}.*gdf load archive(?!.*gdf restore)/s);
  }));

test('gdf status says that a scheduled backup is missing, until the next one is complete', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const mend = stage.faults.add({ service: 'elasticache', operation: 'CopySnapshot' }, { kind: 'deny' });
    await stage.advance(170 * minuteMs);
    expect((await gdf('gdf status')).text).not.toMatch(/scheduled backup/);
    await stage.advance(15 * minuteMs);
    expect(await gdf('gdf status')).toMatchObject(saying(0, /A scheduled backup has failed.*gdf backup catalog/));
    mend();
    await gdf('gdf backup catalog');
    expect((await gdf('gdf status')).text).not.toMatch(/scheduled backup/);
  }));

test("another cache's stale password does not hide an outage from gdf status", () =>
  told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.of('catalog').caches.rotate('new-password-0123456789');
    await stage.advance(6 * minuteMs);
    stage.caches.nemesis.ail({ region: home, id: 'legacy-use1', nodes: 'all' }, 'oom');
    await stage.advance(5 * minuteMs);
    expect(await gdf('gdf status')).toMatchObject(saying(1, /legacy: .*have been failing since .* returns OOM/));
  }));
