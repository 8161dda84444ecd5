import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { parameters } from '../aws/parameters.ts';
import { prerequisites } from '../aws/prerequisites.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getBackedUpCache } from '../backups/cache-entry.ts';
import { checkWarmUpFunction } from '../backups/checks/check-prerequisites.ts';
import { formatRestoreFinding } from '../backups/checks/findings.ts';
import { getRunClusterId, isSameCluster, isUsableStatus, toCluster } from '../backups/clusters.ts';
import { touchCluster } from '../backups/io/touch-cluster.ts';
import { evaluateRestoredCluster, evaluateRestoredShards } from '../backups/restore/evaluate-restored.ts';
import { buildRestoreProgressPage } from '../backups/restore/restore-pages.ts';
import { describeClosedPort, withClusterState } from '../backups/restore/test-notes.ts';
import { findBackedUpDatastore, listClusterIdsInRegion } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { RestoreFailed } from '../contract/errors.ts';
import { getKindTraits } from '../contract/kinds.ts';
import { names } from '../contract/names.ts';
import { type ClusterCheck, RestoreInput, type RestoreState, type StartedRestore } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { repeatMs } from '../problems/active-alerts.ts';
import { isBlocking } from '../problems/problem.ts';
import { attempt, valueOrUndefined } from '../shared/call-result.ts';
import { withFullStop } from '../shared/sentence.ts';
import { formatDateTime, formatDuration, hourMs, minuteMs } from '../shared/time.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { getPublishedCluster } from '../state/published-cluster.ts';
import type { MemberView } from '../views.ts';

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
const maxUnreadableMs = 10 * minuteMs;

/**
 * Task state `CheckCluster`: checks that the restored cluster contains its data. A test also writes to every shard. The
 * workflow polls it until the check passes.
 */
export const checkCluster =
  (ports: HandlerPorts, settings: Settings) =>
  async ({ state }: RestoreInput): Promise<ClusterCheck> => {
    const { restore } = state;
    const { config, region: localRegion } = settings;
    const cache = getBackedUpCache(config, restore.cache);
    const id = getRunClusterId(settings, restore);
    const [clusterView, realRestoreCluster] = await Promise.all([
      ports.clusters.read(id),
      restore.test ? readRealRestore(ports, cache, { ...restore, region: localRegion }) : undefined,
    ]);
    const run = { ...restore, replicationGroupId: id };
    const earlyResult = evaluateRestoredCluster(run, { restored: clusterView, real: realRestoreCluster });
    if (earlyResult) return earlyResult;
    const status = `${id} is ${clusterView?.status}`;
    const elapsedMs = ports.clock.now().getTime() - Date.parse(restore.openedAt);
    if (elapsedMs > maxRestoreMs)
      throw new RestoreFailed(
        `${status} and did not finish within ${formatDuration(maxRestoreMs)}. Contact AWS Support`,
      );
    const { requiresRestoreTest } = getKindTraits(cache);
    const observedState = { status: String(clusterView?.status), afterMs: elapsedMs };
    const record = requiresRestoreTest &&
      restore.test && { seen: withClusterState(state.cluster?.seen ?? [], observedState) };
    if (!isUsableStatus(clusterView?.status)) return { ...(await reportProgress(ports, state, status)), ...record };

    const [member, isUnused] = await Promise.all([
      ports.topology.readMember(localRegion, id),
      restore.test || areClientsElsewhere(ports, settings, run),
    ]);
    const touchRequest = { id, localRegion, name: restore.cache, datastore: cache, canary: restore.test === true };
    const shards =
      member.outcome === 'answered' ? await touchCluster(ports, { ...touchRequest, member: member.value }) : member;
    const now = ports.clock.now();
    const result = { ...evaluateRestoredShards(run, { shards, isUnused, requiresRestoreTest, now }), ...record };
    if (result.measured) {
      await requireWarmUp(ports, cache, localRegion);
      const closedPortWarning = await checkReaderPort(ports, restore.cache, valueOrUndefined(member));
      if (closedPortWarning) return { ...result, seen: [...(result.seen ?? []), closedPortWarning] };
    }
    if (result.isOver) return result;
    const availableAt = state.cluster?.availableAt ?? now.toISOString();
    if (now.getTime() - Date.parse(availableAt) <= maxUnreadableMs)
      return { ...result, ...(await reportProgress(ports, state, result.detail)), availableAt };
    throw new RestoreFailed(
      `${withFullStop(result.detail)} This has been the case since ${formatDateTime(availableAt)}. Check that its security groups and authentication settings allow ${names.touchCache(restore.cache)} to connect`,
    );
  };

/**
 * Finds a cluster in this Region that a real restore has created. The cluster that clients used before the test does
 * not count.
 */
const readRealRestore = async (ports: HandlerPorts, cache: BackedUpCache, { region, inUse }: StartedRestore) => {
  const read = async (id: string) => {
    const clusterView = await ports.clusters.read(id);
    return isSameCluster(inUse && toCluster(cache, inUse), { region, id }) && clusterView?.status !== 'creating'
      ? undefined
      : clusterView;
  };
  return (await Promise.all(listClusterIdsInRegion(cache, region).map(read))).find((clusterView) => clusterView);
};

/** Returns false if the clients' location is unknown. A datastore's backup copy never has clients. */
const areClientsElsewhere = async (
  ports: HandlerPorts,
  { config, region }: Settings,
  run: StartedRestore,
): Promise<boolean> => {
  const { cache: name, replicationGroupId: id } = run;
  const cache = getBackedUpCache(config, name);
  if (findBackedUpDatastore(config, cache) !== undefined) return true;
  const parameter = valueOrUndefined(await readRegionParameter(ports, { region, name }));
  return parameter !== undefined && !isSameCluster(getPublishedCluster(cache, parameter), { region, id });
};

/** A real restore would invoke the `warmUp` function next, so a test fails if that function does not exist. */
const requireWarmUp = async (ports: HandlerPorts, { restore }: BackedUpCache, region: string): Promise<void> => {
  const settings = restore[region];
  if (!settings?.warmUp) return;
  const { warmUp } = settings;
  const exists = await attempt(() => ports.prerequisites.hasFunction(warmUp));
  const blocker = checkWarmUpFunction(exists, { region, settings }).find(isBlocking);
  if (blocker) throw new RestoreFailed(formatRestoreFinding(blocker));
};

/** Returns a note if the cache has a second port that does not respond. Never rejects. */
const checkReaderPort = async (
  ports: HandlerPorts,
  name: string,
  member: MemberView | undefined,
): Promise<string | undefined> => {
  const { configuration: host, readerPort: port } = { ...member };
  if (host === undefined || port === undefined) return undefined;
  const touchResult = await attempt(() =>
    ports.functions.touchCache(name, { datastore: name, control: { host, port } }),
  );
  return valueOrUndefined(touchResult)?.control?.reach === 'unreachable' ? describeClosedPort(port) : undefined;
};

/** Reports a real restore's progress every hour, because ElastiCache may take that long. */
const reportProgress = async (
  ports: HandlerPorts,
  { restore, cluster }: RestoreState,
  detail: string,
): Promise<ClusterCheck> => {
  const now = ports.clock.now();
  const notifiedAt = cluster?.toldAt ?? restore.openedAt;
  const isDue = !restore.test && now.getTime() - Date.parse(notifiedAt) >= repeatMs;
  const sendPage = () => ports.pager.page(buildRestoreProgressPage(restore, { detail, now }));
  // This page is only informational, so its failure must not end the run. The next check retries.
  const { notified } = await notifyAll(ports.log, isDue ? { people: sendPage } : {});
  const isLate = now.getTime() - Date.parse(restore.openedAt) > hourMs;
  return {
    isOver: false,
    detail,
    toldAt: notified.length > 0 ? now.toISOString() : notifiedAt,
    ...(isLate && { isLate }),
  };
};

export const checkClusterStep = step(
  RestoreInput,
  { clock, clusters, functions, log, pager, parameters, prerequisites, secrets, topology },
  checkCluster,
);
export const handler = toLambdaHandler(checkClusterStep);
