import { expect, test } from '@jest/globals';
import type { Session } from '../../cli/aws/session.ts';
import { cleanUp } from '../../cli/operate/cleanup/cleanup.ts';
import { createPrompter } from '../../cli/output/prompts.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { isDeletion } from '../explore/deletions.ts';
import type { Gdf, GdfOutput } from '../stage/actors/gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { once, shortenDelays } from './moving-application.ts';
import { loseHome, offered } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

const deletedIn = (stage: Stage): readonly unknown[] =>
  stage.history.entries
    .filter(({ name }) => name === 'elasticache:cluster-deleted')
    .map(({ detail }) => String(detail?.cluster))
    .filter((id) => !id.startsWith('restore-test-'))
    .sort();

/** The reason or outcome of each cluster, from a command with `--json`. */
const verdictsOf = ({ result }: GdfOutput): Record<string, string> =>
  Object.fromEntries(JSON.parse(result).map((row: Record<string, string>) => [row.id, row.reason ?? row.outcome]));

const moveTo = async (gdf: Gdf['run'], region: string): Promise<void> =>
  expect(await gdf(`gdf move --region ${region} --keep-writing`)).toMatchObject(
    saying(0, /charged for the old clusters/),
  );

/** Leaves `catalog-use1` unused and idle. What follows has the usual delays. */
const leaveHome = async (stage: Stage, gdf: Gdf['run']): Promise<void> => {
  const delays = { ...stage.elasticache.delays };
  shortenDelays(stage);
  await backUpAll(stage, gdf);
  await moveTo(gdf, away);
  Object.assign(stage.elasticache.delays, delays);
  await stage.advance(20 * minuteMs);
};

/** The statuses of the cluster's final snapshots that had ended before gdf first asked to delete it. */
const snapshotsOf = ({ history: { entries } }: Stage, id: string): readonly unknown[] => {
  const deletion = entries.findIndex(
    (each) => isDeletion(each) && Object.values(Object(each.detail?.input)).includes(id),
  );
  return entries
    .slice(0, deletion < 0 ? undefined : deletion)
    .filter(
      ({ name, detail }) =>
        name === 'elasticache:snapshot' && String(detail?.snapshot).startsWith('final-') && detail?.cluster === id,
    )
    .map(({ detail }) => detail?.status);
};

const original = { region: home, id: 'catalog-use1' };
const creations = { operation: 'CreateSnapshot', from: 'outside' } as const;
const deletions = { operation: 'DeleteReplicationGroup', from: 'outside' } as const;

/** Runs `gdf cleanup catalog-use1 --json`, and confirms after `meanwhile`. */
const cleanUpAfter = async (stage: Stage, meanwhile: (session: Session) => Promise<void>): Promise<unknown> => {
  let rows: unknown;
  const world: Session['world'] = (...where) => {
    const runtime = stage.session.world(...where);
    return { ...runtime, clock: { ...runtime.clock, sleep: stage.advance } };
  };
  const session: Session = { ...stage.session, world, output: 'json' };
  const printData = (value: unknown) => {
    rows = value;
  };
  await cleanUp(
    session,
    { names: [original.id] },
    { ...createPrompter({}), printData, confirm: () => meanwhile(session) },
  );
  return rows;
};

test('after an outage, three commands fail back every kind of cache and make it ready again', () =>
  told({ shape: 'caches', ecsServices: true }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await gdf('gdf restore --all');
    expect(await gdf('gdf cleanup catalog-use1')).toMatchObject(saying(1, /skip: us-east-1 .*Nothing was deleted/s));
    stage.network.heal(home);
    await stage.advance(10 * minuteMs);

    await moveTo(gdf, home);
    const first = await gdf('gdf cleanup');
    expect(first).toMatchObject(saying(1, /id = "legacy-use1-b@us-east-1".*name them.*waiting.*Deleted 3 of 6/s));
    expect(first.text).toMatch(/not an aws_elasticache_cluster.*will delete 3 clusters, and skip 3\./s);
    expect(deletedIn(stage)).toEqual(['carts-usw2', 'catalog-usw2', 'legacy-usw2']);
    const ready = await gdf('gdf ready');
    expect(ready).toMatchObject(saying(1, /^(?!.*aws )/s));
    expect(offered(ready, 'those clusters can be deleted')).toBe(
      `${offered(first, 'If you no longer need')} --dry-run`,
    );
    expect(await gdf(offered(first, 'If you no longer need'))).toMatchObject(
      saying(0, /(deleted, with the final snapshot final-.*){3}Deleted 3 of 3/s),
    );
    for (const id of deletedIn(stage)) expect([id, ...snapshotsOf(stage, String(id))]).toEqual([id, 'available']);
    // CloudWatch is minutes behind, so only the deletion's own snapshot has the very last writes.
    for (const { detail } of stage.history.entries.filter(isDeletion))
      expect(JSON.stringify(detail?.input)).toMatch(/"FinalSnapshot\w+":"final-2-/);
    expect((await gdf('gdf ready')).status).toBe(0);
    expect(await gdf('gdf cleanup')).toMatchObject(saying(0, /no unused clusters/));
    expect(await gdf('gdf cleanup legacy-use1')).toMatchObject(saying(0, /does not exist/));
  }));

test('a cluster that was prepared and never published is deleted at once, but only by name and without clients', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const prepare = `gdf restore catalog --keep-clients --region ${away}`;
    await gdf(prepare);
    await gdf(`gdf restore catalog --existing --region ${away} --dry-run`);
    expect(verdictsOf(await gdf('gdf cleanup catalog --json'))).toEqual({ 'catalog-usw2': 'NeverPublished' });
    expect(offered(await gdf('gdf cleanup'), 'A move that is in progress')).toBe('gdf cleanup catalog-usw2');
    const began = stage.now();
    expect((await gdf('gdf cleanup catalog-usw2')).status).toBe(0);
    expect(stage.now() - began).toBeLessThan(10 * minuteMs);

    await gdf(prepare);
    stage.caches.store(away, 40, { prefix: 'by-hand' });
    await stage.advance(90_000);
    expect(verdictsOf(await gdf('gdf cleanup catalog-usw2 --json'))).toEqual({ 'catalog-usw2': 'StillUsed' });
    expect(deletedIn(stage)).toEqual(['catalog-usw2']);
  }));

test.each([
  ['cache-both-ways', [away, home, away, home]],
  ['sharded-spares', [away, home]],
] as const)(
  '%s: moving to %j works with a clean-up after each move, and with keys that expire',
  (shape, regions) =>
    told(shape, async (stage, gdf) => {
      shortenDelays(stage);
      await backUpAll(stage, gdf);
      for (const [index, region] of regions.entries()) {
        const source = region === away ? home : away;
        const moving = moveTo(gdf, region);
        await stage.until('the cutover', () => stage.see.published(region)?.primaryRegion === region, {
          within: 30 * minuteMs,
        });
        // Right after the move, the old cluster has far more keys than the copy.
        stage.caches.store(source, 2000, { prefix: 'short', ttlMs: 8 * minuteMs });
        await moving;
        await stage.advance(2 * minuteMs);
        expect(await gdf(`gdf cleanup${index === 0 ? ' catalog-use1' : ''}`)).toMatchObject(
          saying(0, /Deleted 1 of 1/),
        );
        expect((await gdf('gdf ready')).status).toBe(0);
      }
    }),
  3 * minuteMs,
);

test('a cluster stays while one client still writes to it, even if that client returns during the wait', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    const old = { region: home, id: 'catalog-use1' };
    await stage.caches.write(old, 'straggler');
    await stage.advance(90_000);
    expect(verdictsOf(await gdf('gdf cleanup catalog-use1 --json'))).toEqual({ 'catalog-use1': 'StillUsed' });
    await stage.advance(5 * minuteMs);
    stage.after(7 * minuteMs, async () => void (await stage.caches.write(old, 'again')));
    expect(await gdf('gdf cleanup catalog-use1')).toMatchObject(saying(1, /waiting.*skipped: it is still receiving/s));
    expect(deletedIn(stage)).toEqual([]);
  }));

test('gdf says so when a command restarts the wait', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await moveTo(gdf, away);
    await stage.advance(5 * minuteMs);
    stage.after(5 * minuteMs, async () => void (await stage.caches.write(original, 'straggler')));
    const { text } = await gdf('gdf cleanup catalog-use1');
    expect(text).toMatch(/Any read or write restarts/);
    expect(text.match(/waiting: it must be idle/g)).toHaveLength(2);
  }));

test('a cluster stays if the clients are moved back to it during the wait', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await moveTo(gdf, away);
    const cleaning = gdf('gdf cleanup catalog-use1 --json');
    await stage.advance(3 * minuteMs);
    expect((await gdf(`gdf restore catalog --existing --region ${home} --cluster-id catalog-use1`)).status).toBe(0);
    expect(verdictsOf(await cleaning)['catalog-use1']).toMatch(/InUse|RunInProgress/);
    await stage.advance(10 * minuteMs);
    expect(deletedIn(stage)).toEqual([]);
  }));

test('nothing is deleted without the confirmation or the permission, and a second run resumes after Ctrl-C', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    const line = 'gdf cleanup catalog-use1';
    expect(await gdf(`${line} --dry-run`)).toMatchObject(saying(0, /would delete 1 cluster/));
    expect(await gdf(line, { typed: 'no' })).toMatchObject({ status: 2 });
    expect(await gdf('gdf cleanup catalog-usw2')).toMatchObject(saying(1, /clients use it/));
    for (const operation of ['DescribeSnapshots', 'CreateSnapshot', 'DeleteReplicationGroup']) {
      expect(snapshotsOf(stage, original.id)).toEqual([]);
      const allow = stage.faults.add({ operation, from: 'outside' }, { kind: 'deny' });
      expect(await gdf(line)).toMatchObject(
        saying(1, new RegExp(`failed: .*forbids elasticache:${operation}(?!.*aws )`, 's')),
      );
      allow();
      expect(stage.elasticache.status(original)).toBe('available');
    }

    for (const status of ['snapshotting', 'deleting']) {
      const signal = once(stage, () => stage.elasticache.status(original) === status);
      expect(await gdf(line, { signal })).toMatchObject(saying(130, /run the same command again/));
    }
    expect(await gdf('gdf cleanup')).toMatchObject(saying(0, /already being deleted.*Deleted 1 of 1/s));
  }));

test.each([
  ['is throttled', { times: 4 }, 'throttle'],
  ['loses its response', { times: 3 }, 'timeout-after'],
] as const)('a clean-up still takes each snapshot only once if each request %s', (_, site, kind) =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    for (const calls of [creations, deletions]) stage.faults.add({ ...calls, ...site }, { kind });
    const [row] = JSON.parse((await gdf('gdf cleanup catalog-use1 --json')).result);
    const snapshots = stage.history.entries.filter(
      ({ name, detail }) => name === 'elasticache:snapshot' && String(detail?.snapshot).startsWith('final-'),
    );
    expect(row.outcome).toBe('deleted');
    expect(snapshots.map(({ detail }) => detail?.snapshot)).toEqual([
      row.snapshot,
      row.snapshot.replace('final-', 'final-2-'),
    ]);
  }),
);

test('a cluster stays if its snapshot fails, and gdf prints the command that deletes it without one', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    // Its metrics stay recent for a few minutes.
    stage.caches.kill(original);
    expect(verdictsOf(await gdf('gdf cleanup catalog-use1 --json'))).toEqual({ 'catalog-use1': 'SnapshotFailed' });
    expect(await gdf('gdf cleanup catalog-use1')).toMatchObject(
      saying(1, /could not create the snapshot.*without one:\n +aws [^\n]*--replication-group-id catalog-use1\n/s),
    );
    expect(stage.elasticache.status(original)).toBe('available');
  }));

test('a write during the snapshot keeps a cluster that clients have left', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    stage.elasticache.delays.snapshot = 3 * minuteMs;
    stage.after(minuteMs, async () => void (await stage.caches.write(original, 'late')));
    expect(await gdf('gdf cleanup catalog-use1')).toMatchObject(
      saying(1, /for the snapshot.*still receiving.*final-\S+ is kept/s),
    );
    expect(stage.history.entries.filter(isDeletion)).toEqual([]);
  }));

test('a write that does not keep a prepared cluster gets a new snapshot, even if the group does not show them', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf(`gdf restore catalog --keep-clients --region ${away}`);
    await stage.advance(3 * minuteMs);
    stage.elasticache.delays.snapshot = 5 * minuteMs;
    stage.elasticache.behaviour.groupDuringNodeSnapshot = 'available';
    stage.after(minuteMs, () => stage.caches.store(away, 1, { prefix: 'late' }));
    expect((await gdf('gdf cleanup catalog-usw2')).status).toBe(0);
    expect(snapshotsOf(stage, 'catalog-usw2')).toEqual(['available', 'available']);
  }));

test('nothing changes unless the file is still the deployed one after the prompt, and no cutover has happened', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    const differ = async (session: Session) =>
      void Object.assign(session, { config: { ...session.config, runbook: 'other.md' } });
    expect(await cleanUpAfter(stage, differ)).toMatchObject([{ outcome: 'skipped', reason: 'ConfigDiffers' }]);
    const cutOver = async () => {
      expect((await gdf(`gdf restore catalog --fresh --region ${away}`)).status).toBe(0);
    };
    expect(await cleanUpAfter(stage, cutOver)).toEqual([expect.objectContaining({ reason: 'Changed' })]);
    const destroy = async () => stage.functions.remove(away, 'Reconcile');
    expect(await cleanUpAfter(stage, destroy)).toMatchObject([{ outcome: 'skipped', reason: 'Unreadable' }]);
    expect(snapshotsOf(stage, original.id)).toEqual([]);
  }));

test('a cluster that ElastiCache failed to create is deleted without a snapshot, even during an outage', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.elasticache.behaviour.creation = 'create-failed';
    stage.caches.kill(home);
    await stage.advance(5 * minuteMs);
    await gdf(`gdf restore catalog --region ${away}`);
    expect(await gdf('gdf cleanup')).toMatchObject(saying(0, /without a snapshot/));
    expect(deletedIn(stage)).toEqual(['catalog-usw2']);
  }));

test('after an empty restore, the cluster with the data is deleted only by name', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    await gdf(`gdf restore catalog --empty --region ${away}`);
    await gdf(`gdf restore catalog --existing --accept --region ${away} --cluster-id catalog-usw2-b`);
    await stage.advance(20 * minuteMs);
    const plan = await gdf('gdf cleanup --json');
    expect(verdictsOf(plan)).toEqual({ 'catalog-use1': 'NotRestored', 'catalog-usw2': 'MoreKeys' });
    expect((await gdf(offered(await gdf('gdf cleanup'), 'If you no longer need'))).status).toBe(0);
    expect(deletedIn(stage)).toEqual(['catalog-use1', 'catalog-usw2']);
  }));

test('dry runs count the keys of an old cluster without restarting its wait', () =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    const dryRun = `gdf restore catalog --region ${home} --cluster-id ${original.id} --dry-run`;
    for (const line of [dryRun, `${dryRun} --existing`])
      expect((await gdf(line)).text).toMatch(/catalog-use1 in us-east-1 currently holds \d+ keys/);
    await stage.advance(2 * minuteMs);
    expect(verdictsOf(await gdf('gdf cleanup catalog-use1 --dry-run --json'))).toEqual({ 'catalog-use1': 'planned' });
  }));

test.each([
  ['is deleted by name, with a warning', false, saying(0, /far more keys.*may have lost keys.*Deleted 1 of 1/s)],
  ['stays if it has a write since the backup, however long ago', true, saying(1, /may be the last good copy/)],
])('after a flush, the old cluster %s', (_, isWritten, result) =>
  told('spares', async (stage, gdf) => {
    await leaveHome(stage, gdf);
    if (isWritten) await stage.caches.write(original, 'straggler');
    await stage.advance(65 * minuteMs);
    stage.caches.flush(away);
    await stage.advance(4 * minuteMs);
    expect(await gdf('gdf cleanup')).toMatchObject(saying(1, /Nothing was deleted/));
    expect(await gdf('gdf cleanup catalog-use1')).toMatchObject(result);
  }),
);
