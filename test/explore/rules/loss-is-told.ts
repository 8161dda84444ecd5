import { isA } from '../events.ts';
import { incidentsOf } from '../pager.ts';
import {
  clockOf,
  type Finding,
  instantOf,
  isHindered,
  type LostWrite,
  lookEveryMs,
  looksIn,
  MINUTE_MS,
  type Story,
} from '../story.ts';

/** A warning that names no time stands for this much. A problem needs as long until it is paged. */
const BRIEF_MS = 3 * MINUTE_MS;
/** The time that people may have to wait for the news of a move. */
const NEWS_MS = 10 * MINUTE_MS;

/** The words with which a page or gdf speaks of lost writes. */
const ofLoss = /writes[^.\n]* (may|will) be lost|Expected loss|has the data of/i;
/** These words give up all that the writer lacks. */
const ofWholeLoss =
  /also old data|data of the cache is lost|keys of the cache were gone|has lost its keys|Nothing is restored or copied/;
/** The words of a page about a cluster that takes writes in vain. */
const ofStrayWrites =
  /Keep (writers|clients) away|old primary (may )?still takes? writes|would discard new writes|still use the old cluster|taken the promotion back|still connected to/;

/** Each lost, acknowledged write lies within a loss that people were told of, or somebody was woken for it. */
export const lossIsTold = (story: Story): readonly Finding[] =>
  [...new Set(story.lost.map(({ movedAt }) => movedAt))].flatMap((movedAt) => {
    const lost = story.lost.filter((write) => write.movedAt === movedAt);
    const before = untold(
      story,
      lost.filter(({ at }) => at <= movedAt),
    );
    const after = story.regions.flatMap((region) =>
      unheeded(
        story,
        lost.filter(({ at, by }) => at > movedAt && by === region),
      ),
    );
    return [
      ...findingOf(story, 'not that of a move', before),
      ...findingOf(story, 'not that of a replaced primary', after),
    ];
  });

const findingOf = (story: Story, kind: string, writes: readonly LostWrite[]): readonly Finding[] => {
  const [first, last] = [writes[0], writes.at(-1)];
  if (!first || !last) return [];
  const span = `from ${clockOf(story, first.at)} to ${clockOf(story, last.at)}`;
  return [{ kind, text: `${writes.length} writes that ${first.by} took ${span} are lost in silence` }];
};

/** Of the writes that one move has lost, those that are older than anything that people read about it. */
const untold = (story: Story, writes: readonly LostWrite[]): readonly LostWrite[] => {
  const last = writes.at(-1);
  if (!last) return [];
  const { movedAt } = last;
  const calledAt = story.promotions.findLast(({ at }) => at <= movedAt)?.at ?? movedAt;
  const from = (story.isCache ? movedAt : calledAt) - MINUTE_MS;
  const to = dueAt(story, movedAt);
  if (isWoken(story, { from, to })) return [];
  const read = [
    ...story.pages.map(({ at, message }) => ({ at, text: message })),
    ...story.commands
      .filter(({ line }) => !line.includes('--dry-run'))
      .map(({ endedAt, text }) => ({ at: endedAt, text })),
  ].filter(({ at, text }) => at >= from && at <= to && (ofLoss.test(text) || ofWholeLoss.test(text)));
  // Whoever promotes in the console does without the pause of a switchover, and so gives up the last writes.
  const isByHand = story.events.some(
    (event) => event.at >= from && event.at <= movedAt && isA(event, 'promotedByHand') && !event.isInVain,
  );
  const lately = last.at - BRIEF_MS;
  const toldFrom = Math.min(isByHand ? lately : Infinity, ...read.map((each) => startOfLoss(each) ?? lately));
  return writes.filter(({ at }) => at < toldFrom);
};

/** The time from which a text gives writes up. Undefined if it says nothing of the size of the loss. */
const startOfLoss = ({ at, text }: { readonly at: number; readonly text: string }): number | undefined => {
  if (ofWholeLoss.test(text)) return -Infinity;
  const time = /(?:All writes before|took since(?: about)?|has the data of \S+) (\S+) UTC/.exec(text)?.[1];
  if (time !== undefined) return instantOf(time, at) - lookEveryMs;
  // `untruths.ts` judges a loss that is given in seconds.
  return /How many is unknown|Expected loss|about its last/.test(text) ? -Infinity : undefined;
};

/** The news of a move is due once the writer's Region has been able to send it for long enough. */
const dueAt = (story: Story, movedAt: number): number =>
  looksIn(story, movedAt, Infinity).filter(({ at, informed }) => informed.length > 0 && !isHindered(story, at))[
    NEWS_MS / lookEveryMs
  ]?.at ?? Infinity;

/**
 * The writes that one replaced primary took, if nobody was woken for them. The page of every failover warns of such
 * writes. That is enough only while their Region cannot know of its successor, and briefly after that.
 */
const unheeded = (story: Story, writes: readonly LostWrite[]): readonly LostWrite[] => {
  const [first, last] = [writes[0], writes.at(-1)];
  if (!first || !last) return [];
  // Nothing demotes the old cluster of a cache. Whoever moves its clients is awake, and must be told to restart the rest.
  const isAsked = story.pages.some(
    ({ at, message }) =>
      Math.abs(at - first.movedAt) < BRIEF_MS && message.includes('Restart the clients that do not follow'),
  );
  if (isAsked) return [];
  const known = looksIn(story, first.at, last.at).filter(
    ({ at, informed, taking }) => informed.includes(first.by) && taking.includes(first.by) && !isHindered(story, at),
  );
  const overdueAt = known[BRIEF_MS / lookEveryMs]?.at ?? Infinity;
  const span = { from: first.movedAt - MINUTE_MS, to: overdueAt + 2 * MINUTE_MS };
  return isWoken(story, span) ? [] : writes.filter(({ at }) => at >= overdueAt);
};

/** Whether a page about such writes opened an incident. One that joins an open incident wakes nobody. */
const isWoken = (story: Story, { from, to }: { readonly from: number; readonly to: number }): boolean =>
  incidentsOf(story).some(({ at, text }) => at >= from && at <= to && ofStrayWrites.test(text));
