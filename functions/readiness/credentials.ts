import type { FailoverBlocker } from '../contract/journal.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { rejectsCredentials } from '../shared/redis-errors.ts';
import { describeLocalAuthFailure } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getLocalParameter } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';

/**
 * Whether the primary rejects credentials that the local cache accepts. ElastiCache never reveals a password, so only a
 * test write can show this. An IAM token is signed per cache, so a rejected token says nothing about clients'
 * credentials.
 */
export const doCredentialsDiffer = ({ touchResult, datastore: { access } }: Observation): boolean => {
  const { local, remote } = valueOrUndefined(touchResult) ?? {};
  const usesIamAuth = access.auth !== 'none' && 'iam' in access.auth;
  const isRejectedByPrimary = remote?.refusal === 'WRONGPASS' || remote?.refusal === 'NOAUTH';
  return (
    !usesIamAuth &&
    isRejectedByPrimary &&
    local?.reach === 'alive' &&
    describeLocalAuthFailure(touchResult) === undefined
  );
};

/**
 * A successful test write resolves the finding. A promoted Region keeps the finding until a standby can compare the
 * credentials again.
 */
export const listCredentialFindings = (
  observation: Observation,
  previousFindings: readonly FailoverBlocker[],
): readonly FailoverBlocker[] => {
  const { localRegion, touchResult } = observation;
  const primary = getLocalParameter(observation)?.primaryRegion;
  const write = valueOrUndefined(touchResult)?.remote;
  if (doCredentialsDiffer(observation) && write)
    return [
      {
        reason: 'LoginsDiffer',
        detail: `the cache in ${primary} ${rejectsCredentials} that work in ${localRegion} (${write.refusal})`,
      },
    ];
  const isResolved = primary === localRegion ? areAllResponding(observation) : write?.wrote;
  return isResolved ? [] : previousFindings.filter(({ reason }) => reason === 'LoginsDiffer');
};
