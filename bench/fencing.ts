import { minute, second, untilPublishedWithApproval } from '../test/scenarios/moves.ts';
import { type Stage, simulateRun } from '../test/simulation.ts';
import { largest, median, printTable, type Row } from './table.ts';

const runs = 50;

/** Each story ends at the moment from which the old primary's Region could know of its successor. */
const stories: Readonly<Record<string, (stage: Stage) => Promise<void>>> = {
  'the link is cut, and DNS has the new epoch': async (stage) => {
    stage.network.cut(stage.primary, stage.preferred);
    await failOver(stage);
  },
  'the lost Region returns': (stage) => loseAndReturn(stage),
  'the lost Region returns, and reaches only DNS': async (stage) => {
    await loseAndReturn(stage);
    stage.network.cut(stage.primary, stage.preferred);
  },
};

/** For how long a client of the key that reaches only a replaced primary goes on writing there. */
export const fencing = async (): Promise<void> => {
  const rows: Row[] = [];
  for (const [story, play] of Object.entries(stories)) {
    const times: number[] = [];
    for (let seed = 1; seed <= runs; seed++) times.push(await measure({ story, play }, seed));
    rows.push({ story, 'median s': median(times), 'worst s': largest(times) });
  }
  printTable(`Seconds of lost writes beside a replaced primary, in ${runs} simulated runs each`, rows);
};

const failOver = async (stage: Stage): Promise<void> => {
  const { see, preferred } = stage;
  await untilPublishedWithApproval(stage);
  await stage.until('the record has followed', () => see.record() === see.host(preferred), { within: 5 * minute });
};

const loseAndReturn = async (stage: Stage): Promise<void> => {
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
    const { primary, see, caches } = stage;
    await stage.advance(Math.round(stage.random() * minute));
    await play(stage);
    const since = stage.now();
    while (stage.now() - since < 4 * minute) {
      const isAcknowledged = see.announced(primary)?.endsWith(primary) && (await caches.write(primary, 'order'));
      if (isAcknowledged) lostSeconds = Math.ceil((stage.now() - since) / second);
      await stage.advance(second);
    }
  };
  const scenario = { name: 'fencing', about: story, shape: 'default', profile: 'fast', play: playAndWrite } as const;
  const { failure } = await simulateRun({ seed, scenario, patienceMs: 0 });
  if (failure) throw new Error(`${story}, seed ${seed}: ${failure.message}`);
  return lostSeconds;
};
