import { DescribeExecutionCommand, SFNClient, StopExecutionCommand } from '@aws-sdk/client-sfn';
import { largest } from '../table.ts';
import { connectToPrimary, getLatestPublished, type Stage, waitUntil, waitUntilSettled } from './stage.ts';

/** The effects of one switchover on the clients. */
export interface SwitchoverResult {
  /** Undefined if the run was stopped. */
  readonly outcome: string | undefined;
  readonly reason: string | undefined;
  /** The longest gap between two acknowledged writes from one client. */
  readonly waitMs: number;
  readonly writes: number;
  readonly lost: number;
  /** The time from stopping the run until the old primary responded to a write again, by accepting or rejecting it. */
  readonly fencedMs?: number;
}

/** The states in which a run can be stopped, at a random point in the state's first second. */
const states = ['AssessHealth', 'SwitchOver', 'CheckPromotion', 'PublishParameters', 'VerifyCutover'];

/**
 * Moves the primary to the other Region. Waits until clients write there, or to the original primary if the run was
 * stopped early.
 */
export const moveOnce = async (
  stage: Stage,
  { isStopped }: { readonly isStopped: boolean },
): Promise<SwitchoverResult> => {
  const { world, scenario, clients } = stage;
  const from = clients.map(({ acknowledged }) => acknowledged.length - 1);
  const region = getLatestPublished(stage)?.primaryRegion === scenario.home ? scenario.standby : scenario.home;
  const sfn = world.client(SFNClient, region);
  const historyStart = world.history.entries.length;
  const executionArn = await world.startExecution(region, { datastore: scenario.datastore, mode: 'switchover' });
  const fencedMs = isStopped ? await stopAtRandomState(stage, { sfn, executionArn, historyStart }) : undefined;
  const end = async () => sfn.send(new DescribeExecutionCommand({ executionArn }));
  await waitUntil(`the end of ${executionArn}`, async () => (await end()).status !== 'RUNNING');
  const { outcome, reason } = JSON.parse((await end()).output ?? '{}');
  await waitUntilSettled(stage);
  const writes = clients.map(({ acknowledged }, index) => acknowledged.slice(from[index]));
  return {
    outcome,
    reason,
    waitMs: largest(writes.flatMap((all) => all.map(({ at }, index) => at - (all[index - 1]?.at ?? at)))),
    writes: writes.flat().length,
    lost: await countLostWrites(stage, writes.flat()),
    ...(fencedMs !== undefined && { fencedMs }),
  };
};

interface Run {
  readonly sfn: SFNClient;
  readonly executionArn: string;
  /** The length of the history before the run. */
  readonly historyStart: number;
}

const stopAtRandomState = async (stage: Stage, { sfn, executionArn, historyStart }: Run): Promise<number> => {
  const { world, random } = stage;
  const state = states[Math.floor(random() * states.length)];
  const old = connectToPrimary(stage);
  try {
    const hasBegun = () =>
      world.history.entries
        .slice(historyStart)
        .some(({ kind, name, detail }) => (kind === 'state' && name === state) || detail?.at === 'ended');
    await waitUntil(`the state ${state}`, async () => {
      const { status } = await sfn.send(new DescribeExecutionCommand({ executionArn }));
      return hasBegun() || status !== 'RUNNING';
    });
    await new Promise((resolve) => setTimeout(resolve, random() * 1000));
    // The run may have finished in the meantime.
    await sfn.send(new StopExecutionCommand({ executionArn })).catch(() => {});
    const since = performance.now();
    // A replica rejects the write, which also shows that clients are no longer blocked.
    await old.set('bench:fence', 1, 'PX', 1000).catch(() => {});
    return performance.now() - since;
  } finally {
    old.disconnect();
  }
};

/** Counts the acknowledged writes that are missing from the published primary. */
const countLostWrites = async (
  stage: Stage,
  writes: readonly { readonly key: string; readonly value: string }[],
): Promise<number> => {
  const redis = connectToPrimary(stage);
  try {
    const stored = await redis.mget(writes.map(({ key }) => key));
    return writes.filter(({ value }, index) => stored[index] !== value).length;
  } finally {
    redis.disconnect();
  }
};
