import { type Lead, nothingToDo } from '../../functions/paging/lead/lead.ts';
import type { Line } from '../text.ts';

/** What the status of a datastore or cache begins with. */
export interface Summary extends Pick<Lead, 'state' | 'isIdle'> {
  readonly name: string;
}

/** The last line of a status with several parts, whose first ones scroll away. Pure. */
export const statusVerdict = (all: readonly Summary[]): Line => {
  const those = (matches: (each: Summary) => boolean): string =>
    all.flatMap((each) => (matches(each) ? each.name : [])).join(', ');
  const unserved = those(({ state }) => state === 'unserved');
  const unknown = those(({ state }) => state === 'unknown');
  const todo = those(({ isIdle }) => !isIdle);
  const sentences = [
    unserved && `Some or all clients of ${unserved} cannot write.`,
    unknown && `Whether the clients of ${unknown} can write is not known.`,
    !unserved && !unknown && 'The last checks found no outage.',
    todo ? `See the advice for ${todo} above.` : nothingToDo,
  ];
  return { text: sentences.filter(Boolean).join(' '), style: unserved ? 'bad' : unknown || todo ? 'warn' : 'good' };
};
