import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { rolesDuring } from './roles.ts';
import { trueStatesDuring } from './true-state.ts';

interface Seen {
  readonly at: number;
  readonly datastore: string;
  /** The old primary's Region. */
  readonly region: string;
  /** The observer's Region. @default region */
  readonly by?: string;
}

/** Whether an old primary was still accepting writes while the observer could not reach the new primary. */
export const wasReplacedUnseen = (record: RunRecord, { at, datastore, region, by = region }: Seen): boolean => {
  const window = { from: at - bounds.news, to: at };
  const roles = rolesDuring(record, datastore, window);
  const primary = roles.at(-1)?.primary ?? '';
  const isDeaf = trueStatesDuring(record, window).every(({ reaches }) => !reaches(by, primary, 'api'));
  return isDeaf && roles.some(({ takesWrites }) => takesWrites.has(region));
};
