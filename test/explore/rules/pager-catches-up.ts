import { isA } from '../events.ts';
import { getIncidentTopic, incidentsOf } from '../pager.ts';
import {
  type Finding,
  faultsBetween,
  formatStoryTime,
  getPagingDeadline,
  isUnrecorded,
  MINUTE_MS,
  type Publication,
  type Story,
} from '../story.ts';

const RESEND_MS = 3 * MINUTE_MS;
/** The last of two reordered messages is repeated after two minutes, and each may be delayed by a minute. */
const REORDERED_MS = 6 * MINUTE_MS;

/**
 * Three minutes after the pager topic accepts messages again, the pager has the state that was last sent for each dedup
 * key, or six minutes after if messages were delayed. A trigger that follows a resolution opens a new incident, even if
 * that resolution was rejected. A message that the journal could not record need not be sent again.
 */
export const pagerCatchesUp = (story: Story): readonly Finding[] =>
  [...Map.groupBy(story.publications, ({ region, key }) => `${region} ${key}`).values()].flatMap((messages) => {
    const sent = messages.toSorted((a, b) => a.sentAt - b.sentAt);
    return sent
      .flatMap((message, index) => {
        const { region, key, state, sentAt } = message;
        const dueAt = getDueTime(story, message);
        const isReversed = sent.slice(index).some((each) => each.state !== state && each.sentAt <= dueAt);
        if (isReversed || dueAt > story.endedAt || isUnrecorded(story, { region, at: sentAt })) return [];
        const resolution = sent.slice(0, index).findLast((each) => each.state === 'OK');
        const arrived = messages.flatMap(({ at, ...each }) => (at !== undefined && at <= dueAt ? { ...each, at } : []));
        const open = incidentsOf({ alerts: arrived }).find(({ resolvedAt }) => resolvedAt === Infinity);
        const isStale =
          open && resolution && open.at < resolution.sentAt && !isUnrecorded(story, { region, at: resolution.sentAt });
        const kind =
          state === 'OK'
            ? open && 'a resolution is lost'
            : open
              ? isStale && 'a page joins a stale incident'
              : 'a trigger is lost';
        if (!kind) return [];
        const text = `${getIncidentTopic(story, { key })} of ${region} was sent as ${state} at ${formatStoryTime(story, sentAt)}, and has had no effect by ${formatStoryTime(story, dueAt)}`;
        return { kind, at: dueAt, text };
      })
      .filter(({ kind }, index, all) => all.findIndex((each) => each.kind === kind) === index);
  });

const getDueTime = (story: Story, { region, sentAt: at }: Publication): number => {
  const dueAt = getPagingDeadline(story, { region, at }, RESEND_MS);
  const isDelayed = faultsBetween(story, at - MINUTE_MS, dueAt).some((fault) => isA(fault, 'pagerDelays', region));
  return isDelayed ? getPagingDeadline(story, { region, at }, REORDERED_MS) : dueAt;
};
