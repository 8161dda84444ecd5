import { formatServiceName } from '../../functions/contract/ecs-services.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, isFromOrchestrator } from './reading/entries.ts';
import { listHostChanges, listRegionalServices, listServiceEffects, type RegionalService } from './reading/restarts.ts';

/**
 * Each restart consumes the oldest preceding change, plus any other change that its Region must have detected by then.
 * Caches that moved together therefore cannot justify a later restart.
 */
const findUnnecessaryRestarts = (record: RunRecord, service: RegionalService): readonly Violation[] => {
  let pendingChanges = listHostChanges(record, service);
  const violations: Violation[] = [];
  for (const restart of listServiceEffects(record, service, 'ecs:UpdateService').filter(isFromOrchestrator)) {
    const [oldestChange, ...laterChanges] = pendingChanges;
    const { at } = restart;
    if (oldestChange && oldestChange.at <= at)
      pendingChanges = laterChanges.filter((change) => change.at > at - bounds.news);
    else {
      const message = `${formatServiceName(service)} in ${service.region} was restarted at ${formatRunTime(record, at)} although its host had not changed again`;
      violations.push({ id: 'N32', at, message, entries: [restart] });
    }
  }
  return violations;
};

export const n32: Checker = {
  id: 'N32',
  guarantee:
    'An ECS service is restarted only after its Region has published a different host, and at most once per change.',
  check: (record) => listRegionalServices(record).flatMap((service) => findUnnecessaryRestarts(record, service)),
};
