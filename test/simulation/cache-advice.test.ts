import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { offered } from './several-caches.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const backUp = async (stage: Stage, gdf: Gdf['run']): Promise<string> => {
  const { result } = await gdf('gdf backup --json');
  await stage.advance(2 * minuteMs);
  return JSON.parse(result).backup;
};
const pagesOf = (stage: Stage): string =>
  stage.see
    .pages()
    .map(({ detail }) => `${detail?.subject}\n${detail?.message}`)
    .join('\n');

test('a full cache keeps its clients, regardless of who starts a restore', () =>
  told('cache', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'oom');
    await stage.advance(2 * minuteMs);
    expect(await gdf('gdf status')).toMatchObject(saying(1, /Free memory(?!.*gdf restore)/s));
    expect(await gdf('gdf restore')).toMatchObject(saying(1, /clients were not moved: us-east-1 responds with OOM/));
    expect(inUse(stage)).toBe(home);
  }));

test('a cluster that returns CLUSTERDOWN but serves reads keeps its clients until an operator moves them', () =>
  told('cache-both-ways', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'log-behind');
    await stage.advance(13 * minuteMs);
    const remedy = /DurabilityLag.*A restore will not help/s;
    for (const region of [home, away]) expect(stage.see.pages(region).at(-1)?.detail?.message).toMatch(remedy);
    expect(await gdf('gdf status')).toMatchObject(saying(1, remedy));
    expect((await gdf('gdf restore --dry-run')).text).toMatch(/would not move the clients/);
    expect((await gdf('gdf restore --all --dry-run')).text).toMatch(/it still has its data/);
    expect(await gdf('gdf restore')).toMatchObject(saying(1, /not moved: us-east-1 responds with CLUSTERDOWN/));
    expect(inUse(stage)).toBe(home);
    await gdf('gdf restore --existing');
    expect(inUse(stage)).toBe(away);
  }));

test('a cluster that returns CLUSTERDOWN but serves reads can be moved with its data', () =>
  told('cache-both-ways', async (stage, gdf) => {
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'log-behind');
    await stage.advance(2 * minuteMs);
    await gdf('gdf restore --fresh');
    expect(inUse(stage)).toBe(away);
  }));

test('a restore moves clients away from a cluster that returns CLUSTERDOWN because it has lost a shard', () =>
  told('cache-both-ways', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'cluster-down');
    stage.caches.nemesis.kill({ ...stage.caches.clusterIn(home), shard: 1, nodes: 'all' });
    await gdf('gdf restore');
    expect(inUse(stage)).toBe(away);
  }));

test('an operator is warned before moving clients back to a full cluster', () =>
  told('cache', async (stage, gdf) => {
    const warning = /catalog-use1 in us-east-1 currently holds \d+ keys?, but returns OOM/;
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'oom');
    await gdf('gdf restore --fresh');
    stage.caches.kill(away);
    await stage.advance(6 * minuteMs);
    expect(pagesOf(stage)).toMatch(/move the clients to catalog-use1 once it accepts writes/);
    expect(await gdf(`gdf restore --existing --region ${home} --dry-run`)).toMatchObject(saying(0, warning));
  }));

test('an outage page offers only the check of an outdated cluster, which gives the command that moves clients to it', () =>
  told('cache', async (stage, gdf) => {
    await gdf('gdf restore --fresh');
    await stage.advance(65 * minuteMs);
    await backUp(stage, gdf);
    stage.caches.kill(away);
    await stage.advance(6 * minuteMs);
    const page = String(stage.see.pages(away).at(-1)?.detail?.message);
    const [checking = '', ...others] = page.match(/^gdf restore .*--existing.*$/gm) ?? [];
    const check = await gdf(checking);
    expect([check, others]).toMatchObject([saying(1, /catalog-use1 is missing those writes/), []]);
    const accepting = offered(check, 'To move the clients anyway');
    expect(await gdf(accepting)).toMatchObject(saying(0, /The request accepts this risk: catalog-use1 is missing/));
    expect(stage.see.published(home)?.primaryRegion).toBe(home);
  }));

test('with one dead shard, pages say that the others still have their data', () =>
  told('cache-both-ways', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.caches.nemesis.kill({ ...stage.caches.clusterIn(home), shard: 1, nodes: 'all' });
    await stage.advance(5 * minuteMs);
    await gdf('gdf restore');
    await stage.advance(2 * minuteMs);
    expect(pagesOf(stage)).toMatch(/Other shards are still responding.*some shards are not responding/s);
  }));

test('during a network partition, gdf moves clients only with --existing, and reports what it detects', () =>
  told('cache', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.network.route53('up');
    stage.network.cut(home, away);
    await stage.advance(2 * minuteMs);
    expect(await gdf('gdf restore')).toMatchObject(saying(1, /--keep-clients.*gdf did not start a restore/s));
    expect(await gdf('gdf restore --keep-clients')).toMatchObject(saying(0, /Clients stay where they are/));
    expect(inUse(stage)).toBe(home);
    expect(await gdf('gdf restore --existing')).toMatchObject(
      saying(0, /gdf detects that the cache in us-east-1 still has its data/),
    );
    await stage.advance(5 * minuteMs);
    expect(pagesOf(stage)).toMatch(/^(?!.*RecordNotChanged).*Keep writers away from catalog-use1/s);
  }));

test.each([
  ['WatchCaches has stopped', (stage: Stage) => stage.functions.setSchedule(home, 'WatchCaches', false)],
  [
    'the journal fails',
    (stage: Stage) => stage.faults.add({ service: 'dynamodb', region: home }, { kind: '500-before' }),
  ],
])('during a network partition, gdf does not abandon an available cluster even though %s there', (_, harm) =>
  told('cache', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.network.route53('up');
    harm(stage);
    await stage.advance(12 * minuteMs);
    stage.network.cut(home, away);
    await stage.advance(5 * minuteMs);
    const restore = `gdf restore catalog --region ${away}`;
    expect(await gdf(restore)).toMatchObject(saying(1, /--keep-clients.*may still have its data/s));
    expect(await gdf(`gdf restore --all --region ${away}`)).toMatchObject({ status: 1 });
    expect(inUse(stage)).toBe(home);
    expect(await gdf(`${restore} --keep-clients`)).toMatchObject({ status: 0 });
    expect(await gdf(`${restore} --existing`)).toMatchObject(
      saying(0, /will lose any data that exists only in us-east-1/),
    );
    expect(inUse(stage)).toBe(away);
  }),
);

test('while a rollback runs, nothing advises or starts a second restore', () =>
  told('cache-both-ways', async (stage, gdf) => {
    const backup = await backUp(stage, gdf);
    await stage.people.deleteCluster(home);
    await stage.advance(6 * minuteMs);
    await stage.people.start(home, { datastore: undefined, cache: 'catalog', backup }, { workflow: 'restore' });
    await stage.advance(minuteMs);
    expect(await gdf('gdf status')).toMatchObject(saying(1, /Wait for the restore.*has been running in us-east-1/));
    expect(await gdf(`gdf restore --region ${away}`)).toMatchObject(
      saying(1, /^(?!.*S3 has not replicated).*a restore is in progress in us-east-1/s),
    );
    const dryRun = await gdf('gdf restore --dry-run');
    expect(dryRun).toMatchObject(saying(0, /Wait for the running restore(?!.*gdf restore)/s));
    await stage.advance(6 * minuteMs);
    expect(pagesOf(stage)).toMatch(/^(?!.*gdf restore).*Wait for the restore.*RESTORED/s);
  }));

test('if Step Functions is unavailable, the page still reports that the cluster is being created', () =>
  told('cache-both-ways', async (stage, gdf) => {
    const backup = await backUp(stage, gdf);
    stage.faults.add({ service: 'states', function: 'WatchCaches' }, { kind: 'timeout-before' });
    await stage.people.deleteCluster(home);
    await stage.advance(6 * minuteMs);
    await gdf(`gdf restore --region ${home} --backup ${backup}`);
    expect(pagesOf(stage)).toMatch(/^(?!.*gdf restore).*Wait: ElastiCache is recreating/s);
  }));

test('a restore that someone stops in an outage is paged once', () =>
  told('cache', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.network.blackout(home);
    await stage.advance(5 * minuteMs);
    const run = await stage.people.start(away, { datastore: undefined, cache: 'catalog' }, { workflow: 'restore' });
    await stage.advance(minuteMs);
    await stage.people.stop(run);
    await stage.advance(7 * minuteMs);
    expect(pagesOf(stage).match(/Someone stopped a restore/g)).toHaveLength(1);
  }));

test('gdf ready does not call a restored cluster that has died "waiting for a cutover"', () =>
  told('cache', async (stage, gdf) => {
    await backUp(stage, gdf);
    await gdf(`gdf restore --region ${away} --keep-clients`);
    expect((await gdf('gdf ready')).text).toMatch(/waiting for a cutover/);
    for (const region of [away, home]) stage.caches.kill(region);
    await stage.advance(6 * minuteMs);
    expect((await gdf('gdf ready')).text).not.toMatch(/waiting for a cutover/);
  }));

test("a datastore's copy never gets clients or has an outage", () =>
  told('sharded-backups', async (stage, gdf) => {
    expect(await gdf('gdf restore archive --existing')).toMatchObject(saying(1, /cannot serve clients/));
    stage.network.blackout(home);
    await stage.advance(5 * minuteMs);
    expect(pagesOf(stage).match(/ALARM: (catalog|archive)/g)).toEqual(['ALARM: catalog']);
  }));
