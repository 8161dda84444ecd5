import type { Incident } from '../explore/pager.ts';
import { minute, untilPublishedWithApproval } from '../scenarios/moves.ts';
import { collectIncidents } from './nights.ts';
import type { Stage } from './stage.ts';

/** Cuts the primary Region off from the other members. The witness still reaches all of them. */
export const isolatePrimary = ({ network, regions, primary }: Stage): void => {
  for (const region of regions) if (region !== primary) network.cut(primary, region);
};

/** An operator approves a failover during that partition. */
export const failOverInPartition = async (stage: Stage): Promise<void> => {
  isolatePrimary(stage);
  await untilPublishedWithApproval(stage);
};

/** Plays a situation, then repairs the network, and returns the `TwoPrimaries` incidents and the time of the repair. */
export const collectTwoPrimaries = async (
  stage: Stage,
  play: () => Promise<unknown>,
): Promise<{ readonly incidents: readonly Incident[]; readonly healedAt: number }> => {
  let healedAt = 0;
  const incidents = await collectIncidents(stage, async () => {
    await play();
    healedAt = stage.now();
    stage.network.healAll();
    await stage.advance(8 * minute);
  });
  return { incidents: incidents.filter(({ key }) => key.includes('TwoPrimaries')), healedAt };
};
