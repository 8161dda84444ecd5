import type { BackupPorts } from '../../backup-ports.ts';
import { groupIdIn } from '../../contract/config-regions.ts';
import { failureKindOf } from '../../shared/call-result.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { CacheHere } from '../catalog.ts';
import type { CacheObservation } from '../watch/observation.ts';
import { claimsOwnCluster, planParameter } from '../watch/plan-parameter.ts';
import type { PassPlan } from '../watch/plan-pass.ts';
import { afterRecord, planPass } from '../watch/plan-pass.ts';
import type { EndedPass } from '../watch/plan-problems.ts';
import { inDoubt, isDoubted } from '../watch/plan-problems.ts';
import { applyParameter, followRecord, repairCopies } from './apply.ts';
import { cacheAvailability } from './availability.ts';
import { type Configured, pageDifferences } from './differences.ts';
import { pageAvailability, pageWithoutParameter } from './notify.ts';
import { judgeParameters, readParameters } from './publish.ts';
import { recallParameter, traceClients } from './recall.ts';
import { noteReleases } from './releases.ts';
import { watchContents } from './watch-contents.ts';

export type WatchPorts = Pick<
  BackupPorts,
  | 'clock'
  | 'clusters'
  | 'functions'
  | 'journal'
  | 'log'
  | 'pager'
  | 'parameters'
  | 'records'
  | 'restores'
  | 'secrets'
  | 'topology'
>;

/**
 * Publishes the confirmed endpoint of the highest epoch in this Region. Pages while clients are not served, or a
 * parameter is not confirmed. Restores nothing. It is safe to repeat, and safe to stop at any point.
 */
export const watchCache = async (
  ports: WatchPorts,
  { config, ...watched }: CacheHere & Configured,
): Promise<PassPlan['outcome']> => {
  const seen = await observe(ports, watched);
  const planned = planParameter(seen);
  await applyParameter(ports, seen, planned);
  await noteReleases(ports, seen);

  // The test write goes through the parameter, so the rest of the plan follows its repair.
  const { parameter, confirmed } = planned;
  const availability = parameter && (await cacheAvailability(ports, { ...watched, parameter, remember: true }));
  const pass = { ...seen, ...planned, availability };
  const plan = planPass(pass);
  const followed = plan.record ? await followRecord(ports, seen, plan.record) : {};
  await notify(ports, { ...pass, ...plan, followed, config });
  // After the pages, so that a refused write hides no outage.
  if (confirmed) await repairCopies(ports, watched, confirmed);
  // Route 53's control plane may be down for as long as a Region is. Any other failure raises `caches-unwatched`.
  if (followed.failure !== undefined && failureKindOf(followed.failure) !== 'dark') throw followed.failure;
  return plan.outcome;
};

/**
 * The copy of a datastore has no clients to watch. But Lambda takes the network of a function that is idle for weeks,
 * and a backup or a restore needs `TouchCache` at once.
 */
export const watchCopy = async (ports: WatchPorts, { here, name, cache }: CacheHere): Promise<PassPlan['outcome']> => {
  await touchCaches(ports, { here, name, datastore: cache, resolve: [] });
  return 'nothing to publish';
};

const observe = async (ports: WatchPorts, watched: CacheHere): Promise<CacheObservation> => {
  const { here, cache } = watched;
  const [stored, cluster] = await Promise.all([
    readParameters(ports, watched),
    ports.topology.readMember(here, groupIdIn(cache, here)),
  ]);
  const recalled = await recallParameter(ports, watched, stored);
  const judged = await judgeParameters(ports, recalled, new Map([[here, cluster]]));
  const seen = { ...recalled, judged, cluster, now: ports.clock.now() };
  return claimsOwnCluster(seen) ? { ...seen, traced: await traceClients(ports, recalled) } : seen;
};

/** Pages an outage, the differences, and a loss of keys. */
const notify = async (ports: WatchPorts, pass: EndedPass & PassPlan & Configured): Promise<void> => {
  const { here, name, cache, parameter, published, checked, followed, cluster, isInUse, isServing } = pass;
  const watched = { here, name, cache };
  if (!parameter) await pageWithoutParameter(ports, { ...watched, published });
  const availability = pass.availability && afterRecord(pass.availability, followed);
  let hasDoubt: boolean;
  try {
    if (checked && availability)
      await pageAvailability(ports, watched, { availability, published: checked, hasDoubt: isDoubted(pass) });
  } finally {
    hasDoubt = await pageDifferences(ports, { ...pass, availability });
  }
  if (checked && availability)
    await watchContents(ports, watched, {
      availability: hasDoubt ? inDoubt(availability) : availability,
      cluster,
      isInUse,
      isServing,
    });
};
