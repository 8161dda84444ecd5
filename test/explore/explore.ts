import { classify, requirements, type StoryClass } from './fault-model.ts';
import { collectStoryFindings } from './judge.ts';
import { findLimit } from './limits.ts';
import { matchOpenStories } from './match-open.ts';
import { openStories } from './open.ts';
import { configIn, play, type SequenceRun, type World } from './play.ts';
import { findGuaranteeViolations } from './promises.ts';
import { isAlarm } from './readings/pages.ts';
import type { Quotation } from './readings/reading.ts';
import { splitIsReported, withSplits } from './rules/split-is-reported.ts';
import { chaptersOf, generateSequence, type Sequence, shrink } from './sequence.ts';
import { type Finding, formatStoryTime, type Story } from './story.ts';

/** A finding of a seed, with the shortest sequence found that still reproduces the finding. */
interface ShrunkFinding extends Finding {
  readonly world: World;
  readonly sequence: Sequence;
  /** All kinds of finding in that sequence. */
  readonly kinds: readonly string[];
  /** The timeline, with one line per event. */
  readonly course: readonly string[];
}

interface Judgement {
  readonly findings: readonly Finding[];
  /** The findings that a stated limit explains. */
  readonly limited: readonly (Finding & { readonly limit: string })[];
  /** The findings that the story's class allows. */
  readonly allowed: readonly Finding[];
  readonly stories: readonly Story[];
}

/**
 * Runs a sequence and returns its findings. A sequence that cannot be completed is also a finding. By default, the
 * sequence is held to the requirements of its own class.
 */
export const runAndJudge = async (
  sequence: Sequence,
  world: World,
  storyClass: StoryClass = classify(chaptersOf(sequence)),
): Promise<Judgement> => {
  try {
    return judge(await play(sequence, world), storyClass);
  } catch (error) {
    const findings = [{ kind: 'it could not be simulated', text: String(error) }];
    return { findings, limited: [], allowed: [], stories: [] };
  }
};

/** Checks each story against the search's rules, and the whole run against the guarantees. */
export const judge = (
  { stories: recorded, runRecord }: SequenceRun,
  storyClass: StoryClass = 'ordinary',
): Judgement => {
  const whole = withSplits(recorded.flatMap(({ epilogue }) => epilogue?.story ?? []));
  const stories = withSplits(recorded).map((story, index) =>
    story.epilogue ? { ...story, epilogue: { ...story.epilogue, story: whole[index] ?? story } } : story,
  );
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
  const isRequired = ({ requirement = 'invariant' }: Finding): boolean =>
    requirements[storyClass].includes(requirement);
  const violations = all.filter(({ finding }) => isRequired(finding));
  return {
    findings: violations.flatMap(({ finding, limit }) => (limit === undefined ? finding : [])),
    limited: violations.flatMap(({ finding, limit }) => (limit === undefined ? [] : { ...finding, limit })),
    allowed: all.flatMap(({ finding }) => (isRequired(finding) ? [] : finding)),
    stories,
  };
};

/** The result of exploring one seed. */
export interface SeedResult {
  readonly seed: number;
  readonly storyClass: StoryClass;
  /** The kinds of finding that no open story accounts for. */
  readonly kinds: readonly string[];
  /** The IDs of the open stories that account for the other findings. */
  readonly open: readonly string[];
  /** The documented limits that the story hit. Their findings are not included in the kinds. */
  readonly limits: readonly string[];
  /** One for each of the kinds that is not in `shown`. */
  readonly found: readonly ShrunkFinding[];
}

/**
 * Runs a seed's sequence, and compares its findings with the open stories. Shrinks it for each new kind of finding that
 * has not been shown yet, in at most `shrinks` more runs.
 */
export const explore = async (
  seed: number,
  { shrinks, shown, ...world }: World & { readonly shrinks: number; readonly shown: ReadonlySet<string> },
): Promise<SeedResult> => {
  const whole = generateSequence(seed, configIn(world), world);
  const first = await runAndJudge(whole, world);
  const shrunk = new Map<string, ShrunkFinding>();
  const shrinkOnce = async (kind: string): Promise<ShrunkFinding> => {
    const result = shrunk.get(kind) ?? (await shrinkFinding(kind, { whole, first, world, shrinks }));
    shrunk.set(kind, result);
    return result;
  };
  const { open, kinds } = await matchOpenStories(whole, {
    kinds: listKinds(first),
    openStories,
    play: async (sequence) => listKinds(await runAndJudge(sequence, world)),
    shrink: async (kind) => (await shrinkOnce(kind)).sequence,
  });
  const found: ShrunkFinding[] = [];
  for (const kind of kinds)
    if (!shown.has(kind) && !found.some((each) => each.kinds.includes(kind))) found.push(await shrinkOnce(kind));
  const limits = first.limited.map(({ limit }) => limit);
  return { seed, storyClass: classify(chaptersOf(whole)), kinds, open, limits, found };
};

interface Shrinking {
  readonly whole: Sequence;
  /** The judgement of the whole sequence. */
  readonly first: Judgement;
  readonly world: World;
  readonly shrinks: number;
}

const shrinkFinding = async (kind: string, { whole, first, world, shrinks }: Shrinking): Promise<ShrunkFinding> => {
  let shortest = first;
  const shows = async (sequence: Sequence): Promise<boolean> => {
    const result = await runAndJudge(sequence, world);
    if (!listKinds(result).includes(kind)) return false;
    shortest = result;
    return true;
  };
  const sequence = await shrink(whole, shows, shrinks);
  const finding = shortest.findings.find((each) => each.kind === kind) as Finding;
  return { ...finding, world, sequence, kinds: listKinds(shortest), course: formatTimeline(shortest.stories) };
};

export const listKinds = ({ findings }: Judgement): readonly string[] =>
  [...new Set(findings.map(({ kind }) => kind))].sort();

/**
 * Lists events, pages and incidents in chronological order. With `whole`, includes the full text of pages and commands.
 */
export const formatTimeline = (judged: readonly Story[], { whole = false } = {}): readonly string[] => {
  const stories = judged.map((story) => story.epilogue?.story ?? story);
  const [first] = stories;
  if (!first) return [];
  const below = (text: Quotation): string => (whole ? `\n${String(text).trim().replace(/^/gm, '      ')}\n` : '');
  const lines = stories.flatMap(({ pages, alerts, oldClusterAlerts, commands }) => [
    ...pages.map((page) => ({
      at: page.at,
      what: `  page of ${page.region}: ${page.subject}${isAlarm(page) ? '' : below(page.message)}`,
    })),
    ...[...alerts, ...oldClusterAlerts]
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
