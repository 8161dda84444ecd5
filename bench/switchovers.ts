import { moveOnce, type SwitchoverResult } from './switchover/move.ts';
import { promotionMs, startStage, waitUntilSettled } from './switchover/stage.ts';
import { largest, median, printTable } from './table.ts';

/** The number of switchovers of each kind: uninterrupted, and stopped at a random moment. */
const rounds = 50;

/** Moves the primary back and forth on real servers while two clients write continuously. */
export const switchovers = async (): Promise<void> => {
  const stage = await startStage();
  const uninterrupted: SwitchoverResult[] = [];
  const stopped: SwitchoverResult[] = [];
  try {
    await waitUntilSettled(stage);
    // The uninterrupted switchovers come first, because a run has to wait a minute after a stopped run.
    for (const [moves, isStopped] of [
      [uninterrupted, false],
      [stopped, true],
    ] as const)
      while (moves.length < rounds) {
        moves.push(await moveOnce(stage, { isStopped }));
        if (moves.length % 10 === 0)
          console.error(`${moves.length} of ${rounds}${isStopped ? ' stopped' : ''} switchovers`);
      }
    report(uninterrupted, stopped);
  } finally {
    await Promise.all(stage.clients.map((client) => client.stop()));
    await stage.world.stop();
  }
};

const report = (uninterrupted: readonly SwitchoverResult[], stopped: readonly SwitchoverResult[]): void => {
  printTable(
    'Switchovers on real servers, with two clients writing continuously',
    [buildRow('uninterrupted', uninterrupted), buildRow('stopped at a random moment', stopped)],
    [
      `A promotion takes ${inSeconds(promotionMs)} s here. The last two columns show how much longer than that clients waited.`,
      `After a run was stopped, the old primary blocked writes for at most ${inSeconds(largest(stopped.map(({ fencedMs = 0 }) => fencedMs)))} s.`,
    ],
  );
};

const buildRow = (runs: string, moves: readonly SwitchoverResult[]) => {
  const beyond = moves.map(({ waitMs }) => Math.max(0, waitMs - promotionMs));
  const proven = moves.filter(({ outcome }) => outcome === 'lossless');
  return {
    runs,
    switchovers: moves.length,
    lossless: proven.length,
    'lost by these': sum(proven.map(({ lost }) => lost)),
    'acknowledged writes': sum(moves.map(({ writes }) => writes)),
    lost: sum(moves.map(({ lost }) => lost)),
    'beyond the promotion s, median': inSeconds(median(beyond)),
    worst: inSeconds(largest(beyond)),
  };
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

const inSeconds = (ms: number): number => Math.round(ms / 100) / 10;
