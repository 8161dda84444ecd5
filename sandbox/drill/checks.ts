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
import { proxyFollowedPrimary, proxyLostNoWrites, proxyServedReads } from './checks/proxy.ts';
import {
  dnsRecordMatches,
  oldPrimaryNotRepublished,
  oldPrimaryRejoined,
  parametersMatch,
} from './checks/publication.ts';
import { gameDayPassed, noWritesLost, switchoverWasPaged } from './checks/switchover.ts';
import {
  executionsEnded,
  failoverWasPaged,
  functionsHealthy,
  noEarlyPromotion,
  promotedOnce,
  standbyPromoted,
} from './checks/workflow.ts';
import type { Check, Observation } from './observation.ts';
import type { DrillKind } from './select-scenario.ts';

const noGuaranteeViolated: Check = {
  name: 'no-promise-broken',
  title: () => `no guarantee in docs/safety.md was violated (${checkers.length} checkers)`,
  violations: ({ broken: violations }) => violations.map(describeViolation),
};

const commonChecks: readonly Check[] = [
  promotedOnce,
  standbyPromoted,
  parametersMatch,
  dnsRecordMatches,
  clientsRecovered,
  noLateWrites,
  ttlsPreserved,
  oldPrimaryRejoined,
  oldPrimaryNotRepublished,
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
  switchover: [noWritesLost, switchoverWasPaged, ...commonChecks],
  'game-day': [gameDayPassed, noWritesLost, executionsEnded, functionsHealthy, noGuaranteeViolated],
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
  const { scenario, application } = observation;
  const results = [
    ...(scenario.losesRoute53 ? [dnsTakeoverWorked] : []),
    ...checksByKind[scenario.kind],
    ...(scenario.proxy ? [proxyFollowedPrimary, proxyLostNoWrites] : []),
    // The primary keeps responding during a planned move, so the proxy never falls back to a replica.
    ...(scenario.staleReads && scenario.kind === 'loss' ? [proxyServedReads] : []),
  ].map(({ name, title, violations }) => {
    const messages = violations(observation);
    return {
      check: name,
      title: title(observation),
      held: messages.length === 0,
      violations: messages.slice(0, MAX_VIOLATIONS),
    };
  });
  return [...results, ...(application ? evaluateApplication(application, getDurabilityCutoff(observation)) : [])];
};

/** Writes may only be lost in a Regional outage, and only after the recovery point that the run reported. */
const getDurabilityCutoff = (observation: Observation): number => {
  const { recoveryPoint } = getFailoverOutput(observation);
  return observation.scenario.kind === 'loss' && recoveryPoint ? Date.parse(recoveryPoint) : Number.POSITIVE_INFINITY;
};
