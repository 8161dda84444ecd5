import type { ReconcileMemory } from '../../contract/journal.ts';
import type { Settings } from '../../contract/settings.ts';
import { withLostStandby } from '../../paging/io/lost-standby.ts';
import { notifyProblems, rememberIn } from '../../paging/io/notify-problems.ts';
import { differencePage } from '../../paging/pages/difference.ts';
import { problemsOverPage } from '../../paging/pages/problems-over.ts';
import type { Ports } from '../../ports.ts';
import { withPaged } from '../../problems/memory.ts';
import { editProblems } from '../../publication/edits.ts';
import {
  cacheReplacedPage,
  cacheUnconfirmedPage,
  cacheUnpublishedPage,
  spareRemovedPage,
} from '../watch/cache-pages.ts';
import type { EndedPass } from '../watch/plan-problems.ts';
import { editsIn, inDoubt, isDoubted, problemsIn, removedSpareOf } from '../watch/plan-problems.ts';

type PagingPorts = Pick<Ports, 'clock' | 'journal' | 'pager'>;

export type Configured = Pick<Settings, 'config'>;

const unused = { sawItselfSecondary: false, attempts: 0 };

/** Sends a pass's problems to the notifier. Returns whether a parameter is unverified. */
export const pageDifferences = async (ports: PagingPorts, seen: EndedPass & Configured): Promise<boolean> => {
  const { here: region, name: datastore, unconfirmed, followed } = seen;
  const { availability = { state: 'unknown', detail: 'no parameter is published in this Region' } } = seen;
  const rest: ReconcileMemory = { datastore, ...unused };
  const stored = (await ports.journal.readReconcile(datastore)) ?? rest;
  const hasDoubt = isDoubted(seen, stored);
  const place = { datastore, region, availability: hasDoubt ? inDoubt(availability) : availability };
  const endOf = problemsOverPage(
    {
      datastore,
      region,
      clients: place.availability,
      move: { stage: 'past', to: seen.parameter?.primaryRegion ?? seen.cache.home },
      about: ['Differences'],
    },
    (name) => (name === 'Unconfirmed' ? 'DIFFERENCE' : `DIFFERENCE/${name}`),
  );
  const found = [...problemsIn(seen), ...editProblems(editsIn(seen), { cache: seen.cache, standing: stored.standing })];
  const round = { config: seen.config, name: datastore, found, standing: stored.standing };
  const mayHaveMoved = region !== seen.cache.home || seen.config.fewerWakes === 'grouped';
  const movedAt = mayHaveMoved ? seen.parameter?.promotedAt : undefined;
  await notifyProblems(ports, {
    found: await withLostStandby(ports, { ...round, movedAt }),
    standing: stored.standing?.filter(({ reason }) => !(followed.hasFollowed && reason === 'RecordNotChanged')),
    remember: rememberIn(ports.journal, { stored, rest }),
    pageOf: (problem) => {
      if (problem.reason !== 'Unconfirmed') return { ...differencePage(place, problem), commands: [] };
      const spare = removedSpareOf(seen);
      if (spare !== undefined) return spareRemovedPage(seen, spare);
      if (followed.replaced !== undefined) return cacheReplacedPage(seen, followed.replaced);
      return unconfirmed
        ? cacheUnconfirmedPage({ ...seen, ...unconfirmed })
        : cacheUnpublishedPage(seen, problem.detail);
    },
    endOf: place.availability.state === 'served' ? endOf : undefined,
  });
  return hasDoubt;
};

/**
 * Records that a restore has paged a DNS record that was not updated. `WatchCaches` repeats that page and reports its
 * resolution.
 */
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
