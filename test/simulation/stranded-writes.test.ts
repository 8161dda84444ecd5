import { expect, test } from '@jest/globals';
import { parseIntervalMs } from '../../functions/contract/backups.ts';
import { names } from '../../functions/contract/names.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { moveToSpare, original, startForgottenWriter } from '../stage/forgotten-writer.ts';
import { collectIncidents } from '../stage/nights.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { listBackups, strandOneWrite } from '../stage/stranded-writes.ts';
import { away, home, saying, told } from './with-gdf.ts';

const inShape = (shape: Shape = 'spares') => ({ shape, profile: 'economy', dns: 'none', channels: true }) as const;
const wait = (stage: Stage, minutes: number) => stage.advance(minutes * minuteMs);
const pagesOf = ({ see }: Stage, words: RegExp) =>
  see
    .pages()
    .map(({ detail }) => `${detail?.subject}\n${detail?.message}`)
    .filter((text) => words.test(text));
const load = /gdf load catalog --backup catalog-old\d-\d{10}/;

test.each<Shape>(['spares', 'sharded-spares', 'serverless', 'lone-node'])(
  '%s: a cluster that returns is backed up once, and the page, status, backups and cleanup give its load',
  (shape) =>
    told(inShape(shape), async (stage, gdf) => {
      await strandOneWrite(stage, gdf);
      await wait(stage, 3);
      expect(await collectIncidents(stage, () => wait(stage, 25))).toEqual([]);
      const { old, regular, defaults } = await listBackups(gdf);
      expect(old).toMatchObject([{ oldCluster: original.id, completeIn: [home, away] }]);
      const command = `gdf load catalog --backup ${old[0]?.backup}`;
      expect(pagesOf(stage, /old cluster is backed up/)).toEqual([expect.stringContaining(command)]);
      for (const line of ['gdf status catalog', 'gdf backups', `gdf cleanup ${original.id} --dry-run`]) {
        const { text } = await gdf(line);
        expect(text).toContain(command);
      }

      expect(defaults).toEqual([regular[0]?.backup, regular[0]?.backup]);
      expect(regular.flatMap(({ doubt }) => doubt ?? [])).toEqual([]);
      expect((await gdf('gdf backups')).text).toContain(`${regular[0]?.backup} is the last good backup`);
      expect(await gdf(`gdf restore catalog --region ${home} --backup ${old[0]?.backup} --dry-run`)).toMatchObject({
        text: expect.stringContaining('can be loaded but not restored'),
      });
    }),
);

test.each([
  ['no write', '--writers-stopped', 0],
  ['writes before the cutover', '--keep-writing', 1],
])('a planned move that leaves %s, with %s, causes %i backups of its source', (_, flag, count) =>
  told(inShape(), async (stage, gdf) => {
    stage.caches.store(home, 200);
    await gdf('gdf backup catalog');
    await wait(stage, 10);
    if (count > 0)
      stage.after(7 * minuteMs, async () => {
        for (let key = 0; key < 30; key++) await stage.caches.write(original, `late:${key}`);
      });
    expect(await gdf(`gdf move --region ${away} ${flag}`)).toMatchObject({ status: 0 });
    await wait(stage, 20);
    expect((await listBackups(gdf)).old).toHaveLength(count);
  }),
);

test('a cluster that has restarted empty is backed up only once it has taken writes again', () =>
  told(inShape(), async (stage, gdf) => {
    await strandOneWrite(stage, gdf);
    stage.caches.kill(original);
    await wait(stage, 10);
    stage.caches.restart(original);
    await wait(stage, 10);
    expect((await listBackups(gdf)).old).toEqual([]);
    startForgottenWriter(stage);
    await wait(stage, 12);
    expect((await listBackups(gdf)).old).toHaveLength(1);
  }));

test.each([
  ['an empty restore', (stage: Stage, gdf: Parameters<typeof listBackups>[0]) => strandOneWrite(stage, gdf, '--empty')],
  [
    'a rollback',
    async (stage: Stage, gdf: Parameters<typeof listBackups>[0]) => {
      stage.caches.store(home, 200);
      await gdf('gdf backup catalog');
      await wait(stage, 2);
      await gdf(`gdf restore catalog --backup ${(await listBackups(gdf)).regular[0]?.backup}`);
      await gdf(`gdf restore catalog --existing --cluster-id ${original.id}-b`);
    },
  ],
])('after %s, the old cluster is backed up, but nothing offers to load it', (_, cutOver) =>
  told(inShape(), async (stage, gdf) => {
    await cutOver(stage, gdf);
    startForgottenWriter(stage);
    await wait(stage, 18);
    expect((await listBackups(gdf)).old).toHaveLength(1);
    const texts = pagesOf(stage, /old cluster is backed up|OldClusterInUse/);
    for (const line of ['gdf status', 'gdf backups', `gdf backup ${original.id}`]) texts.push((await gdf(line)).text);
    expect(texts).toEqual(Array(5).fill(expect.stringMatching(/meant to\s+discard/)));
    expect(texts.join()).not.toMatch(load);
  }),
);

test('writes that stop soon after the first backup are backed up before gdf cleanup would delete the cluster', () =>
  told(inShape(), async (stage, gdf) => {
    const stop = startForgottenWriter(stage);
    await moveToSpare(stage, gdf);
    await wait(stage, 8);
    stop();
    const stoppedAt = stage.now();
    await wait(stage, 4);
    for (const line of ['gdf status', `gdf cleanup ${original.id} --dry-run`])
      expect((await gdf(line)).text).not.toMatch(load);
    await wait(stage, 10);
    const [last] = (await listBackups(gdf)).old;
    expect(Date.parse(String(last?.dataFrom))).toBeGreaterThan(stoppedAt);
    expect((await gdf('gdf status')).text).toContain(`gdf load catalog --backup ${last?.backup}`);
  }));

test('a serverless cache is backed up without a command that gdf cleanup would take for a client', () =>
  told(inShape('serverless'), async (stage, gdf) => {
    await strandOneWrite(stage, gdf);
    await wait(stage, 19);
    expect((await listBackups(gdf)).old).toHaveLength(1);
    const [plan] = JSON.parse((await gdf(`gdf cleanup ${original.id} --dry-run --json`)).result);
    expect(plan).toMatchObject({ outcome: 'planned', summary: 'delete' });
  }));

test('a written cluster is backed up on schedule, and its last backup outlasts it by the retention period', () =>
  told(inShape(), async (stage, gdf) => {
    const { every = '', keep = 0 } = { ...stage.config.backups?.catalog };
    const waitIntervals = (count: number) => stage.advance(count * parseIntervalMs(every));
    await strandOneWrite(stage, gdf);
    const stop = startForgottenWriter(stage);
    await wait(stage, 15);
    expect(pagesOf(stage, /OldClusterInUse/)).toEqual([expect.stringMatching(load)]);
    await waitIntervals(1);
    expect((await listBackups(gdf)).old).toHaveLength(2);
    stop();
    const stoppedAt = stage.now();
    await wait(stage, 5);
    expect((await gdf('gdf status')).text).toContain(`gdf backup ${original.id}@${home}`);

    await waitIntervals(keep + 3);
    const { old } = await listBackups(gdf);
    expect(old).toMatchObject([{ completeIn: [home, away] }]);
    expect(Date.parse(String(old[0]?.dataFrom))).toBeGreaterThan(stoppedAt);
    await stage.people.deleteCluster(original);
    await waitIntervals(keep);
    expect((await listBackups(gdf)).old).toEqual(old);
    expect((await gdf('gdf backups')).text).toMatch(load);
    await waitIntervals(3);
    expect((await listBackups(gdf)).old).toEqual([]);
  }));

test('a failed backup of an old cluster opens no incident, and is retried', () =>
  told(inShape(), async (stage, gdf) => {
    await strandOneWrite(stage, gdf);
    await wait(stage, 3);
    const incidents = await collectIncidents(stage, async () => {
      const allow = stage.withdraw({ region: home, function: 'TakeSnapshot' }, ({ sid }) => sid === 'TakeSnapshots');
      await wait(stage, 15);
      expect(pagesOf(stage, /failed for an old cluster/)).toEqual([
        expect.stringContaining(`gdf backup ${original.id}@${home}`),
      ]);
      allow();
      await wait(stage, 60);
    });
    expect(incidents).toEqual([]);
    expect((await listBackups(gdf)).old).toHaveLength(1);
  }));

test.each<Shape>(['spares', 'serverless'])(
  '%s: gdf backup takes one on request, its dry run agrees, and the cluster stays idle for gdf cleanup',
  (shape) =>
    told(inShape(shape), async (stage, gdf) => {
      const both = async (line: string) => [await gdf(`${line} --dry-run`), await gdf(line)];
      for (const line of [`gdf backup catalog --region ${away}`, 'gdf backup catalog-usw2'])
        expect(await both(line)).toMatchObject([saying(1, /No backup can be/), saying(1, /No backup can be/)]);
      await strandOneWrite(stage, gdf);
      await wait(stage, 25);
      for (const line of [`gdf backup catalog --region ${home}`, `gdf backup ${original.id}@${home}`]) {
        const results = await both(line);
        expect(results).toMatchObject([saying(0, /Would back up the old cluster/), saying(0, load)]);
      }
      expect(await both(`gdf backup ${original.id} --accept`)).toMatchObject([{ status: 2 }, { status: 2 }]);
      expect(await gdf(`gdf backup catalog --region ${home} --accept`)).toMatchObject(saying(1, /only in us-west-2/));
      expect(await gdf('gdf backup catalog-usw2')).toMatchObject(saying(0, /catalog-\d{12} is complete/));
      expect((await listBackups(gdf)).old).toHaveLength(3);
      await wait(stage, 2);
      const [plan] = JSON.parse((await gdf(`gdf cleanup ${original.id} --dry-run --json`)).result);
      expect(plan).toMatchObject({ outcome: 'planned', summary: 'delete' });
    }),
);

test("the workflow backs up neither the active cluster nor someone else's as an old one", () =>
  told(inShape(), async (stage, gdf) => {
    const foreign = { region: away, id: 'catalog-usw2' };
    await stage.people.createEmptyCluster(foreign);
    await wait(stage, 15);
    for (const { region, id } of [original, foreign])
      await stage.people.start(
        region,
        { datastore: undefined, cache: 'catalog', oldCluster: id },
        { workflow: names.backup },
      );
    await wait(stage, 10);
    expect((await listBackups(gdf)).old).toEqual([]);
    expect(pagesOf(stage, /BACKUP|HELP/)).toEqual([]);
  }));
