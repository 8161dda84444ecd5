import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import { sleep } from '../../sandbox/clock.ts';
import { fireBackupSchedules } from '../first-deployment/first-backups.ts';
import { simulateAccount } from '../first-deployment/simulate-account.ts';
import { initDefaults } from '../stage/nights.ts';
import { diceFor, oneOf } from './dice.ts';
import { buildAccount, home, regions } from './prerequisite-account.ts';
import { harmlessFaults, listedFaults, readableFaults } from './prerequisite-faults.ts';
import { away, saying, told } from './with-gdf.ts';

/** `SEED` draws other faults and Regions, and `RUNS=100` plays every fault. */
const draw = (faults: typeof readableFaults, runs: number) => {
  const random = diceFor(Number(process.env.SEED ?? 42), 'prerequisites');
  return Object.entries(faults)
    .map(([name, fault]) => ({ name, fault, region: oneOf(regions, random), rank: random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, Number(process.env.RUNS ?? runs));
};

/** With `RUNS`, the fault follows a clean check, so gdf ready has an hour to notice. Otherwise, it was always there. */
const isThorough = process.env.RUNS !== undefined;
const firstCheckMs = 12 * minuteMs;

/** Breaks a prerequisite, runs gdf ready, and then restores each cache in an outage. */
const play = ({ fault, region }: ReturnType<typeof draw>[number]) => {
  const account = buildAccount();
  const names = Object.keys({ ...account.config.backups });
  return simulateAccount(account, async (gdf, world) => {
    const listFailing = async (command: string): Promise<string[]> => {
      const failing: string[] = [];
      for (const name of names) if ((await gdf(command.replace('NAME', name))).status !== 0) failing.push(name);
      return failing;
    };
    Object.assign(world.services.elasticache.delays, { createCluster: 10_000 });
    if (isThorough) {
      await sleep(world.clock, firstCheckMs);
      expect(await listFailing('gdf ready NAME')).toEqual([]);
    }
    fault({ ...account, world, region });
    if (isThorough) await fireBackupSchedules(world.services.schedules);
    await sleep(world.clock, isThorough ? hourMs : firstCheckMs);
    const notReady = await listFailing('gdf ready NAME');
    if (region === home) for (const id of names) world.redis.nemesis.kill({ region, id, nodes: 'all' });
    else world.network.blackout(home);
    await sleep(world.clock, 3 * minuteMs);
    return { notReady, notRestored: await listFailing(`gdf restore NAME --region ${region}`) };
  });
};

test.each(draw(readableFaults, 3))(
  'gdf ready fails for each cache whose restore fails: in $region, $name',
  async (run) => {
    const { notReady, notRestored } = await play(run);
    expect(notRestored).not.toEqual([]);
    expect(notReady).toEqual(expect.arrayContaining(notRestored));
  },
);

test.each(draw(harmlessFaults, 3))('gdf ready passes and the restores work: in $region, $name', async (run) => {
  expect(await play(run)).toEqual({ notReady: [], notRestored: [] });
});

test.each(draw(listedFaults, 1))('as documented, gdf ready cannot tell that in $region, $name', async (run) => {
  expect(await play(run)).toEqual({ notReady: [], notRestored: expect.arrayContaining(['catalog']) });
});

test.each([{ profile: 'economy' } as const, initDefaults])(
  'with the $profile profile, a datastore is not ready either while its standby Region cannot read the secret',
  (settings) =>
    told({ ...settings, shape: 'secret' }, async (stage, gdf) => {
      const allow = stage.faults.add({ operation: 'GetSecretValue', region: away }, { kind: 'deny' });
      await stage.advance(15 * minuteMs);
      const ready = await gdf('gdf ready sessions');
      expect(ready).toMatchObject(saying(1, /StandbyDown.*Not ready for a failover: sessions in us-west-2/s));
      // The page names the secret, which is not out of date.
      const page = stage.see.pages(away).find(({ detail }) => String(detail?.subject).endsWith('StandbyDown'));
      expect(page?.detail?.message).toMatch(/^(?!.*gdf bootstrap).*:secret:/s);
      allow();
      await gdf('gdf backup sessions');
      await stage.advance(10 * minuteMs);
      expect(await gdf('gdf ready sessions')).toMatchObject({ status: 0 });
    }),
);
