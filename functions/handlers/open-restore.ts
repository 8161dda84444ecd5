import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { failFastJournal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { parameters } from '../aws/parameters.ts';
import { prerequisites } from '../aws/prerequisites.ts';
import { records } from '../aws/records.ts';
import { restores } from '../aws/restores.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { writeHistory } from '../aws/write-metrics.ts';
import { getBackedUpCache } from '../backups/cache-entry.ts';
import { getPreviousPasswordFindings } from '../backups/checks/findings.ts';
import { withFindings } from '../backups/io/dry-run.ts';
import type { RestorePorts } from '../backups/io/observe-restore.ts';
import { observeRestore } from '../backups/io/observe-restore.ts';
import { buildCreateRequest } from '../backups/restore/create-cluster-request.ts';
import { toCurrentNodeType } from '../backups/restore/node-types.ts';
import { listNotes, withNotes } from '../backups/restore/notes.ts';
import { planRestore } from '../backups/restore/plan-restore.ts';
import { describeExport } from '../backups/restore/test-notes.ts';
import { getScaledUpNodeType } from '../backups/restore/warnings.ts';
import { getValue } from '../backups/situation/known.ts';
import { toOperation } from '../backups/situation/plan.ts';
import { listAlternatives } from '../backups/situation/refusal.ts';
import { entersIsolation } from '../backups/situation/situation.ts';
import { getRecoveryRegion, isTestedInRegion, listClusterIdsInRegion } from '../contract/backup-clusters.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { isLoadOnly } from '../contract/default-backups.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { OpenInput } from '../contract/execution.ts';
import { getKindTraits } from '../contract/kinds.ts';
import { names } from '../contract/names.ts';
import { parseRequest } from '../contract/problems.ts';
import { RestoreRequest, type StartedRestore } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { throwIfMisdirected } from '../contract/workflow-inputs.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';

/**
 * Task state `OpenRestore`: validates the request, chooses the backup, and plans the restore. Does not change anything.
 * Safe to retry.
 */
export const openRestore =
  (ports: RestorePorts, settings: Settings) =>
  async ({ request: input, execution }: OpenInput): Promise<StartedRestore> => {
    throwIfMisdirected(settings.config, names.restore, input);
    const request = parseRequest(RestoreRequest, input);
    const { config, region } = settings;
    const cache = getBackedUpCache(config, request.cache);
    if (isLoadOnly(cache))
      throw new InvalidRequest(
        `cache: ${request.cache} has a datastore's default backups, which can be loaded but not restored`,
      );
    validateRequest(request, { cache, region, execution: execution.name });
    const observation = await observeRestore(ports, settings, { request, execution });
    const { facts, clients, tests, downSince } = observation;
    const [{ empty }, { situation, slot }] = [facts.request, facts];
    const replicationGroupId = facts.test?.id ?? slot.id;
    const identity = { replicationGroupId, ...(facts.test && { testedBy: execution.name }) };
    const {
      blockers,
      notes: planNotes,
      backup,
      ...plan
    } = planRestore(facts, (selectedBackup) => {
      const nodeType =
        request.nodeType ??
        toCurrentNodeType(
          cache.restore[region]?.nodeType ?? getScaledUpNodeType({ ...facts.present }, selectedBackup.manifest),
        );
      return buildCreateRequest(selectedBackup, {
        cache,
        region,
        nodeType,
        runningEngine: facts.present?.runs,
        empty,
        identity,
      });
    });
    const warmUp = request.existing || request.test ? undefined : cache.restore[region]?.warmUp;
    const { restoredAs, requiresRestoreTest } = getKindTraits(cache);
    const kind = (!facts.test && getValue(slot.view)?.kind) || restoredAs;
    const next = blockers.length > 0 || request.dryRun ? 'close' : request.existing ? 'publish' : 'create';
    // A real run does not test the password, and its test write succeeds with the password that it has just set.
    const wasPasswordRejected = getPreviousPasswordFindings(observation.lastFindings).length > 0;
    const notes = listNotes(
      next === 'create' && !request.test && wasPasswordRejected && { code: 'StalePassword', region },
      situation.active?.hasClientWrites && !request.existing && { code: 'ClientWrites', id: situation.active.id },
      clients?.timeout && { code: 'TimedOut', timeout: clients.timeout, ...(request.test && { isTest: true }) },
      ...planNotes,
      requiresRestoreTest && request.test && backup && { code: 'Export', text: describeExport(backup.manifest) },
    );
    const alternatives = request.test ? [] : listAlternatives(situation, toOperation(slot, facts.request));
    const restore: Omit<StartedRestore, 'notes'> = {
      ...facts.request,
      region,
      execution: { ...execution, ...(alternatives.length > 0 && { alternatives }) },
      openedAt: situation.now.toISOString(),
      replicationGroupId,
      ...(kind && { kind }),
      next,
      obstacles: [...blockers],
      ...plan,
      ...(clients && !request.test && entersIsolation(situation, region) && { isIsolated: true }),
      ...(situation.run && { isBesideRun: true }),
      ...(clients?.isAlone && { isAlone: true }),
      ...(tests?.passed && { lastPass: tests.passed }),
      ...(clients?.inUse.condition === 'served' && { servedBy: clients.inUse.region }),
      ...(clients && { inUse: clients.inUse }),
      ...(downSince && { downSince }),
      ...(clients?.dns && { dns: clients.dns }),
      ...(backup && !empty && { manifest: backup.manifest }),
      ...(warmUp !== undefined && { warmUp }),
    };
    return request.dryRun
      ? withFindings(ports, settings, { ...observation, restore, notes, manifest: backup?.manifest })
      : withNotes(restore, notes);
  };

const validateRequest = (
  {
    cache: name,
    backup,
    empty,
    clusterId,
    nodeType,
    existing,
    accept,
    writersStopped,
    keepClients,
    test,
  }: RestoreRequest,
  { cache, region, execution }: { cache: BackedUpCache; region: string; execution: string },
): void => {
  if (cache.replicationGroups[region] === undefined)
    throw new InvalidRequest(`cache: ${name} can be restored only in ${Object.keys(cache.restore).join(', ')}`);
  if (clusterId !== undefined && !listClusterIdsInRegion(cache, region).includes(clusterId))
    throw new InvalidRequest(
      `clusterId: in ${region}, ${name} has only ${listClusterIdsInRegion(cache, region).join(' and ')}`,
    );
  if (nodeType !== undefined && !getKindTraits(cache).hasNodes)
    throw new InvalidRequest(`nodeType: ${name} is serverless and has no nodes; omit this option`);
  if ((accept || writersStopped) && !existing)
    throw new InvalidRequest(
      `${accept ? 'accept' : 'writersStopped'}: this option applies only to an existing cluster; add "existing": true, or omit it`,
    );
  if (keepClients && existing) throw new InvalidRequest('keepClients: "existing" moves the clients; omit one of them');
  const [conflictingOption] = Object.entries({ backup, existing, test }).find(([, value]) => value) ?? [];
  if (empty && conflictingOption)
    throw new InvalidRequest(`empty: this option cannot be combined with "${conflictingOption}"; omit one of them`);
  if (!test) return;
  if (existing || clusterId !== undefined)
    throw new InvalidRequest(`test: a test creates its own cluster; omit "${existing ? 'existing' : 'clusterId'}"`);
  if (!isTestedInRegion(cache, region))
    throw new InvalidRequest(
      `test: ${region} is the home Region of ${name}; start the test in ${getRecoveryRegion(cache)}`,
    );
  // The cluster's description includes the execution name, and ElastiCache accepts only plain text there.
  if (!/^[!-~]+$/.test(execution)) throw new InvalidRequest('test: the execution name must be ASCII');
};

export const openRestoreStep = step(
  OpenInput,
  {
    clock,
    clusters,
    functions,
    journal: failFastJournal,
    objects,
    parameters,
    prerequisites,
    records,
    restores,
    secrets,
    topology,
    writeHistory,
  },
  openRestore,
);
export const handler = toLambdaHandler(openRestoreStep);
