import { minuteMs } from '../../functions/shared/time.ts';
import type { GdfOutput } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home } from './with-gdf.ts';

/** The caches of the shape `caches`. */
export const caches = ['catalog', 'legacy', 'carts'] as const;

/** Returns once the outage has been recorded. */
export const loseHome = async (stage: Stage): Promise<void> => {
  stage.network.blackout(home);
  await stage.advance(3 * minuteMs);
};

export const regionsInUse = (stage: Stage) => caches.map((name) => stage.of(name).see.published(away)?.primaryRegion);

/** The outcome of each cache, from a command with `--json`. */
export const outcomesOf = ({ result }: GdfOutput): Record<string, string> =>
  Object.fromEntries(JSON.parse(result).map(({ cache, outcome }: Record<string, string>) => [cache, outcome]));

/** The `restore` executions that are not dry runs. */
export const restoresIn = (stage: Stage) =>
  stage.see.executions().filter(({ arn }) => arn.includes(':restore:') && !arn.endsWith('-dry'));

/** Presses Ctrl-C a second after the next restore has started. */
export const afterNextStart = (stage: Stage): { readonly signal: AbortSignal } => {
  const [ctrlC, before] = [new AbortController(), restoresIn(stage).length];
  stage.after(0, async () => {
    await stage.until('a restore starts', () => restoresIn(stage).length > before, { within: 10 * minuteMs });
    await stage.advance(1000);
    ctrlC.abort();
  });
  return { signal: ctrlC.signal };
};

/** The command of gdf below a heading. */
export const offered = ({ text }: GdfOutput, heading: string): string =>
  new RegExp(`${heading}.*:\\n.*?(gdf .*)`).exec(text)?.[1] ?? `nothing is offered in: ${text}`;
