import type { DnsClients } from '../../contract/dns-clients.ts';
import { pageOnce } from '../../paging/io/notify.ts';
import { errorThatOpenedOutage, isEndPending, wasEndPaged } from '../../paging/outage-log.ts';
import { finishedPage } from '../../paging/pages/difference.ts';
import { logSilence } from '../../paging/silence.ts';
import type { Observation } from '../../state/observation.ts';
import { dueOutagePage, nextOutage, recentEndPagedAt } from '../outage.ts';
import { emptiedSince } from '../outage-ended.ts';
import type { AppliedPass, Pass, ReconcilePorts } from '../pass.ts';

/** The outage state that problem pages depend on. */
export interface OutageStatus {
  /** When the outage began. Undefined if there is no current outage. */
  readonly since: string | undefined;
  /** The end-of-outage page is about to be sent. It also covers the differences that were resolved with the outage. */
  readonly isEndPending: boolean;
  /** When the end of the outage was paged, if that was within the last few minutes. */
  readonly endPagedAt: string | undefined;
}

/**
 * Tracks an outage from minute to minute and sends the pages that no run has sent: when there is no evidence that
 * clients can write, as a reminder while that lasts, once when the outage ends, and when the replaced Region returns.
 */
export const pageOutage = async (ports: ReconcilePorts, pass: Pass, applied: AppliedPass): Promise<OutageStatus> => {
  const { name: datastore, incident } = applied.observation;
  const now = ports.clock.now().getTime();
  const [before, outage] = [incident.outage, nextOutage(applied, now)];
  const status = { since: undefined, isEndPending: false, endPagedAt: recentEndPagedAt(applied.observation) };
  if (outage !== before && !(await ports.journal.changeOutage(datastore, { from: before, to: outage })))
    return { ...status, since: before?.since };
  if (!outage) return status;
  const { fewerWakes, approveInConsole } = pass.settings.config;
  const due = dueOutagePage(applied, { outage, now, fewerWakes, approveInConsole });
  const since = Date.parse(outage.since);
  if (typeof due === 'string') logSilence(ports, { datastore, about: 'outage', reason: due });
  const isSent = typeof due !== 'string' && (await pageOnce(ports, { ...due, datastore, since, page: () => due.page }));
  return {
    since: outage.downSince === undefined || errorThatOpenedOutage(outage) !== undefined ? undefined : outage.since,
    isEndPending: isEndPending(outage, now),
    endPagedAt: isSent && due.topic === 'over' ? new Date(now).toISOString() : status.endPagedAt,
  };
};

/** Pages the result of a promotion whose run could not. */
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
    // If the failed run or an outage was already paged, this page also resolves it.
    const isOpen = outage !== undefined && outage.told.length > 0 && !wasEndPaged(outage);
    const sent = isOpen
      ? pageOnce(ports, { ...over, skipsDeduplication: true, page: () => page })
      : ports.pager.page(page);
    await sent.catch(logPageFailure(ports));
  } else if (intent.kind === 'promote' && !intent.separateCalledAt)
    await pageOnce(ports, {
      ...over,
      replaced: intent.from,
      since: outage && Date.parse(outage.downSince ?? outage.since),
      page: (since) => ({ ...page, outage: since }),
    }).catch(logPageFailure(ports));
};

/** Logs a failed page that must not fail the pass. */
export const logPageFailure =
  ({ log }: Pick<ReconcilePorts, 'log'>) =>
  (error: unknown): void =>
    log.warn('could not notify', { way: 'people', reason: String(error) });
