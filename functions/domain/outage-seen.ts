import type { Policy } from '../contract/policy.ts';
import { guardTable, objections } from './guards.ts';
import type { Assessed } from './watch.ts';

/** Guards that only a run can check: `Reconcile` reads neither the witness nor the client alarms. */
export const readByRuns: readonly string[] = ['TooFewConfirmations'];

/**
 * Whether `Reconcile` sees an outage that a run here could end: this Region is SECONDARY, and nothing shows that
 * clients are served. The result is `seen` at once if this reading shows that clients are not served. If it cannot
 * tell, the result is `seen` after the policy's persistence, so that unreadable sources do not hide an outage. The
 * result is `not` only if this reading itself shows that the outage is over.
 *
 * `isReady`: nothing that `Reconcile` can read speaks against a promotion, apart from reasons for which a run waits. So
 * a run is worth starting at once.
 */
export const outageIn = (
  { evidence, situation }: Assessed,
  { policy, downSince, now }: { policy: Policy; downSince: string | undefined; now: Date },
): { readonly seen: 'seen' | 'not' | 'unknown'; readonly isReady: boolean } => {
  const isTarget = evidence.roles.here === 'SECONDARY';
  const isOver = situation.name === 'separated' || situation.service.state === 'served';
  if (isOver || evidence.roles.here === 'PRIMARY') return { seen: 'not', isReady: false };
  const at = now.getTime();
  const against = objections(evidence, policy, at).filter(
    ({ guard }) => !readByRuns.includes(guard) && !guardTable[guard].waitWhile?.(evidence, policy, at),
  );
  const downMs = downSince === undefined ? 0 : at - Date.parse(downSince);
  const isShown = evidence.badSince !== undefined && situation.service.state === 'unserved';
  const isSeen = isTarget && (isShown || downMs >= policy.persistence * 1000);
  return { seen: isSeen ? 'seen' : 'unknown', isReady: isTarget && against.length === 0 };
};
