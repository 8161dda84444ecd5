import type { BackupPorts } from '../../backup-ports.ts';
import { type Cluster, idsIn, sparesOf, testClusterOf } from '../../contract/backup-clusters.ts';
import type { Execution } from '../../contract/execution.ts';
import { kindAt } from '../../contract/kinds.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { LastTests, RestoreCheck } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { areAnyStranded } from '../../publication/dns-lines.ts';
import { attempt, attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { executionArnOf } from '../../state/claim.ts';
import { earlierParameters } from '../../state/io/earlier-parameters.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import { clusterIn } from '../catalog.ts';
import { chooseBackup, doubtingLeftClusters, type FoundBackup } from '../choose-backup.ts';
import { clusterOf, idOfSpare, isSame } from '../clusters.ts';
import { type Candidate, chooseCluster } from '../restore/choose-cluster.ts';
import { leftAt } from '../restore/compare-clusters.ts';
import { emptySince } from '../restore/empty.ts';
import { lastKnown } from '../restore/present.ts';
import type { RestoreFacts } from '../restore/restore-facts.ts';
import { datastoreWith, type Subject, subjectOf } from '../subject.ts';
import { countBoth } from './count-keys.ts';
import { readLastCheck, readLastTests } from './notes.ts';
import { readIsUnproven } from './proof.ts';
import { readBackups } from './read-backups.ts';
import type { Clients } from './read-clients.ts';
import { readClients } from './read-clients.ts';
import { readPresent } from './read-warnings.ts';
import { recallParameter } from './recall.ts';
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
  readonly subject: Subject;
  readonly facts: RestoreFacts;
  /** Undefined for a datastore's backup copy. */
  readonly clients: Clients | undefined;
  readonly tests: LastTests | undefined;
  /** The time of the first failed health check, if the cache is down and this Region has recorded it. */
  readonly downSince: string | undefined;
}

interface Opening {
  readonly request: RestoreRequest;
  readonly execution: Execution;
}

/** Reads everything needed to plan a restore, and chooses its cluster. Does not change anything. */
export const observeRestore = async (
  ports: RestorePorts,
  settings: Settings,
  { request: asked, execution }: Opening,
): Promise<RestoreObservation> => {
  const subject = subjectOf(settings, asked.cache);
  const { here: region, name, cache } = subject;
  const testId = testClusterOf(settings.config, name);
  const [whereabouts, stored, testCluster, backups, tests, runs, isUnproven, check, incident] = await Promise.all([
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
  const clients = whereabouts?.clients;
  const found = doubtingLeftClusters(backups, clients?.parameter);
  const since = emptySince(asked, found);
  const request = since === undefined ? asked : { ...asked, empty: true };
  const run = runs.find(
    ({ arn, startedAt }) =>
      arn !== executionArnOf(execution.id) && Date.parse(startedAt) < Date.parse(execution.startedAt),
  );
  const backup = chooseBackup(found, request.backup);
  const placed = (each: Stored): Candidate => withPlace(each, { subject, ...whereabouts });
  const candidates = [placed(stored[0]), ...stored.slice(1).map(placed)] as const;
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
    ...(clients && (await readBeside(ports, { subject, request, clients, chosen, found, check }))),
    ...(kindAt(settings.config, { region, id: chosen.id }) === 'node' && { isIdOfNode: true }),
    memberOf: datastoreWith(settings.config, { region, id: chosen.id }) ?? chosen.cluster?.globalReplicationGroupId,
    copyOf: subject.kind === 'copy' ? subject.datastore : undefined,
    run,
    isUnproven,
    test: request.test ? { id: testId, cluster: testCluster, isOutage: clients !== undefined && !servedBy } : undefined,
    servedBy,
    now: ports.clock.now(),
  };
  return { subject, facts, clients, tests, downSince: servedBy ? undefined : incident?.outage?.downSince };
};

interface Whereabouts {
  readonly clients: Clients;
  /** The spares that the other Region recognises. */
  readonly reported: readonly Cluster[];
}

const findClients = async (ports: RestorePorts, subject: Subject): Promise<Whereabouts> => {
  const stored = await readPublished(ports, { ...subject, datastore: subject.cache });
  const recalled = await recallParameter(ports, subject, stored);
  const [clients, { reported }] = await Promise.all([
    readClients(ports, recalled),
    findReportedSpares(ports, recalled),
  ]);
  return { clients, reported };
};

type Stored = Pick<Candidate, 'id' | 'cluster' | 'isUsed'>;

const readCandidates = (ports: RestorePorts, subject: Subject): Promise<readonly [Stored, ...Stored[]]> => {
  const { here, cache } = subject;
  const read = async (id: string): Promise<Stored> => {
    const cluster = await ports.clusters.read(id);
    return {
      id,
      cluster,
      isUsed: cluster && valueIfAnswered(await attempt(() => wasUsed(ports.journal, subject, id))),
    };
  };
  return Promise.all([read(clusterIn(cache, here)), ...idsIn(cache, here).slice(1).map(read)]);
};

const withPlace = (
  stored: Stored,
  { subject: { here, cache }, clients, reported = [] }: Partial<Whereabouts> & { readonly subject: Subject },
): Candidate => {
  const cluster = { region: here, id: stored.id };
  const isNamed = isSame(clients?.parameter && clusterNamedBy(cache, clients.parameter), cluster);
  const isReported = reported.some((each) => isSame(each, cluster));
  return { ...stored, isNamed, isUnknown: idOfSpare(cache, cluster) !== undefined && !isNamed && !isReported };
};

interface Chosen {
  readonly subject: Subject;
  readonly request: RestoreRequest;
  readonly clients: Clients;
  readonly chosen: Candidate;
  readonly found: readonly FoundBackup[];
  readonly check: RestoreCheck | undefined;
}

/** Determines how the chosen cluster relates to the cluster that clients use. */
const readBeside = async (
  ports: RestorePorts,
  { subject, request, clients, chosen, found, check }: Chosen,
): Promise<Partial<RestoreFacts>> => {
  const { here, name, cache } = subject;
  const { parameter, inUse, misleading, dns } = clients;
  const [from, to] = [clusterOf(cache, inUse), { region: here, id: chosen.id }];
  const isPublished = isSame(from, to);
  const isBehind = !isPublished && chosen.isNamed;
  const isMove = request.existing === true && !isPublished;
  const [sides, earlier, present] = await Promise.all([
    isMove ? countBoth(ports, subject, { from, to }) : undefined,
    // With two clusters, the relevant cutover is the one in which clients left the target cluster.
    isMove && sparesOf(cache).length > 0 ? earlierParameters(ports, here, name) : [],
    request.existing || inUse.condition === 'unseen' ? {} : readPresent(ports, from),
  ]);
  return {
    isPublished,
    isBeside: !isPublished && from.region === here,
    promotedAt: isBehind || !parameter ? undefined : leftAt(to, { cache, parameter, earlier }),
    mayHaveClients: isBehind || areAnyStranded(dns),
    misleading,
    sides,
    present: lastKnown(present, { check, found }),
  };
};
