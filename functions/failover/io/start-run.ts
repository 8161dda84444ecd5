import type { Ports } from '../../ports.ts';
import { executionName } from '../../state/claim.ts';
import { canonical } from '../../state/published-parameter.ts';

/**
 * Starts the run that watches an outage. The name of the run contains the time at which the outage began, so that
 * several starts for the same outage make one run. `requestedBy` is always `reconcile`, which every version treats as
 * an automatic trigger. An older version would take a new word for a person.
 */
export const startRun = async (
  { executions }: Pick<Ports, 'executions'>,
  { datastore, since, attempt, detail }: { datastore: string; since: Date; attempt?: number; detail: string },
): Promise<void> => {
  const reason = `${detail} since ${since.toISOString()}`.slice(0, 500);
  await executions.start(
    executionName(datastore, since, attempt),
    canonical({ datastore, reason, requestedBy: 'reconcile' }),
  );
};
