import { isA } from '../events.ts';
import { type Finding, faultsBetween, formatStoryTime, MINUTE_MS, type Story, snapshotsBetween } from '../story.ts';

/**
 * If `gdf ready` has passed for an hour, a failover or a restore brings the clients back after the loss of their
 * Region, with at most one command and one approval. DNS clients may have to wait for Route 53. Moving clients into an
 * isolated network takes a second command, and `gdf ready` says that it is isolated.
 */
export const readyMeansReady = (story: Story): readonly Finding[] => {
  if (!story.trial) return [];
  const { at, until } = story.trial;
  // Readiness cannot know how ElastiCache will treat a promotion.
  if (faultsBetween(story, at, until).some((fault) => isA(fault, 'promotionsDiffer') || isA(fault, 'slowApi')))
    return [];
  const acted = story.commands.filter((each) => each.endsOutage && each.at >= at && each.at <= until);
  const approvals = acted.filter(({ line }) => line.startsWith('gdf approve')).length;
  const text = `gdf ready passed for an hour, and the Region was lost at ${formatStoryTime(story, at)}`;
  if (snapshotsBetween(story, until - MINUTE_MS, until).some(({ down }) => down.includes('the parameters')))
    return [{ kind: 'clients do not come back', at, text }];
  const maxCommands = story.confinedTo === undefined ? 1 : 2;
  return approvals > 1 || acted.length - approvals > maxCommands
    ? [{ kind: 'it takes more than one command', at, text }]
    : [];
};
