import type { Config } from '../../functions/contract/config.ts';
import type { Ran } from '../stage/actors/gdf.ts';
import { type Told, told } from './readings/reading.ts';
import { hasGoodRow } from './readings/words.ts';
import type { Command } from './story.ts';

/** A datastore or cache of a deployment. */
interface Named {
  readonly name: string;
  readonly config: Config;
}

/** A text that names no datastore or cache concerns all of them. */
export const concerns = (text: string, { name, config }: Named): boolean =>
  text.includes(name) ||
  !Object.keys({ ...config.datastores, ...config.backups }).some((other) => text.includes(other));

/** What an answer about several caches says of one. */
export const shareOf = (
  ran: Ran,
  { endedAt, ...cache }: Named & Pick<Command, 'endedAt'>,
): Told & Pick<Command, 'endedAt' | 'status' | 'result' | 'shared'> => {
  const [text, result] = [linesAbout(ran.text, cache), linesAbout(ran.result, cache)];
  const shown = ran.shown.filter((each) => 'clients' in each && each.datastore === cache.name);
  const share = told({ text, result, shown });
  // A problem of another cache makes gdf exit with 1 too.
  const status = ran.status === 1 && hasGoodRow(share) ? 0 : ran.status;
  return { ...share, endedAt, status, result, shared: { endedAt, status: ran.status, result: ran.text } };
};

/** A heading applies up to the next empty line. */
const linesAbout = (text: string, cache: Named): string =>
  text
    .split('\n\n')
    .filter((paragraph) => concerns(/^.*:\n/.exec(paragraph)?.[0] ?? '', cache))
    .flatMap((paragraph) => paragraph.split('\n').filter((line) => concerns(line, cache)))
    .join('\n');
