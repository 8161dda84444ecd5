import { findingsIn } from './judge.ts';
import { limitOf } from './limits.ts';
import { configIn, type Played, play, type World } from './play.ts';
import { brokenPromises } from './promises.ts';
import { isAlarm } from './readings/pages.ts';
import type { Quotation } from './readings/reading.ts';
import { type Sequence, sequenceOf, shrink } from './sequence.ts';
import { clockOf, type Finding, type Story } from './story.ts';

/** A finding of a seed, with the shortest sequence found that still reproduces the finding. */
interface Found extends Finding {
  readonly world: World;
  readonly sequence: Sequence;
  /** What happened, one line per event. */
  readonly course: readonly string[];
}

interface Judged {
  readonly findings: readonly Finding[];
  /** The other findings, which a stated limit explains. */
  readonly limited: readonly (Finding & { readonly limit: string })[];
  readonly stories: readonly Story[];
}

/** Plays a sequence and returns its findings. A sequence that cannot be played to its end is a finding too. */
export const judged = async (sequence: Sequence, world: World): Promise<Judged> => {
  try {
    return judge(await play(sequence, world));
  } catch (error) {
    return { findings: [{ kind: 'it could not be simulated', text: String(error) }], limited: [], stories: [] };
  }
};

/** Holds each story to the rules of the search, and the whole run to the promises. */
export const judge = ({ stories, runRecord }: Played): Judged => {
  const all = [
    ...stories.flatMap((story) => findingsIn(story).map((finding) => ({ finding, limit: limitOf(story, finding) }))),
    // A violation belongs to no single story, so any of them may show the facts of a limit.
    ...brokenPromises(runRecord).map((finding) => ({
      finding,
      limit: stories.map((story) => limitOf(story, finding)).find(Boolean),
    })),
  ];
  return {
    findings: all.flatMap(({ finding, limit }) => (limit === undefined ? finding : [])),
    limited: all.flatMap(({ finding, limit }) => (limit === undefined ? [] : { ...finding, limit })),
    stories,
  };
};

/** What the search learns from one seed. */
export interface Explored {
  readonly seed: number;
  /** All kinds that the story showed. */
  readonly kinds: readonly string[];
  /** The stated limits that it met. Their findings are not among the kinds. */
  readonly limits: readonly string[];
  /** One for each kind that is not `known`. */
  readonly found: readonly Found[];
}

/** Plays the sequence of a seed. Reduces the sequence of each new kind to fewer steps, in at most `shrinks` more runs. */
export const explore = async (
  seed: number,
  { shrinks, known, ...world }: World & { readonly shrinks: number; readonly known: ReadonlySet<string> },
): Promise<Explored> => {
  const whole = sequenceOf(seed, configIn(world));
  const first = await judged(whole, world);
  const found: Found[] = [];
  for (const finding of first.findings) {
    const { kind } = finding;
    if (known.has(kind) || found.some((each) => each.kind === kind)) continue;
    let shortest = first;
    const shows = async (sequence: Sequence): Promise<boolean> => {
      const result = await judged(sequence, world);
      if (!result.findings.some((each) => each.kind === kind)) return false;
      shortest = result;
      return true;
    };
    const sequence = await shrink(whole, shows, shrinks);
    const same = shortest.findings.find((each) => each.kind === kind) ?? finding;
    found.push({ ...same, world, sequence, course: courseOf(shortest.stories) });
  }
  const limits = first.limited.map(({ limit }) => limit);
  return { seed, found, limits, kinds: [...new Set(first.findings.map(({ kind }) => kind))] };
};

/** Events, pages and incidents in the order of time. With `whole`, also the full text of pages and of commands. */
export const courseOf = (stories: readonly Story[], { whole = false } = {}): readonly string[] => {
  const [first] = stories;
  if (!first) return [];
  const below = (text: Quotation): string => (whole ? `\n${String(text).trim().replace(/^/gm, '      ')}\n` : '');
  const lines = stories.flatMap(({ pages, alerts, commands }) => [
    ...pages.map((page) => ({
      at: page.at,
      what: `  page of ${page.region}: ${page.subject}${isAlarm(page) ? '' : below(page.message)}`,
    })),
    ...alerts
      .filter(({ state }) => whole || state !== 'OK')
      .map(({ at, region, state, key }) => ({ at, what: `    pager of ${region}: ${state} ${key}` })),
    ...commands
      .filter(({ line }) => whole || !/^gdf (status|ready)/.test(line))
      .map((command) => ({ ...command, ...command.shared }))
      .map(({ endedAt: at, line, status, result }) => ({ at, what: `  ${line}: exit ${status}${below(result)}` })),
  ]);
  const all = [...first.events, ...lines].toSorted((a, b) => a.at - b.at);
  return [...new Set(all.map(({ at, what }) => `${clockOf(first, at).padStart(7)} ${what}`))];
};
