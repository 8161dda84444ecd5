import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { skipped, withRelease } from '../upgrade/played.ts';
import { newestRelease, releasedHandlers } from '../upgrade/released.ts';
import { caches } from './several-caches.ts';
import { away, home, told } from './with-gdf.ts';

type Story = (stage: Stage, gdf: Gdf['run']) => Promise<unknown>;

/** Plays a story after the first backup, and returns each incident's dedup key, state and text. */
const play = async (shape: Shape, story: Story, codeIn?: Parameters<typeof told>[2]): Promise<readonly string[]> => {
  const incidents: string[] = [];
  const collect = async (stage: Stage, gdf: Gdf['run']) => {
    await backUpAll(stage, gdf);
    for (const { key, resolvedAt, text } of await collectIncidents(stage, async () => void (await story(stage, gdf))))
      incidents.push(`${key} ${resolvedAt === Infinity ? 'open' : 'resolved'}\n${text}`);
  };
  await told({ ...initDefaults, profile: 'economy', shape }, collect, codeIn);
  return incidents;
};

const matching = (...patterns: readonly RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));
const first = { region: home, id: 'catalog-use1' };

const stall = async ({ caches, advance }: Stage, minutes: number): Promise<void> => {
  caches.pause(first);
  await advance(minutes * minuteMs);
  caches.resume(first);
  await advance(3 * minuteMs);
};

test('the failure of the remaining shards opens another incident', async () => {
  const incidents = await play('sharded-spares', async ({ caches, advance }) => {
    caches.nemesis.kill({ ...first, shard: 1, nodes: 'all' });
    await advance(5 * minuteMs);
    caches.kill(first);
    await advance(5 * minuteMs);
  });
  expect(incidents).toEqual(matching(/east-1\/ALARM open/, /east-1\/ALARM\/\S+ open.*got worse: no shard/s));
});

test('a stalled cache that then fails opens another incident', async () => {
  const incidents = await play('spares', async ({ caches, advance }) => {
    caches.pause(first);
    await advance(5 * minuteMs);
    caches.resume(first);
    caches.kill(first);
    await advance(5 * minuteMs);
  });
  expect(incidents).toEqual(matching(/east-1\/ALARM open.*slow command/s, /east-1\/ALARM\/\S+ open.*got worse/s));
});

test('timeouts share one incident in each Region, and a cluster that is then deleted opens its own', async () => {
  const incidents = await play('caches', async (stage) => {
    stage.network.cut(home, home, 'cache');
    stage.network.cut(away, home, 'cache');
    await stage.advance(14 * minuteMs);
    await stage.of(caches[0]).people.deleteCluster(home);
    await stage.advance(6 * minuteMs);
    stage.network.mend(home, home, 'cache');
    stage.network.mend(away, home, 'cache');
  });
  expect(incidents).toEqual(
    matching(
      /_caches\/us-east-1\/ALARM\S+ open/,
      /_caches\/us-west-2\/ALARM\S+ open.*test writes in us-east-1.*may be unaffected/s,
      /catalog\/us-east-1\/ALARM open.*got worse: the cluster was deleted/s,
    ),
  );
});

test('the recovery Region opens an incident for a long outage, and resolves it', async () => {
  expect(await play('spares', (stage) => stall(stage, 9))).toEqual(matching(/east-1\/ALARM resolved/));
  expect(await play('spares', (stage) => stall(stage, 14))).toEqual(
    matching(/east-1\/ALARM resolved/, /west-2\/ALARM resolved\n(?!.*partition).*Clients cannot write/s),
  );
});

test("gdf does not take the recovery Region's record of a deleted cluster for an unreachable Region", () =>
  told('spares', async (stage, gdf) => {
    await stage.people.deleteCluster(home);
    await stage.advance(6 * minuteMs);
    stage.faults.add({ service: 'dynamodb', region: home }, { kind: 'deny' });
    const { text } = await gdf('gdf status');
    expect(text).toMatch(/writes to us-east-1 have been failing.*who deleted catalog-use1/s);
    expect(text).not.toMatch(/not responded|partition/);
  }));

test('a broken path between the Regions opens no ALARM incident', async () => {
  const incidents = await play('spares', async ({ network, advance }) => {
    network.cut(away, home, 'cache');
    await advance(14 * minuteMs);
    network.mend(away, home, 'cache');
  });
  expect(incidents).toEqual([]);
});

test.each<[string, Shape]>([
  ['is running', 'spares'],
  ['awaits its cutover', 'isolated'],
])('the recovery Region opens no ALARM incident while a restore %s', async (_, shape) => {
  const incidents = await play(shape, async (stage, gdf) => {
    stage.elasticache.delays.createCluster = (shape === 'spares' ? 12 : 2) * minuteMs;
    stage.caches.kill(first);
    await stage.advance(5 * minuteMs);
    await gdf(`gdf restore catalog${shape === 'spares' ? '' : ` --region ${away}`}`);
    await stage.advance(8 * minuteMs);
  });
  expect(incidents.filter((incident) => /^\S+\/ALARM/.test(incident))).toEqual(matching(/east-1\/ALARM/));
});

withRelease(
  `the recovery Region pages beside the last release, which resolves after a downgrade${skipped}`,
  async () => {
    const code = await releasedHandlers(newestRelease);
    let isDowngraded = false;
    const story: Story = async (stage) => {
      stage.after(14 * minuteMs, () => {
        isDowngraded = true;
        stage.functions.redeploy(away);
      });
      await stall(stage, 16);
    };
    const incidents = await play('spares', story, (region) => (region === home || isDowngraded ? code : undefined));
    expect(incidents).toEqual(matching(/east-1\/ALARM resolved/, /west-2\/ALARM resolved/));
  },
);
