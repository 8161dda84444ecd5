import type { Restart, RestartRecord } from '../../contract/restarts.ts';
import type { Ports } from '../../ports.ts';
import type { RestartJournal, ServiceView } from '../../restart-ports.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { pruneRestartRecord, type RestartSettings } from '../changes.ts';
import { withDeployments } from '../deployments.ts';
import { fitToItemLimit } from '../fit-record.ts';

/** Changes the restart record and returns the result. `change` runs again if another pass wrote in the meantime. */
export type UpdateRestartRecord = (change: (note: RestartRecord) => RestartRecord) => Promise<RestartRecord>;

/** An evacuation starts one pass per cache, and only one of their writes succeeds in each round. */
const maxAttempts = 20;
const maxPauseMs = 200;

export const createRecordUpdater =
  (
    { restartJournal, clock }: { restartJournal: RestartJournal } & Pick<Ports, 'clock'>,
    listing: RestartSettings,
  ): UpdateRestartRecord =>
  async (change) => {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const stored = await restartJournal.read();
      const note = fitToItemLimit(change(pruneRestartRecord(stored?.note, listing)));
      if (canonicalJson(note) === canonicalJson(stored?.note)) return note;
      if (await restartJournal.replace(note, stored?.revision)) return note;
      await clock.sleep(Math.random() * maxPauseMs);
    }
    throw new Error(`other passes changed the restart record ${maxAttempts} times in a row`);
  };

/** A state transition in one service's restart. */
export interface RestartTransition {
  readonly name: string;
  readonly from: Restart;
  readonly to: Restart;
  /** What ECS reported before a call, so that its deployments are recorded before a rollback can revive one. */
  readonly view?: ServiceView | undefined;
}

/**
 * Stores and returns the transitions whose restart has not changed in the meantime, so that only one pass makes each
 * transition.
 */
export const storeTransitions = async <T extends RestartTransition>(
  updateRecord: UpdateRestartRecord,
  transitions: readonly T[],
): Promise<readonly T[]> => {
  let applied: readonly T[] = [];
  if (transitions.length === 0) return applied;
  await updateRecord((note) => {
    applied = transitions.filter(
      ({ name, from }) => canonicalJson(note.services[name]?.restart) === canonicalJson(from),
    );
    const services = applied.map(({ name, to, view }) => [
      name,
      { ...withDeployments(note.services[name], view), restart: to },
    ]);
    return { ...note, services: { ...note.services, ...Object.fromEntries(services) } };
  });
  return applied;
};
