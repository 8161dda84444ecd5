import type { Ports } from '../../ports.ts';
import { buildExecutionName } from '../../state/lock.ts';
import { canonicalJson } from '../../state/published-parameter.ts';

/**
 * Starts the run that handles an outage. The run's name contains the outage's start time, so several starts for the
 * same outage produce a single run. `requestedBy` is always `reconcile`, which marks an automatic trigger.
 */
export const startRun = async (
  { executions }: Pick<Ports, 'executions'>,
  { datastore, since, attempt, detail }: { datastore: string; since: Date; attempt?: number; detail: string },
): Promise<void> => {
  const reason = `${detail} since ${since.toISOString()}`.slice(0, 500);
  await executions.start(
    buildExecutionName(datastore, since, attempt),
    canonicalJson({ datastore, reason, requestedBy: 'reconcile' }),
  );
};
