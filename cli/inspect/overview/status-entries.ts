import { getNextStep } from '../../../functions/advice/next-step.ts';
import { getStatements, print } from '../../../functions/contract/advice.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getApprovalDeadline } from '../../../functions/paging/deadline.ts';
import type { Headline } from '../../../functions/paging/lead/headline.ts';
import { getServiceWarning, type ReachabilityConfig } from '../../../functions/paging/lead/reachability.ts';
import { getPendingApproval } from '../../../functions/reconcile/approval-request.ts';
import type { RegionalServiceState } from '../../../functions/restart/service-state.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { danger, type Line, warning } from '../../output/text.ts';
import { findCacheOutage } from '../cache/cache-clients.ts';
import { recommendCacheAction } from '../cache/cache-recommendation.ts';
import {
  buildCacheHeadline,
  formatCacheDetailLines,
  formatFreshFailbackCommand,
  listFailbackOptions,
} from '../cache/cache-status.ts';
import { type CacheState, findActiveRegionName } from '../cache/read-cache.ts';
import { getHighestPublished, hasSecondWriter } from '../datastore/clients.ts';
import { collectStatusFacts } from '../datastore/facts.ts';
import { describeNextStep, type Hints } from '../datastore/next-step.ts';
import type { Status } from '../datastore/read-status.ts';
import { buildDatastoreHeadline, formatDatastoreDetails } from '../datastore/status-lines.ts';
import { listServiceWarnings } from '../services/service-status.ts';
import { formatBackupCell, formatServicesCell, formatStandbyCell, formatWritesCell } from './cells.ts';
import type { Cells } from './frame.ts';
import type { Entry, Note } from './notes.ts';
import { extractCaveats, extractWarnings } from './warnings.ts';

/**
 * Builds a `gdf status` overview entry from the details of one datastore or cache. Every function in this file is pure.
 */

export const statusTitles = ['NAME', 'WRITES', 'REGION', 'FALLBACK', 'SERVICES', 'NEXT'] as const;

export interface StatusEntry extends Entry {
  readonly cells: Cells<(typeof statusTitles)[number]>;
  readonly warnings: readonly Note[];
  readonly action: Action | undefined;
  /** The remaining steps. */
  readonly steps: readonly Note[];
  /** Whether `gdf approve --all` or `gdf restore --all` would consider this entry. */
  readonly isEligibleForAll: boolean;
}

/** A step that fits in a cell and that one command can perform for several rows. */
export interface Action {
  readonly code: 'approve' | 'restore' | 'wait';
  /** A single word, so that the table fits in 80 columns. */
  readonly cell: string;
  /** The expiry of an approval request, as Unix time in milliseconds. */
  readonly deadline?: number;
  /** The same step as worded in the detailed view. */
  readonly detailedText: string | undefined;
  /** The condition for taking the step, phrased as the start of a sentence. */
  readonly condition?: string | undefined;
}

interface Context extends Hints {
  readonly unresponsiveRegions: readonly Region[];
}

export const buildDatastoreStatusEntry = (status: Status, context: Context): StatusEntry => {
  const { regions, readAt: now } = status;
  const headline = buildDatastoreHeadline(status, context);
  const { regionsAwaitingApproval: requestingRegions, successor, unpublished } = collectStatusFacts(status);
  const outage = regions
    .flatMap(({ incident }) => valueOrUndefined(incident)?.outage ?? [])
    .find(({ servedSince }) => servedSince === undefined);
  const isAtRisk = headline.state !== 'unserved' && hasSecondWriter(status);
  const source: EntrySource = {
    ...status,
    kind: 'datastore',
    cache: status.datastore,
    headline: omitConnectivityWarning(headline),
    isReplaced: (successor ?? unpublished) !== undefined,
    // The roles are unknown during an outage.
    inUse: getHighestPublished(regions)?.primaryRegion,
    details: formatDatastoreDetails(status, context),
    cells: {
      WRITES: isAtRisk ? danger('AT RISK') : formatWritesCell(headline, { outage, now }),
      FALLBACK: formatStandbyCell(status),
    },
    action: getDatastoreAction(status, context),
    isEligibleForAll: requestingRegions.length > 0,
  };
  return buildEntry(source, context);
};

const getDatastoreAction = (status: Status, hints: Hints): Action | undefined => {
  const { regions, readAt: now } = status;
  const [step, description] = [getNextStep(collectStatusFacts(status)), describeNextStep(status, hints)];
  if (step.code === 'FollowRun') return { code: 'wait', cell: 'wait', detailedText: description };
  if (step.code !== 'Answer') return undefined;
  const incident = valueOrUndefined(regions.find(({ region }) => region === step.region)?.incident);
  const request = incident && getPendingApproval(incident, now);
  // `gdf approve --all` skips separations.
  if (!request || request.asked.action === 'separate') return undefined;
  const deadline = Date.parse(getApprovalDeadline(request, incident.gameDayPause, now));
  return { code: 'approve', cell: 'approve', deadline, detailedText: description };
};

export const buildCacheStatusEntry = (cacheState: CacheState, context: Context): StatusEntry => {
  const { sourceDatastore, regions, now } = cacheState;
  const headline = buildCacheHeadline(cacheState, context.flags);
  const [outage, activeRegion] = [findCacheOutage(cacheState), findActiveRegionName(regions)];
  const failbackCommand = formatFreshFailbackCommand(cacheState, context.flags);
  const source: EntrySource = {
    ...cacheState,
    kind: 'backed-up cache',
    headline:
      activeRegion === cacheState.cache.home && !recommendCacheAction(cacheState, '').move
        ? omitConnectivityWarning(headline)
        : headline,
    inUse: activeRegion,
    details: formatCacheDetailLines(cacheState),
    cells:
      sourceDatastore === undefined
        ? { WRITES: formatWritesCell(headline, { outage, now: now.getTime() }), FALLBACK: formatBackupCell(cacheState) }
        : { WRITES: `see ${sourceDatastore}`, REGION: undefined, FALLBACK: formatBackupCell(cacheState) },
    action: getCacheAction(cacheState, context),
    lastSteps: [
      ...(failbackCommand ? [`To preview a failback with the current data: ${failbackCommand}`] : []),
      ...listFailbackOptions(cacheState, context.flags).map(
        (option) => `If your application cannot reach ${activeRegion}, ${option}`,
      ),
    ],
    isEligibleForAll: outage !== undefined,
  };
  return buildEntry(source, context);
};

const getCacheAction = (cacheState: CacheState, { flags }: Hints): Action | undefined => {
  const { run } = cacheState;
  const { step, actions, condition } = recommendCacheAction(cacheState, flags);
  if (step === 'Restore') return { code: 'restore', cell: 'restore', detailedText: actions[0], condition };
  if (!run || (step !== undefined && step !== 'AwaitRun')) return undefined;
  return { code: 'wait', cell: 'restoring', detailedText: actions[0] };
};

/**
 * Unless a cache is outside its home Region or about to move, the connectivity warning duplicates the warning about its
 * ECS services.
 */
const omitConnectivityWarning = (headline: Headline): Headline => ({
  ...headline,
  warnings: headline.warnings.filter((item) => !getStatements(item).some(({ code }) => code === 'NeedsPath')),
});

interface EntrySource extends Omit<StatusEntry, 'warnings' | 'steps'> {
  readonly cache: ReachabilityConfig;
  readonly headline: Headline;
  readonly inUse: Region | undefined;
  /** Another Region may have taken over from `inUse`. */
  readonly isReplaced?: boolean;
  readonly details: readonly Line[];
  readonly services?: readonly RegionalServiceState[];
  readonly lastSteps?: readonly string[];
}

const buildEntry = (source: EntrySource, { config, unresponsiveRegions: unreachableRegions }: Context): StatusEntry => {
  const {
    name,
    kind,
    cache,
    headline,
    inUse: activeRegion,
    details,
    services,
    cells,
    action,
    lastSteps = [],
    isEligibleForAll,
  } = source;
  const actions = headline.isIdle ? [] : [headline.action, ...headline.moreActions].map((item) => print(config, item));
  const steps = [...actions.filter((item) => item !== action?.detailedText), ...lastSteps];
  const isRegionDown = activeRegion !== undefined && unreachableRegions.includes(activeRegion) && !source.isReplaced;
  // There is no need to warn that no service uses a cache in a failed Region.
  const redundantWarning = isRegionDown && getServiceWarning(cache, { stage: 'past', to: activeRegion, services });
  return {
    name,
    kind,
    action,
    isEligibleForAll,
    cells: {
      NAME: name,
      REGION: activeRegion ?? warning('unknown'),
      SERVICES: formatServicesCell(services),
      NEXT: action ? { text: action.cell, style: 'strong' } : steps[0] && 'see below',
      ...cells,
    },
    warnings: [
      ...extractCaveats(headline, isRegionDown),
      ...headline.warnings.filter((item) => item !== redundantWarning).map((item) => warning(print(config, item))),
      ...extractWarnings([...details, ...listServiceWarnings(services)], unreachableRegions),
    ],
    steps: steps.map((text) => ({ text, style: 'strong' })),
  };
};
