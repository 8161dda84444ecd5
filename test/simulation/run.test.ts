import { expect, test } from '@jest/globals';
import { blackout } from '../scenarios/blackout.ts';
import { simulateRun } from '../simulation.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { promotionsOf } from '../stage/verdict.ts';
import { tallyOf } from './campaign/tally.ts';

/** Several kinds of faults, each so rare that the failover still happens. */
const swarm = { loss: 0.03, failures: 0.03, crashes: 0.003, staleReads: 0.03 };

test('a seed repeats a run exactly, with or without the wire protocols', async () => {
  const run = await simulateRun({ seed: 8, scenario: blackout, swarm });
  const again = await simulateRun({ seed: 8, scenario: blackout, swarm });
  const other = await simulateRun({ seed: 9, scenario: blackout, swarm });
  const inBytes = await simulateRun({ seed: 8, scenario: blackout, swarm, bypassesSdk: () => false });

  // Two runs that fail at once would also have equal histories, so the failover itself is checked too.
  expect([run.failure, promotionsOf(run)]).toEqual([undefined, 1]);
  expect(JSON.stringify(again.history)).toBe(JSON.stringify(run.history));
  expect(JSON.stringify(other.history)).not.toBe(JSON.stringify(run.history));
  expect(inBytes.history).toEqual(run.history);
});

test('backed-up caches make the same calls at the same times, with or without the wire protocols', async () => {
  const scenario = {
    name: 'idle',
    about: 'Waits.',
    shape: 'caches',
    play: (stage: Stage) => stage.advance(600_000),
  } as const;
  const listCalls = async (bypassesSdk: boolean) =>
    (await simulateRun({ seed: 8, scenario, bypassesSdk: () => bypassesSdk })).history.map(
      ({ at, name, region, detail }) => `${at} ${name} ${region} ${detail?.outcome}`,
    );
  const calls = await listCalls(true);
  for (const call of [/s3:ListObjectsV2/, /NotFoundFault/]) expect(calls).toContainEqual(expect.stringMatching(call));
  expect(await listCalls(false)).toEqual(calls);
});

test.each([
  ['healthy', []],
  ['truncating objects', [{ site: { service: 's3', operation: 'GetObject' }, fault: { kind: 'truncated' } }]],
] as const)('gdf prints the same with or without the wire protocols, if S3 is %s', async (_, lasting) => {
  const print = async (bypassesSdk: boolean) => {
    const texts: string[] = [];
    const play = async (stage: Stage) => {
      await stage.advance(600_000);
      const gdf = openGdf(stage);
      for (const line of ['gdf backups', 'gdf status', 'gdf restore catalog --dry-run'])
        texts.push((await gdf.run(line)).text);
      await gdf.close();
    };
    const scenario = { name: 'reading', about: 'Reads.', shape: 'caches', play } as const;
    const { failure, history } = await simulateRun({ seed: 8, scenario, lasting, bypassesSdk: () => bypassesSdk });
    expect([failure, history.some(({ name }) => name === 's3:GetObject')]).toEqual([undefined, true]);
    // An execution's name has a random part.
    return texts.join('\n').replace(/^Execution: .*/m, '');
  };
  expect(await print(true)).toEqual(await print(false));
});

test('the checkers know the true state: a promotion of a healthy primary is false, and lost writes are counted', async () => {
  let cutAt = 0;
  const play = async ({ network, people, primary, preferred, now, advance }: Stage): Promise<void> => {
    cutAt = now();
    network.cut(primary, preferred, 'replication');
    await advance(30_000);
    await people.promote(preferred);
    await advance(120_000);
  };
  const { record, writes } = await simulateRun({ seed: 1, scenario: { name: 'cut', about: 'Data stops.', play } });
  const ofTheCut =
    record.groundTruth.writes?.filter(({ at, acceptedBy }) => acceptedBy === 'us-east-1' && at > cutAt) ?? [];

  expect(ofTheCut.length).toBeGreaterThan(10);
  expect(ofTheCut.filter(({ isPreserved }) => isPreserved)).toEqual([]);
  expect(writes.lost).toBe(record.groundTruth.writes?.filter(({ isPreserved }) => !isPreserved).length);

  const lost = (await simulateRun({ seed: 1, scenario: blackout })).record;
  const withoutFaults = { ...lost, entries: lost.entries.filter(({ kind }) => kind !== 'fault') };
  expect([tallyOf(lost, []), tallyOf(withoutFaults, [])]).toMatchObject([
    { falsePromotions: 0 },
    { falsePromotions: 1 },
  ]);
});

test('a scenario that times out reports the condition, and real time and randomness are restored', async () => {
  const before = [Date, setTimeout, Math.random];
  const play = (stage: Stage) => stage.until('pigs fly', () => false, { within: 60_000 });
  const run = await simulateRun({ seed: 1, scenario: { name: 'in-vain', about: 'Waits.', play } });
  expect(String(run.failure)).toBe('WaitTimeout: timed out after 60000 ms waiting for: pigs fly');
  expect([Date, setTimeout, Math.random]).toEqual(before);
});
