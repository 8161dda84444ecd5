import type { BackupPorts } from '../../backup-ports.ts';
import {
  type Cluster,
  getTestClusterId,
  listClusterIdsInRegion,
  listSpareClusters,
} from '../../contract/backup-clusters.ts';
import type { Execution } from '../../contract/execution.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import { getClusterKind } from '../../contract/kinds.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { LastTests, RestoreCheck, RestoreFinding } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { hasStaleDnsClients } from '../../publication/dns-advice.ts';
import { attempt, attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { readParameterHistory } from '../../state/io/parameter-history.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { getOwnerExecutionArn } from '../../state/lock.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { type BackedUpEntry, findDatastoreByCluster, getBackedUpEntry } from '../cache-entry.ts';
import { chooseBackup, markAbandonedClusterBackups, type StoredBackup } from '../choose-backup.ts';
import { getConfiguredClusterId, getIdIfSpare, isSameCluster, toCluster } from '../clusters.ts';
import { type Candidate, chooseCluster } from '../restore/choose-cluster.ts';
import { findDepartureTime } from '../restore/compare-clusters.ts';
import { getEmptyRestoreTime } from '../restore/empty.ts';
import { getLastKnownState } from '../restore/last-known-state.ts';
import type { RestoreContext } from '../restore/restore-context.ts';
import { countKeys, countSourceAndTargetKeys } from './count-keys.ts';
import { readBackups } from './read-backups.ts';
import type { ClientStatus } from './read-clients.ts';
import { readClients } from './read-clients.ts';
import { readCurrentCluster } from './read-warnings.ts';
import { readLastCheck, readLastKeyCount, readLastTests } from './records.ts';
import { recoverLostParameter } from './recover-parameter.ts';
import { isCacheUntested } from './restore-test-record.ts';
import { readRuns } from './runs.ts';
import { findReportedSpares } from './spares.ts';

export type RestorePorts = Pick<
  BackupPorts,
  | 'clock'
  | 'clusters'
  | 'functions'
  | 'journal'
  | 'objects'
  | 'parameters'
  | 'prerequisites'
  | 'records'
  | 'restores'
  | 'secrets'
  | 'topology'
>;

export interface RestoreObservation {
  readonly subject: BackedUpEntry;
  readonly facts: RestoreContext;
  /** Undefined for a datastore's backup copy. */
  readonly clients: ClientStatus | undefined;
  readonly tests: LastTests | undefined;
  readonly lastFindings: readonly RestoreFinding[];
  /** The time of the first failed health check, if the cache is down and this Region has recorded it. */
  readonly downSince: string | undefined;
}

interface RestoreInput {
  readonly request: RestoreRequest;
  readonly execution: Execution;
}

/** Reads everything needed to plan a restore, and chooses its cluster. Does not change anything. */
export const observeRestore = async (
  ports: RestorePorts,
  settings: Settings,
  { request: originalRequest, execution }: RestoreInput,
): Promise<RestoreObservation> => {
  const cacheEntry = getBackedUpEntry(settings, originalRequest.cache);
  const { localRegion: region, name, cache } = cacheEntry;
  const testId = getTestClusterId(settings.config, name);
  const [location, storedValues, testCluster, backups, tests, runs, isUnproven, check, incident] = await Promise.all([
    cacheEntry.kind === 'cache' ? findClients(ports, cacheEntry) : undefined,
    readCandidates(ports, cacheEntry),
    originalRequest.test ? ports.clusters.read(testId) : undefined,
    // A cutover does not need a backup, so an S3 failure must not block it.
    readBackups(ports, settings, name).catch((error: unknown) =>
      originalRequest.existing ? [] : Promise.reject(error),
    ),
    originalRequest.existing ? undefined : attempt(() => readLastTests(ports.journal, name)).then(valueOrUndefined),
    readRuns(ports.restores, { name, regions: originalRequest.test ? [] : Object.keys(cache.replicationGroups) }),
    isCacheUntested(ports, settings, name).catch(() => true),
    // A restore does not depend on the journal.
    attemptOrUnknown(() => readLastCheck(ports.journal, name)).then(valueOrUndefined),
    attemptOrUnknown(() => ports.journal.readIncident(name)).then(valueOrUndefined),
  ]);
  const clients = location?.clients;
  const storedBackups = markAbandonedClusterBackups(backups, clients?.parameter);
  const emptyStartedAt = getEmptyRestoreTime(originalRequest, storedBackups);
  const request = emptyStartedAt === undefined ? originalRequest : { ...originalRequest, empty: true };
  const run = runs.find(
    ({ arn, startedAt }) =>
      arn !== getOwnerExecutionArn(execution.id) && Date.parse(startedAt) < Date.parse(execution.startedAt),
  );
  const backup = chooseBackup(storedBackups, request.backup);
  const withClientLocation = (entry: StoredCandidate): Candidate =>
    toCandidate(entry, { subject: cacheEntry, ...location });
  const candidates = [withClientLocation(storedValues[0]), ...storedValues.slice(1).map(withClientLocation)] as const;
  const selectedCluster = chooseCluster({
    request,
    candidates,
    backup: request.empty ? emptyOrigin : 'none' in backup ? undefined : backup.name,
    isUnpublished: clients?.parameter === undefined,
    isEarlierRestoreRunning: run?.region === region,
  });
  const servingRegion = clients?.inUse.condition === 'served' ? clients.inUse.region : undefined;
  const facts: RestoreContext = {
    deployment: settings.config,
    request,
    emptySince: emptyStartedAt,
    region,
    replicationGroupId: selectedCluster.id,
    backups: storedBackups,
    cluster: selectedCluster.cluster,
    isUsed: selectedCluster.isUsed,
    lastKeyCount: selectedCluster.lastKeyCount,
    ...(candidates.length > 1 && { candidates, isAmbiguous: selectedCluster.isAmbiguous }),
    ...(clients &&
      (await readClusterRelation(ports, {
        subject: cacheEntry,
        request,
        clients,
        chosen: selectedCluster,
        backups: storedBackups,
        check,
      }))),
    ...(getClusterKind(settings.config, { region, id: selectedCluster.id }) === 'node' && { isStandaloneNodeId: true }),
    globalDatastore:
      findDatastoreByCluster(settings.config, { region, id: selectedCluster.id }) ??
      selectedCluster.cluster?.globalReplicationGroupId,
    sourceDatastore: cacheEntry.kind === 'copy' ? cacheEntry.datastore : undefined,
    run,
    isUnproven,
    test: request.test
      ? { id: testId, cluster: testCluster, isOutage: clients !== undefined && !servingRegion }
      : undefined,
    servingRegion,
    now: ports.clock.now(),
  };
  return {
    subject: cacheEntry,
    facts,
    clients,
    tests,
    lastFindings: check?.findings ?? [],
    downSince: servingRegion ? undefined : incident?.outage?.downSince,
  };
};

interface ClientLocation {
  readonly clients: ClientStatus;
  /** The spares that the other Region recognises. */
  readonly reported: readonly Cluster[];
}

const findClients = async (ports: RestorePorts, cacheEntry: BackedUpEntry): Promise<ClientLocation> => {
  const storedValues = await readPublished(ports, { ...cacheEntry, datastore: cacheEntry.cache });
  const parameters = await recoverLostParameter(ports, cacheEntry, storedValues);
  const [clients, { reported }] = await Promise.all([
    readClients(ports, parameters),
    findReportedSpares(ports, parameters),
  ]);
  return { clients, reported };
};

type StoredCandidate = Pick<Candidate, 'id' | 'cluster' | 'isUsed' | 'lastKeyCount'>;

const readCandidates = (
  ports: RestorePorts,
  cacheEntry: BackedUpEntry,
): Promise<readonly [StoredCandidate, ...StoredCandidate[]]> => {
  const { localRegion, cache } = cacheEntry;
  const readCandidate = async (id: string): Promise<StoredCandidate> => {
    const cluster = await ports.clusters.read(id);
    const count = cluster && (await attempt(() => readLastKeyCount(ports.journal, cacheEntry, id)));
    const isUsed = count?.outcome === 'answered' ? count.value !== undefined : undefined;
    return { id, cluster, isUsed, lastKeyCount: valueOrUndefined(count) };
  };
  return Promise.all([
    readCandidate(getConfiguredClusterId(cache, localRegion)),
    ...listClusterIdsInRegion(cache, localRegion).slice(1).map(readCandidate),
  ]);
};

const toCandidate = (
  stored: StoredCandidate,
  {
    subject: { localRegion, cache },
    clients,
    reported = [],
  }: Partial<ClientLocation> & { readonly subject: BackedUpEntry },
): Candidate => {
  const cluster = { region: localRegion, id: stored.id };
  const isPublishedCluster = isSameCluster(
    clients?.parameter && getPublishedCluster(cache, clients.parameter),
    cluster,
  );
  const isReported = reported.some((entry) => isSameCluster(entry, cluster));
  return {
    ...stored,
    isPublishedCluster,
    isUnknown: getIdIfSpare(cache, cluster) !== undefined && !isPublishedCluster && !isReported,
  };
};

interface ChoiceContext {
  readonly subject: BackedUpEntry;
  readonly request: RestoreRequest;
  readonly clients: ClientStatus;
  readonly chosen: Candidate;
  readonly backups: readonly StoredBackup[];
  readonly check: RestoreCheck | undefined;
}

/** Determines how the chosen cluster relates to the cluster that clients use. */
const readClusterRelation = async (
  ports: RestorePorts,
  { subject: cacheEntry, request, clients, chosen: selectedCluster, backups: storedBackups, check }: ChoiceContext,
): Promise<Partial<RestoreContext>> => {
  const { localRegion, name, cache } = cacheEntry;
  const { parameter, inUse, staleParameter, dns } = clients;
  const [from, to] = [toCluster(cache, inUse), { region: localRegion, id: selectedCluster.id }];
  const isPublished = isSameCluster(from, to);
  const isLocalParameterStale = !isPublished && selectedCluster.isPublishedCluster;
  const isCutover = request.existing === true && !isPublished;
  const isOldCluster = selectedCluster.isUsed && !isPublished && !isCutover && !request.test;
  // Only a Region that can restore the cache has permission to read its nodes.
  const mayCreateCluster = !request.existing && cache.restore[localRegion] !== undefined;
  const [sides, parameterHistory, present, oldCluster] = await Promise.all([
    isCutover ? countSourceAndTargetKeys(ports, cacheEntry, { from, to, passive: request.dryRun }) : undefined,
    // With two clusters, the relevant cutover is the one in which clients left the target cluster.
    isCutover && listSpareClusters(cache).length > 0 ? readParameterHistory(ports, localRegion, name) : [],
    mayCreateCluster && inUse.condition !== 'unseen' ? readCurrentCluster(ports, from) : {},
    isOldCluster ? countKeys(ports, { ...cacheEntry, passive: request.dryRun }, to) : undefined,
  ]);
  return {
    isPublished,
    oldCluster,
    isIsolated: !request.test && entersIsolatedNetwork(cache, { from: from.region, to: localRegion }),
    isSiblingActive: !isPublished && from.region === localRegion,
    promotedAt:
      // The first publication has not moved any clients.
      isLocalParameterStale || !parameter || (parameter.epoch.counter === 1 && !isCutover)
        ? undefined
        : findDepartureTime(to, { cache, parameter, earlierVersions: parameterHistory }),
    mayHaveClients: isLocalParameterStale || hasStaleDnsClients(dns),
    staleParameter,
    sides,
    present: getLastKnownState(present, { check, backups: storedBackups }),
  };
};
