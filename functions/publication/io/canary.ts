import { names } from '../../contract/names.ts';
import { getTakeoverForRegion } from '../../contract/takeover.ts';
import type { Ports } from '../../ports.ts';
import type { Finding } from '../../problems/problem.ts';
import { attempt, attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import type { Observation } from '../../state/observation.ts';
import { checkTakeoverEndpoint } from '../flag.ts';

/** A dry run has no `flags` port, because it changes nothing and its function does not bundle an S3 client. */
type CanaryPorts = Pick<Ports, 'functions'> & Partial<Pick<Ports, 'flags'>>;

/**
 * Checks whether a flag would move clients to this Region, if it is the takeover Region. Route 53 cannot distinguish a
 * blocked bucket from a bucket without flags, so this can only be tested with a flag that is always raised. Never
 * rejects.
 */
export const checkTakeover = async (
  ports: CanaryPorts,
  { observation }: { readonly observation: Observation },
): Promise<readonly Finding[]> => {
  const { localRegion, name, datastore, member } = observation;
  const takeover = getTakeoverForRegion(datastore, localRegion);
  if (!takeover) return [];
  const endpointProblem = member.outcome === 'answered' ? checkTakeoverEndpoint(takeover, member.value) : undefined;
  if (endpointProblem !== undefined) return [{ reason: 'TakeoverEndpointWrong', detail: endpointProblem }];

  const canary = names.canaryRecord(takeover.name);
  const touchResult = await attemptOrUnknown(() =>
    ports.functions.touchCache(name, { datastore: name, resolve: [canary] }),
  );
  const { outcome = 'unknown', cname } = valueOrUndefined(touchResult)?.names?.[0] ?? {};
  const toUnseenFinding = (actual: string): readonly Finding[] => [
    { reason: 'FlagUnseen', detail: `${canary} should point to ${takeover.endpoint}, but ${actual}` },
  ];
  // The stack creates this name last. Until then the stack may roll back, and a rollback cannot delete a bucket that
  // contains a flag.
  if (outcome !== 'unknown' && cname === undefined) return toUnseenFinding(`does not exist in ${localRegion}`);
  const writeFailure = await writeCanary(cname === undefined ? undefined : ports.flags, observation);
  if (writeFailure !== undefined) return [{ reason: 'FlagUnwritable', detail: writeFailure }];
  return cname === undefined || cname.toLowerCase() === takeover.endpoint ? [] : toUnseenFinding(`points to ${cname}`);
};

/**
 * Writes the canary flag and returns the reason if that fails. Without `flags`, returns the last finding from
 * `Reconcile`.
 */
const writeCanary = async (flags: CanaryPorts['flags'], { state }: Observation): Promise<string | undefined> => {
  if (!flags) return state?.obstacles?.find(({ reason }) => reason === 'FlagUnwritable')?.detail;
  const result = await attempt(() => flags.raise(names.canaryFlag));
  return result.outcome === 'answered' ? undefined : `the flag ${names.canaryFlag} cannot be written: ${result.detail}`;
};
