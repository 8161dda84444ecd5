import { isA } from '../events.ts';
import { incidentsOf } from '../pager.ts';
import { isBeginning } from '../readings/pages.ts';
import {
  type Finding,
  formatStoryTime,
  getPagingDeadline,
  isAttended,
  MINUTE_MS,
  type Snapshot,
  type Story,
  snapshotEveryMs,
  snapshotsBetween,
} from '../story.ts';

/** A rise must last three minutes. The checks that see its start and its end may each be late, as may the message. */
const WITHIN_MS = 7 * MINUTE_MS;

const severities = { 'some shards': 1, 'all shards': 2, deleting: 3, deleted: 3 };
const getSeverity = ({ damage }: Snapshot): number => (damage ? severities[damage] : 0);

/**
 * A backed-up cache's outage that gets worse opens another incident in its Region, because the first one has been
 * acknowledged. The levels are some shards, all shards, and a deleted cluster. A restore or a planned move excuses it.
 */
export const worseOutageIsPaged = (story: Story): readonly Finding[] =>
  story.looks.flatMap((rise, index) => {
    const { at, writer: region = '', damage } = rise;
    if (getSeverity(rise) <= getSeverity(story.looks[index - 1] ?? rise)) return [];
    const incidents = incidentsOf(story).filter((each) => each.region === region && isBeginning(each));
    const first = incidents.findLast((each) => each.at < at - snapshotEveryMs && each.resolvedAt > at);
    if (!first) return [];
    // The first page may have been about an earlier peak, or about an outage that has ended.
    const before = snapshotsBetween(story, first.at - 3 * MINUTE_MS, at - 1);
    const isDeletion = getSeverity(rise) === severities.deleted;
    if (before.some((look) => getSeverity(look) >= getSeverity(rise))) return [];
    if (!isDeletion && !before.at(-1)?.damage) return [];
    const from = story.looks.slice(index).find((look) => look.damage !== 'deleting')?.at ?? Infinity;
    // ElastiCache reports a deletion even if the checks cannot connect.
    const events = story.events.filter((event) => !(isDeletion && isA(event, 'lockout')));
    const dueAt = getPagingDeadline({ ...story, events }, { at: from, region }, WITHIN_MS);
    const lasts = snapshotsBetween(story, at, dueAt).every(
      (look) =>
        getSeverity(look) >= getSeverity(rise) &&
        look.cluster === rise.cluster &&
        !look.restoring &&
        !isAttended(story, look.at),
    );
    if (!lasts || dueAt > story.endedAt || incidents.some((each) => each.at > first.at && each.at <= dueAt)) return [];
    return {
      kind: isDeletion ? 'nobody, when the cluster is deleted' : 'nobody, when all shards are down',
      at: dueAt,
      text: `it is worse from ${formatStoryTime(story, at)} on (${damage}), and no incident has opened by ${formatStoryTime(story, dueAt)}`,
    };
  });
