import type { RestoreExecution, Restores } from '../../backup-ports.ts';
import type { Region } from '../../contract/region.ts';
import type { CallResult } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';

interface Wanted {
  readonly name: string;
  readonly regions: readonly Region[];
}

type Runs = readonly RestoreExecution[];

/** Lists a cache's running restores in the given Regions, oldest first. Never rejects. */
export const readRuns = async (restores: Restores, { name, regions }: Wanted): Promise<Runs> =>
  runsOf(name, await Promise.all(regions.map((region) => restores.list(region, 'RUNNING'))));

/** Returns the running restore or, if there is none, the last one that was stopped. Never rejects. */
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
  // A stopped restore may have been restarted, which only the list of running executions shows.
  const stopped = lists.flatMap(([running, aborted]) => (running.outcome === 'answered' ? aborted : []));
  return run ? { run } : { stopped: runsOf(name, stopped).at(-1) };
};

const runsOf = (name: string, lists: readonly CallResult<Runs>[]): Runs =>
  lists
    .flatMap((list) => valueIfAnswered(list) ?? [])
    .filter(({ cache }) => cache === name)
    .sort((a, b) => a.startedAt.localeCompare(b.startedAt));

/**
 * Queries each Region once for all the caches in a pass, because Step Functions has a low rate limit for these calls.
 */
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
