import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const move = 'gdf restore catalog --fresh';
const preview = `gdf move catalog --region ${away} --dry-run`;
const untilCall = (stage: Stage, call: string) => stage.next(call, ({ name }) => name === call, { within: hourMs });

test('a move includes the latest writes, is not undone by repeating the command, and fails back once the old cluster is deleted', () =>
  told('cache-both-ways', async (stage, gdf) => {
    expect(await gdf(`${move} --dry-run`)).toMatchObject(saying(0, /Stop your writers.*Nothing changed/s));
    await stage.caches.write(home, 'first');
    expect(await gdf(move)).toMatchObject(
      saying(0, /old DNS records to expire.*Restart any clients.*gdf cleanup catalog-use1/s),
    );
    expect(await gdf(move)).toMatchObject(saying(1, /they already use us-west-2/));
    await stage.advance(2 * minuteMs);
    expect(await gdf(`${move} --region ${home}`)).toMatchObject(saying(1, /gdf cleanup catalog-use1/));
    await stage.people.deleteCluster(home);
    await stage.advance(10 * minuteMs);
    await stage.caches.write(away, 'second');
    const { result } = await gdf(`${move} --region ${home} --json`);
    expect(JSON.parse(result)).toMatchObject({
      outcome: 'moved',
      runs: { move: { outcome: 'published', region: home } },
    });
    expect(['first', 'second'].map((key) => stage.see.holds(home, key))).toEqual([true, true]);
  }));

test('after a key loss, a move is refused before anyone stops a writer, until the data is accepted', () =>
  told('cache', async (stage, gdf) => {
    expect((await gdf('gdf restore --test')).status).toBe(0);
    stage.caches.kill(home);
    stage.caches.restart(home);
    await stage.advance(2 * minuteMs);
    for (const command of [preview, `${move} --dry-run`])
      expect(await gdf(command)).toMatchObject(saying(1, /has lost keys.*gdf backup catalog --accept/s));
    await gdf('gdf backup catalog --accept');
    expect(await gdf(move)).toMatchObject(saying(0, /has moved/));
  }));

test('after a key loss, an interrupted move offers its cluster for a cutover, and never for deletion', () =>
  told('cache', async (stage, gdf) => {
    await gdf('gdf backup');
    await stage.advance(3 * minuteMs);
    await gdf(`gdf restore --region ${away} --keep-clients`);
    stage.caches.kill(home);
    stage.caches.restart(home);
    await stage.advance(2 * minuteMs);
    for (const command of [preview, `${preview} --writers-stopped`, move])
      expect(await gdf(command)).toMatchObject(saying(1, /^(?!.*gdf cleanup).*has lost keys.*--existing/s));
  }));

test('a restore does not check a move, so it offers one only as a dry run', () =>
  told('spares', async (_, gdf) => {
    await gdf('gdf backup');
    expect(await gdf('gdf restore --dry-run')).toMatchObject(saying(0, /current data instead:\n.*--fresh --dry-run/));
  }));

test('a move does not use a backup that another run started in the same minute', () =>
  told('cache', async (stage, gdf) => {
    await stage.advance(5 * minuteMs - (stage.now() % minuteMs));
    await stage.people.start(home, { datastore: undefined, cache: 'catalog' }, { workflow: 'backup' });
    await stage.advance(20_000);
    await stage.caches.write(home, 'last');
    expect(await gdf(move)).toMatchObject(saying(0, /Taking a new backup/));
    expect(stage.see.holds(away, 'last')).toBe(true);
    expect(await gdf(`${move} --region ${home}`)).toMatchObject(saying(2, /add this to backups.catalog.restore/));
  }));

test('a move stops if someone deletes the cluster for a rollback in the meantime', () =>
  told('cache-both-ways', async (stage, gdf) => {
    const moving = gdf(move);
    await untilCall(stage, 'elasticache:CreateReplicationGroup');
    expect(await gdf(move)).toMatchObject(saying(1, /a restore has been running/));
    await stage.people.deleteCluster(home);
    expect(await moving).toMatchObject(saying(1, /catalog-use1 was deleted or replaced in the meantime/));
    expect(inUse(stage)).toBe(home);
  }));

test('a full cache moves to larger nodes, and a dead one is restored instead', () =>
  told('cache-both-ways', async (stage, gdf) => {
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'oom');
    await stage.advance(4 * minuteMs);
    expect((await gdf(`gdf evacuate ${home} --failover`)).text).toContain(preview);
    expect((await gdf(preview)).status).toBe(0);
    expect(await gdf(`${move} --node-type cache.r7g.xlarge`)).toMatchObject(
      saying(0, /on cache.r7g.xlarge.*has moved/s),
    );
    await stage.people.deleteCluster(home);
    stage.caches.kill(away);
    await stage.advance(7 * minuteMs);
    expect(await gdf(`${move} --region ${home}`)).toMatchObject(saying(1, /requires a responsive cache/));
    expect((await gdf(`gdf evacuate ${away} --failover`)).text).toContain(`gdf restore catalog --region ${home}`);
  }));

test('a move does not restore a suspect backup, even if no check had found the loss when it began', () =>
  told('cache', async (stage, gdf) => {
    stage.caches.kill(home);
    stage.caches.restart(home);
    expect(await gdf(move)).toMatchObject(saying(1, /--accept.*is suspect.*--fresh/s));
    expect(await gdf('gdf backups')).toMatchObject(saying(0, /\d \? .*\d \* .*is suspect: /s));
    expect(inUse(stage)).toBe(home);
  }));

test('when a Region is down, gdf lists the copies and does not start a move', () =>
  told('cache', async (stage, gdf) => {
    await gdf('gdf backup');
    await stage.advance(3 * minuteMs);
    expect(await gdf('gdf backups')).toMatchObject(saying(0, /catalog-\d{12} \* .* us-east-1, us-west-2/));
    stage.network.blackout(home);
    expect(await gdf('gdf backups')).toMatchObject(saying(1, /\* .*B +us-west-2\n.*us-east-1 could not be read/s));
    expect(await gdf(move)).toMatchObject(saying(1, /us-east-1 could not be read/));
  }));

test("a datastore's copy does not move, and is backed up where the primary is", () =>
  told('sharded-backups', async (stage, gdf) => {
    expect(await gdf('gdf restore archive --fresh')).toMatchObject(saying(2, /no clients to move/));
    const { text } = await gdf(`gdf evacuate ${home} --failover --dry-run`);
    expect(text).toContain(preview);
    expect(text).not.toContain('archive');
    await gdf(`gdf switchover --region ${away}`);
    await stage.advance(minuteMs);
    expect(await gdf('gdf backup archive --dry-run')).toMatchObject(saying(0, /back up archive in us-west-2/));
  }));
