import { names } from '../../functions/contract/names.ts';
import type { Stage } from '../stage/stage.ts';
import { attempt } from './moves.ts';

/**
 * Restores the state before the first deployment: nothing is published, the journals are empty, and there is no DNS
 * record. Some of this may already be deleted.
 */
export const forgetEverything = async (stage: Stage): Promise<void> => {
  await attempt(() => stage.people.deleteRecord());
  // Route 53 takes up to a minute for each batch of a zone. Meanwhile `Reconcile` would restore what was deleted.
  for (const region of stage.regions) stage.functions.setSchedule(region, 'Reconcile', false);
  await stage.advance(70_000);
  await attempt(() => stage.people.deleteEpochRecord());
  // A running `Probe` would write back what it had read from the journal.
  for (const region of stage.regions) stage.functions.setSchedule(region, 'Probe', false);
  await stage.advance(70_000);
  for (const region of stage.regions) {
    await attempt(() => stage.people.putParameter(region, names.endpointParameter(stage.datastore), undefined));
    for (const item of ['incident', 'probe', 'reconcile'] as const) stage.journals.forget(region, item);
    for (const name of ['Probe', 'Reconcile']) stage.functions.setSchedule(region, name, true);
  }
};
