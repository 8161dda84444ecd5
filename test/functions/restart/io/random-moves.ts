import { ecs as ecsAdapter } from '../../../../functions/aws/ecs.ts';
import { names } from '../../../../functions/contract/names.ts';
import type { PublishedEndpoint } from '../../../../functions/contract/published-endpoint.ts';
import { restart } from '../../../../functions/handlers/restart.ts';
import { publishParameter } from '../../../../functions/publication/io/parameter.ts';
import { evaluateServiceState } from '../../../../functions/restart/service-state.ts';
import { failingTask, idleTask } from '../../../../sandbox/aws/services/ecs/model.ts';
import { createEcs, type Ecs } from '../../../../sandbox/aws/services/ecs.ts';
import { History } from '../../../../sandbox/history.ts';
import { diceFor, oneOf } from '../../../simulation/dice.ts';
import { manualClock } from '../../../support/manual-clock.ts';
import { stage } from '../../../support/ports.ts';
import { recordOf } from '../../../support/readings.ts';
import { configWith, east, endpointOf, now, sessions, west } from '../../../support/sessions.ts';
import { account, frontWorld } from '../../aws/front-world.ts';
import { noRestarts, noRuns, restartJournalTwin, withDates } from './twins.ts';

/**
 * Simulates random moves of a datastore with the real `Restart` and the sandbox's ECS, but without the rest of a
 * simulated world.
 */

export interface Move {
  /** `Restart` reported `follows` after some pass. */
  readonly hasFollowed: boolean;
  /** `Restart` reported `follows` while a task had a different host. */
  readonly isFalse: boolean;
  readonly isRolledBack: boolean;
}

interface Options {
  readonly seed: number;
  readonly rollbackRenewsDate: boolean;
}

export const movesPerSeed = 5;

/** Each move is followed by 1 to 15 minutes, during which something happens to the service about every two minutes. */
export const randomMoves = async ({ seed, rollbackRenewsDate }: Options): Promise<readonly Move[]> => {
  const dice = diceFor(seed, 'moves');
  const { clock, ecs, pass, publish, follows } = await settled(rollbackRenewsDate);
  const moves: Move[] = [];
  for (let count = 1; count <= movesPerSeed; count++) {
    ecs.delays.readLag = oneOf([0, 2_000, 10_000, 30_000], dice);
    const published = recordOf(count % 2 === 1 ? west : east, count + 1);
    const move = { hasFollowed: false, isFalse: false, isRolledBack: false };
    const movedAt = clock.now();
    await publish(published);
    if (dice() < 0.9) await pass({ detail: { name: hostParameter } });
    for (let minutes = 1 + Math.floor(dice() * 15); minutes > 0; minutes--) {
      if (dice() < 0.5) clock.after(dice() * minute, () => oneOf(acts, dice)(ecs, dice));
      await clock.advance(minute);
      await pass({});
      const { tasks = [], rollouts = [] } = { ...ecs.getState(web) };
      const isSaid = await follows(published);
      move.hasFollowed ||= isSaid;
      move.isFalse ||= isSaid && tasks.some(({ environment: { HOST } }) => HOST && HOST !== published.primary);
      move.isRolledBack ||= rollouts.some(
        ({ status, createdAt }) => createdAt >= movedAt && status.startsWith('ROLLBACK'),
      );
    }
    moves.push(move);
    await clock.advance(dice() * minute);
  }
  return moves;
};

const minute = 60_000;
const listed = { cluster: 'production', service: 'web' };
const web = { ...listed, region: west };
const hostParameter = names.plainParameter('sessions', 'primary');
const reading = { secrets: { HOST: hostParameter }, environment: {} };

type Act = (ecs: Ecs, dice: () => number) => void;

const release: Act = (ecs, dice) => ecs.release(web, { ...reading, image: `web:${Math.floor(dice() * 1e6)}` });
const revert: Act = (ecs, dice) =>
  ecs.release(web, { secrets: {}, environment: { HOST: endpointOf(oneOf([east, west], dice)) } });
const rollBack: Act = (ecs) => ecs.rollBack(web);
const failTasks: Act = (ecs) => ecs.change(web, { runTask: failingTask });
const mendTasks: Act = (ecs) => ecs.change(web, { runTask: idleTask });
const killTasks: Act = (ecs) => ecs.killTasks(web);
const acts = [
  release,
  release,
  release,
  revert,
  rollBack,
  rollBack,
  failTasks,
  mendTasks,
  mendTasks,
  mendTasks,
  killTasks,
];

/** A service in us-west-2 whose tasks run with the host of us-east-1, after the first pass. */
const settled = async (rollbackRenewsDate: boolean) => {
  const clock = manualClock(now);
  const { ports } = stage();
  const ecs = createEcs({
    ...{ clock, account, history: new History(clock), network: { isUnreachable: () => false } },
    parameter: (region, name) => ports.parameters.current(region, name)?.value,
  });
  const time = { now: () => new Date(clock.now()), sleep: async () => {} };
  const used = {
    ...{ ...ports, clock: time, restartJournal: restartJournalTwin() },
    ecs: ecsAdapter({ ...frontWorld([ecs.service]).world, clock: time }),
    restarts: noRestarts,
    runs: noRuns,
    parameters: withDates(ports.parameters, clock.now),
  };
  const config = configWith({ ecsServices: { [west]: [listed] } });
  const datastore = { ...sessions, ecsServices: config.datastores.sessions?.ecsServices };
  const pass = restart(used, { config, region: west, installation: 'first' });
  const publish = (parameter: PublishedEndpoint) => publishParameter(used, { localRegion: west, datastore, parameter });
  const follows = async (published: PublishedEndpoint): Promise<boolean> => {
    const { note } = { ...(await used.restartJournal.read()) };
    return evaluateServiceState(note, { service: listed, published, now: time.now() }).state === 'follows';
  };
  await publish(recordOf(east, 1));
  ecs.putService(web, { ...reading, rollbackRenewsDate });
  await clock.advance(5 * minute);
  await pass({});
  await clock.advance(minute / 2);
  return { clock, ecs, pass, publish, follows };
};
