import type { Obstacle } from '../contract/journal.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { refusesLogin } from '../shared/redis-errors.ts';
import type { Observation } from '../state/observation.ts';
import { ownLoginRefusal } from '../state/own-region.ts';
import { publishedHere } from '../state/published-parameter.ts';
import { doAllAnswer } from '../state/roles.ts';

/**
 * Whether the primary rejects credentials that the local cache accepts. ElastiCache never reveals a password, so only a
 * test write can show this. An IAM token is signed per cache, so a rejected token says nothing about clients'
 * credentials.
 */
export const doLoginsDiffer = ({ touch, datastore: { access } }: Observation): boolean => {
  const { local, remote } = valueIfAnswered(touch) ?? {};
  const isSigned = access.auth !== 'none' && 'iam' in access.auth;
  const isRefusedThere = remote?.refusal === 'WRONGPASS' || remote?.refusal === 'NOAUTH';
  return !isSigned && isRefusedThere && local?.reach === 'alive' && ownLoginRefusal(touch) === undefined;
};

/** A successful test write resolves the finding. A promoted Region keeps it until a standby can compare again. */
export const loginFindings = (observation: Observation, known: readonly Obstacle[]): readonly Obstacle[] => {
  const { here, touch } = observation;
  const primary = publishedHere(observation)?.primaryRegion;
  if (doLoginsDiffer(observation))
    return [{ reason: 'LoginsDiffer', detail: `the cache in ${primary} ${refusesLogin} that work in ${here}` }];
  const isOver = primary === here ? doAllAnswer(observation) : valueIfAnswered(touch)?.remote?.wrote;
  return isOver ? [] : known.filter(({ reason }) => reason === 'LoginsDiffer');
};
