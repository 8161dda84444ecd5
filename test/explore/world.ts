import type { RunRecord } from '../../sandbox/checkers.ts';
import type { Setting } from '../simulation/assembly/shapes.ts';
import { blueprintOf } from '../simulation/blueprint.ts';
import { diceFor } from '../simulation/dice.ts';
import { installVirtualTime } from '../simulation/virtual-time.ts';
import { buildWorld, type SimulatedWorld } from '../simulation/world.ts';
import { createClients } from '../stage/actors/clients.ts';
import { createStage } from '../stage/create-stage.ts';
import { runRecordOf } from '../stage/record.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { type Answers, applyAnswers } from './answers.ts';

/**
 * The search's additions to the stage: the links from a client's Region, connections over them, pages as data, and S3.
 */
export type Wires = Pick<SimulatedWorld, 'network' | 'redis' | 'pages' | 'services'>;

const START = Date.parse('2026-11-23T08:00:00Z');
const limits = { untilMs: START + 48 * 3_600_000 };
/** Everything that differs between stories is in the sequence. */
const seed = 1;

/**
 * Runs in a settled world, under virtual time, and returns the run's record. Rejects if `play` or one of its delayed
 * actions fails.
 */
export const inWorld = async (
  { shape, answers, ...setting }: Setting & { readonly shape: Shape; readonly answers?: Answers | undefined },
  play: (stage: Stage, wires: Wires) => Promise<void>,
): Promise<RunRecord> => {
  const blueprint = await blueprintOf(shape, setting);
  const time = installVirtualTime({ start: START, random: diceFor(seed, 'Math.random') });
  const failures: unknown[] = [];
  const onFailure = (error: unknown): void => void failures.push(error);
  const { stackTraceLimit } = Error;
  // Collecting stack traces makes errors slow.
  Error.stackTraceLimit = 0;
  try {
    const options = { seed, clock: time.clock, quiet: time.quiet, latencyMs: 20, bypassesSdk: () => true };
    const world = await time.drive(buildWorld({ ...blueprint, ...options }), limits);
    applyAnswers(world, answers);
    const clients = Object.keys(world.config.datastores).map((name) => createClients(world, name));
    const stage = createStage({ world, clients, random: diceFor(seed, 'scenario'), onFailure });
    for (const each of [world, ...clients]) each.start();
    const settlingMs = stage.config.datastores[stage.datastore]?.profile === 'fast' ? 125_000 : 305_000;
    const played = stage.advance(settlingMs).then(() => play(stage, world));
    await time.drive(played, limits).catch(onFailure);
    for (const each of [...clients, world]) each.stop();
    if (failures.length > 0) throw failures[0];
    return runRecordOf(world, clients, { startedAt: START });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    time.uninstall();
  }
};
