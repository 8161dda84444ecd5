import { advice, machineName } from '../../contract/advice.ts';
import type { Config } from '../../contract/config.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import { gdfMoveCommand, gdfRestoreCommand } from '../../paging/pages/cluster-commands.ts';
import { isBlocking } from '../../problems/problem.ts';
import { findDatastoreByCluster } from '../cache-entry.ts';
import { isSameCluster, toCluster } from '../clusters.ts';
import { buildDeleteCommand } from '../deletion.ts';
import { lacksCapacity, mayBePrerequisite } from '../restore/create-errors.ts';
import { findAlternativeNodeType } from '../restore/node-types.ts';
import type { RestoreResult } from '../restore/restore-result.ts';
import {
  isAwaitingRequestedCutover,
  isBlockedOnlyByFindings,
  mayBePlannedMove,
  wouldCutOver,
  wouldDuplicateRestore,
} from '../restore/restore-result.ts';
import type { RunRequest } from './commands.ts';
import { asDryRun, toCutoverRequest, toRestoreRun } from './commands.ts';
import { cutoverRiskCaveat, listIsolatedCutoverRequests } from './wording.ts';

/** The runs and commands that are suggested after a restore or its dry run. */

/** Lists the suggested commands that are not `restore` runs. */
export const listFollowUpCommands = (result: RestoreResult, config: Config): readonly PageCommand[] => {
  const { cache, region, outcome, obstacles, asked, inUse, isDown, sourceDatastore, replicationGroupId: id } = result;
  if (obstacles.length > 0 || asked?.test || asked?.existing || wouldDuplicateRestore(result)) return [];
  // A report does not say whether its cache is proven, and an unproven cache must not be moved.
  const canCutOver = outcome === 'planned' && !result.isIsolated && !getKindTraits(result).requiresRestoreTest;
  if (
    canCutOver &&
    asked?.backup === undefined &&
    !asked?.empty &&
    inUse?.condition === 'served' &&
    !asked?.keepClients
  )
    return [
      {
        label: 'To move the clients with their current data instead',
        command: advice`Start an execution of "${machineName(names.backup)}" in ${inUse.region} first, and then restore that backup by name.`,
        // A run has not read the other Region, so it cannot check a move.
        gdf:
          inUse.region === region
            ? gdfRestoreCommand(cache, { region, fresh: true, dryRun: true })
            : gdfMoveCommand([cache], { region, dryRun: true }),
      },
    ];
  if (
    outcome !== 'held' ||
    isDown ||
    (isAwaitingRequestedCutover(result) && !sourceDatastore) ||
    findDatastoreByCluster(config, { region, id }) !== undefined
  )
    return [];
  const label = sourceDatastore
    ? 'When the copy is no longer needed, delete it'
    : 'To delete the restored cluster instead';
  return [
    {
      label,
      condition: sourceDatastore ? 'once' : 'if',
      command: buildDeleteCommand({ region, id, kind: result.kind }),
    },
  ];
};

/**
 * Returns the dry run that compares the restored cluster with the one that clients left, unless both have the same ID.
 */
export const listOldClusterDryRuns = ({
  cache,
  configured: cacheConfig,
  region,
  replicationGroupId: id,
  inUse,
}: RestoreResult): readonly PageRequest[] => {
  const oldCluster = cacheConfig && inUse && toCluster(cacheConfig, inUse);
  if (!oldCluster || isSameCluster(oldCluster, { region, id })) return [];
  const label = `To see what ${oldCluster.id} in ${oldCluster.region} contains, once it responds again`;
  return [{ ...asDryRun(toCutoverRequest({ name: cache, cache: cacheConfig }, oldCluster)), label, condition: 'once' }];
};

/** Lists the requests that an operator can start after a restore. They keep the original request's options. */
export const listFollowUpRequests = (result: RestoreResult): readonly PageRequest[] => {
  const { outcome, obstacles, needsAccept, error } = result;
  if (isBlockedOnlyByFindings(result))
    return [{ ...repeat(result), label: 'To try it anyway', purpose: 'TryAnyway' }, ...selectAlternatives(result)];
  if (needsAccept) return listRequestsAfterRisk(result);
  if (obstacles.length > 0) return selectAlternatives(result);
  if (outcome === 'planned') return wouldDuplicateRestore(result) ? [] : [offerRun(result)];
  if (outcome === 'held') return listCutoverRequests(result);
  // If only the final test write failed, clients already point to the new cluster.
  return outcome === 'failed' && error?.Error !== 'VerificationFailed'
    ? [...listRequestsAfterFailure(result), ...selectAlternatives(result)]
    : [];
};

/** The cutover to the cluster that the report describes. Without `accept`, an empty one or clients' writes would stop it. */
const cutOver = ({
  cache: name,
  configured,
  region,
  replicationGroupId: id,
  asked,
  isIsolated,
  hasClientWrites,
}: RestoreResult): RunRequest =>
  toCutoverRequest(
    { name, cache: configured ?? { replicationGroups: {} } },
    { region, id },
    { accept: (asked?.empty && !isIsolated) || hasClientWrites },
  );

const repeat = (result: RestoreResult, changes: Partial<RestoreRequest> = {}): RunRequest => {
  const { cache, region, asked } = result;
  return toRestoreRun(region, { cache, ...asked, ...(asked?.existing && cutOver(result).input), ...changes });
};

/** A responsive Region may be unable to create a cluster. Deleting one there is quicker than an isolated network. */
const selectAlternatives = (result: RestoreResult): readonly PageRequest[] => {
  const { alternatives, region, outcome, findings, configured, inUse } = result;
  const cannotRestoreHere = outcome === 'failed' || findings?.some(isBlocking) === true;
  return alternatives.filter(({ region: to }) => {
    if (to === region) return !cannotRestoreHere;
    return cannotRestoreHere || !(configured && entersIsolatedNetwork(configured, { from: inUse?.region, to }));
  });
};

const offerRun = (result: RestoreResult): PageRequest => {
  const { asked, isIsolated } = result;
  const place = isIsolated ? ' in the isolated network' : ' alongside the active cluster';
  const restore = `To restore it${asked?.empty ? ' without data' : ''}${wouldCutOver(result) ? '' : place}`;
  return {
    ...repeat(result),
    label: asked?.existing ? 'To move the clients there' : asked?.test ? 'To test it' : restore,
  };
};

const listRequestsAfterRisk = (result: RestoreResult): readonly PageRequest[] => {
  const { obstacles, isIsolated, servedBy, alternatives } = result;
  const hasDataRisk = obstacles.length > (isIsolated ? 1 : 0);
  const label = `To move the clients anyway${servedBy ? ', even though their cluster is working' : ''}${isIsolated ? ', once your application can reach the isolated network' : ''}`;
  return [...(hasDataRisk ? alternatives : []), { ...repeat(result, { accept: true }), label }];
};

/** The restored cluster is ready, but clients are on another one. Only an operator can decide which is correct. */
const listCutoverRequests = (result: RestoreResult): readonly PageRequest[] => {
  const { asked, isIsolated, inUse, region, sourceDatastore, replicationGroupId: id } = result;
  if (isIsolated) {
    const loss = asked?.empty ? 'all their keys' : 'their writes since the backup';
    return listIsolatedCutoverRequests({ ...cutOver(result), label: `To move clients to ${id} and lose ${loss}` });
  }
  // A move to another Region must wait for the application's other caches.
  if (mayBePlannedMove(result) && inUse && inUse.region !== region) {
    const label = 'To check the cutover, once all the caches that move with this one are ready';
    return [{ ...asDryRun(cutOver(result)), label, condition: 'once' }];
  }
  const label = asked?.empty
    ? 'To move clients to the empty cluster, losing all their keys'
    : 'To move clients, losing their writes since the backup';
  return sourceDatastore ? [] : [{ ...cutOver(result), label, purpose: 'LeaveWrites', condition: 'if' }];
};

const listRequestsAfterFailure = (result: RestoreResult): readonly PageRequest[] => {
  const { error, asked, sourceDatastore, servedBy } = result;
  if (error?.Error === 'WarmUpFailed' && !asked?.test && !sourceDatastore)
    return [{ ...cutOver(result), label: 'To move clients there without the warmUp function' }];
  // Another run would continue with the same empty cache.
  if (error?.Error === 'BackupNotLoaded') {
    const label = `To move clients to the empty cache, if they can start without data ${cutoverRiskCaveat}`;
    return asked?.test || servedBy ? [] : [{ ...cutOver(result), label, condition: 'if' }];
  }
  const nodeType = lacksCapacity(error) ? findAlternativeNodeType(result.nodeType) : undefined;
  if (nodeType) return [{ ...repeat(result, { nodeType }), label: 'To try another node type' }];
  return [
    ...(mayBePrerequisite(error) ? [{ ...asDryRun(repeat(result)), label: 'To check the prerequisites' }] : []),
    { ...repeat(result), label: 'To retry, once the cause is fixed', purpose: 'EndOutage', condition: 'once' },
  ];
};
