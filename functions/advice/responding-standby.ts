import type { FailoverBlocker } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { PassAssessment } from '../health/assess-observation.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import type { Standby } from './facts.ts';

/** Lets the primary Region name the standby that would take over, so that both Regions give the same advice. Pure. */

type Members = Pick<Observation, 'datastore' | 'groups'>;

/** Only a confirmed outage in the primary Region justifies advice about a standby. */
export const isFailedPrimary = ({ evidence, health }: PassAssessment): boolean =>
  evidence.roles.here === 'PRIMARY' && health.availability.state === 'unserved';

/** Lists the Regions that confirm that they are an associated secondary, in order of preference. */
export const listRespondingStandbys = ({ datastore, groups }: Members): readonly Region[] =>
  datastore.preference.filter((region) =>
    valueOrUndefined(groups.get(region))?.members.some(
      (member) => member.region === region && member.role === 'SECONDARY' && member.status === 'associated',
    ),
  );

/** Returns the most preferred of the healthiest standbys. `blockers` has an entry for each Region that has reported. */
export const findRespondingStandby = (
  members: Members,
  blockers: ReadonlyMap<Region, readonly FailoverBlocker[]>,
): Standby | undefined => {
  const standbys = listRespondingStandbys(members).flatMap((region) => {
    const isDown = blockers.get(region)?.some(({ reason }) => reason === 'StandbyDown');
    return isDown === undefined ? [] : { region, isDown, precededBy: undefined };
  });
  return standbys.find(({ isDown }) => !isDown) ?? standbys[0];
};
