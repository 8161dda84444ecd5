import { nextStep } from '../../functions/advice/next-step.ts';
import { getStatements, print } from '../../functions/contract/advice.ts';
import type { Region } from '../../functions/contract/region.ts';
import { getApprovalDeadline } from '../../functions/paging/deadline.ts';
import type { Lead } from '../../functions/paging/lead/lead.ts';
import { type ReachConfig, serviceWarning } from '../../functions/paging/lead/reach.ts';
import { getPendingApproval } from '../../functions/reconcile/approval-request.ts';
import type { RegionalServiceState } from '../../functions/restart/service-state.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { findCacheOutage } from '../caches/cache-clients.ts';
import { buildCacheHeadline, cacheDetailLines, failbackOptions, freshFailbackCommand } from '../caches/cache-status.ts';
import { recommendCacheAction } from '../caches/cache-todo.ts';
import { type CacheState, regionInUse } from '../caches/read-cache.ts';
import { serviceWarnings } from '../services/service-status.ts';
import { getHighestPublished, hasSecondWriter } from '../status/clients.ts';
import { collectStatusFacts } from '../status/facts.ts';
import { describeNextStep, type Hints } from '../status/next-step.ts';
import type { Status } from '../status/read-status.ts';
import { buildDatastoreHeadline, detailLines } from '../status/status-lines.ts';
import { alarming, type Line, warning } from '../text.ts';
import { backupCell, servicesCell, standbyCell, writesCell } from './cells.ts';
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
  readonly isInAll: boolean;
}

/** A step that fits in a cell and that one command can perform for several rows. */
export interface Action {
  readonly code: 'approve' | 'restore' | 'wait';
  /** A single word, so that the table fits in 80 columns. */
  readonly cell: string;
  /** The expiry of an approval request, as Unix time in milliseconds. */
  readonly deadline?: number;
  /** The same step as worded in the detailed view. */
  readonly todo: string | undefined;
  /** The condition for taking the step, phrased as the start of a sentence. */
  readonly condition?: string | undefined;
}

interface Context extends Hints {
  readonly silent: readonly Region[];
}

export const datastoreEntry = (status: Status, context: Context): StatusEntry => {
  const { regions, readAt: now } = status;
  const lead = buildDatastoreHeadline(status, context);
  const { asking, successor, unpublished } = collectStatusFacts(status);
  const outage = regions
    .flatMap(({ incident }) => valueIfAnswered(incident)?.outage ?? [])
    .find(({ servedSince }) => servedSince === undefined);
  const isAtRisk = lead.state !== 'unserved' && hasSecondWriter(status);
  const source: EntrySource = {
    ...status,
    kind: 'datastore',
    cache: status.datastore,
    lead: withoutRepeatedPath(lead),
    isReplaced: (successor ?? unpublished) !== undefined,
    // The roles are unknown during an outage.
    inUse: getHighestPublished(regions)?.primaryRegion,
    details: detailLines(status, context),
    cells: {
      WRITES: isAtRisk ? alarming('AT RISK') : writesCell(lead, { outage, now }),
      FALLBACK: standbyCell(status),
    },
    action: datastoreAction(status, context),
    isInAll: asking.length > 0,
  };
  return buildEntry(source, context);
};

const datastoreAction = (status: Status, hints: Hints): Action | undefined => {
  const { regions, readAt: now } = status;
  const [step, todo] = [nextStep(collectStatusFacts(status)), describeNextStep(status, hints)];
  if (step.code === 'FollowRun') return { code: 'wait', cell: 'wait', todo };
  if (step.code !== 'Answer') return undefined;
  const incident = valueIfAnswered(regions.find(({ region }) => region === step.region)?.incident);
  const request = incident && getPendingApproval(incident, now);
  // `gdf approve --all` skips separations.
  if (!request || request.asked.action === 'separate') return undefined;
  const deadline = Date.parse(getApprovalDeadline(request, incident.gameDayPause, now));
  return { code: 'approve', cell: 'approve', deadline, todo };
};

export const cacheEntry = (reading: CacheState, context: Context): StatusEntry => {
  const { follows, regions, now } = reading;
  const lead = buildCacheHeadline(reading, context.flags);
  const [outage, inUse] = [findCacheOutage(reading), regionInUse(regions)];
  const failbackCommand = freshFailbackCommand(reading, context.flags);
  const source: EntrySource = {
    ...reading,
    kind: 'backed-up cache',
    lead: inUse === reading.cache.home && !recommendCacheAction(reading, '').move ? withoutRepeatedPath(lead) : lead,
    inUse,
    details: cacheDetailLines(reading),
    cells:
      follows === undefined
        ? { WRITES: writesCell(lead, { outage, now: now.getTime() }), FALLBACK: backupCell(reading) }
        : { WRITES: `see ${follows}`, REGION: undefined, FALLBACK: backupCell(reading) },
    action: cacheAction(reading, context),
    lastSteps: [
      ...(failbackCommand ? [`To preview a failback with the current data: ${failbackCommand}`] : []),
      ...failbackOptions(reading, context.flags).map(
        (option) => `If your application cannot reach ${inUse}, ${option}`,
      ),
    ],
    isInAll: outage !== undefined,
  };
  return buildEntry(source, context);
};

const cacheAction = (reading: CacheState, { flags }: Hints): Action | undefined => {
  const { run } = reading;
  const { step, todos, condition } = recommendCacheAction(reading, flags);
  if (step === 'Restore') return { code: 'restore', cell: 'restore', todo: todos[0], condition };
  if (!run || (step !== undefined && step !== 'AwaitRun')) return undefined;
  return { code: 'wait', cell: 'restoring', todo: todos[0] };
};

/**
 * Unless a cache is outside its home Region or about to move, the connectivity warning duplicates the warning about its
 * ECS services.
 */
const withoutRepeatedPath = (lead: Lead): Lead => ({
  ...lead,
  warnings: lead.warnings.filter((each) => !getStatements(each).some(({ code }) => code === 'NeedsPath')),
});

interface EntrySource extends Omit<StatusEntry, 'warnings' | 'steps'> {
  readonly cache: ReachConfig;
  readonly lead: Lead;
  readonly inUse: Region | undefined;
  /** Another Region may have taken over from `inUse`. */
  readonly isReplaced?: boolean;
  readonly details: readonly Line[];
  readonly services?: readonly RegionalServiceState[];
  readonly lastSteps?: readonly string[];
}

const buildEntry = (source: EntrySource, { config, silent }: Context): StatusEntry => {
  const { name, kind, cache, lead, inUse, details, services, cells, action, lastSteps = [], isInAll } = source;
  const todos = lead.isIdle ? [] : [lead.todo, ...lead.moreTodos].map((each) => print(config, each));
  const steps = [...todos.filter((each) => each !== action?.todo), ...lastSteps];
  const isLost = inUse !== undefined && silent.includes(inUse) && !source.isReplaced;
  // There is no need to warn that no service uses a cache in a failed Region.
  const obviousWarning = isLost && serviceWarning(cache, { stage: 'past', to: inUse, services });
  return {
    name,
    kind,
    action,
    isInAll,
    cells: {
      NAME: name,
      REGION: inUse ?? warning('unknown'),
      SERVICES: servicesCell(services),
      NEXT: action ? { text: action.cell, style: 'strong' } : steps[0] && 'see below',
      ...cells,
    },
    warnings: [
      ...extractCaveats(lead, isLost),
      ...lead.warnings.filter((each) => each !== obviousWarning).map((each) => warning(print(config, each))),
      ...extractWarnings([...details, ...serviceWarnings(services)], silent),
    ],
    steps: steps.map((text) => ({ text, style: 'strong' })),
  };
};
