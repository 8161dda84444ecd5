import type { Restart, RestartRecord } from '../../contract/restarts.ts';
import type { Ports } from '../../ports.ts';
import type { RestartJournal, ServiceView } from '../../restart-ports.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { pruneRestartRecord, type RestartSettings } from '../changes.ts';
import { withDeployments } from '../deployments.ts';
import { fitToItemLimit } from '../fit-record.ts';

/** Changes the restart record and returns the result. `change` runs again if another pass wrote in the meantime. */
export type UpdateRestartRecord = (change: (record: RestartRecord) => RestartRecord) => Promise<RestartRecord>;

/** An evacuation starts one pass per cache, and only one of their writes succeeds in each round. */
const maxAttempts = 20;
const maxPauseMs = 200;

export const createRecordUpdater =
  (
    { restartJournal, clock }: { restartJournal: RestartJournal } & Pick<Ports, 'clock'>,
    settings: RestartSettings,
  ): UpdateRestartRecord =>
  async (change) => {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const storedItem = await restartJournal.read();
      const record = fitToItemLimit(change(pruneRestartRecord(storedItem?.note, settings)));
      if (canonicalJson(record) === canonicalJson(storedItem?.note)) return record;
      if (await restartJournal.replace(record, storedItem?.revision)) return record;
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
  let appliedTransitions: readonly T[] = [];
  if (transitions.length === 0) return appliedTransitions;
  await updateRecord((record) => {
    appliedTransitions = transitions.filter(
      ({ name, from }) => canonicalJson(record.services[name]?.restart) === canonicalJson(from),
    );
    const services = appliedTransitions.map(({ name, to, view }) => [
      name,
      { ...withDeployments(record.services[name], view), restart: to },
    ]);
    return { ...record, services: { ...record.services, ...Object.fromEntries(services) } };
  });
  return appliedTransitions;
};
