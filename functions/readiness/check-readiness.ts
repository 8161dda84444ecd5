import type { Obstacle } from '../contract/journal.ts';
import { wasTooSlow } from '../domain/function-memory.ts';
import type { Finding } from '../domain/readiness.ts';
import { checkCaches, checkChange } from './check-caches.ts';
import {
  checkConcurrency,
  checkDeployments,
  checkHome,
  checkPromotionTried,
  checkRehearsals,
  checkSwitch,
} from './check-ourselves.ts';
import { checkRecord, type RecordReadiness } from './check-record.ts';
import { checkClientAlarms, checkPaging, checkReach, checkTrigger, checkWitness } from './check-watch.ts';
import type { Looked, ReadinessCheck, ReadinessPorts } from './readiness-check.ts';

export type { Looked, ReadinessPorts } from './readiness-check.ts';

/** In the order in which people are told about them. */
const checks: readonly ReadinessCheck[] = [
  ...[checkPaging, checkClientAlarms, checkWitness, checkTrigger, checkCaches],
  ...[checkSwitch, checkHome, checkDeployments, checkConcurrency, checkReach, checkRehearsals, checkChange],
  checkPromotionTried,
];

/**
 * Whether a failover would work now. Checks only what a failover needs in addition to normal operation. Rejects if that
 * cannot be read.
 */
export const checkReadiness = async (ports: ReadinessPorts, looked: Looked): Promise<RecordReadiness> => {
  const [record, ...others] = await Promise.all([
    checkRecord(ports, looked),
    ...checks.map((check) => check(ports, looked)),
  ]);
  return { ...record, findings: [...record.findings, ...others.flat()] };
};

/**
 * For a dry run. While clients are served, everything is checked anew, so that people see at once whether a problem is
 * solved. In an outage there is no time for that, so the result is what `Reconcile` saw last.
 */
export const readinessNow = async (
  ports: ReadinessPorts,
  { isServed, ...looked }: Looked & { readonly isServed: boolean },
): Promise<readonly Obstacle[]> => {
  const known = looked.readings.memory?.obstacles ?? [];
  if (!isServed && !wasTooSlow(looked.readings)) return known;
  try {
    const { findings }: { findings: readonly Finding[] } = await checkReadiness(ports, looked);
    return findings;
  } catch (error) {
    return [
      ...known,
      { reason: 'Unreadable', detail: `not all that a failover needs could be read: ${String(error)}` },
    ];
  }
};
