import type { CaughtError } from '../../functions/contract/run-state.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Report } from '../contract.ts';
import { describeRunError } from '../failure.ts';
import type { RunRecord } from '../source.ts';

/**
 * Builds the summary for a run of any workflow that has no known result, such as one that is still running, was
 * stopped, or failed.
 */
export const buildUnfinishedRunVerdict = (
  { status, failure }: RunRecord,
  { subject: runLabel, error }: { readonly subject: string; readonly error?: CaughtError | undefined },
): Report['verdict'] => {
  if (status === 'RUNNING')
    return {
      mark: 'quiet',
      headline: `${runLabel} is still running`,
      sentences: ['This report shows its steps so far.'],
    };
  if (status === 'SUCCEEDED')
    return {
      mark: 'quiet',
      headline: `${runLabel} has finished`,
      sentences: ['This version of gdf cannot read its result.'],
    };
  if (status === 'ABORTED') return { mark: 'bad', headline: `${runLabel} was stopped`, sentences: [] };
  if (status === 'TIMED_OUT') return { mark: 'bad', headline: `${runLabel} timed out`, sentences: [] };
  const cause = error ?? (failure && { Error: failure.error, Cause: failure.cause });
  return cause
    ? { mark: 'bad', headline: `${runLabel} failed: ${cause.Error}`, sentences: [toSentence(describeRunError(cause))] }
    : { mark: 'bad', headline: `${runLabel} failed`, sentences: [] };
};
