import { explainCacheProblem } from '../../../functions/backups/advice/messages.ts';
import { isUsableStatus } from '../../../functions/backups/catalog.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import type { Severity } from '../../../functions/contract/advice.ts';
import { advice } from '../../../functions/contract/advice.ts';
import type { KeyLoss } from '../../../functions/contract/lineage.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { getAlertName, withoutRegion } from '../../../functions/problems/problem.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import { formatRetryHint } from '../../aws/retry-hint.ts';
import { isRegionUnreachable } from '../datastore/read-region.ts';
import { isDenied } from '../status/notes.ts';
import type { NextStep } from '../status/steps.ts';
import { fixDenial } from '../status/steps.ts';
import { describeCacheClients, findOpenKeyLoss, isCacheWritable, listCacheDifferences } from './cache-clients.ts';
import { findCurrentCluster, listObservedClusters } from './cache-clusters.ts';
import { evaluateCacheReadiness, lacksOnlyBackup } from './cache-readiness.ts';
import type { CacheState } from './read-cache.ts';
import {
  findActiveRegionName,
  isCacheUnmonitored,
  isParameterEdited,
  listCacheReads,
  listUnreadableRegions,
} from './read-cache.ts';

/** The next steps for a cache that has no outage and no running restore. Every function in this file is pure. */

export const listStepsWithoutOutage = (cacheState: CacheState, flags: string): readonly NextStep[] => {
  const { name, regions, now } = cacheState;
  const loss = findOpenKeyLoss(cacheState);
  if (loss) return [buildKeyLossStep(name, loss)];
  const problems = new Set([
    ...(regions.some(isParameterEdited) ? ['ParameterEdited'] : []),
    ...listCacheDifferences(regions),
    ...(regions.some((item) => isCacheUnmonitored(item, now)) ? ['caches-unwatched'] : []),
  ]);
  if (problems.size > 0) return [...problems].map((problem) => buildProblemStep(problem, cacheState));
  if (listUnreadableRegions(regions).length > 0) return [buildRetryStep(cacheState, flags)];
  return [adviseOnClients(cacheState) ?? adviseOnBackups(cacheState) ?? adviseOnTests(cacheState) ?? []].flat();
};

export const buildRetryStep = ({ name, regions }: CacheState, flags: string): NextStep => ({
  action: 'retry',
  severity: 'warning',
  text: `Some data in ${listUnreadableRegions(regions).join(' and ')} could not be read.`,
  command: formatRetryHint(`status ${name}`, flags),
  ...(isDenied(regions.flatMap(listCacheReads)) && fixDenial),
});

const buildKeyLossStep = (name: string, { at }: KeyLoss): NextStep => {
  const describe = (when: string): string =>
    `Keys were lost${when}, so new backups are suspect. Restore a backup or accept the loss: see "An emptied cache" in the runbook.`;
  return {
    action: 'decide',
    severity: 'loss',
    text: describe(` (detected at ${formatDateTime(at)})`),
    summary: describe(''),
    command: advice`To list the backups: ${gdfCommand('backups', name)}`,
  };
};

/** Any outage of a Region causes these two problems, and each has a note. */
const monitoringProblems: readonly string[] = ['StandbyAway', 'caches-unwatched'];

const buildProblemStep = (problem: string, { regions }: CacheState): NextStep => {
  const lostRegion = regions.find(
    (each) => isRegionUnreachable(each) && problem === getAlertName({ reason: 'StandbyAway', of: each.region }),
  );
  if (lostRegion)
    return {
      action: 'wait',
      severity: 'reminder',
      text: `Wait for ${lostRegion.region}. It gets no new backups until it has recovered.`,
    };
  const text = explainCacheProblem(problem);
  return monitoringProblems.includes(withoutRegion(problem))
    ? { code: problem, action: 'check', severity: 'reminder', text }
    : { action: 'fix', severity: 'blocker', text };
};

const adviseOnClients = (cacheState: CacheState): NextStep | undefined => {
  const { name, regions } = cacheState;
  if (isCacheWritable(cacheState)) return undefined;
  const activeRegion = regions.find(({ region }) => region === findActiveRegionName(regions));
  const isMisrouted =
    describeCacheClients(cacheState).state === 'unserved' &&
    isUsableStatus(valueOrUndefined(activeRegion?.cluster)?.status);
  const text = isMisrouted
    ? 'WatchCaches retries every minute. If this persists, repoint the clients manually.'
    : advice`WatchCaches checks every minute. Check again in a few minutes: ${gdfCommand('status', name)}`;
  return { action: 'wait', severity: 'warning', text };
};

const buildReadyStep = (name: string, severity: Severity, text: string): NextStep => ({
  action: 'fix',
  severity,
  text,
  command: advice`For next steps: ${gdfCommand('ready', name)}`,
});

const adviseOnBackups = (cacheState: CacheState): NextStep | undefined => {
  const { name, suspectReason } = cacheState;
  if (suspectReason !== undefined)
    return {
      action: 'check',
      severity: 'loss',
      text: `The latest backup is suspect: ${suspectReason}.`,
      command: advice`If the data in the cache is correct: ${gdfCommand('backup', name, { accept: true })}`,
    };
  const readiness = evaluateCacheReadiness(cacheState);
  const occupied = readiness.find(({ findings }) => findings.some(({ subject }) => subject === 'cluster'));
  if (occupied) return buildReadyStep(name, 'blocker', `Another cluster in ${occupied.region} blocks a restore there.`);
  const unready = readiness.filter(({ isReady }) => !isReady);
  if (!unready.every(lacksOnlyBackup)) return buildReadyStep(name, 'blocker', 'A restore would not work.');
  const locations = unready.map(({ region }) => region).join(' or ');
  if (locations)
    return { ...buildReadyStep(name, 'blocker', `There is no good backup in ${locations}.`), code: 'NoBackup' };
  const openFinding = readiness
    .flatMap(({ findings }) => findings)
    .find(({ pagedAt, reason }) => pagedAt || reason === 'backup-age');
  return openFinding && buildReadyStep(name, 'warning', `${openFinding.reason} is unresolved.`);
};

const adviseOnTests = (cacheState: CacheState): NextStep | undefined => {
  const { name, cache } = cacheState;
  const readiness = evaluateCacheReadiness(cacheState);
  const inUse = findCurrentCluster(cacheState);
  const regions = readiness.flatMap(({ region, findings }) =>
    findings.some(({ subject }) => subject === 'test') ? region : [],
  );
  const unused = listObservedClusters(cacheState).find(
    (cluster) => regions.includes(cluster.region) && valueOrUndefined(cluster.view) && !isSameCluster(inUse, cluster),
  );
  if (unused)
    return buildReadyStep(name, 'reminder', `Another cluster in ${unused.region} blocks restore tests there.`);
  const untested = readiness.find(({ findings }) => findings.some(({ reason }) => reason === 'RestoreUntested'));
  if (!untested) return undefined;
  const options = { test: true, region: untested.region === cache.home && untested.region };
  return {
    action: 'test',
    severity: 'reminder',
    text: advice`When convenient, test a restore: ${gdfCommand('restore', name, options)}`,
  };
};
