import type { Outage } from '../../contract/journal.ts';
import type { DatastoreName, Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { describeError } from '../../shared/errors.ts';
import type { Topic } from '../outage-log.ts';
import { hasEnded, isAfter, isPageDue, notePaged } from '../outage-log.ts';
import type { Page } from '../pages/page.ts';
import { renderPage } from '../pages/page.ts';

type Used = Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>;

interface News {
  readonly datastore: DatastoreName;
  readonly topic: Topic;
  /** Somebody waits for this page, so it is sent even if people know its content already. */
  readonly isAnswer: boolean;
  /**
   * When the first bad reading was made, as Unix time in milliseconds. Without this time and without a noted outage,
   * only a failure is noted.
   */
  readonly since: number | undefined;
  /** The Region that was replaced by a failover. */
  readonly replaced?: Region | undefined;
  /**
   * Makes the page. `outage`: when the outage began, by which pages identify it. `servedSince`: since when the outage
   * is over, if that was noted.
   */
  readonly page: (outage: string | undefined, servedSince: string | undefined) => Page;
}

/**
 * Pages people about a datastore, unless they know the news already, and notes what they were told. Rejects if SNS
 * refuses the page. If the journal fails, only the note is lost, so people may be told twice.
 */
export const pageOnce = async (ports: Used, news: News): Promise<boolean> => {
  const { datastore, topic, isAnswer, since, page } = news;
  const now = ports.clock.now().getTime();
  const before = await readOutage(ports, datastore);
  if (!isAnswer && !isPageDue(before, topic, now)) return false;
  const isOpen = before !== undefined && !hasEnded(before, now);
  const named = since === undefined && !isOpen ? undefined : notePaged(before, { topic, now, since }).since;
  await ports.pager.page(renderPage(page(named, before?.servedSince)));
  // An answer that is sent after the end of an outage is no news about that outage, so it is not noted. A failure is
  // always noted, because people are told when it is over.
  const isNoted = topic === 'over' || topic === 'follows' || topic.startsWith('failed:');
  const isOver = before?.servedSince !== undefined && !isAfter(before, since);
  const isOfOutage = before !== undefined || since !== undefined || news.replaced !== undefined;
  if (!topic.startsWith('failed:') && !isOfOutage) return true;
  if (!isNoted && isOver) return true;
  await noteNews(ports, news, before).catch((error: unknown) => {
    ports.log.warn('what was told could not be noted', { datastore, reason: String(error) });
  });
  return true;
};

const readOutage = async ({ journal, log }: Used, datastore: DatastoreName): Promise<Outage | undefined> => {
  try {
    return (await journal.readIncident(datastore)).outage;
  } catch (error) {
    log.warn('what people were told cannot be read', { datastore, reason: String(error) });
    return undefined;
  }
};

/** How often the note is tried. An attempt fails if somebody else changes the outage at the same moment. */
const attempts = 3;

const noteNews = async (
  { clock, journal }: Used,
  { datastore, topic, since, replaced }: News,
  found: Outage | undefined,
): Promise<void> => {
  let from = found;
  for (let attempt = 0; attempt < attempts; attempt++) {
    const now = clock.now().getTime();
    const to = notePaged(from, { topic, now, replaced, since });
    if (await journal.changeOutage(datastore, { from, to })) return;
    from = (await journal.readIncident(datastore)).outage;
  }
};

/** Which ways of telling worked, and why the others did not. */
export interface Notified {
  readonly told: string[];
  readonly failed: { readonly way: string; readonly reason: string }[];
}

/** Tries every way in its order. A failure is logged, and never stops the next way. */
export const notifyAll = async (
  log: Ports['log'],
  ways: Readonly<Record<string, () => Promise<unknown>>>,
): Promise<Notified> => {
  const outcome: Notified = { told: [], failed: [] };
  for (const [way, tell] of Object.entries(ways)) {
    try {
      await tell();
      outcome.told.push(way);
    } catch (error) {
      const reason = describeError(error);
      log.warn('could not tell', { way, reason });
      outcome.failed.push({ way, reason });
    }
  }
  return outcome;
};

/** Throws if people could not be told. For a step that is repeated until they are. */
export const throwIfNobodyNotified = (failed: Notified['failed']): void => {
  const people = failed.find(({ way }) => way === 'people');
  if (people) throw new Error(`people could not be told: ${people.reason}`);
};
