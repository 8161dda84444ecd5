import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { skipped, withRelease } from '../upgrade/played.ts';
import { newestRelease, releasedHandlers } from '../upgrade/released.ts';
import { away, home, told } from './with-gdf.ts';

const pagesOf = ({ see }: Stage) =>
  see
    .pages()
    .map(({ detail }) => `${detail?.subject}\n${detail?.message}`)
    .join('\n');
const lockOut = ({ network }: Stage) => network.cut(home, home, 'cache');

const keepWriting = async (stage: Stage, minutes: number) => {
  for (let minute = 0; minute < minutes; minute += 1) {
    stage.caches.store(home, 300);
    await stage.advance(minuteMs);
  }
};

const restores = ['gdf restore catalog --dry-run', 'gdf restore --all --dry-run'];

test.each<[Shape, string[]]>([
  ['spares', restores],
  ['sharded-spares', restores],
  ['serverless', restores],
  ['lone-node', restores],
  ['default', ['gdf failover --dry-run', `gdf evacuate ${home} --failover --dry-run`]],
  // The standbys' test writes still arrive, and must not be mistaken for clients.
  ['three', []],
])('%s: a lockout is paged with its possible cause, and gdf shows whether clients still write', (shape, dryRuns) =>
  told(shape, async (stage, gdf) => {
    if (dryRuns === restores) await gdf('gdf backup');
    // These writes precede the failure.
    await keepWriting(stage, 2);
    lockOut(stage);
    await stage.advance(6 * minuteMs);
    expect(pagesOf(stage)).toMatch(/^Clients may be unable to write: .*security group.*\nFirst check the security/m);
    expect(pagesOf(stage)).not.toMatch(/Clients cannot write/);
    const idle = await gdf('gdf status');
    expect(idle.text).toMatch(/security group.*CloudWatch has counted/s);
    expect(idle.text).not.toMatch(/still writing/);

    await keepWriting(stage, 3);
    expect((await gdf('gdf status')).text).toMatch(
      /^.*\n +Something is still writing: CloudWatch has counted ([69]|1,0)\d\d write commands/,
    );
    for (const line of dryRuns) expect((await gdf(line)).text).toMatch(/(?=.*security group).*still writing/s);

    stage.faults.add({ service: 'monitoring', operation: 'GetMetricData' }, { kind: '500-before' });
    expect((await gdf('gdf status')).text).toMatch(/Unknown whether the cluster still receives writes/);
    stage.network.mend(home, home, 'cache');
  }),
);

test.each<Shape>(['spares', 'default'])(
  '%s: a blocked cache names a slow command, and a dead one names neither cause',
  (shape) =>
    told(shape, async (stage, gdf) => {
      stage.caches.pause(home);
      await stage.advance(6 * minuteMs);
      for (const text of [pagesOf(stage), (await gdf('gdf status')).text]) {
        expect(text).toMatch(/Clients cannot write: .*slow command/);
        expect(text).toContain('First look for a slow command');
        expect(text).not.toMatch(/security group/);
      }
      expect((await gdf('gdf status')).text).toMatch(/First look for a slow command.*explain health-checks-time-out/);
      stage.caches.kill(home);
      await stage.advance(3 * minuteMs);
      expect((await gdf('gdf status')).text.split('\n')[0]).not.toMatch(/security group|slow command/);
    }),
);

test('after a restore, gdf advises no deletion while something writes to the old cluster', () =>
  told('spares', async (stage, gdf) => {
    await gdf('gdf backup');
    stage.elasticache.delays.createCluster = minuteMs;
    lockOut(stage);
    await keepWriting(stage, 8);
    const plan = await gdf(`gdf restore --all --region ${away} --dry-run`);
    expect(plan.text).toMatch(/skipped: it would not move any clients.*still writing/s);
    expect(await gdf(`gdf restore catalog --region ${away}`)).toMatchObject({ status: 1 });
    expect(await gdf(`gdf restore catalog --region ${away} --existing --accept`)).toMatchObject({ status: 0 });
    await keepWriting(stage, 6);
    expect((await gdf('gdf status')).text).toMatch(
      /still writing.* on catalog-use1: .*do not delete it yet.*if they can reach/s,
    );
    expect((await gdf('gdf ready')).text).not.toMatch(/delete-|cleanup/);
    stage.caches.store(away, 300);
    await keepWriting(stage, 2);
    stage.caches.flush(away);
    await keepWriting(stage, 2);
    expect((await gdf('gdf status')).text).toMatch(/still writing.*Keys were lost/s);
    await stage.advance(8 * minuteMs);
    expect((await gdf('gdf status')).text).not.toMatch(/still writing/);
    stage.network.mend(home, home, 'cache');
  }));

test('an approver is told that the primary still receives writes', () =>
  told('default', async (stage, gdf) => {
    lockOut(stage);
    await keepWriting(stage, 8);
    const override = 'DataStillArriving,TooFewConfirmations,NotPersistent,LossAboveLimit';
    const failover = gdf(`gdf failover --region ${away} --override ${override} --reason test --by grace`);
    await keepWriting(stage, 1);
    for (const line of ['gdf approve --dry-run', 'gdf approve --all --dry-run'])
      expect((await gdf(line)).text).toMatch(/Something is still writing/);
    await gdf('gdf approve --decline');
    await failover;
    stage.network.mend(home, home, 'cache');
  }));

withRelease.each([home, away])(
  `a timeout is understood while %s runs ${newestRelease}${skipped}`,
  async (oldRegion) => {
    const code = await releasedHandlers(newestRelease);
    const story: Parameters<typeof told>[1] = async (stage, gdf) => {
      await gdf('gdf backup');
      lockOut(stage);
      await stage.advance(2 * minuteMs);
      expect((await gdf(`gdf restore catalog --region ${away} --dry-run`)).text).toMatch(/Connections time out/);
      stage.network.mend(home, home, 'cache');
    };
    await told('spares', story, (region) => (region === oldRegion ? code : undefined));
  },
);

test('a lockout before the first publication is paged with its possible cause, and gdf names it too', () =>
  told({ shape: 'default', prepare: lockOut }, async (stage, gdf) => {
    await stage.advance(6 * minuteMs);
    expect(stage.see.published(home)).toBeUndefined();
    const opening = /Clients may be unable to write: .*Connections time out.*\n *First check the security groups/;
    expect(pagesOf(stage)).toMatch(opening);
    expect(pagesOf(stage)).not.toMatch(/not accepting writes/);
    expect((await gdf('gdf status sessions')).text).toMatch(opening);
    for (const line of ['gdf status', 'gdf ready']) expect((await gdf(line)).text).toMatch(/time out.*security group/);
    stage.network.mend(home, home, 'cache');
  }));

test('a restore test that a lockout blocks names the security group', () =>
  told('spares', async (stage, gdf) => {
    await gdf('gdf backup');
    await stage.advance(2 * minuteMs);
    lockOut(stage);
    for (const line of ['gdf restore catalog --test', 'gdf restore --all --test']) {
      const { text } = await gdf(line);
      expect(text).toMatch(/Connections time out, so a security group/);
      expect(text).not.toMatch(/Clients cannot write|old cluster/);
    }
    stage.network.mend(home, home, 'cache');
  }));
