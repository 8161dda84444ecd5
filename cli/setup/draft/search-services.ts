import { setTimeout } from 'node:timers/promises';
import type { Clock } from '../../../functions/ports.ts';
import type { Aws } from '../../aws/connect-to-aws.ts';
import { terminal } from '../../output/terminal.ts';
import type { ReadFailure } from '../account/read-failures.ts';
import type { HostSearch } from './cache-uses.ts';
import { type DiscoveredService, readServices } from './read-services.ts';

const clock: Clock = { now: () => new Date(), sleep: async (ms) => setTimeout(ms) };

/** Reads the ECS services in these Regions and shows progress. Read-only, and never rejects. */
export const searchServices = async (
  aws: Pick<Aws, 'connect'>,
  { regions, ...search }: Omit<HostSearch, 'region'> & { readonly regions: readonly string[] },
): Promise<{ readonly services: readonly DiscoveredService[]; readonly readFailures: readonly ReadFailure[] }> => {
  terminal.printMessage(`Searching the ECS services in ${regions.join(', ')} for these caches.`);
  const progress = createProgressDisplay(terminal, clock);
  const results = await Promise.all(
    regions.map((region) =>
      readServices(aws, { ...search, region, clock, onProgress: (text) => progress.show(region, text) }),
    ),
  );
  progress.erase();
  return {
    services: results.flatMap(({ services }) => services),
    readFailures: results.flatMap(({ readFailures }) => readFailures),
  };
};

/** Limits the output, because every progress line is kept in a log. */
const progressIntervalMs = 5000;

/**
 * Shows the latest progress for each Region. On a terminal, each line replaces the previous one. Short searches do not
 * show progress.
 */
export const createProgressDisplay = (
  { printMessage, eraseLine }: Pick<typeof terminal, 'printMessage' | 'eraseLine'>,
  { now }: Pick<Clock, 'now'>,
) => {
  const progressByRegion = new Map<string, string>();
  let lastOutput = { line: '', at: now().getTime() };
  const erase = (): void => void (lastOutput.line && eraseLine(lastOutput.line));
  const show = (region: string, text: string): void => {
    progressByRegion.set(region, `${region}: ${text}`);
    if (now().getTime() - lastOutput.at < progressIntervalMs) return;
    erase();
    lastOutput = { line: `  ${[...progressByRegion.values()].join('; ')}`, at: now().getTime() };
    printMessage(lastOutput.line);
  };
  return { show, erase };
};
