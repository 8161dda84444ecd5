import { unnamedIn } from '../readings/words.ts';
import { clockOf, type Finding, type Story } from '../story.ts';

/** In a named deployment, no page and no answer of gdf has a command or a name of the deployment without a name. */
export const staysInDeployment = (story: Story): readonly Finding[] => {
  if (story.deployment === undefined) return [];
  return [
    ...story.pages.map((page) => ({ ...page, source: page.subject })),
    ...story.commands.map((command) => ({ ...command, source: command.line })),
  ].flatMap(({ at, source, ...text }) =>
    unnamedIn(text).map((kind) => ({ kind, text: `"${source}" names ${kind} at ${clockOf(story, at)}` })),
  );
};
