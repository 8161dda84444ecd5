import { incidentsOf } from '../pager.ts';
import { isDataLoss } from '../readings/pages.ts';
import { type Finding, formatStoryTime, getPagingDeadline, isForgotten, MINUTE_MS, type Story } from '../story.ts';

/** Three minutes to send the page again, and one for its delivery. */
const WITHIN_MS = 4 * MINUTE_MS;

/**
 * A key loss that a check has detected reaches the pager, even if its page failed and the cache has refilled since. One
 * loss opens one incident. Both are excused if no function could know of the first page any more.
 */
export const keyLossIsPaged = (story: Story): readonly Finding[] => [
  ...findForgotten(story).slice(0, 1),
  ...findRepeated(story).slice(0, 1),
];

const findForgotten = (story: Story): readonly Finding[] =>
  story.lossPages.flatMap((page) => {
    const at = getPagingDeadline(story, page, WITHIN_MS);
    const lostAt = story.keyLosses.findLast((loss) => loss.at <= page.at)?.at ?? page.at - MINUTE_MS;
    const isPaged = story.alerts.some(
      (each) => each.state !== 'OK' && each.at >= lostAt && each.at <= at && isDataLoss(each),
    );
    if (isPaged || at > story.endedAt || isForgotten(story, page)) return [];
    const text = `its page failed at ${formatStoryTime(story, page.at)}, and the pager has none at ${formatStoryTime(story, at)}`;
    return { kind: 'it is forgotten', at, text };
  });

/** A late page may be for an earlier loss, so this compares the totals. */
const findRepeated = (story: Story): readonly Finding[] => {
  const incidents = incidentsOf(story).filter((each) => each.key.includes('/EMPTIED/') && !isForgotten(story, each));
  return incidents.flatMap(({ at, region }) => {
    const losses = story.keyLosses.filter((loss) => loss.at <= at).length;
    const opened = incidents.filter((each) => each.region === region && each.at <= at).length;
    if (opened <= Math.max(losses, 1)) return [];
    return {
      kind: 'it opens several incidents',
      at,
      text: `${region} has opened ${opened} by ${formatStoryTime(story, at)}, for ${losses} losses`,
    };
  });
};
