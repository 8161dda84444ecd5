import type { RoleMemory } from '../contract/journal.ts';
import { type Observation, valueIfAnswered } from './readings.ts';
import { highestReadEpoch } from './weigh.ts';

/**
 * What to remember of this Region's role: whether it has seen itself as SECONDARY, and the highest epoch that could be
 * read then.
 */
export const rememberRole = (before: RoleMemory | undefined, observation: Observation): RoleMemory => {
  const view = valueIfAnswered(observation.groups.get(observation.here));
  const isSecondary =
    view?.members.some(({ region, role }) => region === observation.here && role === 'SECONDARY') ?? false;
  if (isSecondary) {
    const highest = highestReadEpoch(observation);
    return { sawItselfSecondary: true, ...(highest && { secondaryAtEpoch: highest }) };
  }
  return {
    sawItselfSecondary: before?.sawItselfSecondary ?? false,
    ...(before?.secondaryAtEpoch && { secondaryAtEpoch: before.secondaryAtEpoch }),
  };
};
