import { unnamedIn } from '../readings/words.ts';
import { type Finding, formatStoryTime, type Story } from '../story.ts';

/**
 * In a named deployment, pages and gdf output never contain a command or name that refers to the unnamed deployment.
 */
export const staysInDeployment = (story: Story): readonly Finding[] => {
  if (story.deployment === undefined) return [];
  return [
    ...story.pages.map((page) => ({ ...page, source: page.subject })),
    ...story.commands.map((command) => ({ ...command, source: command.line })),
  ].flatMap(({ at, source, ...text }) =>
    unnamedIn(text).map((kind) => ({ kind, text: `"${source}" names ${kind} at ${formatStoryTime(story, at)}` })),
  );
};
