import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { rolesDuring } from './roles.ts';
import { trueStatesDuring } from './true-state.ts';

interface Observation {
  readonly at: number;
  readonly datastore: string;
  /** The old primary's Region. */
  readonly region: string;
  /** The observer's Region. @default region */
  readonly by?: string;
}

/** Whether an old primary was still accepting writes while the observer could not reach the new primary. */
export const wasReplacementUndetectable = (
  record: RunRecord,
  { at, datastore, region, by = region }: Observation,
): boolean => {
  const window = { from: at - bounds.news, to: at };
  const roles = rolesDuring(record, datastore, window);
  const primary = roles.at(-1)?.primary ?? '';
  const isCutOff = trueStatesDuring(record, window).every(({ reaches }) => !reaches(by, primary, 'api'));
  return isCutOff && roles.some(({ acceptsWrites }) => acceptsWrites.has(region));
};
