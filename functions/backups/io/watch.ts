import type { WatchPorts } from '../../backup-ports.ts';
import { primaryLogLine } from '../../contract/names.ts';
import { primaryRow } from '../../paging/primary-row.ts';
import { compareCopies } from '../../publication/io/parameter.ts';
import { classifyCallFailure, valueIfAnswered } from '../../shared/call-result.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { LocalCache } from '../catalog.ts';
import { withKnownSpares } from '../clusters.ts';
import { findLocalCluster } from '../parameter/local-cluster.ts';
import type { CacheObservation } from '../watch/observation.ts';
import { claimsOwnCluster, planParameter } from '../watch/plan-parameter.ts';
import type { PassPlan } from '../watch/plan-pass.ts';
import { applyDnsSync, planPass } from '../watch/plan-pass.ts';
import type { CompletedCachePass } from '../watch/plan-problems.ts';
import { hasUnconfirmedParameter, markUnconfirmed } from '../watch/plan-problems.ts';
import { applyParameter, repairCopies, syncDnsRecord } from './apply.ts';
import { cacheAvailability } from './availability.ts';
import { pageDifferences, type WithConfig } from './differences.ts';
import { pageAvailability, pageWithoutParameter, type WatchedCache } from './notify.ts';
import { evaluateCacheParameters, readParameters, readRegionClusters } from './publish.ts';
import { recallEdited, recallParameter, traceClients } from './recall.ts';
import { recordReleases } from './releases.ts';
import { findRemovedSpare, recordSpares } from './spares.ts';
import { watchContents } from './watch-contents.ts';

/**
 * Publishes the confirmed endpoint with the highest epoch in this Region. Pages while clients cannot write or a
 * parameter is unconfirmed. Never starts a restore. Safe to repeat and safe to stop at any point.
 */
export const watchCache = async (
  ports: WatchPorts,
  { config, batch, ...watched }: Omit<WatchedCache, 'beganAt'>,
): Promise<PassPlan['outcome']> => {
  const beganAt = ports.clock.now().getTime();
  const seen = await observe(ports, watched);
  const planned = planParameter(seen);
  await applyParameter(ports, seen, planned);
  const [reported] = await Promise.all([recordSpares(ports, seen), recordReleases(ports, seen)]);

  // The test write uses the parameter, so the parameter is repaired before the rest of the pass is planned.
  const { parameter, confirmed } = planned;
  const availability = parameter && (await cacheAvailability(ports, { ...watched, parameter, remember: true }));
  const pass = { ...seen, ...planned, availability };
  const plan = planPass(pass);
  const followed = plan.record ? await syncDnsRecord(ports, seen, plan.record) : {};
  // Pages suggest only the spares that a run would use.
  const cache = withKnownSpares(seen.cache, { reported, inUse: plan.checked });
  await notify(ports, { ...pass, ...plan, followed, config }, { ...watched, config, cache, batch, beganAt });
  // This comes after the pages, so that a rejected write cannot hide an outage.
  if (confirmed && seen.copies.differ && !planned.write) await repairCopies(ports, seen, confirmed);
  // The Route 53 control plane may be unavailable throughout a Regional outage. Any other failure triggers
  // `caches-unwatched`.
  if (followed.failure !== undefined && classifyCallFailure(followed.failure) !== 'dark') throw followed.failure;
  return plan.outcome;
};

/**
 * A datastore's backup copy has no clients to monitor. However, Lambda reclaims the network interfaces of a function
 * that is idle for weeks, and a backup or a restore needs `TouchCache` immediately.
 */
export const watchCopy = async (ports: WatchPorts, { here, name, cache }: LocalCache): Promise<PassPlan['outcome']> => {
  await touchCaches(ports, { here, name, datastore: cache, resolve: [] });
  return 'nothing to publish';
};

const observe = async (ports: WatchPorts, watched: LocalCache): Promise<CacheObservation> => {
  const { here, cache } = watched;
  const [stored, clusters] = await Promise.all([
    readParameters(ports, watched),
    readRegionClusters(ports, cache, here),
  ]);
  const recalled = await recallParameter(ports, watched, stored);
  const [judged, removedSpare, copies] = await Promise.all([
    evaluateCacheParameters(ports, recalled, clusters).then((found) =>
      recallEdited(ports, recalled, { judged: found, clusters }),
    ),
    findRemovedSpare(ports.journal, watched, valueIfAnswered(recalled.noted)),
    compareCopies(ports.parameters, { here, datastore: cache, parameter: valueIfAnswered(stored.get(here)) }),
  ]);
  const own = findLocalCluster({ ...recalled, judged, clusters });
  const seen = { ...recalled, judged, clusters, own, removedSpare, copies, now: ports.clock.now() };
  return claimsOwnCluster(seen) ? { ...seen, traced: await traceClients(ports, recalled) } : seen;
};

/** Sends the pages for outages, problems and key losses. */
const notify = async (
  ports: WatchPorts,
  pass: CompletedCachePass & PassPlan & WithConfig,
  watched: WatchedCache,
): Promise<void> => {
  const { parameter, published, checked, followed, own } = pass;
  if (!parameter) await pageWithoutParameter(ports, { ...watched, published });
  const availability = pass.availability && applyDnsSync(pass.availability, followed);
  let hasUnconfirmed: boolean;
  try {
    if (checked && availability)
      await pageAvailability(ports, watched, {
        availability,
        inUse: checked,
        own,
        movedAt: parameter?.promotedAt,
        hasUnconfirmed: hasUnconfirmedParameter(pass),
      });
  } finally {
    hasUnconfirmed = await pageDifferences(ports, { ...pass, ...watched, availability });
    const shown = availability && hasUnconfirmed ? markUnconfirmed(availability) : availability;
    if (pass.config.dashboard) ports.log.info(primaryLogLine, primaryRow({ ...pass, availability: shown }));
  }
  if (checked && availability)
    await watchContents(ports, pass, {
      ...pass,
      availability: hasUnconfirmed ? markUnconfirmed(availability) : availability,
    });
};
