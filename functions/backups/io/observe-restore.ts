import type { BackupPorts } from '../../backup-ports.ts';
import {
  type Cluster,
  clusterIdsInRegion,
  getTestClusterId,
  listSpareClusters,
} from '../../contract/backup-clusters.ts';
import type { Execution } from '../../contract/execution.ts';
import { getClusterKind } from '../../contract/kinds.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { LastTests, RestoreCheck } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { areAnyStranded } from '../../publication/dns-lines.ts';
import { attempt, attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { ownerExecutionArn } from '../../state/claim.ts';
import { earlierParameters } from '../../state/io/earlier-parameters.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import { getConfiguredClusterId } from '../catalog.ts';
import { chooseBackup, type FoundBackup, markAbandonedClusterBackups } from '../choose-backup.ts';
import { getIdIfSpare, isSameCluster, toCluster } from '../clusters.ts';
import { type Candidate, chooseCluster } from '../restore/choose-cluster.ts';
import { findDepartureTime } from '../restore/compare-clusters.ts';
import { emptySince } from '../restore/empty.ts';
import { getLastKnownState } from '../restore/last-known-state.ts';
import type { RestoreFacts } from '../restore/restore-facts.ts';
import { type BackedUpEntry, findDatastoreByCluster, getBackedUpEntry } from '../subject.ts';
import { countBoth } from './count-keys.ts';
import { readIsUnproven } from './proof.ts';
import { readBackups } from './read-backups.ts';
import type { Clients } from './read-clients.ts';
import { readClients } from './read-clients.ts';
import { readCurrentCluster } from './read-warnings.ts';
import { recallParameter } from './recall.ts';
import { readLastCheck, readLastTests } from './records.ts';
import { readRuns } from './runs.ts';
import { findReportedSpares } from './spares.ts';
import { wasUsed } from './watch-contents.ts';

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
  readonly facts: RestoreFacts;
  /** Undefined for a datastore's backup copy. */
  readonly clients: Clients | undefined;
  readonly tests: LastTests | undefined;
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
  { request: asked, execution }: RestoreInput,
): Promise<RestoreObservation> => {
  const subject = getBackedUpEntry(settings, asked.cache);
  const { here: region, name, cache } = subject;
  const testId = getTestClusterId(settings.config, name);
  const [location, stored, testCluster, backups, tests, runs, isUnproven, check, incident] = await Promise.all([
    subject.kind === 'cache' ? findClients(ports, subject) : undefined,
    readCandidates(ports, subject),
    asked.test ? ports.clusters.read(testId) : undefined,
    // A cutover does not need a backup, so an S3 failure must not block it.
    readBackups(ports, settings, name).catch((error: unknown) => (asked.existing ? [] : Promise.reject(error))),
    asked.existing ? undefined : attempt(() => readLastTests(ports.journal, name)).then(valueIfAnswered),
    readRuns(ports.restores, { name, regions: asked.test ? [] : Object.keys(cache.replicationGroups) }),
    readIsUnproven(ports, settings, name).catch(() => true),
    // A restore does not depend on the journal.
    attemptOrUnknown(() => readLastCheck(ports.journal, name)).then(valueIfAnswered),
    attemptOrUnknown(() => ports.journal.readIncident(name)).then(valueIfAnswered),
  ]);
  const clients = location?.clients;
  const found = markAbandonedClusterBackups(backups, clients?.parameter);
  const since = emptySince(asked, found);
  const request = since === undefined ? asked : { ...asked, empty: true };
  const run = runs.find(
    ({ arn, startedAt }) =>
      arn !== ownerExecutionArn(execution.id) && Date.parse(startedAt) < Date.parse(execution.startedAt),
  );
  const backup = chooseBackup(found, request.backup);
  const locate = (each: StoredCandidate): Candidate => toCandidate(each, { subject, ...location });
  const candidates = [locate(stored[0]), ...stored.slice(1).map(locate)] as const;
  const chosen = chooseCluster({
    request,
    candidates,
    backup: request.empty ? emptyOrigin : 'none' in backup ? undefined : backup.name,
    isUnpublished: clients?.parameter === undefined,
    isBesideRun: run?.region === region,
  });
  const servedBy = clients?.inUse.condition === 'served' ? clients.inUse.region : undefined;
  const facts: RestoreFacts = {
    deployment: settings.config,
    request,
    emptySince: since,
    region,
    replicationGroupId: chosen.id,
    found,
    cluster: chosen.cluster,
    isUsed: chosen.isUsed,
    ...(candidates.length > 1 && { candidates, isAmbiguous: chosen.isAmbiguous }),
    ...(clients && (await readClusterRelation(ports, { subject, request, clients, chosen, found, check }))),
    ...(getClusterKind(settings.config, { region, id: chosen.id }) === 'node' && { isIdOfNode: true }),
    memberOf:
      findDatastoreByCluster(settings.config, { region, id: chosen.id }) ?? chosen.cluster?.globalReplicationGroupId,
    copyOf: subject.kind === 'copy' ? subject.datastore : undefined,
    run,
    isUnproven,
    test: request.test ? { id: testId, cluster: testCluster, isOutage: clients !== undefined && !servedBy } : undefined,
    servedBy,
    now: ports.clock.now(),
  };
  return { subject, facts, clients, tests, downSince: servedBy ? undefined : incident?.outage?.downSince };
};

interface ClientLocation {
  readonly clients: Clients;
  /** The spares that the other Region recognises. */
  readonly reported: readonly Cluster[];
}

const findClients = async (ports: RestorePorts, subject: BackedUpEntry): Promise<ClientLocation> => {
  const stored = await readPublished(ports, { ...subject, datastore: subject.cache });
  const recalled = await recallParameter(ports, subject, stored);
  const [clients, { reported }] = await Promise.all([
    readClients(ports, recalled),
    findReportedSpares(ports, recalled),
  ]);
  return { clients, reported };
};

type StoredCandidate = Pick<Candidate, 'id' | 'cluster' | 'isUsed'>;

const readCandidates = (
  ports: RestorePorts,
  subject: BackedUpEntry,
): Promise<readonly [StoredCandidate, ...StoredCandidate[]]> => {
  const { here, cache } = subject;
  const read = async (id: string): Promise<StoredCandidate> => {
    const cluster = await ports.clusters.read(id);
    return {
      id,
      cluster,
      isUsed: cluster && valueIfAnswered(await attempt(() => wasUsed(ports.journal, subject, id))),
    };
  };
  return Promise.all([
    read(getConfiguredClusterId(cache, here)),
    ...clusterIdsInRegion(cache, here).slice(1).map(read),
  ]);
};

const toCandidate = (
  stored: StoredCandidate,
  { subject: { here, cache }, clients, reported = [] }: Partial<ClientLocation> & { readonly subject: BackedUpEntry },
): Candidate => {
  const cluster = { region: here, id: stored.id };
  const isNamed = isSameCluster(clients?.parameter && getPublishedCluster(cache, clients.parameter), cluster);
  const isReported = reported.some((each) => isSameCluster(each, cluster));
  return { ...stored, isNamed, isUnknown: getIdIfSpare(cache, cluster) !== undefined && !isNamed && !isReported };
};

interface ChoiceContext {
  readonly subject: BackedUpEntry;
  readonly request: RestoreRequest;
  readonly clients: Clients;
  readonly chosen: Candidate;
  readonly found: readonly FoundBackup[];
  readonly check: RestoreCheck | undefined;
}

/** Determines how the chosen cluster relates to the cluster that clients use. */
const readClusterRelation = async (
  ports: RestorePorts,
  { subject, request, clients, chosen, found, check }: ChoiceContext,
): Promise<Partial<RestoreFacts>> => {
  const { here, name, cache } = subject;
  const { parameter, inUse, misleading, dns } = clients;
  const [from, to] = [toCluster(cache, inUse), { region: here, id: chosen.id }];
  const isPublished = isSameCluster(from, to);
  const isBehind = !isPublished && chosen.isNamed;
  const isMove = request.existing === true && !isPublished;
  const [sides, earlier, present] = await Promise.all([
    isMove ? countBoth(ports, subject, { from, to }) : undefined,
    // With two clusters, the relevant cutover is the one in which clients left the target cluster.
    isMove && listSpareClusters(cache).length > 0 ? earlierParameters(ports, here, name) : [],
    request.existing || inUse.condition === 'unseen' ? {} : readCurrentCluster(ports, from),
  ]);
  return {
    isPublished,
    isBeside: !isPublished && from.region === here,
    promotedAt: isBehind || !parameter ? undefined : findDepartureTime(to, { cache, parameter, earlier }),
    mayHaveClients: isBehind || areAnyStranded(dns),
    misleading,
    sides,
    present: getLastKnownState(present, { check, found }),
  };
};
