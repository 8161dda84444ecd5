import { nothingToDo } from '../../functions/advice/words.ts';
import type { Line } from '../text.ts';
import type { Clients } from './client-state.ts';

/** What the status of a datastore or cache begins with. */
export interface Summary {
  readonly name: string;
  readonly state: Clients['state'];
  readonly hasTodo: boolean;
}

/** The last line of a status with several parts, whose first ones scroll away. Pure. */
export const statusVerdict = (all: readonly Summary[]): Line => {
  const those = (matches: (each: Summary) => boolean): string =>
    all.flatMap((each) => (matches(each) ? each.name : [])).join(', ');
  const unserved = those(({ state }) => state === 'unserved');
  const unknown = those(({ state }) => state === 'unknown');
  const todo = those(({ hasTodo }) => hasTodo);
  const sentences = [
    unserved && `Some or all clients of ${unserved} cannot write.`,
    unknown && `Whether the clients of ${unknown} can write is not known.`,
    !unserved && !unknown && 'The last checks found no outage.',
    todo ? `See the advice for ${todo} above.` : nothingToDo,
  ];
  return { text: sentences.filter(Boolean).join(' '), style: unserved ? 'bad' : unknown || todo ? 'warn' : 'good' };
};
