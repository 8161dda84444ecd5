import type { ReconcileMemory } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import type { Availability } from '../../health/availability.ts';
import { notifyProblems, rememberIn } from '../../paging/io/notify-problems.ts';
import { differencePage, settledPage } from '../../paging/pages/difference.ts';
import type { Page } from '../../paging/pages/page.ts';
import type { Ports } from '../../ports.ts';
import { transientMs } from '../../problems/catalogue.ts';
import { lastPagedAt, withPaged } from '../../problems/memory.ts';
import type { Problem } from '../../problems/problem.ts';
import { minuteMs } from '../../shared/time.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { cacheUnconfirmedPage, cacheUnpublishedPage, type Unconfirmed } from '../cache-pages.ts';
import type { CacheHere } from '../catalog.ts';
import { doubtOf } from '../trust.ts';

type PagingPorts = Pick<Ports, 'clock' | 'journal' | 'pager'>;

/** What one pass of `WatchCaches` found, besides an outage. */
export interface CachePass extends CacheHere {
  readonly availability: Availability | undefined;
  /** A parameter that is neither confirmed nor repaired. */
  readonly unconfirmed: Pick<Unconfirmed, 'doubted' | 'believed'> | undefined;
  /** Why this Region, which has lost its parameter, does not publish its own cluster. */
  readonly unpublished?: string | undefined;
  /** Why the DNS record could not be pointed to this Region's cluster. */
  readonly recordFailure?: string;
  /** What this Region's cluster answers, if it serves the clients and refuses our login or our commands. */
  readonly refusal?: string;
  /** The DNS record was just changed, and a page has said so. */
  readonly hasRecordFollowed?: boolean | undefined;
  /** The parameters, if this Region's cluster serves the clients. */
  readonly published?: ReadonlyMap<Region, PublishedResult>;
}

/** The other Region repairs what it can within this time, and a call that failed is repeated. */
const repairMs = 3 * minuteMs;

const unused = { sawItselfSecondary: false, attempts: 0 };

/** Hands the problems of a pass to the notifier. */
export const pageDifferences = async (ports: PagingPorts, seen: CachePass): Promise<void> => {
  const { here: region, name: datastore, unconfirmed, hasRecordFollowed } = seen;
  const { availability = { state: 'unknown', detail: 'no parameter is published here' } } = seen;
  const rest: ReconcileMemory = { datastore, ...unused };
  const stored = (await ports.journal.readReconcile(datastore)) ?? rest;
  const place = { datastore, region, availability };
  const endOf = (names: readonly string[], remaining: readonly string[]): Page => {
    const { ends = [], ...page } = settledPage(place)(names, remaining);
    return { ...page, ends: ends.map((end) => (end === 'DIFFERENCE/Unconfirmed' ? 'DIFFERENCE' : end)) };
  };
  // A parameter that cannot be read may still be wrong.
  const isUnread = [...(seen.published?.values() ?? [])].some(({ outcome }) => outcome !== 'answered');
  const isDoubted = unconfirmed !== undefined || (isUnread && lastPagedAt(stored, 'Unconfirmed') !== undefined);
  await notifyProblems(ports, {
    found: problemsIn(seen),
    standing: stored.standing?.filter(({ reason }) => !(hasRecordFollowed && reason === 'RecordNotChanged')),
    remember: rememberIn(ports.journal, { stored, rest }),
    pageOf: (problem) => {
      if (problem.reason !== 'Unconfirmed') return { ...differencePage(place, problem), commands: [] };
      return unconfirmed
        ? cacheUnconfirmedPage({ ...seen, ...unconfirmed })
        : cacheUnpublishedPage(seen, problem.detail);
    },
    endOf: availability.state === 'served' && !isDoubted ? endOf : undefined,
  });
};

const problemsIn = (seen: CachePass): readonly Problem[] => {
  const { here, cache, unconfirmed, unpublished, recordFailure, published, refusal } = seen;
  const found: Problem[] = [];
  const doubt = unconfirmed ? doubtOf(unconfirmed.doubted) : unpublished;
  if (doubt) found.push({ reason: 'Unconfirmed', detail: doubt, afterMs: repairMs });
  if (recordFailure) found.push({ reason: 'RecordNotChanged', detail: recordFailure, afterMs: transientMs });
  if (refusal) {
    const todo =
      'Correct the secret, or the commands that its user may run. Until then no outage of this cache may be seen.';
    found.push({ reason: 'PrimaryOutOfReach', detail: refusal, todo, afterMs: transientMs });
  }
  // A Region that could restore the cache is away, and cannot say so itself.
  for (const of of Object.keys(cache.restore).filter(
    (each) => each !== here && published?.get(each)?.outcome === 'dark',
  )) {
    const detail = `Parameter Store in ${of} does not answer ${here}, and a restore there needs it`;
    found.push({ reason: 'StandbyAway', of, detail });
  }
  return found;
};

/** Notes that a restore has paged a DNS record that did not follow. `WatchCaches` repeats that page, and pages the end. */
export const noteRecordPaged = async (
  { clock, journal }: Omit<PagingPorts, 'pager'>,
  datastore: string,
): Promise<void> => {
  const { standing = [] } = { ...(await journal.readReconcile(datastore)) };
  await journal.writeReconcile({
    datastore,
    ...unused,
    standing: withPaged(standing, 'RecordNotChanged', clock.now()),
  });
};
