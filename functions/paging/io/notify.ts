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
  /** Someone is waiting for this page, so it is sent even if it repeats an earlier one. */
  readonly skipsDeduplication?: boolean;
  /** Set for a new approval request or an escalation. The page is sent immediately and opens a new incident. */
  readonly wakesAgain?: boolean | undefined;
  /** When the checks began to fail, as Unix time in milliseconds. */
  readonly since?: number | undefined;
  /** The Region that was replaced by a failover. */
  readonly replaced?: Region | undefined;
  /** When the reported switchover began, as Unix time in milliseconds. */
  readonly movingSince?: number | undefined;
  /** Builds the page from the outage's start and end times and any game day pause, where the journal has them. */
  readonly page: (outage: string | undefined, servedSince: string | undefined, pause?: GameDayPause) => Page;
}

/**
 * Sends a page about a datastore, unless it would be a duplicate, and records it in the journal. Rejects if SNS rejects
 * the page. If the journal fails, only the record is lost, so the page may be sent twice.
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
  // A manual dry run is not an outage update, and must not delay the page for a run that really is held.
  const isNoted = isWorthNoting(news, before) && !(skipsDeduplication && made.kind === 'dryRun');
  // If the end of an earlier outage was never paged, its incidents are still open.
  const isNew = wakesAgain || (before !== undefined && pagesSinceEnd(before).length === 0);
  const troubles = troublesOf(made, { topic, before, isNoted, wakesAt: isNew ? new Date(now) : undefined });
  const sent = { ...(gameDayPause && { gameDay: { pause: gameDayPause, now } }), ...made, ...troubles };
  await ports.pager.page(sent);
  if (isNoted)
    await noteNews(ports, { ...news, sent }, before).catch((error: unknown) => {
      ports.log.warn('could not record the page', { datastore, reason: String(error) });
    });
  return true;
};

/**
 * `Reconcile` may have recorded a switchover's write pause as an outage, and paging would make that record stick. Never
 * rejects.
 */
const forgetPause = async (
  { journal }: PagingPorts,
  { datastore, movingSince }: News,
  from: Outage | undefined,
): Promise<Outage | undefined> => {
  const to = movingSince === undefined ? from : duringMove(from, movingSince);
  if (to !== from) await attempt(() => journal.changeOutage(datastore, { from, to }));
  return to;
};

/**
 * A failure is always recorded, because its resolution is paged. A response to an approval request after the outage has
 * ended is not recorded.
 */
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

/** An attempt fails if another writer changes the outage record concurrently. */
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

/** The notification channels that succeeded, and why the others failed. */
export interface Notified {
  readonly notified: string[];
  readonly failed: { readonly way: string; readonly reason: string }[];
}

/** Tries each channel in order. A failure is logged and never blocks the next channel. */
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

/** Throws if the page could not be sent to SNS. For steps that are retried until it is. */
export const throwIfNobodyNotified = (failed: Notified['failed']): void => {
  const people = failed.find(({ way }) => way === 'people');
  if (people) throw new Error(`the page could not be sent: ${people.reason}`);
};
