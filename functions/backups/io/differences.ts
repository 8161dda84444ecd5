import type { ReconcileMemory } from '../../contract/journal.ts';
import type { Settings } from '../../contract/settings.ts';
import { withLostStandby } from '../../paging/io/lost-standby.ts';
import { createAlertStore, notifyProblems } from '../../paging/io/notify-problems.ts';
import { differencePage } from '../../paging/pages/difference.ts';
import { problemsResolvedPage } from '../../paging/pages/problems-resolved.ts';
import type { Ports } from '../../ports.ts';
import { withPaged } from '../../problems/memory.ts';
import { editProblems } from '../../publication/edits.ts';
import {
  cacheReplacedPage,
  cacheUnconfirmedPage,
  cacheUnpublishedPage,
  spareRemovedPage,
} from '../watch/cache-pages.ts';
import type { CompletedCachePass } from '../watch/plan-problems.ts';
import {
  findParameterEdits,
  getRemovedSpare,
  hasUnconfirmedParameter,
  listCacheProblems,
  markUnconfirmed,
} from '../watch/plan-problems.ts';

type PagingPorts = Pick<Ports, 'clock' | 'journal' | 'pager'>;

export type WithConfig = Pick<Settings, 'config'>;

const unusedFields = { sawItselfSecondary: false, attempts: 0 };

/** Sends a pass's problems to the notifier. Returns whether a parameter is unverified. */
export const pageDifferences = async (ports: PagingPorts, seen: CompletedCachePass & WithConfig): Promise<boolean> => {
  const { here: region, name: datastore, unconfirmed, followed } = seen;
  const { availability = { state: 'unknown', detail: 'no parameter is published in this Region' } } = seen;
  const rest: ReconcileMemory = { datastore, ...unusedFields };
  const stored = (await ports.journal.readReconcile(datastore)) ?? rest;
  const hasUnconfirmed = hasUnconfirmedParameter(seen, stored);
  const context = { datastore, region, availability: hasUnconfirmed ? markUnconfirmed(availability) : availability };
  const resolvedPage = problemsResolvedPage(
    {
      datastore,
      region,
      clients: context.availability,
      move: { stage: 'past', to: seen.parameter?.primaryRegion ?? seen.cache.home },
      about: ['Differences'],
    },
    (name) => (name === 'Unconfirmed' ? 'DIFFERENCE' : `DIFFERENCE/${name}`),
  );
  const found = [
    ...listCacheProblems(seen),
    ...editProblems(findParameterEdits(seen), { cache: seen.cache, standing: stored.standing }),
  ];
  const round = { config: seen.config, name: datastore, found, standing: stored.standing };
  const mayHaveMoved = region !== seen.cache.home || seen.config.fewerWakes === 'grouped';
  const movedAt = mayHaveMoved ? seen.parameter?.promotedAt : undefined;
  await notifyProblems(ports, {
    found: await withLostStandby(ports, { ...round, movedAt }),
    standing: stored.standing?.filter(({ reason }) => !(followed.hasFollowed && reason === 'RecordNotChanged')),
    remember: createAlertStore(ports.journal, { stored, rest }),
    pageOf: (problem) => {
      if (problem.reason !== 'Unconfirmed') return { ...differencePage(context, problem), commands: [] };
      const spare = getRemovedSpare(seen);
      if (spare !== undefined) return spareRemovedPage(seen, spare);
      if (followed.replaced !== undefined) return cacheReplacedPage(seen, followed.replaced);
      return unconfirmed
        ? cacheUnconfirmedPage({ ...seen, ...unconfirmed })
        : cacheUnpublishedPage(seen, problem.detail);
    },
    endOf: context.availability.state === 'served' ? resolvedPage : undefined,
  });
  return hasUnconfirmed;
};

/**
 * Records that a restore has sent a page about a failed DNS update. `WatchCaches` repeats that page and reports its
 * resolution.
 */
export const recordDnsPage = async (
  { clock, journal }: Omit<PagingPorts, 'pager'>,
  datastore: string,
): Promise<void> => {
  const { standing = [] } = { ...(await journal.readReconcile(datastore)) };
  await journal.writeReconcile({
    datastore,
    ...unusedFields,
    standing: withPaged(standing, 'RecordNotChanged', clock.now()),
  });
};
