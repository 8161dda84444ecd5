import type { RestoreExecution, Restores } from '../../backup-ports.ts';
import type { Region } from '../../contract/region.ts';
import type { CallResult } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';

interface Wanted {
  readonly name: string;
  readonly regions: readonly Region[];
}

type Runs = readonly RestoreExecution[];

/** The restores of a cache that are seen to run in these Regions, the oldest first. Never rejects. */
export const readRuns = async (restores: Restores, { name, regions }: Wanted): Promise<Runs> =>
  runsOf(name, await Promise.all(regions.map((region) => restores.list(region, 'RUNNING'))));

/** The restore that runs, or else the last one that somebody has stopped. Never rejects. */
export const readRunOrStopped = async (
  restores: Restores,
  { name, regions }: Wanted,
): Promise<{ readonly run?: RestoreExecution; readonly stopped?: RestoreExecution | undefined }> => {
  const lists = await Promise.all(
    regions.map((region) => Promise.all([restores.list(region, 'RUNNING'), restores.list(region, 'ABORTED')])),
  );
  const [run] = runsOf(
    name,
    lists.map(([running]) => running),
  );
  // People may have started a stopped restore again. Only the list of running ones shows that.
  const stopped = lists.flatMap(([running, aborted]) => (running.outcome === 'answered' ? aborted : []));
  return run ? { run } : { stopped: runsOf(name, stopped).at(-1) };
};

const runsOf = (name: string, lists: readonly CallResult<Runs>[]): Runs =>
  lists
    .flatMap((list) => valueIfAnswered(list) ?? [])
    .filter(({ cache }) => cache === name)
    .sort((a, b) => a.startedAt.localeCompare(b.startedAt));

/** Asks each Region once, for all caches of one pass. Step Functions throttles these calls early. */
export const askingOnce = (restores: Restores): Restores => {
  const asked = new Map<string, ReturnType<Restores['list']>>();
  return {
    list: (region, status) => {
      const key = `${region} ${status}`;
      const answer = asked.get(key) ?? restores.list(region, status);
      asked.set(key, answer);
      return answer;
    },
  };
};
