import { checkers, describeViolation } from '../checkers.ts';
import { judgeApplication } from './application/checks.ts';
import {
  clientsCameBack,
  clientsFeltIt,
  lossWithinBound,
  nameFollowed,
  noLateWrites,
  timesToLiveSurvive,
  toldIn,
} from './checks/clients.ts';
import { proxyFollowed, proxyLostNothing, proxyRead } from './checks/proxy.ts';
import {
  oldPrimaryFollows,
  oldPrimaryNeverPublishesItself,
  parametersAgree,
  recordAgrees,
} from './checks/publication.ts';
import { gameDayPassed, nothingLost, peopleReadIt } from './checks/switchover.ts';
import {
  executionsEnded,
  functionsHealthy,
  peopleWereTold,
  promotedForCause,
  promotedHeir,
  promotedOnce,
} from './checks/workflow.ts';
import type { Check, Observation } from './observation.ts';
import type { DrillKind } from './scene.ts';

const noPromiseBroken: Check = {
  name: 'no-promise-broken',
  title: () => `no guarantee in docs/safety.md was violated (${checkers.length} checkers)`,
  violations: ({ broken }) => broken.map(describeViolation),
};

const always: readonly Check[] = [
  promotedOnce,
  promotedHeir,
  parametersAgree,
  recordAgrees,
  clientsCameBack,
  noLateWrites,
  timesToLiveSurvive,
  oldPrimaryFollows,
  oldPrimaryNeverPublishesItself,
  executionsEnded,
  functionsHealthy,
  noPromiseBroken,
];

export const checks: readonly Check[] = [clientsFeltIt, promotedForCause, lossWithinBound, peopleWereTold, ...always];

const checksOf: Readonly<Record<DrillKind, readonly Check[]>> = {
  loss: checks,
  switchover: [nothingLost, peopleReadIt, ...always],
  'game-day': [gameDayPassed, nothingLost, executionsEnded, functionsHealthy, noPromiseBroken],
};

/** The result of one check. `held` means that the check passed. */
export interface Verdict {
  readonly check: string;
  readonly title: string;
  readonly held: boolean;
  readonly violations: readonly string[];
}

/** The maximum number of violations that a report lists per check. */
const MOST = 10;

/** Runs the checks against an observation. Pure. */
export const judge = (observation: Observation): readonly Verdict[] => {
  const { scene, application } = observation;
  const verdicts = [
    ...(scene.losesRoute53 ? [nameFollowed] : []),
    ...checksOf[scene.kind],
    ...(scene.proxy ? [proxyFollowed, proxyLostNothing] : []),
    // The primary keeps responding during a planned move, so the proxy never falls back to a replica.
    ...(scene.staleReads && scene.kind === 'loss' ? [proxyRead] : []),
  ].map(({ name, title, violations }) => {
    const found = violations(observation);
    return { check: name, title: title(observation), held: found.length === 0, violations: found.slice(0, MOST) };
  });
  return [...verdicts, ...(application ? judgeApplication(application, keptUntil(observation)) : [])];
};

/** Writes may only be lost in a Region outage, and only after the recovery point that the run reported. */
const keptUntil = (observation: Observation): number => {
  const { recoveryPoint } = toldIn(observation);
  return observation.scene.kind === 'loss' && recoveryPoint ? Date.parse(recoveryPoint) : Number.POSITIVE_INFINITY;
};
