import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import type { LaterChecks } from '../signals-at-close.ts';

/**
 * Reads the checks for the final page of a run that has waited. Never rejects, because the page must be sent even if
 * the journal is failing.
 */
export const readLaterChecks = async (journal: Ports['journal'], datastore: string): Promise<LaterChecks> => {
  const [probe, incident] = await Promise.all([
    attemptOrUnknown(() => journal.readProbe(datastore)),
    attemptOrUnknown(() => journal.readIncident(datastore)),
  ]);
  return { probe: valueOrUndefined(probe), outage: valueOrUndefined(incident)?.outage };
};
