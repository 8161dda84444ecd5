import { getNextStep } from '../../../functions/advice/next-step.ts';
import type { Step } from '../../../functions/advice/step.ts';
import { getApprovalDeadline } from '../../../functions/paging/deadline.ts';
import { getPendingApproval } from '../../../functions/reconcile/approval-request.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { PrintOptions } from '../../output/format-advice.ts';
import type { NoteSubject } from '../../output/notes.ts';
import { danger, warning } from '../../output/text.ts';
import { findCacheOutage } from '../cache/cache-clients.ts';
import { recommendCacheAction } from '../cache/cache-recommendation.ts';
import { buildCacheReport } from '../cache/cache-report.ts';
import { hasOngoingWrites } from '../cache/old-clusters.ts';
import type { CacheState } from '../cache/read-cache.ts';
import { findActiveRegionName } from '../cache/read-cache.ts';
import { getHighestPublished, hasSecondWriter } from '../datastore/clients.ts';
import { buildDatastoreReport } from '../datastore/datastore-report.ts';
import { collectStatusFacts } from '../datastore/facts.ts';
import type { Status } from '../datastore/read-status.ts';
import { hasStrandedIncident } from '../services/service-layout.ts';
import type { StatusReport } from '../status/report.ts';
import { formatBackupCell, formatFallbackCell, formatServicesCell, formatWritesCell } from './cells.ts';
import type { Cells } from './frame.ts';

/** Builds the row of one datastore or cache in the `gdf status` overview. Every function in this file is pure. */

export const statusTitles = ['NAME', 'WRITES', 'REGION', 'FALLBACK', 'SERVICES', 'NEXT'] as const;

export interface StatusEntry extends NoteSubject, StatusReport {
  readonly cells: Cells<(typeof statusTitles)[number]>;
  /** Whether `gdf approve --all` or `gdf restore --all` would consider this entry. */
  readonly isEligibleForAll: boolean;
  /** The expiry of a request that `gdf approve --all` would approve, as Unix time in milliseconds. */
  readonly deadline?: number | undefined;
  /** The condition for a restore that `gdf restore --all` would start, phrased as the start of a sentence. */
  readonly condition?: string | undefined;
}

export const buildDatastoreStatusEntry = (status: Status, options: PrintOptions): StatusEntry => {
  const { name, regions, services, readAt: now } = status;
  const report = buildDatastoreReport(status, options);
  const outage = regions
    .flatMap(({ incident }) => valueOrUndefined(incident)?.outage ?? [])
    .find(({ servedSince }) => servedSince === undefined);
  const isAtRisk = report.headline.state !== 'unserved' && hasSecondWriter(status);
  const facts = collectStatusFacts(status);
  return {
    ...report,
    name,
    kind: 'datastore',
    cells: {
      WRITES: isAtRisk ? danger('AT RISK') : formatWritesCell(report.headline, { outage, now }),
      // The roles are unknown during an outage.
      REGION: getHighestPublished(regions)?.primaryRegion ?? warning('unknown'),
      FALLBACK: formatFallbackCell(status),
      SERVICES: formatServicesCell(services, hasStrandedIncident(status)),
    },
    isEligibleForAll: facts.regionsAwaitingApproval.length > 0,
    deadline: findApprovalDeadline(status, getNextStep(facts)),
  };
};

const findApprovalDeadline = ({ regions, readAt: now }: Status, step: Step): number | undefined => {
  if (step.code !== 'Answer') return undefined;
  const incident = valueOrUndefined(regions.find(({ region }) => region === step.region)?.incident);
  const request = incident && getPendingApproval(incident, now);
  // `gdf approve --all` skips separations.
  if (!request || request.asked.action === 'separate') return undefined;
  return Date.parse(getApprovalDeadline(request, incident.gameDayPause, now));
};

export const buildCacheStatusEntry = (cacheState: CacheState, options: PrintOptions): StatusEntry => {
  const { name, regions, services, now } = cacheState;
  const report = buildCacheReport(cacheState, options);
  const { condition } = recommendCacheAction(cacheState, options.flags);
  const outage = findCacheOutage(cacheState);
  return {
    ...report,
    name,
    kind: 'backed-up cache',
    cells: {
      WRITES:
        !outage && hasOngoingWrites(cacheState)
          ? danger('AT RISK')
          : formatWritesCell(report.headline, { outage, now: now.getTime() }),
      REGION: findActiveRegionName(regions) ?? warning('unknown'),
      FALLBACK: formatBackupCell(cacheState),
      SERVICES: formatServicesCell(services, hasStrandedIncident(cacheState)),
    },
    isEligibleForAll: outage !== undefined,
    condition,
  };
};
