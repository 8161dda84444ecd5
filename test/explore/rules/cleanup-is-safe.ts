import type { Deletion } from '../deletions.ts';
import { type Finding, formatStoryTime, MINUTE_MS, type Story } from '../story.ts';

/**
 * gdf deletes no cluster that is in use, and none before its snapshot is available. It deletes a cluster that no restore
 * created, or that clients never had, only if its ID is named.
 */
export const cleanupIsSafe = (story: Story): readonly Finding[] =>
  story.deletions.flatMap((deletion) =>
    listFaults(story, deletion).map((kind) => ({
      kind,
      at: deletion.at,
      text: `${deletion.id} at ${formatStoryTime(story, deletion.at)}`,
    })),
  );

/** gdf looks back 15 minutes, in whole minutes of CloudWatch. */
const IDLE_MS = 14 * MINUTE_MS;

const listFaults = (story: Story, deletion: Deletion): readonly string[] => {
  const { at, id, namedBy, writtenAt = -Infinity, hasFinalSnapshot, hasFailedCreation } = deletion;
  const createdAt = story.restored.findLast((each) => each.id === id && each.at <= at)?.at ?? Infinity;
  const wasPublished = story.looks.some((look) => look.cluster === id && look.at >= createdAt && look.at <= at);
  const isNamed = story.commands.some(
    (command) => command.at <= at && at <= command.endedAt + MINUTE_MS && command.line.split(' ').includes(id),
  );
  return [
    ...namedBy.map((what) => `gdf deletes a cluster that ${what} names`),
    ...(at - writtenAt < IDLE_MS ? ['gdf deletes a cluster that an application writes to'] : []),
    ...(hasFinalSnapshot || hasFailedCreation ? [] : ['gdf deletes a cluster without a final snapshot']),
    ...(wasPublished || isNamed ? [] : ['gdf deletes a cluster that it may delete only by its ID']),
  ];
};
