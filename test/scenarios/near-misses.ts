import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, staysFor } from './moves.ts';

type Disruption = (stage: Stage, persistenceMs: number) => Promise<void>;

/** From half the persistence to twice as long. */
const around = ({ random }: Stage, persistenceMs: number): number => persistenceMs * (0.5 + 1.5 * random());

/** A blackout may lead to a promotion only if it outlasts the persistence. */
const blip: Disruption = async (stage, persistenceMs) => {
  const lastsMs = around(stage, persistenceMs);
  const isCalled = (): boolean => stage.see.incident(stage.preferred).intent?.kind === 'promote';
  losePrimary(stage);
  await stage.advance(lastsMs);
  stage.network.heal(stage.primary);
  await stage.advance(persistenceMs);
  if (lastsMs < persistenceMs && isCalled()) throw new Error(`a blackout of ${lastsMs} ms led to a promotion`);
};

/** The primary keeps serving its own clients, so the checkers do not allow a promotion. */
const flappingLink: Disruption = async (stage, persistenceMs) => {
  for (let flaps = 0; flaps < 2; flaps += 1) {
    stage.network.cut(stage.primary, stage.preferred);
    await staysFor(stage, around(stage, persistenceMs));
    stage.network.mend(stage.primary, stage.preferred);
    await staysFor(stage, (stage.random() * persistenceMs) / 2);
  }
};

/** Disruptions that end close to the promotion call. Each seed runs a different case. */
export const nearMisses: Scenario = {
  name: 'trouble-around-the-persistence',
  about:
    'A blackout or a flapping link lasts about as long as the persistence, perhaps without a heartbeat writer: a primary that serves clients is never replaced.',
  play: async (stage) => {
    const { config, datastore, functions, primary, random } = stage;
    const persistenceMs = (config.datastores[datastore]?.policy.persistence ?? 0) * 1000;
    functions.setSchedule(primary, 'Probe', random() < 2 / 3);
    await stage.advance(around(stage, persistenceMs));
    await (random() < 0.5 ? blip : flappingLink)(stage, persistenceMs);
    functions.setSchedule(primary, 'Probe', true);
  },
};
