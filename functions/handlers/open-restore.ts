import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import { prerequisites } from '../aws/prerequisites.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cacheOf, clusterOfRun } from '../backups/catalog.ts';
import { doubtingLeftClusters } from '../backups/choose-backup.ts';
import { clusterOrder } from '../backups/create-cluster-request.ts';
import { describe, describePass, testFindings, triedOrEarlier } from '../backups/findings.ts';
import { cacheAvailability } from '../backups/io/availability.ts';
import { countBoth } from '../backups/io/count-keys.ts';
import { readLastCheck, readLastTests, settingsHash } from '../backups/io/notes.ts';
import { judgeParameters } from '../backups/io/publish.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { findObstacles, tryPassword } from '../backups/io/read-prerequisites.ts';
import { recallParameter } from '../backups/io/recall.ts';
import { wasUsed } from '../backups/io/watch-contents.ts';
import { planRestore } from '../backups/plan-restore.ts';
import { refugeOf } from '../backups/refuge.ts';
import { believedOf, misleadingOf } from '../backups/trust.ts';
import { datastoreBehind, isTestedIn } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { OpenInput } from '../contract/execution.ts';
import { parseRequest } from '../contract/problems.ts';
import { type Restoration, RestoreRequest } from '../contract/restore.ts';
import type { LastTests } from '../contract/restore-checks.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { isBlocking } from '../problems/problem.ts';
import { attempt, valueIfAnswered } from '../shared/call-result.ts';
import { ended } from '../shared/sentence.ts';
import { readPublished } from '../state/io/read-published.ts';

type Used = Pick<
  BackupPorts,
  'clock' | 'clusters' | 'functions' | 'journal' | 'objects' | 'parameters' | 'prerequisites' | 'secrets' | 'topology'
>;

/**
 * Task state `OpenRestore`: checks the request, chooses the backup, and says what would be done. Changes nothing; may
 * be retried.
 */
export const openRestore =
  (ports: Used, settings: Settings) =>
  async ({ request: input, execution }: OpenInput): Promise<Restoration> => {
    const request = parseRequest(RestoreRequest, input);
    const { config, region } = settings;
    const cache = cacheOf(config, request.cache);
    const replicationGroupId = cache.replicationGroups[region];
    if (replicationGroupId === undefined)
      throw new InvalidRequest(`cache: ${request.cache} is restored in ${Object.keys(cache.restore).join(', ')}`);
    if (request.accept && !request.existing)
      throw new InvalidRequest('accept: only a move needs it; add "existing": true, or leave it out');
    if (request.test) refuseWrongTest(request, { cache, region, execution: execution.name });
    const id = clusterOfRun(settings, request);

    const subject = { here: region, name: request.cache, cache };
    const [{ isOutage, dns, parameter, ...clients }, cluster, testCluster, backups, tests, sides] = await Promise.all([
      readClients(ports, subject),
      ports.clusters.read(replicationGroupId),
      request.test ? ports.clusters.read(id) : undefined,
      // A move needs no backup, so it must not fail with S3.
      readBackups(ports, settings, request.cache).catch((error: unknown) =>
        request.existing ? [] : Promise.reject(error),
      ),
      request.existing ? undefined : attempt(() => readLastTests(ports.journal, request.cache)).then(valueIfAnswered),
      request.existing ? countBoth(ports, subject) : undefined,
    ]);
    const found = doubtingLeftClusters(backups, parameter);
    const now = ports.clock.now();
    const elsewhere = refugeOf(cache, region);
    const isUsed = cluster && valueIfAnswered(await attempt(() => wasUsed(ports.journal, request.cache)));
    // Nothing is published for the copy of a datastore, and its clients need no restore.
    const isNeeded = isOutage && datastoreBehind(config, cache) === undefined;
    const test = request.test ? { id, cluster: testCluster, isOutage: isNeeded } : undefined;
    const differences = test && { replicationGroupId: id, testedBy: execution.name };
    const isPublished = parameter?.primaryRegion === region;
    const moved = isPublished ? undefined : sides;
    const { obstacles, notes, needsAccept, backup, order } = planRestore(
      {
        request,
        region,
        replicationGroupId,
        found,
        cluster,
        isUsed,
        isPublished,
        test,
        ...clients,
        sides: moved,
        elsewhere,
        now,
      },
      (chosen) => clusterOrder(chosen, { cache, region, nodeType: request.nodeType, test: differences }),
    );
    const warmUp = request.existing || request.test ? undefined : cache.restore[region]?.warmUp;
    const restoration: Restoration = {
      ...request,
      region,
      execution,
      openedAt: now.toISOString(),
      replicationGroupId: id,
      next: obstacles.length > 0 || request.dryRun ? 'close' : request.existing ? 'publish' : 'create',
      obstacles: [...obstacles],
      ...(needsAccept && { needsAccept }),
      notes: [...notes],
      ...(tests?.passed && { lastPass: tests.passed }),
      ...(clients.servedBy !== undefined && { servedBy: clients.servedBy }),
      ...(dns && { dns }),
      ...(backup && { manifest: backup.manifest }),
      ...(order && { order }),
      ...(warmUp !== undefined && { warmUp }),
    };
    return request.dryRun && !request.existing
      ? withFindings(ports, restoration, { cache, tests, inUse: parameter?.primaryRegion })
      : restoration;
  };

/** Where the parameters send clients, and whether they can write there. */
const readClients = async (ports: Used, subject: { here: string; name: string; cache: BackedUpCache }) => {
  const { here, name, cache } = subject;
  const stored = await readPublished(ports, { here, name, datastore: cache });
  const judged = await judgeParameters(ports, await recallParameter(ports, subject, stored));
  const parameter = believedOf(judged)?.parameter;
  const { state, dns } = (parameter && (await cacheAvailability(ports, { ...subject, parameter }))) ?? {};
  return {
    servedBy: state === 'served' ? parameter?.primaryRegion : undefined,
    dns,
    parameter,
    misleading: misleadingOf(judged),
    isOutage: state !== 'served',
  };
};

/**
 * Adds what a dry run finds in the resources that the restore needs. A real run does not check them: a wrong finding
 * must not stop it, and ElastiCache refuses what it cannot do.
 */
const withFindings = async (
  ports: Used,
  restoration: Restoration,
  { cache, tests, inUse }: { cache: BackedUpCache; tests: LastTests | undefined; inUse: string | undefined },
): Promise<Restoration> => {
  const { cache: name, region, manifest, obstacles, notes, lastPass } = restoration;
  const settings = cache.restore[region];
  if (!settings) return restoration;
  const now = ports.clock.now();
  const [read, password, last] = await Promise.all([
    findObstacles(ports, { name, region, access: cache.access, settings, manifest }),
    tryPassword(ports, { here: region, name, cache, inUse }),
    attempt(() => readLastCheck(ports.journal, name)).then(valueIfAnswered),
  ]);
  const found = [...read, ...triedOrEarlier(password, last?.findings ?? [])];
  const untested =
    tests && isTestedIn(cache, region) && inUse !== region
      ? testFindings(tests, { name, settings: settingsHash(cache, region), now })
      : [];
  return {
    ...restoration,
    findings: [...found, ...untested],
    obstacles: [...obstacles, ...found.filter(isBlocking).map(describe)],
    notes: [
      ...notes,
      ...found.filter((each) => !isBlocking(each)).map(({ detail }) => `Not known: ${detail}`),
      ...untested.map(({ reason, detail }) => `${reason}: ${ended(detail)}`),
      ...(lastPass ? [`A restore test ${describePass(lastPass, now)}.`] : []),
    ],
  };
};

const refuseWrongTest = (
  { cache: name, existing }: RestoreRequest,
  { cache, region, execution }: { cache: BackedUpCache; region: string; execution: string },
): void => {
  const there = Object.keys(cache.restore).find((each) => isTestedIn(cache, each));
  if (existing) throw new InvalidRequest('test: a test makes its own cluster; leave out "existing"');
  if (region !== there) throw new InvalidRequest(`test: ${region} is the home of ${name}; start the test in ${there}`);
  // The description of the cluster names the execution, and ElastiCache accepts only plain text there.
  if (!/^[!-~]+$/.test(execution)) throw new InvalidRequest('test: the name of the execution must be ASCII');
};

export const openRestoreStep = step(
  OpenInput,
  { clock, clusters, functions, journal, objects, parameters, prerequisites, secrets, topology },
  openRestore,
);
export const handler = deployed(openRestoreStep);
