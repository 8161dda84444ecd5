import { isA } from '../events.ts';
import { type Incident, incidentsOf } from '../pager.ts';
import { isSeparation } from '../readings/pages.ts';
import {
  type Finding,
  faultsBetween,
  formatStoryTime,
  getPagingDeadline,
  MINUTE_MS,
  type SeenAlert,
  type Snapshot,
  type Story,
  snapshotsBetween,
} from '../story.ts';

/** The new primary's API must report its role, and three or four passes must find the problem. */
const WITHIN_MS = 7 * MINUTE_MS;
/** Enough for a pass to notice a change, and for its page to arrive. */
const NOTICE_MS = 3 * MINUTE_MS;

/** The new primary's Region, and the one that it has replaced. */
interface Pair {
  readonly from: string;
  readonly to: string;
}

/**
 * If a replaced primary keeps acknowledging writes, and the witness reaches it while the new primary cannot, the new
 * primary's Region has a `TwoPrimaries` incident open within seven minutes. A switchover and a separation have their
 * own pages, and a Region that has lost its journal may not know whom it replaced. A backed-up cache has no primary
 * to replace: `stray-writes-are-reported.ts` judges the writes to its old cluster.
 */
export const twoPrimariesArePaged = (story: Story): readonly Finding[] =>
  (story.isCache ? [] : story.regions)
    .flatMap((from) => story.regions.map((to) => ({ from, to })))
    .flatMap((pair) => {
      const isVisible = (look: Snapshot | undefined) => look !== undefined && showsTwoPrimaries(story, look, pair);
      return story.looks
        .filter((look, index) => isVisible(look) && !isVisible(story.looks[index - 1]))
        .flatMap(({ at }) => {
          const dueAt = getPagingDeadline(story, { at, region: pair.from }, WITHIN_MS);
          const lasts = dueAt <= story.endedAt && snapshotsBetween(story, at, dueAt).every(isVisible);
          const isOpen = listIncidents(story).some(
            (each) => each.from === pair.from && each.to === pair.to && each.at <= dueAt && each.resolvedAt > dueAt,
          );
          if (!lasts || isOpen || !bothAcknowledge(story, pair, [at, dueAt]) || isExcused(story, pair, dueAt))
            return [];
          const text = `${pair.from} and ${pair.to} both acknowledge writes from ${formatStoryTime(story, at)} on, and no incident is open at ${formatStoryTime(story, dueAt)}`;
          return { kind: 'no incident', at: dueAt, text };
        });
    });

/**
 * That incident opens only for a former primary that only the witness reaches, and whose demotion the Region has had no
 * chance to see. It stays open for as long as the primary cannot reach that Region.
 */
export const twoPrimariesIncidentIsTrue = (story: Story): readonly Finding[] =>
  listIncidents(story).flatMap((incident) =>
    checks
      .filter(([, check]) => check(story, incident))
      .map(([kind]) => ({
        kind,
        at: incident.at,
        text: `"${incident.subject}" about ${incident.to} opens at ${formatStoryTime(story, incident.at)}`,
      })),
  );

type Check = (story: Story, incident: Incident<SeenAlert> & Pair) => boolean;

/** The first message with a key may be a late one, because the pager topic has rejected it. */
const isUnwitnessed: Check = (story, incident) => {
  const sentAt = story.publications.find(({ key, at }) => key === incident.key && at === undefined)?.sentAt ?? Infinity;
  const looks = snapshotsBetween(story, Math.min(sentAt, incident.at) - NOTICE_MS, incident.at);
  return !looks.some((look) => findCut(look, incident)?.isWitnessed);
};

const isKnownSecondary: Check = (story, incident) => {
  const last = story.looks.findLast(
    ({ at, writer, taking }) => at <= incident.at && (writer === incident.to || taking.includes(incident.to)),
  );
  return (
    !last ||
    snapshotsBetween(story, last.at, incident.at - NOTICE_MS).some(
      ({ at }) =>
        faultsBetween(story, at, at + NOTICE_MS).length === 0 &&
        !story.events.some((event) => event.at >= at && isA(event, 'journalLost', incident.from)),
    )
  );
};

const endsEarly: Check = (story, incident) =>
  incident.resolvedAt !== Infinity &&
  !isExcused(story, incident, incident.resolvedAt) &&
  snapshotsBetween(story, incident.at - NOTICE_MS / 2, incident.resolvedAt).every(
    (look) => look.writer === incident.from && findCut(look, incident),
  );

const checks: readonly (readonly [string, Check])[] = [
  ['it opens although the witness sees no more than the primary', isUnwitnessed],
  ['it opens for a known secondary', isKnownSecondary],
  ['it is resolved without evidence', endsEarly],
];

const listIncidents = (story: Story): readonly (Incident<SeenAlert> & Pair)[] =>
  incidentsOf(story).flatMap((incident) => {
    const [, to] = /\/TwoPrimaries \((.+)\)$/.exec(incident.key) ?? [];
    return to === undefined ? [] : { ...incident, from: incident.region, to };
  });

const findCut = ({ cuts = [] }: Snapshot, pair: Pair) =>
  cuts.find(({ from, to }) => from === pair.from && to === pair.to);

const showsTwoPrimaries = (story: Story, look: Snapshot, pair: Pair): boolean =>
  look.writer === pair.from &&
  [pair.from, pair.to].every((region) => look.taking.includes(region)) &&
  findCut(look, pair)?.isWitnessed === true &&
  !faultsBetween(story, look.at, look.at).some((fault) => isA(fault, 'elasticacheFails', pair.to));

const bothAcknowledge = ({ writes }: Story, { from, to }: Pair, [since, until]: readonly [number, number]): boolean =>
  [from, to].every((region) => writes.some(({ at, by }) => by === region && at >= since && at <= until));

const isExcused = ({ events, pages, promotions }: Story, { from }: Pair, at: number): boolean =>
  promotions.findLast((each) => each.at <= at && each.to === from)?.isSwitchover === true ||
  pages.some((page) => page.at <= at && isSeparation(page)) ||
  events.some((event) => event.at <= at && (isA(event, 'journalLost', from) || isA(event, 'separatedByHand')));
