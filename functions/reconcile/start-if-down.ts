import type { ReconcileMemory } from '../contract/journal.ts';
import { isSeparationAsked } from '../domain/approval.ts';
import { type Level, levelTrigger } from '../domain/level-trigger.ts';
import { outageIn } from '../domain/outage-seen.ts';
import type { Readings } from '../domain/readings.ts';
import type { Watched } from '../domain/watch.ts';
import { startRun } from './start-run.ts';
import type { ReconcilePorts, Turn } from './turn.ts';

interface Seen {
  readonly readings: Readings;
  readonly watched: Watched;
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
  { name, datastore }: Turn,
  { readings, watched, memory, runsNow }: Seen,
): Promise<Level> => {
  const now = ports.clock.now();
  const { seen, isReady } = outageIn(watched, { policy: datastore.policy, downSince: memory?.downSince, now });
  const isForbidden = readings.automation === 'off' || readings.automation === 'unreadable';
  const { claim, approval } = readings.incident;
  const isVoiding = isSeparationAsked(approval, now);
  const onlyWaits = claim?.yielding === true && readings.automation === 'auto' && isReady && !isVoiding;
  const mayStart = (!runsNow || onlyWaits) && !isForbidden;
  const level = levelTrigger(memory, { outage: seen, mayStart, isReady, now });
  if (level.start && level.memory.downSince) {
    const { attempts: attempt, downSince } = level.memory;
    const detail = `${watched.situation.detail}; bad looks`;
    await startRun(ports, { datastore: name, since: new Date(downSince), attempt, detail });
  }
  return level.memory;
};
