import type { GameDayPause, Obstacle } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { regionsNotFollowing } from '../not-following.ts';
import type { Causes, Planned, ReconcilePorts } from '../pass.ts';

type Asking = Pick<ReconcilePorts, 'functions'>;

/**
 * Queries other Regions for the cause of the problems that this primary detects. Makes no calls while everything is
 * healthy. Never rejects, because a page without the cause is better than no page.
 */
export const askCauses = async (ports: Asking, planned: Planned): Promise<Causes> => {
  const [gameDayPause, obstacles] = await Promise.all([askForPause(ports, planned), askForObstacles(ports, planned)]);
  return { gameDayPause, obstacles };
};

/** Only the Region that runs a game day has the pause in its journal. */
const askForPause = async (
  { functions }: Asking,
  { observation: { here, name, datastore, groups }, assessed }: Planned,
): Promise<GameDayPause | undefined> => {
  const { home, outageLimit } = datastore.gameDays ?? {};
  if (home !== here || outageLimit === undefined || assessed.situation.availability.state === 'served')
    return undefined;
  const others = [...groups].flatMap(([region, { outcome }]) => (region !== here && outcome !== 'dark' ? region : []));
  const answers = await Promise.all(others.map((region) => attemptOrUnknown(() => functions.pauseIn(region, name))));
  return answers.map(valueIfAnswered).find((pause) => pause !== undefined);
};

const askForObstacles = async ({ functions }: Asking, { observation }: Planned): Promise<Causes['obstacles']> => {
  const ask = async (region: Region): Promise<[Region, readonly Obstacle[]]> => {
    const answer = await attemptOrUnknown(() => functions.obstaclesIn(region, observation.name));
    return [region, valueIfAnswered(answer) ?? []];
  };
  return new Map(await Promise.all([...regionsNotFollowing(observation).keys()].map(ask)));
};
