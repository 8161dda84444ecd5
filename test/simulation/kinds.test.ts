import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const [first, spare] = [
  { region: home, id: 'catalog-use1' },
  { region: home, id: 'catalog-use1-b' },
];

/** Fills the cache, and backs it up. The other Region does not have that backup yet. */
const backUp = async (stage: Stage, gdf: Gdf['run']) => {
  stage.caches.store(home, 300);
  await stage.advance(minuteMs);
  return gdf('gdf backup catalog');
};

/** The first gdf command in the output that has this option. */
const offeredIn = ({ text }: { readonly text: string }, option: string): string =>
  text.match(/gdf restore .*/g)?.find((line) => line.includes(option)) ?? `no command with ${option}`;

test('a serverless cache moves only after a test, which counts in both Regions, and keeps its limits and users', () =>
  told('serverless', async (stage, gdf) => {
    const unknown = { serverlessExport: 'several', showsExporting: false, serverlessStates: 'upper' } as const;
    Object.assign(stage.elasticache.behaviour, unknown, { unknownServerlessSnapshot: 'empty' });
    stage.elasticache.delays.nextExportedFile = 2.5 * minuteMs;
    await backUp(stage, gdf);
    expect(await gdf('gdf ready catalog')).toMatchObject(saying(0, /Unproven until a restore test has loaded/));
    expect(await gdf('gdf restore catalog --fresh')).toMatchObject(
      saying(1, /did not move the clients: catalog is unproven/),
    );
    const record = /Waiting for S3 to copy.*US\$ 0.01 per hour.*as 3 files.*state available/s;
    expect(await gdf('gdf restore catalog --test')).toMatchObject(saying(0, record));

    await stage.advance(15 * minuteMs);
    expect(stage.elasticache.status({ region: away, id: 'restore-test-catalog' })).toBeUndefined();
    await stage.caches.write(first, 'last');
    expect(await gdf('gdf restore catalog --fresh')).toMatchObject(saying(0, /gdf cleanup catalog/));
    expect(stage.see.holds(spare, 'last')).toBe(true);
    await stage.advance(10 * minuteMs);
    const { text } = await gdf(`gdf restore catalog --region ${away} --dry-run`);
    expect(text).toContain('has up to 10 GB, and up to 5000 ECPUs per second');
    expect(text).not.toMatch(/unproven|the original cache/);
  }));

test.each([
  ['refused', 1, /would probably fail too.*Please share it/s],
  ['create-failed', 1, /is create-failed/],
  ['empty', 1, /would probably fail too.*is empty.*restore it to a node-based cluster/s],
  ['first-file', 1, /of the backup's 320 keys/],
] as const)(
  'if AWS responds to a restore from S3 with %s, the cache stays unproven',
  (serverlessFromS3, status, words) =>
    told('serverless', async (stage, gdf) => {
      shortenDelays(stage);
      Object.assign(stage.elasticache.behaviour, { serverlessExport: 'several', serverlessFromS3 });
      await backUp(stage, gdf);
      expect(await gdf('gdf restore catalog --test')).toMatchObject(saying(status, words));
      await stage.advance(2 * minuteMs);
      expect(await gdf('gdf restore catalog --fresh')).toMatchObject(saying(1, /catalog is unproven/));
    }),
);

test('an export in an unknown layout fails clearly, and an unproven cache is restored when its Region is lost', () =>
  told('serverless', async (stage, gdf) => {
    await backUp(stage, gdf);
    stage.elasticache.behaviour.serverlessExport = 'unexpected';
    const failed = await backUp(stage, gdf);
    expect(failed).toMatchObject(saying(1, /without any \.rdb file: .*parts\/0001.gz/));
    const deletions = stage.history.entries.filter(({ name }) => name === 'elasticache:DeleteServerlessCacheSnapshot');
    expect(JSON.stringify(deletions)).not.toContain(/catalog-\d{12}/.exec(failed.text)?.[0]);
    stage.network.blackout(home);
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, /catalog-usw2 holds 320 keys/));
    expect(inUse(stage)).toBe(away);
  }));

test('a restore that loads the data proves a serverless cache in both Regions, so that it can fail back', () =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    await backUp(stage, gdf);
    await stage.advance(2 * minuteMs);
    stage.network.blackout(home);
    const { status, result } = await gdf('gdf restore catalog --json');
    expect([status, result]).toEqual([0, expect.not.stringContaining('unproven')]);
    stage.network.heal(home);
    await stage.advance(15 * minuteMs);
    expect((await gdf(`gdf restore catalog --region ${home} --dry-run`)).text).not.toContain('unproven');
    expect((await gdf(`gdf evacuate ${away} --failover --dry-run`)).text).not.toContain('unproven');
    expect(await gdf(`gdf restore catalog --fresh --region ${home}`)).toMatchObject({ status: 0 });
    await stage.advance(2 * minuteMs);
    expect(inUse(stage)).toBe(home);
  }));

test('a restore under the name that clients are still connecting to does not prove the cache', () =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    await backUp(stage, gdf);
    await stage.people.deleteCluster(first);
    await stage.advance(10 * minuteMs);
    expect(await gdf(`gdf restore catalog --region ${home} --cluster-id ${first.id}`)).toMatchObject({ status: 0 });
    expect((await gdf('gdf ready catalog')).text).toContain('catalog is unproven');
  }));

test('a restore succeeds even if its proof cannot be stored', () =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    await backUp(stage, gdf);
    await stage.advance(2 * minuteMs);
    stage.network.blackout(home);
    stage.faults.add({ service: 's3', operation: 'PutObject', function: 'CloseRestore' }, { kind: 'timeout-before' });
    expect(await gdf('gdf restore catalog')).toMatchObject({ status: 0 });
    expect(inUse(stage)).toBe(away);
  }));

test('a restore that loads part of the data leaves the cache unproven, and the plan of an evacuation says so', () =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    Object.assign(stage.elasticache.behaviour, { serverlessExport: 'several', serverlessFromS3: 'first-file' });
    await backUp(stage, gdf);
    await stage.advance(2 * minuteMs);
    stage.network.blackout(home);
    expect((await gdf(`gdf evacuate ${home} --failover --dry-run`)).text).not.toContain('unproven');
    await gdf('gdf restore catalog');
    stage.network.heal(home);
    await stage.advance(15 * minuteMs);
    expect((await gdf(`gdf evacuate ${away} --failover --dry-run`)).text).toMatch(
      /catalog is unproven.*catalog --test/s,
    );
  }));

test('clients move to a serverless cache that loaded nothing only if an operator accepts that, even in an outage', () =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    stage.elasticache.behaviour.serverlessFromS3 = 'empty';
    await backUp(stage, gdf);
    await stage.advance(2 * minuteMs);
    stage.network.blackout(home);
    const failed = await gdf('gdf restore catalog');
    expect(failed).toMatchObject(saying(1, /catalog-usw2 is empty/));
    await stage.advance(5 * minuteMs);
    expect(inUse(stage)).toBe(home);
    const compared = await gdf(offeredIn(failed, '--existing'));
    expect(compared).toMatchObject(saying(1, /catalog-usw2 in us-west-2 currently holds 0 keys/));
    expect(await gdf(offeredIn(compared, '--accept'))).toMatchObject({ status: 0 });
    expect(inUse(stage)).toBe(away);
  }));

test('a serverless cache without application keys counts as empty and is restored, but the heartbeat does not prove it', () =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    await backUp(stage, gdf);
    stage.caches.flush(home);
    await stage.advance(minuteMs);
    await gdf('gdf backup catalog --accept');
    await stage.advance(minuteMs);
    expect(await gdf('gdf backup catalog --json')).toMatchObject(saying(0, /"keys": 0\b/));
    expect(await gdf('gdf restore catalog --test')).toMatchObject(
      saying(1, /has no keys, so the test cannot prove.*has not proven.*holds 0 keys/s),
    );
    stage.network.blackout(home);
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, /catalog-usw2 holds 0 keys/));
  }));

test('a backup to which the heartbeat could not be written is restored, although all its keys have expired', () =>
  told('serverless', async (stage, gdf) => {
    await stage.advance(10 * minuteMs);
    stage.caches.flush(home);
    stage.caches.store(home, 300, { ttlMs: 5 * minuteMs });
    stage.caches.nemesis.ail(first, 'no-permission');
    expect(await gdf('gdf backup catalog --accept')).toMatchObject({ status: 0 });
    await stage.advance(10 * minuteMs);
    stage.network.blackout(home);
    expect((await gdf('gdf restore catalog')).text).toMatch(/has 0 of the backup's 300 keys/);
    expect(inUse(stage)).toBe(away);
  }));

test('a serverless cache whose keys expire before any test can be moved away and back with the commands in the error message', () =>
  told('serverless', async (stage, gdf) => {
    const keepBusy = (region: string) => stage.caches.store(region, 300, { ttlMs: 2 * minuteMs });
    const refusalOf = (region: string) => gdf(`gdf restore catalog --fresh --region ${region}`);
    const accept = async (line: string) => {
      await gdf(offeredIn(await gdf(line), '--accept'));
      await stage.advance(10 * minuteMs);
    };
    await stage.advance(10 * minuteMs);
    expect((await refusalOf(away)).text).not.toContain('--existing');
    stage.caches.flush(home);
    keepBusy(home);
    await gdf('gdf backup catalog --accept');
    expect(await gdf('gdf restore catalog --test')).toMatchObject(saying(1, /a test will not find any of them/));
    await stage.advance(15 * minuteMs);

    const leaving = await refusalOf(away);
    expect(await gdf(offeredIn(leaving, '--keep-clients'))).toMatchObject(saying(0, /is ready/));
    keepBusy(home);
    await accept(offeredIn(leaving, '--existing'));
    expect(inUse(stage)).toBe(away);

    const returning = await refusalOf(home);
    expect(returning).toMatchObject(saying(1, /is unproven.*move them to catalog-use1 /s));
    keepBusy(away);
    await accept(offeredIn(returning, '--existing'));
    expect(inUse(stage)).toBe(home);
    expect((await gdf('gdf ready catalog')).text).toMatch(/unproven/i);
  }));

test.each([true, false])('a test passes, and mentions port 6380 unless it is open: %s', (isReaderPortOpen) =>
  told('serverless', async (stage, gdf) => {
    shortenDelays(stage);
    stage.caches.behaviour.isReaderPortOpen = isReaderPortOpen;
    await backUp(stage, gdf);
    const { status, text } = await gdf('gdf restore catalog --test');
    expect([status, text.includes('Port 6380 did not respond')]).toEqual([0, !isReaderPortOpen]);
  }),
);

test('a deleted standalone node is restored as a replication group with its id, and then treated as one', () =>
  told('lone-node', async (stage, gdf) => {
    await stage.caches.write(first, 'early');
    await stage.advance(minuteMs);
    await gdf('gdf backup catalog');
    await stage.people.deleteCluster(first);
    expect(await gdf('gdf restore catalog --fresh')).toMatchObject(saying(1, /catalog-use1 is being deleted/));
    await stage.advance(10 * minuteMs);
    expect(await gdf('gdf restore catalog')).toMatchObject(
      saying(0, /accepts writes: a test write to catalog-use1 in/),
    );
    await stage.advance(10 * minuteMs);
    expect(await gdf('gdf restore catalog --fresh')).toMatchObject(saying(0, /charged for catalog-use1\. /));
    expect(stage.see.holds(spare, 'early')).toBe(true);
  }));
