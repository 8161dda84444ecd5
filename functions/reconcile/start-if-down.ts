import type { ReconcileMemory } from '../contract/journal.ts';
import { isSeparationAsked } from '../domain/approval.ts';
import { type Retrigger, retrigger } from '../domain/level-trigger.ts';
import { outageIn } from '../domain/outage-seen.ts';
import type { Observation } from '../domain/readings.ts';
import type { Assessed } from '../domain/watch.ts';
import { startRun } from './start-run.ts';
import type { Pass, ReconcilePorts } from './turn.ts';

interface Seen {
  readonly observation: Observation;
  readonly assessed: Assessed;
  readonly memory: ReconcileMemory | undefined;
  /** A live run holds the claim. */
  readonly runsNow: boolean;
}

/**
 * The level trigger: starts the workflow while clients cannot be shown to be served, no run is at work, and the switch
 * allows it. A run that only waits for people does not block an automatic run. Returns what to remember.
 */
export const startIfDown = async (
  ports: ReconcilePorts,
  { name, datastore }: Pass,
  { observation, assessed, memory, runsNow }: Seen,
): Promise<Retrigger> => {
  const now = ports.clock.now();
  const { seen, isReady } = outageIn(assessed, { policy: datastore.policy, downSince: memory?.downSince, now });
  const isForbidden = observation.automation === 'off' || observation.automation === 'unreadable';
  const { claim, approval } = observation.incident;
  const isVoiding = isSeparationAsked(approval, now);
  const onlyWaits = claim?.yielding === true && observation.automation === 'auto' && isReady && !isVoiding;
  const mayStart = (!runsNow || onlyWaits) && !isForbidden;
  const level = retrigger(memory, { outage: seen, mayStart, isReady, now });
  if (level.start && level.memory.downSince) {
    const { attempts: attempt, downSince } = level.memory;
    const detail = `${assessed.situation.detail}; bad looks`;
    await startRun(ports, { datastore: name, since: new Date(downSince), attempt, detail });
  }
  return level.memory;
};
