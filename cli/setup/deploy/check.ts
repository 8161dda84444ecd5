import { isDenial } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { explainFailure, isCredentialFailure } from '../../output/failure.ts';
import { UsageError } from '../../output/usage-error.ts';

/** The result of one attempt. `pending` means that waiting may help. */
export interface Attempt {
  readonly state: 'passed' | 'pending' | 'failed';
  readonly detail: string;
}

export const pollMs = 10_000;

export const getTime = ({ config, world }: Session): number =>
  world(config.regions[0] ?? '')
    .clock.now()
    .getTime();

/** Repeats a check while it is pending, and returns the last result. The check runs at least once. */
export const repeatCheck = async (
  session: Session,
  { until, check }: { readonly until: number; readonly check: () => Promise<Attempt> },
): Promise<Attempt> => {
  for (;;) {
    const result = await check().catch((error: unknown): Attempt => {
      const failure = toFailure(error);
      return isDenial(Object(error).cause?.name) ? failure : { ...failure, state: 'pending' };
    });
    if (result.state !== 'pending' || getTime(session) >= until) return result;
    await pause(session, pollMs);
  }
};

/** Converts a `UsageError` to a result, and rethrows any other error. */
export const toFailure = (error: unknown): Attempt => {
  if (!(error instanceof UsageError)) throw error;
  return { state: 'failed', detail: error.message };
};

/** Describes the first read that failed. Waiting does not fix the caller's permissions or credentials. Pure. */
export const findReadFailure = (
  { target }: Session,
  reads: readonly (readonly [region: string, result: CallResult<unknown>])[],
): Attempt | undefined =>
  reads.flatMap(([region, result]): Attempt[] => {
    if (result.outcome === 'answered') return [];
    const isPermanent = isDenial(result.code) || isCredentialFailure(result.detail);
    return [{ state: isPermanent ? 'failed' : 'pending', detail: explainFailure(result.detail, target(region)) }];
  })[0];
