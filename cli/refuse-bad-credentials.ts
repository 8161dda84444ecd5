import type { CallResult } from '../functions/ports.ts';
import { concernsAllCalls, explain } from './failure.ts';
import type { Session } from './session.ts';
import { UsageError } from './usage-error.ts';

/** Throws `UsageError` if no Region answered and the credentials are invalid. Some Regions may accept them, others not. */
export const refuseBadCredentials = (
  session: Pick<Session, 'place'>,
  looks: Iterable<readonly [region: string, look: CallResult<unknown>]>,
): void => {
  const all = [...looks];
  if (all.some(([, { outcome }]) => outcome === 'answered')) return;
  for (const [region, look] of all)
    if (look.outcome !== 'answered' && concernsAllCalls(look.detail))
      throw new UsageError(explain(look.detail, session.place(region)));
};
