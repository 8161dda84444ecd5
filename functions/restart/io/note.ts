import type { Restart, RestartNote } from '../../contract/restarts.ts';
import type { Ports } from '../../ports.ts';
import type { RestartJournal, ServiceView } from '../../restart-ports.ts';
import { canonical } from '../../state/published-parameter.ts';
import { type Listing, noteFor } from '../changes.ts';
import { withDeployments } from '../deployments.ts';
import { fitted } from '../fit-note.ts';

/** Changes the restart record and returns the result. `change` runs again if another pass wrote in the meantime. */
export type ChangeNote = (change: (note: RestartNote) => RestartNote) => Promise<RestartNote>;

/** An evacuation starts one pass per cache, and only one of them wins each round. */
const maxAttempts = 20;
const maxPauseMs = 200;

export const changingNote =
  (
    { restartJournal, clock }: { restartJournal: RestartJournal } & Pick<Ports, 'clock'>,
    listing: Listing,
  ): ChangeNote =>
  async (change) => {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const stored = await restartJournal.read();
      const note = fitted(change(noteFor(stored?.note, listing)));
      if (canonical(note) === canonical(stored?.note)) return note;
      if (await restartJournal.replace(note, stored?.revision)) return note;
      await clock.sleep(Math.random() * maxPauseMs);
    }
    throw new Error(`other passes changed the restart record ${maxAttempts} times in a row`);
  };

/** A state transition in one service's restart. */
export interface Move {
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
export const storeMoves = async <T extends Move>(
  changeNote: ChangeNote,
  moves: readonly T[],
): Promise<readonly T[]> => {
  let made: readonly T[] = [];
  if (moves.length === 0) return made;
  await changeNote((note) => {
    made = moves.filter(({ name, from }) => canonical(note.services[name]?.restart) === canonical(from));
    const services = made.map(({ name, to, view }) => [
      name,
      { ...withDeployments(note.services[name], view), restart: to },
    ]);
    return { ...note, services: { ...note.services, ...Object.fromEntries(services) } };
  });
  return made;
};
