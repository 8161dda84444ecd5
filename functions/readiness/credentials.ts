import type { FailoverBlocker } from '../contract/journal.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { rejectsCredentials } from '../shared/redis-errors.ts';
import { describeLocalAuthFailure } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { publishedHere } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';

/**
 * Whether the primary rejects credentials that the local cache accepts. ElastiCache never reveals a password, so only a
 * test write can show this. An IAM token is signed per cache, so a rejected token says nothing about clients'
 * credentials.
 */
export const doCredentialsDiffer = ({ touch, datastore: { access } }: Observation): boolean => {
  const { local, remote } = valueIfAnswered(touch) ?? {};
  const isSigned = access.auth !== 'none' && 'iam' in access.auth;
  const isRejectedByPrimary = remote?.refusal === 'WRONGPASS' || remote?.refusal === 'NOAUTH';
  return !isSigned && isRejectedByPrimary && local?.reach === 'alive' && describeLocalAuthFailure(touch) === undefined;
};

/**
 * A successful test write resolves the finding. A promoted Region keeps the finding until a standby can compare the
 * credentials again.
 */
export const credentialFindings = (
  observation: Observation,
  known: readonly FailoverBlocker[],
): readonly FailoverBlocker[] => {
  const { here, touch } = observation;
  const primary = publishedHere(observation)?.primaryRegion;
  if (doCredentialsDiffer(observation))
    return [{ reason: 'LoginsDiffer', detail: `the cache in ${primary} ${rejectsCredentials} that work in ${here}` }];
  const isResolved = primary === here ? areAllResponding(observation) : valueIfAnswered(touch)?.remote?.wrote;
  return isResolved ? [] : known.filter(({ reason }) => reason === 'LoginsDiffer');
};
