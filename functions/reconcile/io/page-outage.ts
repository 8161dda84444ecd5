import type { DnsClients } from '../../contract/dns-clients.ts';
import { pageOnce } from '../../paging/io/notify.ts';
import { errorThatOpenedOutage, isEndPending, wasEndPaged } from '../../paging/outage-log.ts';
import { finishedPage } from '../../paging/pages/difference.ts';
import { logSilence } from '../../paging/silence.ts';
import type { Observation } from '../../state/observation.ts';
import { dueOutagePage, nextOutage, recentEndPagedAt } from '../outage.ts';
import { emptiedSince } from '../outage-over.ts';
import type { Applied, Pass, ReconcilePorts } from '../pass.ts';

/** What the pages about differences must know of the outage. */
export interface OutageStatus {
  /** When the outage began. Undefined if there is none now. */
  readonly since: string | undefined;
  /** The page about its end is about to be sent. That page covers the differences that ended with the outage. */
  readonly isEndPending: boolean;
  /** When its end was paged, if that was only some minutes ago. */
  readonly endPagedAt: string | undefined;
}

/**
 * Follows an outage from minute to minute, and pages what no run has paged: that clients cannot be shown to be served,
 * again while this lasts, once when it is over, and when the replaced Region is back.
 */
export const pageOutage = async (ports: ReconcilePorts, pass: Pass, applied: Applied): Promise<OutageStatus> => {
  const { name: datastore, incident } = applied.observation;
  const now = ports.clock.now().getTime();
  const [before, outage] = [incident.outage, nextOutage(applied, now)];
  const status = { since: undefined, isEndPending: false, endPagedAt: recentEndPagedAt(applied.observation) };
  if (outage !== before && !(await ports.journal.changeOutage(datastore, { from: before, to: outage })))
    return { ...status, since: before?.since };
  if (!outage) return status;
  const { fewerWakes, approveInConsole } = pass.settings.config;
  const news = dueOutagePage(applied, { outage, now, fewerWakes, approveInConsole });
  const since = Date.parse(outage.since);
  if (typeof news === 'string') logSilence(ports, { datastore, about: 'outage', reason: news });
  const isSent =
    typeof news !== 'string' && (await pageOnce(ports, { ...news, datastore, since, page: () => news.page }));
  return {
    since: outage.downSince === undefined || errorThatOpenedOutage(outage) !== undefined ? undefined : outage.since,
    isEndPending: isEndPending(outage, now),
    endPagedAt: isSent && news.topic === 'over' ? new Date(now).toISOString() : status.endPagedAt,
  };
};

/** Pages the result of a promotion whose own run could not. */
export const pageFinished = async (
  ports: ReconcilePorts,
  observation: Observation,
  dns?: DnsClients,
): Promise<void> => {
  const { intent, outage } = observation.incident;
  if (!intent) return;
  const page = finishedPage({ ...observation, dns }, intent, emptiedSince(observation, intent));
  const over = { datastore: observation.name, topic: 'over' } as const;
  if (intent.kind === 'switchover') {
    // If people were paged that the run failed, or that clients cannot write, this page is the end of that too.
    const isOpen = outage !== undefined && outage.told.length > 0 && !wasEndPaged(outage);
    const sent = isOpen
      ? pageOnce(ports, { ...over, skipsDeduplication: true, page: () => page })
      : ports.pager.page(page);
    await sent.catch(logUnsent(ports));
  } else if (intent.kind === 'promote' && !intent.separateCalledAt)
    await pageOnce(ports, {
      ...over,
      replaced: intent.from,
      since: outage && Date.parse(outage.downSince ?? outage.since),
      page: (since) => ({ ...page, outage: since }),
    }).catch(logUnsent(ports));
};

/** Handles the failure of a page that must not fail the pass. */
export const logUnsent =
  ({ log }: Pick<ReconcilePorts, 'log'>) =>
  (error: unknown): void =>
    log.warn('could not notify', { way: 'people', reason: String(error) });
