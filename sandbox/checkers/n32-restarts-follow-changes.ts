import { serviceName } from '../../functions/contract/ecs-services.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, isFromProduct } from './reading/entries.ts';
import { hostChanges, listedServices, listServiceEffects, type RegionalService } from './reading/restarts.ts';

/**
 * Each restart consumes the oldest preceding change, plus any other change that its Region must have detected by then.
 * Caches that moved together therefore cannot justify a later restart.
 */
const findUnnecessaryRestarts = (record: RunRecord, service: RegionalService): readonly Violation[] => {
  let unused = hostChanges(record, service);
  const unnecessary: Violation[] = [];
  for (const restart of listServiceEffects(record, service, 'ecs:UpdateService').filter(isFromProduct)) {
    const [oldest, ...others] = unused;
    const { at } = restart;
    if (oldest && oldest.at <= at) unused = others.filter((change) => change.at > at - bounds.news);
    else {
      const what = `${serviceName(service)} in ${service.region} was restarted at ${formatRunTime(record, at)} although its host had not changed again`;
      unnecessary.push({ id: 'N32', at, what, entries: [restart] });
    }
  }
  return unnecessary;
};

export const n32: Checker = {
  id: 'N32',
  promise:
    'An ECS service is restarted only after its Region has published a different host, and at most once per change.',
  check: (record) => listedServices(record).flatMap((service) => findUnnecessaryRestarts(record, service)),
};
