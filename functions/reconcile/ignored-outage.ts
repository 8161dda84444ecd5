import { describeSwitch, inForceOf } from '../domain/automation.ts';
import { decide } from '../domain/decide.ts';
import { readByRuns } from '../domain/outage-seen.ts';
import { overrideOf } from '../domain/override.ts';
import { overrideRequest } from '../domain/pages/override-request.ts';
import { seenLines } from '../domain/pages/unserved-page.ts';
import type { Observation } from '../domain/readings.ts';
import type { Assessed } from '../domain/watch.ts';
import type { Difference, Pass } from './turn.ts';

interface IgnoredOutageFacts {
  readonly observation: Observation;
  readonly assessed: Assessed;
  readonly runsNow: boolean;
  readonly now: Date;
}

/**
 * An outage that no run works on, and for which none starts because automation is off. Whoever turned the switch off
 * may have forgotten it.
 */
export const ignoredOutage = (
  pass: Pass,
  { observation, assessed, runsNow, now }: IgnoredOutageFacts,
): Difference | undefined => {
  const { evidence, situation } = assessed;
  const { policy } = observation.datastore;
  const isLong = evidence.badSince !== undefined && now.getTime() - evidence.badSince >= policy.persistence * 1000;
  if (runsNow || observation.automation !== 'off' || situation.name !== 'unserved' || !isLong) return undefined;
  const off =
    policy.automation === 'off'
      ? 'failover.config.ts says off'
      : `the switch is ${describeSwitch(inForceOf(observation))}`;
  return {
    reason: 'OutageIgnored',
    detail: `${situation.detail}, but ${off}`,
    pageAfterMs: 0,
    ...failoverByHand(pass, assessed, now),
  };
};

/** What people must know before they start a failover here, and the request that starts it. */
const failoverByHand = (
  { name: datastore, datastore: { policy }, settings: { region } }: Pass,
  { evidence, situation }: Assessed,
  now: Date,
): Pick<Difference, 'facts' | 'requests'> => {
  const decided = decide({ ...evidence, trigger: 'manual' }, policy, now.getTime());
  const objections = decided.objections.filter(({ guard }) => !readByRuns.includes(guard));
  const override = overrideOf({ datastore, decision: { ...decided, objections }, evidence });
  return {
    facts: [
      ...objections.map(({ guard, reason }) => `${guard}: ${reason}`),
      '',
      ...seenLines(evidence, situation.service),
    ],
    requests: [
      objections.length > 0
        ? overrideRequest(region, override, { isOutage: true })
        : { why: `To fail over to ${region}`, region, input: { datastore } },
    ],
  };
};
