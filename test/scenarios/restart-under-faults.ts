import { names } from '../../functions/contract/names.ts';
import { failingTask, idleTask } from '../../sandbox/aws/services/ecs/model.ts';
import { plainFaults } from '../../sandbox/faults.ts';
import { oneOf } from '../simulation/dice.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { attempt, minute, second } from './moves.ts';

/** None of these changes a host. Each either resembles a change or makes `Restart` forget or repeat something. */
const decoys: readonly ((stage: Stage, region: string) => unknown)[] = [
  ({ people, datastore }, region) =>
    people.putParameter(region, names.plainParameter(datastore, 'primary'), 'cache.example.org'),
  ({ people, datastore }, region) => people.putParameter(region, names.plainParameter(datastore, 'primary'), undefined),
  ({ people, datastore }, region) => people.putParameter(region, names.endpointParameter(datastore), undefined),
  ({ people, see }, region) => people.start(see.writer() ?? region),
  ({ ecs }, region) => ecs.rollBack(ecs.web(region)),
  ({ ecs }, region) => ecs.redeploy(region),
  ({ ecs }, region) => ecs.change(ecs.web(region), { runTask: failingTask }),
  ({ functions }, region) => functions.kill(region, 'Restart'),
  ({ functions }, region) =>
    void attempt(() => Promise.all([1, 2, 3].map(() => functions.invoke(region, 'Restart', {})))),
];

/** Up to a fifth of the calls of `Restart` fail, and up to half of its calls to restart a service. */
const troubleRestart = ({ faults, random }: Stage): void => {
  const share = random() / plainFaults.length;
  for (const kind of plainFaults) {
    faults.add({ operation: 'UpdateService', callers: 'functions', chance: share / 2 }, { kind });
    faults.add({ function: 'Restart', chance: share / 5 }, { kind });
  }
};

/**
 * Promotions take only seconds here, so each waits until the previous one is published. Otherwise, it could finish
 * during that publication.
 */
const move = async ({ advance, people, random, regions, see, until }: Stage, times: number): Promise<void> => {
  for (let left = times; left > 0; left--) {
    await advance(random() * minute);
    const to = regions.find((region) => region !== see.writer()) ?? '';
    await people.promote(to);
    const isPublished = () => regions.every((region) => see.published(region)?.primaryRegion === to);
    await until('both Regions publish it', isPublished, { within: 2 * minute, every: 5 * second });
  }
};

/** Operators repair a stuck service, after a pass of `Restart` has had its chance to force another deployment. */
const answerPages = ({ history, ecs, after }: Stage): void =>
  void history.follow(({ kind, region = '', detail }) => {
    if (kind !== 'page' || !/^DIFFERENCE.*RestartStuck/.test(String(detail?.subject))) return;
    after(70 * second, async () => {
      ecs.change(ecs.web(region), { runTask: idleTask });
      await ecs.redeploy(region);
    });
  });

/** Kept short, because docs/measurements.md runs it a thousand times. N32 and L11 check it. */
export const restartUnderFaults: Scenario = {
  name: 'restart-under-faults',
  about:
    'The primary moves up to twice while the calls of Restart fail, rollouts roll back, and operators edit parameters: no service is restarted without a change of host.',
  profile: 'economy',
  ecsServices: true,
  pace: { writeEveryMs: 30 * second, lookEveryMs: minute },
  play: async (stage) => {
    const { ecs, regions, random } = stage;
    Object.assign(ecs.delays, { provision: 5000, healthCheck: 10_000, drain: 10_000, readLag: random() * 30_000 });
    Object.assign(stage.elasticache.delays, {
      promotionWritable: 5000,
      promotionVisible: 10_000,
      promotionSettled: 5000,
    });
    troubleRestart(stage);
    answerPages(stage);
    const sometime = (act: () => unknown): void => stage.after(random() * 3 * minute, () => attempt(async () => act()));
    const moves = oneOf([0, 1, 1, 2], random);
    stage.after(0, () => attempt(() => move(stage, moves)));
    for (let left = 5; left > 0; left--) sometime(() => oneOf(decoys, random)(stage, oneOf(regions, random)));
    await stage.advance(4 * minute);
  },
};
