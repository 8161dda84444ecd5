import type { Outage } from '../../contract/journal.ts';
import { pageOnce } from '../../paging/io/notify.ts';
import { failureAlone, followOutage, isEndPending, noteDifference } from '../../paging/outage-log.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { whileDown } from '../outage-ongoing.ts';
import { onceServed } from '../outage-over.ts';
import type { News, Pass, ReconcilePorts, Seen } from '../pass.ts';

/**
 * Follows an outage from minute to minute, and tells people what no run has told them: that clients cannot be shown to
 * be served, again every hour while this lasts, once when it is over, and when the replaced Region is back.
 */
export const pageOutage = async (ports: ReconcilePorts, pass: Pass, seen: Seen): Promise<Followed> => {
  const { observation, assessed } = seen;
  const { situation, evidence } = assessed;
  const now = ports.clock.now().getTime();
  const before = observation.incident.outage;
  const { state } = situation.service;
  // Only the separated Region itself can tell whether its cluster serves clients.
  const isLostAlone = evidence.separated === observation.here && state === 'unserved';
  const isServed = state === 'served' || (situation.name === 'separated' && !isLostAlone);
  const lead = valueIfAnswered(observation.published.get(observation.here))?.primaryRegion;
  // A primary whose own record is wrong is published again, and still awaits the replaced Region.
  const isReplaced = lead !== undefined && lead !== observation.here && evidence.roles.here === 'SECONDARY';
  const noted = before && noteDifference(before, seen.standing);
  const outage = followOutage(noted, { isServed, since: evidence.badSince ?? now, now, isReplaced });
  if (outage !== before && !(await ports.journal.changeOutage(pass.name, { from: before, to: outage })))
    return { since: before?.since };
  const news = outage && newsOf(pass, seen, { outage, now });
  const isTold =
    outage !== undefined &&
    news !== undefined &&
    (await pageOnce(ports, {
      datastore: pass.name,
      topic: news.topic,
      isAnswer: false,
      since: Date.parse(outage.since),
      replaced: news.replaced,
      page: () => news.page,
    }));
  return {
    since: outage?.downSince === undefined || failureAlone(outage) !== undefined ? undefined : outage.since,
    isEndPending: outage !== undefined && isEndPending(outage, now),
    ...(isTold && news.topic === 'over' && { overToldAt: new Date(now).toISOString() }),
  };
};

interface Followed {
  /** Since when the outage lasts. Undefined if there is none. */
  readonly since: string | undefined;
  readonly isEndPending?: boolean;
  /** When this turn told people that the outage is over. */
  readonly overToldAt?: string;
}

const newsOf = (pass: Pass, seen: Seen, at: { outage: Outage; now: number }): News | undefined =>
  at.outage.servedSince === undefined ? whileDown(pass, seen, at) : onceServed(pass, seen, at);
