import type { FailoverBlocker, GameDayPause } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { regionsNotFollowing } from '../not-following.ts';
import type { Causes, PlannedPass, ReconcilePorts } from '../pass.ts';

type FunctionPorts = Pick<ReconcilePorts, 'functions'>;

/**
 * Queries other Regions for the cause of the problems that this primary detects. Makes no calls while everything is
 * healthy. Never rejects, because a page without the cause is better than no page.
 */
export const fetchCauses = async (ports: FunctionPorts, planned: PlannedPass): Promise<Causes> => {
  const [gameDayPause, obstacles] = await Promise.all([
    fetchGameDayPause(ports, planned),
    fetchBlockers(ports, planned),
  ]);
  return { gameDayPause, obstacles };
};

/** Only the Region that runs a game day has the pause in its journal. */
const fetchGameDayPause = async (
  { functions }: FunctionPorts,
  { observation: { here, name, datastore, groups }, assessed }: PlannedPass,
): Promise<GameDayPause | undefined> => {
  const { home, outageLimit } = datastore.gameDays ?? {};
  if (home !== here || outageLimit === undefined || assessed.situation.availability.state === 'served')
    return undefined;
  const others = [...groups].flatMap(([region, { outcome }]) => (region !== here && outcome !== 'dark' ? region : []));
  const responses = await Promise.all(others.map((region) => attemptOrUnknown(() => functions.pauseIn(region, name))));
  return responses.map(valueIfAnswered).find((pause) => pause !== undefined);
};

const fetchBlockers = async (
  { functions }: FunctionPorts,
  { observation }: PlannedPass,
): Promise<Causes['obstacles']> => {
  const fetchFromRegion = async (region: Region): Promise<[Region, readonly FailoverBlocker[]]> => {
    const response = await attemptOrUnknown(() => functions.listFailoverBlockers(region, observation.name));
    return [region, valueIfAnswered(response) ?? []];
  };
  return new Map(await Promise.all([...regionsNotFollowing(observation).keys()].map(fetchFromRegion)));
};
