import { GetExecutionHistoryCommand, SFNClient } from '@aws-sdk/client-sfn';
import * as z from 'zod';
import type { Config } from '../functions/contract/config.ts';
import { probeIntervalSeconds } from '../functions/contract/policy.ts';
import type { Entry } from '../sandbox/history.ts';
import { noWorldDelays, startWorld, type World } from '../sandbox/world.ts';
import type { Deployment } from './deployments.ts';

/** A failover after an outage of the primary Region. `entries` is the history since the outage began. */
export interface BlackoutRun {
  readonly entries: readonly Entry[];
  readonly outputs: StateOutputs;
  readonly world: World;
}

export interface BlackoutOptions {
  /** Whether the Route 53 control plane, which runs in us-east-1, goes down with that Region. */
  readonly route53: 'up' | 'down';
  /** The time from the promotion call until the promotion takes effect. */
  readonly promotionMs: number;
}

const primary = 'us-east-1';
export const target = 'us-west-2';

/** Publishes the initial endpoint and runs `Probe` in every Region while the datastore is healthy. */
const settle = async (world: World, looks = 2): Promise<void> => {
  for (const region of [primary, target]) await world.invoke(region, 'Reconcile');
  for (let look = 0; look < looks; look++) {
    world.advance(10_000);
    for (const region of [primary, target]) await world.invoke(region, 'Probe', { looks: 1 });
  }
  // `Reconcile` makes some one-time writes after a first deployment. Run it now to keep them out of the measurement.
  for (const region of [primary, target]) await world.invoke(region, 'Reconcile');
};

/**
 * Runs `Probe` at its normal interval until the outage has lasted long enough to start the workflow. The first two
 * invocations only detect that replication has stopped.
 */
const probeUntilRunStarts = async (world: World, { datastores }: Config): Promise<void> => {
  for (const { policy, profile } of Object.values(datastores)) {
    const interval = probeIntervalSeconds[profile];
    for (let elapsed = -2 * interval; elapsed <= policy.persistence; elapsed += interval) {
      world.advance(interval * 1000);
      await world.invoke(target, 'Probe', { looks: 1 });
    }
  }
};

/** The ARN of the running execution. */
const findRunningExecution = ({ history }: World): string => {
  const started = history.entries.findLast(({ kind, name }) => kind === 'execution' && name === 'RUNNING');
  if (!started) throw new Error('Probe did not start a run');
  const { arn, execution } = started.detail ?? {};
  return `${String(arn).replace(':stateMachine:', ':execution:')}:${execution}`;
};

/**
 * Starts a sandbox with real servers and the deployed bundles, takes down its primary Region, and runs the workflow to
 * completion. It advances the sandbox clock instead of waiting. `use` is called before the sandbox stops.
 */
export const blackoutRun = async <T>(
  { config, assembly }: Deployment,
  { route53, promotionMs }: BlackoutOptions,
  use: (run: BlackoutRun) => Promise<T> | T,
): Promise<T> => {
  const delays = {
    ...noWorldDelays,
    elasticache: { ...noWorldDelays.elasticache, promotionWritable: promotionMs, promotionVisible: promotionMs },
  };
  const world = await startWorld({ config, assembly, delays, schedules: 'never' });
  try {
    await settle(world);
    world.blackout(primary);
    world.network.setRoute53(route53);
    const from = world.history.entries.length;
    await probeUntilRunStarts(world, config);
    const arn = findRunningExecution(world);
    const { status, output, cause } = await world.execution(arn);
    if (status !== 'SUCCEEDED' || !output?.includes('"lossy"'))
      throw new Error(`the run did not fail over: ${status} ${output ?? cause}`);
    await world.drained();
    return await use({ entries: world.history.entries.slice(from), outputs: await stateOutputs(world, arn), world });
  } finally {
    await world.stop();
  }
};

/** The last output of each state in an execution, by state name. */
type StateOutputs = ReadonlyMap<string, unknown>;

const region = (arn: string): string => arn.split(':')[3] ?? '';

const stateOutputs = async (world: World, executionArn: string): Promise<StateOutputs> => {
  const client = world.client(SFNClient, region(executionArn));
  const outputs = new Map<string, unknown>();
  let nextToken: string | undefined;
  do {
    const page = await client.send(new GetExecutionHistoryCommand({ executionArn, maxResults: 1000, nextToken }));
    for (const { stateExitedEventDetails: exited } of page.events ?? [])
      if (exited?.name !== undefined) outputs.set(exited.name, JSON.parse(exited.output ?? 'null'));
    nextToken = page.nextToken;
  } while (nextToken !== undefined);
  return outputs;
};

const Timestamps = z.looseObject({
  assessment: z.looseObject({ assessedAt: z.string() }),
  promotion: z.looseObject({ evidenceReadAt: z.string() }),
  verification: z.looseObject({ verifiedAt: z.string() }),
});

/** Extracts the timestamps that only appear in state outputs, in milliseconds since the epoch. */
export const getRunTimestamps = (outputs: StateOutputs) => {
  const { assessment, promotion, verification } = Timestamps.parse(outputs.get('VerifyCutover'));
  return {
    assessedAt: Date.parse(assessment.assessedAt),
    evidenceReadAt: Date.parse(promotion.evidenceReadAt),
    verifiedAt: Date.parse(verification.verifiedAt),
  };
};
