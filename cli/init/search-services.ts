import { setTimeout } from 'node:timers/promises';
import type { Clock } from '../../functions/ports.ts';
import type { Aws } from '../aws/reach-aws.ts';
import { terminal } from '../terminal.ts';
import type { Searching } from './cache-uses.ts';
import { type FoundService, readServices } from './read-services.ts';
import type { Unread } from './unread.ts';

const clock: Clock = { now: () => new Date(), sleep: async (ms) => setTimeout(ms) };

/** Reads the ECS services in these Regions and shows progress. Read-only, and never rejects. */
export const searchServices = async (
  aws: Pick<Aws, 'connect'>,
  { regions, ...searching }: Omit<Searching, 'region'> & { readonly regions: readonly string[] },
): Promise<{ readonly services: readonly FoundService[]; readonly unread: readonly Unread[] }> => {
  terminal.say(`Searching the ECS services in ${regions.join(', ')} for these caches.`);
  const progress = progressLine(terminal, clock);
  const read = await Promise.all(
    regions.map((region) =>
      readServices(aws, { ...searching, region, clock, onProgress: (text) => progress.show(region, text) }),
    ),
  );
  progress.erase();
  return { services: read.flatMap(({ services }) => services), unread: read.flatMap(({ unread }) => unread) };
};

/** Limits the output, because every progress line is kept in a log. */
const progressEveryMs = 5000;

/**
 * Shows the latest progress for each Region. On a terminal, each line replaces the previous one. Short searches do not
 * show progress.
 */
export const progressLine = ({ say, unsay }: Pick<typeof terminal, 'say' | 'unsay'>, { now }: Pick<Clock, 'now'>) => {
  const newest = new Map<string, string>();
  let last = { line: '', at: now().getTime() };
  const erase = (): void => void (last.line && unsay(last.line));
  const show = (region: string, text: string): void => {
    newest.set(region, `${region}: ${text}`);
    if (now().getTime() - last.at < progressEveryMs) return;
    erase();
    last = { line: `  ${[...newest.values()].join('; ')}`, at: now().getTime() };
    say(last.line);
  };
  return { show, erase };
};
