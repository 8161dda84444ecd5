import { collectStoryFindings } from './judge.ts';
import { findLimit } from './limits.ts';
import { configIn, play, type SequenceRun, type World } from './play.ts';
import { findGuaranteeViolations } from './promises.ts';
import { isAlarm } from './readings/pages.ts';
import type { Quotation } from './readings/reading.ts';
import { splitIsReported, withSplits } from './rules/split-is-reported.ts';
import { generateSequence, type Sequence, shrink } from './sequence.ts';
import { type Finding, formatStoryTime, type Story } from './story.ts';

/** A finding of a seed, with the shortest sequence found that still reproduces the finding. */
interface ShrunkFinding extends Finding {
  readonly world: World;
  readonly sequence: Sequence;
  /** The timeline, with one line per event. */
  readonly course: readonly string[];
}

interface Judgement {
  readonly findings: readonly Finding[];
  /** The other findings, which a stated limit explains. */
  readonly limited: readonly (Finding & { readonly limit: string })[];
  readonly stories: readonly Story[];
}

/** Runs a sequence and returns its findings. A sequence that cannot be completed is also a finding. */
export const runAndJudge = async (sequence: Sequence, world: World): Promise<Judgement> => {
  try {
    return judge(await play(sequence, world));
  } catch (error) {
    return { findings: [{ kind: 'it could not be simulated', text: String(error) }], limited: [], stories: [] };
  }
};

/** Checks each story against the search's rules, and the whole run against the guarantees. */
export const judge = ({ stories: recorded, runRecord }: SequenceRun): Judgement => {
  const stories = withSplits(recorded);
  const all = [
    ...stories.flatMap((story) =>
      collectStoryFindings(story).map((finding) => ({ finding, limit: findLimit(story, finding) })),
    ),
    // These findings do not belong to a single story, so any story may match a limit.
    ...[...findGuaranteeViolations(runRecord), ...splitIsReported(stories)].map((finding) => ({
      finding,
      limit: stories.map((story) => findLimit(story, finding)).find(Boolean),
    })),
  ];
  return {
    findings: all.flatMap(({ finding, limit }) => (limit === undefined ? finding : [])),
    limited: all.flatMap(({ finding, limit }) => (limit === undefined ? [] : { ...finding, limit })),
    stories,
  };
};

/** The result of exploring one seed. */
export interface SeedResult {
  readonly seed: number;
  /** All kinds of finding in the story. */
  readonly kinds: readonly string[];
  /** The documented limits that the story hit. Their findings are not included in the kinds. */
  readonly limits: readonly string[];
  /** One for each kind that is not `known`. */
  readonly found: readonly ShrunkFinding[];
}

/** Runs a seed's sequence, and shrinks it for each new kind of finding in at most `shrinks` more runs. */
export const explore = async (
  seed: number,
  { shrinks, known, ...world }: World & { readonly shrinks: number; readonly known: ReadonlySet<string> },
): Promise<SeedResult> => {
  const whole = generateSequence(seed, configIn(world));
  const first = await runAndJudge(whole, world);
  const found: ShrunkFinding[] = [];
  for (const finding of first.findings) {
    const { kind } = finding;
    if (known.has(kind) || found.some((each) => each.kind === kind)) continue;
    let shortest = first;
    const shows = async (sequence: Sequence): Promise<boolean> => {
      const result = await runAndJudge(sequence, world);
      if (!result.findings.some((each) => each.kind === kind)) return false;
      shortest = result;
      return true;
    };
    const sequence = await shrink(whole, shows, shrinks);
    const same = shortest.findings.find((each) => each.kind === kind) ?? finding;
    found.push({ ...same, world, sequence, course: formatTimeline(shortest.stories) });
  }
  const limits = first.limited.map(({ limit }) => limit);
  return { seed, found, limits, kinds: [...new Set(first.findings.map(({ kind }) => kind))] };
};

/**
 * Lists events, pages and incidents in chronological order. With `whole`, includes the full text of pages and commands.
 */
export const formatTimeline = (stories: readonly Story[], { whole = false } = {}): readonly string[] => {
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
  return [...new Set(all.map(({ at, what }) => `${formatStoryTime(first, at).padStart(7)} ${what}`))];
};
