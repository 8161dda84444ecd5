import { topology } from '../../../functions/aws/topology.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getSinglePrimary } from '../../../functions/state/roles.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';

/** The Global Datastore as reported by the ElastiCache API in one Region. `at` is based on the local clock. */
export interface Sample {
  readonly at: number;
  readonly region: Region;
  readonly status: string;
  readonly primary: Region | undefined;
}

const pollMs = 2000;

/** Polls a Global Datastore in each Region until `stop` is called. A failed read does not produce a sample. */
export const watchGroup = (session: Session, { id, regions }: { id: string; regions: readonly Region[] }) => {
  const samples: Sample[] = [];
  let isStopped = false;
  const pollRegion = async (region: Region): Promise<void> => {
    const port = topology(session.world(region));
    while (!isStopped) {
      const view = valueOrUndefined(await session.withTimeout(region, port.readGroup(region, id)));
      if (view) samples.push({ at: Date.now(), region, status: view.status, primary: getSinglePrimary(view) });
      await pause(session, pollMs);
    }
  };
  const pollLoops = Promise.allSettled(regions.map(pollRegion));
  return {
    samples: samples as readonly Sample[],
    /** Whether the latest sample from any Region shows a modification in progress. */
    isModifying: (): boolean =>
      regions.some((region) => samples.findLast((sample) => sample.region === region)?.status === 'modifying'),
    stop: async (): Promise<void> => {
      isStopped = true;
      await pollLoops;
    },
  };
};
