import type { ActiveAlert, ReconcileMemory } from '../../contract/journal.ts';
import type { Ports } from '../../ports.ts';
import { pagedProblems, reviewAlerts, withPaged } from '../../problems/memory.ts';
import { getAlertName, getPagingDelay, isDaily, type Problem } from '../../problems/problem.ts';
import { minuteMs } from '../../shared/time.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import type { Page } from '../pages/page.ts';
import { getProblemSilenceReason, type Silence } from '../silence.ts';

/** The notifier's input from one pass of `Reconcile`, `WatchCaches`, `MeasureBackups` or `Restart`. */
interface NotifierInput<T extends Problem> {
  readonly found: readonly T[];
  readonly standing: readonly ActiveAlert[] | undefined;
  /** Stores the active alerts. It may skip the write if nothing has changed. */
  readonly remember: (standing: readonly ActiveAlert[]) => Promise<void>;
  readonly pageOf: (problem: T) => Page;
  /**
   * Builds the page for resolved problems. Undefined while clients may be unable to write, because "OK" would be
   * misleading.
   */
  readonly endOf: ((names: readonly string[], remaining: readonly string[]) => Page) | undefined;
  /** Called with the reason for each page that is not sent. */
  readonly onSilence?: (about: string, reason: Silence) => void;
  /** When the end of an outage was paged. That page also covers the problems that were resolved with the outage. */
  readonly endPagedAt?: string | undefined;
}

/**
 * The shared notifier for ongoing problems. It pages a problem once it has persisted, repeats the page while the
 * problem lasts, and reports its resolution.
 *
 * Problems are stored before they are paged, so a failing journal cannot cause a flood of pages. Each page is recorded
 * only after SNS has accepted it, so a failed page is retried in the next pass.
 */
export const notifyProblems = async <T extends Problem>(
  { clock, pager }: Pick<Ports, 'clock' | 'pager'>,
  { found, standing: before = [], remember, pageOf, endOf, endPagedAt, onSilence }: NotifierInput<T>,
): Promise<void> => {
  const now = clock.now();
  const { due, over, standing: seen } = reviewAlerts(before, { found, now });
  let standing = seen;
  await remember(standing);
  for (const problem of found.filter((each) => !due.includes(each)))
    onSilence?.(getAlertName(problem), getProblemSilenceReason(problem, seen));
  for (const problem of due) {
    await pager.page(pageOf(problem));
    standing = withPaged(standing, getAlertName(problem), now);
    await remember(standing);
  }
  const rest = standing.filter((one) => !over.includes(one));
  const remaining = pagedProblems(rest).map(({ reason }) => reason);
  // The same fault may have reappeared under another name, and be about to be paged again.
  const isPending = (one: T): boolean =>
    !isDaily(one) && Number.isFinite(getPagingDelay(one)) && !remaining.includes(getAlertName(one));
  if (over.length === 0) return;
  if (!endOf || found.some(isPending)) return onSilence?.('over', endOf ? 'ProblemComesFirst' : 'NotAllServed');
  const { news, covered } = Object.groupBy(over, (one) => (isCovered(one, endPagedAt) ? 'covered' : 'news'));
  const listNames = (ended: readonly ActiveAlert[]): string[] => ended.map(({ reason }) => reason);
  if (news) await pager.page(endOf(listNames(news), remaining));
  // An incident left open would suppress the problem's next page, so a rejected resolution is retried. The adapter logs
  // the rejection, because a failing pager topic must not fail every pass.
  const unresolved = await (covered &&
    pager.resolve(endOf(listNames(covered), remaining)).then(
      () => [],
      () => covered,
    ));
  await remember([...(unresolved ?? []), ...rest]);
};

/**
 * Stores the active alerts in the `Reconcile` journal item, together with the remainder of that item. Writes only if
 * something changed.
 */
export const createAlertStore = (
  journal: Ports['journal'],
  { stored, rest }: { readonly stored: ReconcileMemory | undefined; readonly rest: ReconcileMemory },
): NotifierInput<Problem>['remember'] => {
  let last = canonicalJson(stored);
  return async (standing) => {
    const item = { ...rest, ...(standing.length > 0 && { standing }) };
    if (canonicalJson(item) !== last) await journal.writeReconcile(item);
    last = canonicalJson(item);
  };
};

/** The pass that paged the end of the outage may still have detected the problem. The next pass runs a minute later. */
const isCovered = ({ lastSeenAt, pagedAt = '' }: ActiveAlert, endPagedAt: string | undefined): boolean =>
  endPagedAt !== undefined && pagedAt <= endPagedAt && Date.parse(lastSeenAt) - Date.parse(endPagedAt) <= minuteMs / 2;
