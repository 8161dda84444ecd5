import { explainCacheProblem } from '../../../functions/backups/advice/messages.ts';
import { isClusterIdFree } from '../../../functions/backups/advice/restore-targets.ts';
import { isUsableStatus } from '../../../functions/backups/catalog.ts';
import { getIdIfAmbiguous } from '../../../functions/backups/clusters.ts';
import { type Advice, advice } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { mayHaveFixedHost } from '../../../functions/contract/fixed-host.ts';
import { gdfCommand, gdfMoveCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { hasDeclaredPath } from '../../../functions/placement/network-path.ts';
import { getAlertName } from '../../../functions/problems/problem.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { dayMs } from '../../../functions/shared/time.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import type { PrintOptions } from '../../output/format-advice.ts';
import type { Note } from '../../output/notes.ts';
import { toWarningNote } from '../../output/notes.ts';
import { buildUnreadNote, listBackgroundReadNotes, toGroupCode, toUnreachableCode } from '../status/notes.ts';
import type { StatusReport } from '../status/report.ts';
import { buildStatusReport } from '../status/report.ts';
import type { NextStep } from '../status/steps.ts';
import { evaluateCacheClients, findCacheOutage, isCacheWritable, listCacheDifferences } from './cache-clients.ts';
import { listObservedClusters } from './cache-clusters.ts';
import { recommendCacheAction } from './cache-recommendation.ts';
import { listWritesNotes } from './cache-writes.ts';
import { hasOngoingWrites, listOldClusterNotes } from './old-clusters.ts';
import type { CacheRegion, CacheState } from './read-cache.ts';
import {
  findActiveParameter,
  findActiveRegionName,
  isCacheUnmonitored,
  isParameterEdited,
  listCacheReads,
  listUnreadableRegions,
} from './read-cache.ts';

/** The notes and next steps of a cache under `backups`. Every function in this file is pure. */

export const buildCacheReport = (cacheState: CacheState, options: PrintOptions): StatusReport => {
  const { regions } = cacheState;
  const { steps, move } = recommendCacheAction(cacheState, options.flags);
  const withoutBackup = steps.some(({ code }) => code === 'NoBackup') ? [] : regions.filter(lacksBackup);
  const notes = [
    ...withoutBackup.map(({ region }): Note => ({ severity: 'blocker', text: 'There is no good backup.', region })),
    ...regions.flatMap((source) => listRegionNotes(source, cacheState)),
    ...listGeneralCacheNotes(cacheState),
  ];
  const findings = { ...evaluateCacheClients(cacheState), move, notes, steps };
  return buildStatusReport(findings, { ...cacheState, inUse: findActiveRegionName(regions) }, options);
};

/** The notes that no cell of the detailed view covers. During an outage, flapping has no step of its own. */
export const listGeneralCacheNotes = (cacheState: CacheState): readonly Note[] => [
  ...(findCacheOutage(cacheState) && listCacheDifferences(cacheState.regions).includes('PrimaryFlapping')
    ? [toWarningNote(explainCacheProblem('PrimaryFlapping'))]
    : []),
  ...listWritesNotes(cacheState),
  ...(findCacheOutage(cacheState) ? [] : [...listOldClusterNotes(cacheState), ...listHostNotes(cacheState)]),
  ...listBackgroundReadNotes(cacheState.backgroundReads),
];

/** An application that has the host of a failed cluster sends no writes that would give it away. */
const listHostNotes = (cacheState: CacheState): readonly Note[] => {
  const { cache, regions, now } = cacheState;
  const parameter = findActiveParameter(regions);
  if (!parameter?.promotedAt || !mayHaveFixedHost(cache) || hasOngoingWrites(cacheState)) return [];
  const isRecentCutover = parameter.epoch.counter > 1 && now.getTime() - Date.parse(parameter.promotedAt) < dayMs;
  const text = `Applications need the host ${getTargetHost(parameter)}, unless they read the parameter.`;
  const summary = 'Applications with a fixed host need the new one. See the details.';
  return isRecentCutover ? [{ ...toWarningNote(text), summary }] : [];
};

const lacksBackup = ({ backup }: CacheRegion): boolean => backup?.outcome === 'answered' && !backup.value;

/** Covers the cells that the detailed view highlights, and the problems whose step can wait. */
const listRegionNotes = (source: CacheRegion, { regions, now }: CacheState): readonly Note[] => {
  const { region, backup, notes: records, both = [] } = source;
  const standbyAway = getAlertName({ reason: 'StandbyAway', of: region });
  const unwatched = `caches-unwatched in ${region}`;
  const notes: readonly (Note | false)[] = [
    isCacheUnmonitored(source, now) && {
      severity: 'blocker',
      text: `${unwatched}: health checks are not completing`,
      code: unwatched,
    },
    listCacheDifferences(regions).includes(standbyAway) && {
      ...toWarningNote(`${standbyAway}: new backups may not arrive there`),
      causes: [toUnreachableCode(region), unwatched, standbyAway],
    },
    backup !== undefined &&
      valueOrUndefined(records)?.tests.failed !== undefined && {
        severity: 'blocker',
        text: 'The last restore test failed.',
        region,
      },
    isParameterEdited(source) && {
      ...toWarningNote(`The parameter in ${region} is not valid.`),
      causes: [toGroupCode({ kind: 'parameter', name: region })],
    },
    (listUnreadableRegions([source]).length > 0 || both.some(({ view }) => view.outcome !== 'answered')) &&
      buildUnreadNote(region, listCacheReads(source)),
  ];
  return notes.flatMap((note) => note || []);
};

/** Says how a cache in its recovery Region can return. Staying there is no problem, so the headline ignores this. */
export const findFailbackStep = (cacheState: CacheState): NextStep | undefined => {
  const { name, cache, regions, run } = cacheState;
  const { home } = cache;
  const inUse = findActiveRegionName(regions) ?? home;
  if (inUse === home || run || findCacheOutage(cacheState)) return undefined;
  const homeClusters = listObservedClusters(cacheState).filter(({ region }) => region === home);
  const oldClusters = homeClusters.filter(({ view }) => isUsableStatus(valueOrUndefined(view)?.status));
  const hasFreeId = homeClusters.some(isClusterIdFree);
  // If both IDs are taken, either cluster may have the later data, and a run would not choose between them.
  const compare = (cluster: Cluster): Advice => {
    const clusterId = hasFreeId ? undefined : getIdIfAmbiguous(cache, cluster);
    const command = gdfCommand('restore', name, { existing: true, region: home, clusterId, dryRun: true });
    return advice`check what ${oldClusters.length > 1 ? cluster.id : 'the cluster'} in ${home} still contains: ${command}`;
  };
  const preview = gdfMoveCommand([name], { region: home, dryRun: true });
  // No check can detect that an application cannot reach its cache. Such an application has not written to the
  // recovery Region, so its old cluster may have the latest data.
  const canOnlyMove = oldClusters.length === 0 && hasFreeId && cache.restore[home] !== undefined;
  const remedies = canOnlyMove ? [advice`preview a failback: ${preview}`] : oldClusters.map(compare);
  const ifStranded = hasDeclaredPath(cache, { from: home, to: inUse })
    ? []
    : remedies.map((remedy) => advice`If your application cannot reach ${inUse}, ${remedy}`);
  // A failback waits until every cutover has finished, and the Regions agree on its result.
  const base = { severity: 'warning', causes: ['FollowRun', 'AwaitRun', 'AwaitEndpoint', 'KeepWritersAway'] } as const;
  // With two old clusters, the preview says how to free an ID.
  const canPreview = oldClusters.length > (hasFreeId ? 0 : 1) && isCacheWritable(cacheState);
  const [text, ...alternatives] = ifStranded;
  if (!canPreview) return text === undefined ? undefined : { ...base, action: 'check', text, alternatives };
  return {
    ...base,
    action: 'fail back',
    text: advice`To preview a failback with the current data: ${preview}`,
    alternatives: ifStranded,
  };
};
