import type { Config } from '../../functions/contract/config.ts';
import type { GdfOutput } from '../stage/actors/gdf.ts';
import { type ProductOutput, wrapOutput } from './readings/reading.ts';
import { hasBlockedRow, hasGoodRow, hasPlannedRow } from './readings/words.ts';
import type { Command } from './story.ts';

/** A datastore or cache of a deployment. */
interface Named {
  readonly name: string;
  readonly config: Config;
}

/** Text that does not mention any datastore or cache applies to all of them. */
export const concerns = (text: string, { name, config }: Named): boolean =>
  text.includes(name) ||
  !Object.keys({ ...config.datastores, ...config.backups }).some((other) => text.includes(other));

/** Extracts one cache's part of the output of a multi-cache command. */
export const extractShare = (
  ran: GdfOutput,
  { endedAt, ...cache }: Named & Pick<Command, 'endedAt'>,
): ProductOutput & Pick<Command, 'endedAt' | 'status' | 'result' | 'shared'> => {
  const [text, result] = [linesAbout(ran.text, cache), linesAbout(ran.result, cache)];
  const shown = ran.shown.filter((each) => 'clients' in each && each.datastore === cache.name);
  const share = wrapOutput({ text, result, shown });
  // gdf also exits with 1 for a problem with another cache.
  const status = ran.status === 1 && hasGoodRow(share) ? 0 : ran.status;
  return { ...share, endedAt, status, result, shared: { endedAt, status: ran.status, result: ran.text } };
};

/** Whether a multi-cache restore has started a run for this cache that could change something. */
export const hasOwnRun = (share: ProductOutput): boolean => hasPlannedRow(share) && !hasBlockedRow(share);

/** A heading applies up to the next empty line. */
const linesAbout = (text: string, cache: Named): string =>
  text
    .split('\n\n')
    .filter((paragraph) => concerns(/^.*:\n/.exec(paragraph)?.[0] ?? '', cache))
    .flatMap((paragraph) => paragraph.split('\n').filter((line) => concerns(line, cache)))
    .join('\n');
