import { advice, machineName } from '../../contract/advice.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import type { CaughtError } from '../../contract/run-state.ts';
import { gdfCommand, gdfMoveCommand } from '../../paging/pages/gdf-command.ts';
import { isBlocking } from '../../problems/problem.ts';
import { isClusterDown } from '../advice/condition.ts';
import {
  buildCutoverRequest,
  buildRestoreDryRunRequest,
  cutoverRiskCaveat,
  listIsolatedCutoverRequests,
} from '../advice/requests.ts';
import { findDatastoreByCluster } from '../cache-entry.ts';
import { isSameCluster, isSiblingInUse, toCluster } from '../clusters.ts';
import { buildDeleteCommand } from '../deletion.ts';
import { findReasonToSkipCutover } from './client-location.ts';
import { lacksCapacity, mayBePrerequisite } from './create-errors.ts';
import { findAlternativeNodeType } from './node-types.ts';

/** The runs and commands that are suggested after a restore or its dry run. */

/** A report, plus the facts that it contains only as text. */
export interface RestoreResult extends RestoreReport {
  readonly error: CaughtError | undefined;
  /**
   * Set if the run restored a copy of this datastore's cluster. Clients follow the datastore, and no request can change
   * that.
   */
  readonly sourceDatastore: string | undefined;
  /** Undefined if the cache is no longer in the configuration. */
  readonly configured?: BackedUpCache | undefined;
  /** The run ended without moving clients, and there was no evidence that they could write. */
  readonly isDown: boolean;
  /** The error code that the clients' cluster returned at that time, if it still has its data. */
  readonly errorCode: string | undefined;
}

/** Whether a restore's only blockers are findings, which do not stop a real run. */
export const isBlockedOnlyByFindings = ({
  obstacles,
  findings = [],
}: Pick<RestoreReport, 'obstacles' | 'findings'>): boolean =>
  obstacles.length > 0 && obstacles.length === findings.filter(isBlocking).length;

/** Whether a restore would move the clients if nothing changes in the meantime. */
export const wouldCutOver = (result: RestoreReport & Pick<RestoreResult, 'sourceDatastore'>): boolean => {
  const { inUse, servedBy, sourceDatastore, asked } = result;
  return inUse
    ? !findReasonToSkipCutover({ ...result, ...asked }, inUse)
    : servedBy === undefined && sourceDatastore === undefined;
};

/** Whether the run works on the other cluster in the clients' Region. */
export const isInClientsRegion = ({ region, replicationGroupId: id, inUse, asked }: RestoreReport): boolean =>
  !asked?.test && isSiblingInUse({ region, id }, inUse);

/** Whether the run only created its cluster, as requested, and there is no sign that clients need it. */
export const isAwaitingRequestedCutover = ({ outcome, obstacles, asked, isDown }: RestoreResult): boolean =>
  outcome === 'held' && obstacles.length === 0 && asked?.keepClients === true && !isDown;

/** A request does not say whether it is a step of a planned move, but such a step always specifies its backup. */
export const mayBePlannedMove = (result: RestoreResult): boolean =>
  isAwaitingRequestedCutover(result) && result.asked?.backup !== undefined;

/** Whether a dry run shows a restore that would only duplicate a running restore of the same cluster. */
export const wouldDuplicateRestore = ({
  outcome,
  isBesideRun,
  asked,
}: Pick<RestoreResult, 'outcome' | 'isBesideRun' | 'asked'>): boolean =>
  outcome === 'planned' && isBesideRun === true && !asked?.existing;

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
        gdf:
          inUse.region === region
            ? gdfCommand('restore', cache, { region, fresh: true })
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

const stateMachine = names.restore;

/** Lists the requests that an operator can start after a restore. They keep the original request's options. */
export const listFollowUpRequests = (result: RestoreResult): readonly PageRequest[] => [
  ...listLocalRequests(result),
  ...listRecoveryRegionRequests(result),
];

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
  const request = buildCutoverRequest({ name: cache, cache: cacheConfig }, oldCluster, label);
  return [{ ...request, condition: 'once', input: { ...request.input, dryRun: true } }];
};

/** A responsive Region may have no free ID, or may be unable to create a cluster. */
const listRecoveryRegionRequests = (result: RestoreResult): readonly PageRequest[] => {
  const { cache, region, outcome, obstacles, asked, inUse, error, configured: cacheConfig } = result;
  const isStopped = obstacles.length > 0 || (outcome === 'failed' && error?.Error !== 'VerificationFailed');
  const needsRecoveryRegion = isStopped && isInClientsRegion(result) && inUse?.condition === 'dead' && !asked?.existing;
  if (!needsRecoveryRegion || !cacheConfig || result.isBesideRun || result.isAlone) return [];
  const recoveryRegion = getRecoveryRegion(cacheConfig, region);
  // An isolated network is the last resort. Deleting a cluster that blocks the restore here is quicker.
  const canRestoreHere = outcome !== 'failed' && !result.findings?.some(isBlocking);
  if (canRestoreHere && entersIsolatedNetwork(cacheConfig, { from: region, to: recoveryRegion })) return [];
  const request = buildRestoreDryRunRequest(
    cache,
    recoveryRegion,
    `To see what a restore in ${recoveryRegion} would do instead`,
  );
  const input = {
    ...request.input,
    ...(asked?.backup && { backup: asked.backup }),
    ...(asked?.empty && { empty: true }),
  };
  return cacheConfig.restore[recoveryRegion] ? [{ ...request, input }] : [];
};

const listLocalRequests = (result: RestoreResult): readonly PageRequest[] => {
  const {
    cache,
    region,
    outcome,
    obstacles,
    asked,
    nodeType,
    error,
    sourceDatastore,
    configured: cacheConfig,
  } = result;
  const canRestore = cacheConfig?.restore[region] !== undefined;
  const toCutoverRequest = (label: string): PageRequest => {
    const request = buildCutoverRequest(
      { name: cache, cache: cacheConfig ?? { replicationGroups: {} } },
      { region, id: result.replicationGroupId },
      label,
    );
    // The operator requested an empty cluster. Without `accept`, the cutover would stop because the cluster has no
    // keys.
    return asked?.empty && !result.isIsolated ? { ...request, input: { ...request.input, accept: true } } : request;
  };
  // The suggested cutover targets the cluster that the report describes.
  const input = { cache, ...asked, ...(asked?.existing && toCutoverRequest('').input) };
  if (isBlockedOnlyByFindings(result))
    return [{ label: 'To try it anyway', purpose: 'TryAnyway', region, stateMachine, input }];
  const hasDataRisk = obstacles.length > (result.isIsolated ? 1 : 0);
  if (result.needsAccept)
    return [
      ...(result.inUse && isClusterDown(result.inUse.condition) && canRestore && hasDataRisk
        ? [buildRestoreDryRunRequest(cache, region, 'To see what restoring the latest backup would require')]
        : []),
      {
        label: `To move the clients anyway${result.servedBy ? ', even though their cluster is working' : ''}${result.isIsolated ? ', once your application can reach the isolated network' : ''}`,
        region,
        stateMachine,
        input: { ...input, accept: true },
      },
    ];
  if (obstacles.length > 0 || wouldDuplicateRestore(result)) return [];
  if (outcome === 'planned') {
    const place = result.isIsolated ? ' in the isolated network' : ' alongside the active cluster';
    const restore = `To restore it${asked?.empty ? ' without data' : ''}${wouldCutOver(result) ? '' : place}`;
    const label = asked?.existing ? 'To move the clients there' : asked?.test ? 'To test it' : restore;
    return [{ label, region, stateMachine, input }];
  }
  if (outcome === 'held' && result.isIsolated) {
    const loss = asked?.empty ? 'all their keys' : 'their writes since the backup';
    return listIsolatedCutoverRequests(
      toCutoverRequest(`To move clients to ${result.replicationGroupId} and lose ${loss}`),
    );
  }
  // A move to another Region must wait for the application's other caches.
  if (mayBePlannedMove(result) && result.inUse && result.inUse.region !== region) {
    const cutover = toCutoverRequest('To check the cutover, once all the caches that move with this one are ready');
    return [{ ...cutover, condition: 'once', input: { ...cutover.input, dryRun: true } }];
  }
  // The restored cluster is ready, but another one is serving clients. Only an operator can decide which is correct.
  if (outcome === 'held')
    return sourceDatastore
      ? []
      : [
          {
            ...toCutoverRequest(
              asked?.empty
                ? 'To move clients to the empty cluster, losing all their keys'
                : 'To move clients, losing their writes since the backup',
            ),
            purpose: 'LeaveWrites',
            condition: 'if',
          },
        ];
  // If only the final test write failed, clients already point to the new cluster.
  if (outcome !== 'failed' || error?.Error === 'VerificationFailed') return [];
  if (error?.Error === 'WarmUpFailed' && !asked?.test && !sourceDatastore)
    return [toCutoverRequest('To move clients there without the warmUp function')];
  // Another run would continue with the same empty cache.
  if (error?.Error === 'BackupNotLoaded')
    return asked?.test || result.servedBy
      ? []
      : [
          {
            ...toCutoverRequest(
              `To move clients to the empty cache, if they can start without data ${cutoverRiskCaveat}`,
            ),
            condition: 'if',
          },
        ];
  const alternative = lacksCapacity(error) ? findAlternativeNodeType(nodeType) : undefined;
  if (alternative)
    return [{ label: 'To try another node type', region, stateMachine, input: { ...input, nodeType: alternative } }];
  return [
    ...(mayBePrerequisite(error)
      ? [{ label: 'To check the prerequisites', region, stateMachine, input: { ...input, dryRun: true } }]
      : []),
    {
      label: 'To retry, once the cause is fixed',
      purpose: 'EndOutage',
      condition: 'once',
      region,
      stateMachine,
      input,
    },
  ];
};
