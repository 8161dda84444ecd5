import type { Claim } from '../../contract/journal.ts';
import type { Ports } from '../../ports.ts';
import type { OwnerState } from '../claim.ts';
import { executionArnOf, isReconcile, maxAfterlifeMs, maxExecutionMs } from '../claim.ts';

/**
 * Whether the owner of a claim still works. An execution is dead in two cases. Either Step Functions says that it
 * ended, and its last function can no longer run. Or Step Functions does not know it, and no execution lasts that long.
 * `Reconcile` has no execution, but Lambda ends it after its timeout at the latest.
 */
export const ownerState = async (
  { executions, clock }: Pick<Ports, 'executions' | 'clock'>,
  claim: Pick<Claim, 'owner' | 'since'> | undefined,
  what: 'claim' | 'call' = 'claim',
): Promise<OwnerState> => {
  if (!claim) return 'unknown';
  const now = clock.now().getTime();
  if (isReconcile(claim.owner)) return now - Date.parse(claim.since) > maxAfterlifeMs ? 'dead' : 'alive';
  const status = await executions.status(executionArnOf(claim.owner));
  // A run notes its call while it runs, and Step Functions knows a run for 90 days after its end. So somebody else wrote
  // a note whose run is unknown, or had ended before. `Reconcile` publishes nothing for it, and pages people.
  if (what === 'call' && status.state === 'gone') return 'unknown';
  if (what === 'call' && status.state === 'ended' && Date.parse(claim.since) - status.at.getTime() > maxAfterlifeMs)
    return 'unknown';
  if (status.state === 'ended') return now - status.at.getTime() > maxAfterlifeMs ? 'dead' : 'ended';
  if (status.state === 'running') return 'alive';
  return now - Date.parse(claim.since) > maxExecutionMs + maxAfterlifeMs ? 'dead' : 'unknown';
};

/**
 * The same for callers that run again within a minute. If the call fails, the result is `unknown` and the error is
 * logged, so that nothing else fails. `OpenIncident` does not use this: it fails and is retried, because one throttled
 * call must not lead to a refused run.
 */
export const ownerStateOrUnknown = async (
  ports: Pick<Ports, 'executions' | 'clock' | 'log'>,
  claim: Pick<Claim, 'owner' | 'since'> | undefined,
  what: 'claim' | 'call' = 'claim',
): Promise<OwnerState> => {
  try {
    return await ownerState(ports, claim, what);
  } catch (error) {
    ports.log.warn('the owner of a claim cannot be seen', { owner: claim?.owner, error: String(error) });
    return 'unknown';
  }
};
