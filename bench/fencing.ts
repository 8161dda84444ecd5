import { minute, second, untilPublishedWithApproval } from '../test/scenarios/moves.ts';
import { type Stage, simulateRun } from '../test/simulation.ts';
import { largest, median, printTable, type Row } from './table.ts';

const runs = 50;

/** Each scenario ends at the earliest moment when the old primary's Region could detect that it has been replaced. */
const scenarios: Readonly<Record<string, (stage: Stage) => Promise<void>>> = {
  'the Regions are partitioned, and DNS has the new epoch': async (stage) => {
    stage.network.cut(stage.primary, stage.preferred);
    await failOver(stage);
  },
  'the lost Region recovers': (stage) => failOverAndRecover(stage),
  'the lost Region recovers but can only reach DNS': async (stage) => {
    await failOverAndRecover(stage);
    stage.network.cut(stage.primary, stage.preferred);
  },
};

/** Measures how long a replaced primary acknowledges the writes of a client with a fixed host. */
export const fencing = async (): Promise<void> => {
  const rows: Row[] = [];
  for (const [story, play] of Object.entries(scenarios)) {
    const times: number[] = [];
    for (let seed = 1; seed <= runs; seed++) times.push(await measure({ story, play }, seed));
    rows.push({ scenario: story, 'median s': median(times), 'worst s': largest(times) });
  }
  printTable(`Seconds of writes lost to a replaced primary, over ${runs} simulated runs per row`, rows);
};

const failOver = async (stage: Stage): Promise<void> => {
  const { see, preferred } = stage;
  await untilPublishedWithApproval(stage);
  await stage.until('the DNS record is updated', () => see.record() === see.host(preferred), { within: 5 * minute });
};

const failOverAndRecover = async (stage: Stage): Promise<void> => {
  stage.network.route53('up');
  stage.network.blackout(stage.primary);
  await failOver(stage);
  await stage.advance(Math.round((2 + stage.random()) * minute));
  stage.elasticache.delays.resync = 10 * minute;
  stage.network.heal(stage.primary);
};

const measure = async (
  { story, play }: { readonly story: string; readonly play: (stage: Stage) => Promise<void> },
  seed: number,
): Promise<number> => {
  let lostSeconds = 0;
  const playAndWrite = async (stage: Stage): Promise<void> => {
    const { primary, caches } = stage;
    await stage.advance(Math.round(stage.random() * minute));
    await play(stage);
    const since = stage.now();
    while (stage.now() - since < 4 * minute) {
      if (await caches.write(primary, 'order')) lostSeconds = Math.ceil((stage.now() - since) / second);
      await stage.advance(second);
    }
  };
  const scenario = { name: 'fencing', about: story, shape: 'default', profile: 'fast', play: playAndWrite } as const;
  const { failure } = await simulateRun({ seed, scenario, patienceMs: 0 });
  if (failure) throw new Error(`${story}, seed ${seed}: ${failure.message}`);
  return lostSeconds;
};
