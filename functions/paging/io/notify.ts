import type { GameDayPause, Incident, Outage } from '../../contract/journal.ts';
import type { DatastoreName, Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { attempt } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import { incidentsAfter, incidentsOf, troublesOf } from '../incidents.ts';
import type { Topic } from '../outage-log.ts';
import { duringMove, hasEnded, isAfter, isEnd, isFailure, notePaged, pagesSinceEnd } from '../outage-log.ts';
import type { Page } from '../pages/page.ts';
import { isPageDue } from '../repeat.ts';
import { logSilence } from '../silence.ts';

export type PagingPorts = Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>;

interface News {
  readonly datastore: DatastoreName;
  readonly topic: Topic;
  /** Somebody waits for this page, so it is sent even if people know its content already. */
  readonly skipsDeduplication?: boolean;
  /** A new question, or worse news. The page is sent at once, and opens an incident of its own. */
  readonly wakesAgain?: boolean | undefined;
  /** When the checks began to fail, as Unix time in milliseconds. */
  readonly since?: number | undefined;
  /** The Region that was replaced by a failover. */
  readonly replaced?: Region | undefined;
  /** When the switchover began that this page reports, as Unix time in milliseconds. */
  readonly movingSince?: number | undefined;
  /** Makes the page, from the times when the outage began and ended, and a game day's pause, as far as the journal has them. */
  readonly page: (outage: string | undefined, servedSince: string | undefined, pause?: GameDayPause) => Page;
}

/**
 * Pages people about a datastore, unless they know the news already, and notes the page in the journal. Rejects if SNS
 * refuses the page. If the journal fails, only the note is lost, so people may be paged twice.
 */
export const pageOnce = async (ports: PagingPorts, news: News): Promise<boolean> => {
  const { datastore, topic, skipsDeduplication, wakesAgain, since, page } = news;
  const now = ports.clock.now().getTime();
  const { outage, gameDayPause } = await readNotes(ports, datastore);
  const before = await forgetPause(ports, news, outage);
  if (!skipsDeduplication && !wakesAgain && !isPageDue(before, topic, now)) {
    logSilence(ports, { datastore, about: topic, reason: 'AlreadyPaged' });
    return false;
  }
  const isOpen = before !== undefined && !hasEnded(before, now);
  const named = since === undefined && !isOpen ? undefined : notePaged(before, { topic, now, since }).since;
  const made = page(named, before?.servedSince, gameDayPause);
  // A dry run that somebody asked for is no news about an outage, and must not delay the page of a real hold.
  const isNoted = isWorthNoting(news, before) && !(skipsDeduplication && made.kind === 'dryRun');
  // An earlier outage whose end was never paged has left its incidents open.
  const isNew = wakesAgain || (before !== undefined && pagesSinceEnd(before).length === 0);
  const troubles = troublesOf(made, { topic, before, isNoted, wakesAt: isNew ? new Date(now) : undefined });
  const sent = { ...(gameDayPause && { gameDay: { pause: gameDayPause, now } }), ...made, ...troubles };
  await ports.pager.page(sent);
  if (isNoted)
    await noteNews(ports, { ...news, sent }, before).catch((error: unknown) => {
      ports.log.warn('the page could not be noted', { datastore, reason: String(error) });
    });
  return true;
};

/** `Reconcile` may have noted the pause of a switchover as an outage, and a page would keep that note. Never rejects. */
const forgetPause = async (
  { journal }: PagingPorts,
  { datastore, movingSince }: News,
  from: Outage | undefined,
): Promise<Outage | undefined> => {
  const to = movingSince === undefined ? from : duringMove(from, movingSince);
  if (to !== from) await attempt(() => journal.changeOutage(datastore, { from, to }));
  return to;
};

/** A failure is always noted, because its end is paged. An answer after the end of an outage is no news about it. */
const isWorthNoting = ({ topic, since, replaced }: News, before: Outage | undefined): boolean => {
  const isOfOutage = before !== undefined || since !== undefined || replaced !== undefined;
  const isOver = before?.servedSince !== undefined && !isAfter(before, since);
  return isFailure(topic) || (isOfOutage && (isEnd(topic) || !isOver));
};

const readNotes = async ({ journal, log }: PagingPorts, datastore: DatastoreName): Promise<Partial<Incident>> => {
  try {
    return await journal.readIncident(datastore);
  } catch (error) {
    log.warn('the earlier pages cannot be read', { datastore, reason: String(error) });
    return {};
  }
};

/** An attempt fails if somebody else changes the outage at the same moment. */
const maxAttempts = 3;

const noteNews = async (
  { clock, journal }: PagingPorts,
  { datastore, topic, since, replaced, sent }: News & { readonly sent: Page },
  found: Outage | undefined,
): Promise<void> => {
  const isQuiet = incidentsOf(sent).opens === undefined;
  let from = found;
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const now = clock.now().getTime();
    const to = notePaged(from, { topic, now, replaced, since, isQuiet, incidents: incidentsAfter(sent, from) });
    if (await journal.changeOutage(datastore, { from, to })) return;
    from = (await journal.readIncident(datastore)).outage;
  }
};

/** Which ways of notifying worked, and why the others did not. */
export interface Notified {
  readonly notified: string[];
  readonly failed: { readonly way: string; readonly reason: string }[];
}

/** Tries every way in its order. A failure is logged, and never stops the next way. */
export const notifyAll = async (
  log: Ports['log'],
  ways: Readonly<Record<string, () => Promise<unknown>>>,
): Promise<Notified> => {
  const outcome: Notified = { notified: [], failed: [] };
  for (const [way, notify] of Object.entries(ways)) {
    try {
      await notify();
      outcome.notified.push(way);
    } catch (error) {
      const reason = describeError(error);
      log.warn('could not notify', { way, reason });
      outcome.failed.push({ way, reason });
    }
  }
  return outcome;
};

/** Throws if people could not be paged. For a step that is repeated until they are. */
export const throwIfNobodyNotified = (failed: Notified['failed']): void => {
  const people = failed.find(({ way }) => way === 'people');
  if (people) throw new Error(`the page could not be sent: ${people.reason}`);
};
