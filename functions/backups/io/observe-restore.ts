import type { BackupPorts } from '../../backup-ports.ts';
import {
  type Cluster,
  getTestClusterId,
  listClusterIdsInRegion,
  listSpareClusters,
} from '../../contract/backup-clusters.ts';
import type { Execution } from '../../contract/execution.ts';
import { getClusterKind } from '../../contract/kinds.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { LastTests, RestoreFinding } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { hasStaleDnsClients } from '../../publication/dns-advice.ts';
import { attempt, attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { readParameterHistory } from '../../state/io/parameter-history.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { getOwnerExecutionArn } from '../../state/lock.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import type { LocalCache } from '../cache-entry.ts';
import { type BackedUpEntry, getBackedUpEntry } from '../cache-entry.ts';
import { listPersistentBlockers } from '../checks/findings.ts';
import { markAbandonedClusterBackups } from '../choose-backup.ts';
import { isSameCluster, toCluster } from '../clusters.ts';
import type { CountedCluster } from '../restore/compare-clusters.ts';
import { findDepartureTime } from '../restore/compare-clusters.ts';
import { getEmptyRestoreTime } from '../restore/empty.ts';
import { getLastKnownState } from '../restore/last-known-state.ts';
import type { RestoreContext } from '../restore/restore-context.ts';
import { chooseSlot } from '../situation/choose-slot.ts';
import type { Situation, SituationFacts } from '../situation/situation.ts';
import { buildSituation, getSlot } from '../situation/situation.ts';
import type { ClusterFacts, Slot } from '../situation/slots.ts';
import { isCutoverTarget, markUnreported } from '../situation/slots.ts';
import type { CachedParameters } from '../watch/observation.ts';
import { type ClientWritePorts, readHasClientWrites } from './client-writes.ts';
import { countKeys, countSourceAndTargetKeys } from './count-keys.ts';
import { readBackups } from './read-backups.ts';
import type { ClientStatus } from './read-clients.ts';
import { readClients } from './read-clients.ts';
import { readClusterFacts } from './read-situation.ts';
import { readCurrentCluster } from './read-warnings.ts';
import { readLastCheck, readLastTests } from './records.ts';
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
> &
  ClientWritePorts;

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
  const [location, clusters, testCluster, backups, tests, runs, isUnproven, lastCheck, incident] = await Promise.all([
    cacheEntry.kind === 'cache' ? findClients(ports, cacheEntry) : undefined,
    Promise.all(listClusterIdsInRegion(cache, region).map((id) => readClusterFacts(ports, cacheEntry, { region, id }))),
    originalRequest.test ? ports.clusters.read(testId) : undefined,
    // A cutover does not need a backup, so an S3 failure must not block it.
    readBackups(ports, settings, name).catch((error: unknown) =>
      originalRequest.existing ? [] : Promise.reject(error),
    ),
    originalRequest.existing ? undefined : attempt(() => readLastTests(ports.journal, name)).then(valueOrUndefined),
    readRuns(ports.restores, { name, regions: originalRequest.test ? [] : Object.keys(cache.replicationGroups) }),
    isCacheUntested(ports, settings, name).catch(() => true),
    // A restore does not depend on the journal.
    attemptOrUnknown(() => readLastCheck(ports.journal, name)),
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
  const check = valueOrUndefined(lastCheck);
  const downSince = clients?.inUse.condition === 'served' ? undefined : incident?.outage?.downSince;
  const { active, ...clientFacts } = toClientFacts(cacheEntry, location, clusters);
  const hasClientWrites =
    active &&
    !request.test &&
    (await readHasClientWrites(ports, {
      cache,
      cluster: active,
      timeout: clients?.timeoutOfAllShards,
      since: downSince,
    }));
  const facts: SituationFacts = {
    config: settings.config,
    name,
    cache,
    sourceDatastore: cacheEntry.kind === 'copy' ? cacheEntry.datastore : undefined,
    ...clientFacts,
    active: active && { ...active, hasClientWrites },
    regions: [{ region, backups: { value: storedBackups }, findings: { value: listPersistentBlockers(check) } }],
    run,
    isUnproven,
    now: ports.clock.now(),
  };
  const chosen = chooseSlot(buildSituation(facts), region, request);
  const { counts, leftAt, present } = await readRelation(ports, {
    subject: cacheEntry,
    request,
    clients,
    chosen,
    facts,
  });
  const situation = withContents(buildSituation(facts), { counts, chosen: { ...chosen, leftAt } });
  return {
    subject: cacheEntry,
    facts: {
      situation,
      request,
      emptySince: emptyStartedAt,
      slot: { ...chosen, ...getSlot(situation, chosen) },
      backups: storedBackups,
      present: clients && getLastKnownState(present, { check, backups: storedBackups }),
      isStandaloneNodeId: getClusterKind(settings.config, chosen) === 'node',
      test: request.test ? { id: testId, cluster: testCluster } : undefined,
      staleParameter: clients?.staleParameter,
    },
    clients,
    tests,
    lastFindings: check?.findings ?? [],
    downSince,
  };
};

interface ClientLocation {
  readonly clients: ClientStatus;
  readonly published: CachedParameters['published'];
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
  return { clients, reported, published: parameters.published };
};

/** A run trusts one parameter, and treats any other as suspect. A datastore's copy has neither clients nor spares to report. */
const toClientFacts = (
  { cache }: LocalCache,
  location: ClientLocation | undefined,
  localClusters: readonly ClusterFacts[],
): Pick<SituationFacts, 'active' | 'clusters' | 'published' | 'hasStaleClients' | 'suspectRegion'> => {
  const { clients, reported = [], published } = { ...location };
  const trusted = clients?.parameter && getPublishedCluster(cache, clients.parameter);
  const clusters = markUnreported(cache, localClusters, trusted ? [...reported, trusted] : reported).map((cluster) => ({
    ...cluster,
    isPublished: isSameCluster(trusted, cluster),
  }));
  if (!clients) return { active: undefined, clusters };
  const { inUse, parameter, staleParameter, dns } = clients;
  return {
    active: { ...toCluster(cache, inUse), condition: inUse.condition, refusal: inUse.refusal, isAssumed: !parameter },
    clusters,
    published,
    hasStaleClients: hasStaleDnsClients(dns),
    suspectRegion: staleParameter?.parameter.primaryRegion,
  };
};

interface ChoiceContext {
  readonly subject: BackedUpEntry;
  readonly request: RestoreRequest;
  readonly clients: ClientStatus | undefined;
  readonly chosen: Slot;
  readonly facts: SituationFacts;
}

/** Reads how the chosen cluster relates to the cluster that clients use. */
const readRelation = async (ports: RestorePorts, context: ChoiceContext) => {
  const { subject: cacheEntry, request, clients, chosen } = context;
  if (!clients) return { counts: [], leftAt: undefined, present: {} };
  const { localRegion, name, cache } = cacheEntry;
  const { parameter, inUse } = clients;
  const from = toCluster(cache, inUse);
  const isCutover = request.existing === true && !chosen.isActive;
  // Only a Region that can restore the cache has permission to read its nodes.
  const mayCreateCluster = !request.existing && cache.restore[localRegion] !== undefined;
  const [counts, earlierVersions, present] = await Promise.all([
    isCutover
      ? countSourceAndTargetKeys(ports, cacheEntry, { from, to: chosen, passive: request.dryRun }).then(
          Object.values<CountedCluster>,
        )
      : countIfInTheWay(ports, context),
    // With two clusters, the relevant cutover is the one in which clients left the target cluster.
    isCutover && listSpareClusters(cache).length > 0 ? readParameterHistory(ports, localRegion, name) : [],
    mayCreateCluster && inUse.condition !== 'unseen' ? readCurrentCluster(ports, from) : {},
  ]);
  const isLocalParameterStale = chosen.isPublished && !chosen.isActive;
  // The first publication has not moved any clients.
  const hasLeft = parameter && !isLocalParameterStale && (parameter.epoch.counter > 1 || isCutover);
  return {
    counts,
    present,
    leftAt: hasLeft ? findDepartureTime(chosen, { cache, parameter, earlierVersions }) : undefined,
  };
};

/**
 * Counts the keys in a cluster that a restore would replace or reuse. A real run checks a cluster that it reuses in a
 * later step, which gives a new one time to respond.
 */
const countIfInTheWay = async (
  ports: RestorePorts,
  { subject, request, chosen, facts }: ChoiceContext,
): Promise<readonly CountedCluster[]> => {
  const isNeeded = !request.test && isCutoverTarget(chosen) && (chosen.hasHadClients || (request.dryRun && !facts.run));
  return isNeeded ? [await countKeys(ports, { ...subject, passive: request.dryRun }, chosen)] : [];
};

const withContents = (
  situation: Situation,
  { counts, chosen }: { readonly counts: readonly CountedCluster[]; readonly chosen: Slot },
): Situation => ({
  ...situation,
  slots: situation.slots.map((slot) => ({
    ...(isSameCluster(chosen, slot) ? chosen : slot),
    contents: counts.find((count) => isSameCluster(count, slot)),
  })),
});
