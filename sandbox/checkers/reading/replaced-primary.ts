import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { listRolesDuring } from './roles.ts';
import { listTrueStatesDuring } from './true-state.ts';

interface Observation {
  readonly at: number;
  readonly datastore: string;
  /** The old primary's Region. */
  readonly region: string;
  /** The observer's Region. @default region */
  readonly observer?: string;
}

/** Whether an old primary was still accepting writes while the observer could not reach the new primary. */
export const wasReplacementUndetectable = (
  record: RunRecord,
  { at, datastore, region, observer = region }: Observation,
): boolean => {
  const window = { from: at - bounds.news, to: at };
  const roles = listRolesDuring(record, datastore, window);
  const primary = roles.at(-1)?.primary ?? '';
  const isPartitioned = listTrueStatesDuring(record, window).every(
    ({ canReach }) => !canReach(observer, primary, 'api'),
  );
  return isPartitioned && roles.some(({ acceptsWrites }) => acceptsWrites.has(region));
};
