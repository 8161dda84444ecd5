import type { Incident, ReconcileMemory } from '../../contract/journal.ts';
import { assessObservation } from '../../health/assess.ts';
import { observeDatastore } from '../../health/io/gather.ts';
import { renderPage } from '../../paging/pages/page.ts';
import { blindPage } from '../../paging/pages/unavailable.ts';
import { minuteMs } from '../../shared/time.ts';
import type { Failing, Pass, ReconcilePorts } from '../pass.ts';

/** The same time for which a Region waits if another Region may tell people. */
const pageAfterMs = 4 * minuteMs;
const againMs = 60 * minuteMs;

/** Adds a failed turn to what is remembered. Pure. */
export const failedAgain = (before: Failing | undefined, { error, now }: { error: unknown; now: number }): Failing => {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  const turns = (before?.turns ?? 0) + 1;
  return { ...before, reason: name, detail: message, since: before?.since ?? now, lastAt: now, turns };
};

/**
 * If no turn succeeds, nothing here promotes or publishes. If clients cannot be shown to be served either, people are
 * paged, once an hour. Otherwise the alarm `reconcile-failing` is enough.
 */
export const pageOwnFailure = async (ports: ReconcilePorts, pass: Pass, failing: Failing): Promise<Failing> => {
  const { name, datastore, settings } = pass;
  const now = ports.clock.now().getTime();
  const isDue = failing.toldAt === undefined || now - failing.toldAt >= againMs;
  if (now - failing.since < datastore.policy.persistence * 1000 + pageAfterMs || !isDue) return failing;
  const region = settings.region;
  const observation = await observeDatastore(
    { ...ports, journal: withoutMemory(ports) },
    { here: region, name, datastore, hasWitness: false, purpose: 'publication' },
  );
  const { situation, evidence } = assessObservation(observation, undefined);
  if (situation.service.state === 'served') return failing;
  const { since, reason, detail } = failing;
  const failure = { since: new Date(since).toISOString(), reason, detail };
  await ports.pager.page(
    renderPage(blindPage({ datastore: name, region, situation, evidence, failure, settings: datastore })),
  );
  return { ...failing, toldAt: now };
};

/** A journal that remembers nothing, for a reading while the real journal may fail. */
const withoutMemory = ({ journal }: ReconcilePorts): ReconcilePorts['journal'] => ({
  ...journal,
  readIncident: async (datastore): Promise<Incident> => ({ datastore }),
  readProbe: async () => undefined,
  readReconcile: async () => undefined,
});

/**
 * After this time, the alarm `reconcile-failing` has fired. Then people know about the failure, and are also told when
 * it is over.
 */
const knownAfterMs = 2 * minuteMs;
/** The alarm counts three failures. They may lie less than two minutes apart, because the scheduler has jitter. */
const knownAfterTurns = 3;

/** The differences that the journal remembers, together with the failure that is over. */
export const withFailure = (
  memory: ReconcileMemory | undefined,
  failing: Failing | undefined,
): ReconcileMemory | undefined => {
  if (memory === undefined || failing === undefined) return memory;
  const { reason, since, lastAt, turns, toldAt = lastAt } = failing;
  if (lastAt - since < knownAfterMs && turns < knownAfterTurns) return memory;
  const entry = { reason, lastSeenAt: new Date(lastAt).toISOString(), pagedAt: new Date(toldAt).toISOString() };
  return { ...memory, standing: [...(memory.standing ?? []).filter((one) => one.reason !== reason), entry] };
};
