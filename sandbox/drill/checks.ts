import { checkers, describeViolation } from '../checkers.ts';
import { evaluateApplication } from './application/checks.ts';
import {
  clientsAffected,
  clientsRecovered,
  dnsTakeoverWorked,
  getFailoverOutput,
  lossWithinBound,
  noLateWrites,
  ttlsPreserved,
} from './checks/clients.ts';
import { proxyFollowed, proxyLostNothing, proxyRead } from './checks/proxy.ts';
import {
  oldPrimaryNeverPublishesItself,
  oldPrimaryRejoined,
  parametersAgree,
  recordAgrees,
} from './checks/publication.ts';
import { gameDayPassed, nothingLost, switchoverWasPaged } from './checks/switchover.ts';
import {
  executionsEnded,
  failoverWasPaged,
  functionsHealthy,
  noEarlyPromotion,
  promotedOnce,
  standbyPromoted,
} from './checks/workflow.ts';
import type { Check, Observation } from './observation.ts';
import type { DrillKind } from './scene.ts';

const noGuaranteeViolated: Check = {
  name: 'no-promise-broken',
  title: () => `no guarantee in docs/safety.md was violated (${checkers.length} checkers)`,
  violations: ({ broken }) => broken.map(describeViolation),
};

const commonChecks: readonly Check[] = [
  promotedOnce,
  standbyPromoted,
  parametersAgree,
  recordAgrees,
  clientsRecovered,
  noLateWrites,
  ttlsPreserved,
  oldPrimaryRejoined,
  oldPrimaryNeverPublishesItself,
  executionsEnded,
  functionsHealthy,
  noGuaranteeViolated,
];

export const checks: readonly Check[] = [
  clientsAffected,
  noEarlyPromotion,
  lossWithinBound,
  failoverWasPaged,
  ...commonChecks,
];

const checksByKind: Readonly<Record<DrillKind, readonly Check[]>> = {
  loss: checks,
  switchover: [nothingLost, switchoverWasPaged, ...commonChecks],
  'game-day': [gameDayPassed, nothingLost, executionsEnded, functionsHealthy, noGuaranteeViolated],
};

/** The result of one check. `held` means that the check passed. */
export interface DrillCheckResult {
  readonly check: string;
  readonly title: string;
  readonly held: boolean;
  readonly violations: readonly string[];
}

/** The maximum number of violations that a report lists per check. */
const MAX_VIOLATIONS = 10;

/** Runs the checks against an observation. Pure. */
export const runDrillChecks = (observation: Observation): readonly DrillCheckResult[] => {
  const { scene, application } = observation;
  const results = [
    ...(scene.losesRoute53 ? [dnsTakeoverWorked] : []),
    ...checksByKind[scene.kind],
    ...(scene.proxy ? [proxyFollowed, proxyLostNothing] : []),
    // The primary keeps responding during a planned move, so the proxy never falls back to a replica.
    ...(scene.staleReads && scene.kind === 'loss' ? [proxyRead] : []),
  ].map(({ name, title, violations }) => {
    const found = violations(observation);
    return {
      check: name,
      title: title(observation),
      held: found.length === 0,
      violations: found.slice(0, MAX_VIOLATIONS),
    };
  });
  return [...results, ...(application ? evaluateApplication(application, getDurabilityCutoff(observation)) : [])];
};

/** Writes may only be lost in a Region outage, and only after the recovery point that the run reported. */
const getDurabilityCutoff = (observation: Observation): number => {
  const { recoveryPoint } = getFailoverOutput(observation);
  return observation.scene.kind === 'loss' && recoveryPoint ? Date.parse(recoveryPoint) : Number.POSITIVE_INFINITY;
};
