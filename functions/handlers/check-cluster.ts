import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { parameters } from '../aws/parameters.ts';
import { prerequisites } from '../aws/prerequisites.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getBackedUpCache, getRunClusterId, isUsable } from '../backups/catalog.ts';
import { warmUpFindings } from '../backups/checks/check-prerequisites.ts';
import { formatRestoreFinding } from '../backups/checks/findings.ts';
import { isSameCluster, toCluster } from '../backups/clusters.ts';
import { touchCluster } from '../backups/io/touch-cluster.ts';
import { evaluateRestoredCluster, evaluateRestoredShards } from '../backups/restore/evaluate-restored.ts';
import { restoringPage } from '../backups/restore/restore-pages.ts';
import { closedPortNote, withState } from '../backups/restore/test-notes.ts';
import { clusterIdsInRegion, findBackedUpDatastore } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { RestoreFailed } from '../contract/errors.ts';
import { getKindTraits } from '../contract/kinds.ts';
import { names } from '../contract/names.ts';
import { type ClusterCheck, type OpenedRestore, RestoreInput, type RestoreState } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import type { MemberView } from '../ports.ts';
import { repeatMs } from '../problems/memory.ts';
import { isBlocking } from '../problems/problem.ts';
import { attempt, valueIfAnswered } from '../shared/call-result.ts';
import { withFullStop } from '../shared/sentence.ts';
import { formatDateTime, formatDuration, hourMs, minuteMs } from '../shared/time.ts';
import { readPublishedIn } from '../state/io/read-published.ts';
import { getPublishedCluster } from '../state/named-cluster.ts';

type HandlerPorts = Pick<
  BackupPorts,
  'clock' | 'clusters' | 'functions' | 'log' | 'pager' | 'parameters' | 'prerequisites' | 'secrets' | 'topology'
>;

/** Less than the execution's timeout, because no page would be sent if Step Functions ended the run. */
const maxRestoreMs = 12 * hourMs;

/**
 * Allows time for replicas to join and DNS names to propagate. A cluster that still cannot be read after this time is
 * unreachable.
 */
const readableWithinMs = 10 * minuteMs;

/**
 * Task state `CheckCluster`: checks that the restored cluster contains its data. A test also writes to every shard. The
 * workflow polls it until the check passes.
 */
export const checkCluster =
  (ports: HandlerPorts, settings: Settings) =>
  async ({ state }: RestoreInput): Promise<ClusterCheck> => {
    const { restore } = state;
    const { config, region: here } = settings;
    const cache = getBackedUpCache(config, restore.cache);
    const id = getRunClusterId(settings, restore);
    const [found, real] = await Promise.all([
      ports.clusters.read(id),
      restore.test ? readRealRestore(ports, cache, { ...restore, region: here }) : undefined,
    ]);
    const run = { ...restore, replicationGroupId: id };
    const yielded = evaluateRestoredCluster(run, { found, real });
    if (yielded) return yielded;
    const status = `${id} is ${found?.status}`;
    const afterMs = ports.clock.now().getTime() - Date.parse(restore.openedAt);
    if (afterMs > maxRestoreMs)
      throw new RestoreFailed(
        `${status} and did not finish within ${formatDuration(maxRestoreMs)}. Contact AWS Support`,
      );
    const { needsProof } = getKindTraits(cache);
    const observedState = { status: String(found?.status), afterMs };
    const record = needsProof && restore.test && { seen: withState(state.cluster?.seen ?? [], observedState) };
    if (!isUsable(found?.status)) return { ...(await reportProgress(ports, state, status)), ...record };

    const [member, isUnused] = await Promise.all([
      ports.topology.readMember(here, id),
      restore.test || areClientsElsewhere(ports, settings, run),
    ]);
    const touchRequest = { id, here, name: restore.cache, datastore: cache, canary: restore.test === true };
    const shards =
      member.outcome === 'answered' ? await touchCluster(ports, { ...touchRequest, member: member.value }) : member;
    const now = ports.clock.now();
    const result = { ...evaluateRestoredShards(run, { shards, isUnused, needsProof, now }), ...record };
    if (result.measured) {
      await requireWarmUp(ports, cache, here);
      const closed = await tryReaderPort(ports, restore.cache, valueIfAnswered(member));
      if (closed) return { ...result, seen: [...(result.seen ?? []), closed] };
    }
    if (result.isOver) return result;
    const availableAt = state.cluster?.availableAt ?? now.toISOString();
    if (now.getTime() - Date.parse(availableAt) <= readableWithinMs)
      return { ...result, ...(await reportProgress(ports, state, result.detail)), availableAt };
    throw new RestoreFailed(
      `${withFullStop(result.detail)} This has been the case since ${formatDateTime(availableAt)}. Check that its security groups and authentication settings allow ${names.touchCache(restore.cache)} to connect`,
    );
  };

/**
 * Finds a cluster in this Region that a real restore has created. The cluster that clients used before the test does
 * not count.
 */
const readRealRestore = async (ports: HandlerPorts, cache: BackedUpCache, { region, inUse }: OpenedRestore) => {
  const read = async (id: string) => {
    const found = await ports.clusters.read(id);
    return isSameCluster(inUse && toCluster(cache, inUse), { region, id }) && found?.status !== 'creating'
      ? undefined
      : found;
  };
  return (await Promise.all(clusterIdsInRegion(cache, region).map(read))).find((found) => found);
};

/** Returns false if the clients' location is unknown. A datastore's backup copy never has clients. */
const areClientsElsewhere = async (
  ports: HandlerPorts,
  { config, region }: Settings,
  run: OpenedRestore,
): Promise<boolean> => {
  const { cache: name, replicationGroupId: id } = run;
  const cache = getBackedUpCache(config, name);
  if (findBackedUpDatastore(config, cache) !== undefined) return true;
  const parameter = valueIfAnswered(await readPublishedIn(ports, { region, name }));
  return parameter !== undefined && !isSameCluster(getPublishedCluster(cache, parameter), { region, id });
};

/** A real restore would invoke the `warmUp` function next, so a test fails if that function does not exist. */
const requireWarmUp = async (ports: HandlerPorts, { restore }: BackedUpCache, region: string): Promise<void> => {
  const settings = restore[region];
  if (!settings?.warmUp) return;
  const { warmUp } = settings;
  const exists = await attempt(() => ports.prerequisites.hasFunction(warmUp));
  const missing = warmUpFindings(exists, { region, settings }).find(isBlocking);
  if (missing) throw new RestoreFailed(formatRestoreFinding(missing));
};

/** Returns a note if the cache has a second port that does not respond. Never rejects. */
const tryReaderPort = async (
  ports: HandlerPorts,
  name: string,
  member: MemberView | undefined,
): Promise<string | undefined> => {
  const { configuration: host, readerPort: port } = { ...member };
  if (host === undefined || port === undefined) return undefined;
  const touched = await attempt(() => ports.functions.touch(name, { datastore: name, control: { host, port } }));
  return valueIfAnswered(touched)?.control?.reach === 'unreachable' ? closedPortNote(port) : undefined;
};

/** Reports a real restore's progress every hour, because ElastiCache may take that long. */
const reportProgress = async (
  ports: HandlerPorts,
  { restore, cluster }: RestoreState,
  detail: string,
): Promise<ClusterCheck> => {
  const now = ports.clock.now();
  const toldAt = cluster?.toldAt ?? restore.openedAt;
  const isDue = !restore.test && now.getTime() - Date.parse(toldAt) >= repeatMs;
  const people = () => ports.pager.page(restoringPage(restore, { detail, now }));
  // This page is only informational, so its failure must not end the run. The next check retries.
  const { notified } = await notifyAll(ports.log, isDue ? { people } : {});
  const isLate = now.getTime() - Date.parse(restore.openedAt) > hourMs;
  return { isOver: false, detail, toldAt: notified.length > 0 ? now.toISOString() : toldAt, ...(isLate && { isLate }) };
};

export const checkClusterStep = step(
  RestoreInput,
  { clock, clusters, functions, log, pager, parameters, prerequisites, secrets, topology },
  checkCluster,
);
export const handler = deployed(checkClusterStep);
