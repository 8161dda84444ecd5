import { getWorkflowName } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import { isRolloutCompletePage } from './application/history.ts';
import type { DrillScenario } from './select-scenario.ts';

/**
 * The time of each failover or switchover step, in milliseconds since the epoch. Undefined if the step did not happen.
 */
export interface Milestones {
  /** The blackout or the switchover request. */
  readonly began: number | undefined;
  readonly alarm: number | undefined;
  readonly executionStarted: number | undefined;
  readonly promotionCalled: number | undefined;
  readonly promotionWritable: number | undefined;
  /** The new primary is writable and has the PRIMARY role. */
  readonly promotionVisible: number | undefined;
  readonly parameterPublished: number | undefined;
  readonly flagRaised: number | undefined;
  /** The `dns.takeover` name resolves to the takeover Region. */
  readonly flagSeen: number | undefined;
  readonly recordChanged: number | undefined;
  readonly recordInSync: number | undefined;
  readonly verified: number | undefined;
  readonly closed: number | undefined;
  readonly healed: number | undefined;
  /** The old primary replicates from the new primary. */
  readonly demoted: number | undefined;
  readonly followed: number | undefined;
  /** A page reported that the old primary has rejoined as a secondary. */
  readonly rejoinNotified: number | undefined;
}

const isBlackout = ({ kind, name, detail }: Entry, home: string): boolean =>
  kind === 'fault' && name === 'blackout' && detail?.region === home;

const isRequest = ({ kind, name, detail }: Entry): boolean =>
  kind === 'execution' && name === 'RUNNING' && String(detail?.input).includes('"mode":"switchover"');

const isPause = ({ kind, detail }: Entry): boolean => kind === 'function' && Object(detail?.pause).until > 0;

export const isFlagRaisedEntry = ({ kind, name, detail }: Entry, { datastore }: DrillScenario): boolean =>
  kind === 'call' && name === 's3:PutObject' && detail?.outcome === 'OK' && Object(detail.input).Key === datastore;

export const isFlagDetectedEntry = ({ name, detail }: Entry, { datastore }: DrillScenario): boolean =>
  name === 'route53:HealthChanged' && detail?.path === `/${datastore}` && detail.isHealthy === false;

/** Finds each milestone as the first matching entry after the preceding milestone. */
export const findDrillMilestones = (entries: readonly Entry[], scenario: DrillScenario): Milestones => {
  const { datastore, home, standby, parameter, kind: drillKind } = scenario;
  const isPlanned = drillKind !== 'loss';
  const findFirstTime = (after: number | undefined, matches: (entry: Entry) => boolean): number | undefined =>
    after === undefined ? undefined : entries.find((entry) => entry.at >= after && matches(entry))?.at;
  const isEffect = (name: string, region?: string) => (entry: Entry) =>
    entry.kind === 'effect' && entry.name === name && (region === undefined || entry.region === region);
  const isParameterWrite = (region: string) => (entry: Entry) =>
    isEffect('ssm:PutParameter', region)(entry) && entry.detail?.parameter === parameter;
  const isStateExit = (state: string) => (entry: Entry) =>
    entry.kind === 'state' && entry.region === standby && entry.name === state && entry.detail?.at === 'exited';

  const isStart = scenario.outage ? isPause : isRequest;
  const startedAt = findFirstTime(0, (entry) => (isPlanned ? isStart(entry) : isBlackout(entry, home)));
  const alarm = findFirstTime(
    startedAt,
    ({ kind, region, name, detail }) =>
      kind === 'alarm' && region === standby && name === names.primaryDownAlarm(datastore) && detail?.to === 'ALARM',
  );
  const promotionCalled = findFirstTime(startedAt, isEffect('elasticache:promotion-accepted'));
  const promotionTimes = [isEffect('elasticache:writable'), isEffect('elasticache:promoted')].map((matches) =>
    findFirstTime(promotionCalled, matches),
  );
  const recordChanged = findFirstTime(promotionCalled, isEffect('route53:ChangeResourceRecordSets'));
  const healedAt = findFirstTime(
    startedAt,
    ({ kind, name, detail }) => kind === 'fault' && name === 'heal' && detail?.region === home,
  );
  const verifiedAt = findFirstTime(promotionCalled, isStateExit('VerifyCutover'));
  const rejoinFrom = isPlanned ? promotionCalled : healedAt;
  const parameterCopiedAt = findFirstTime(rejoinFrom, isParameterWrite(home));
  return {
    began: startedAt,
    alarm,
    executionStarted: findFirstTime(
      startedAt,
      ({ kind, region, name, detail }) =>
        kind === 'execution' &&
        region === standby &&
        name === 'RUNNING' &&
        getWorkflowName(String(detail?.stateMachine)) === names.stateMachine,
    ),
    promotionCalled,
    promotionWritable: promotionTimes[0],
    promotionVisible: promotionTimes.reduce((a, b) =>
      a === undefined || b === undefined ? undefined : Math.max(a, b),
    ),
    parameterPublished: findFirstTime(promotionCalled, isParameterWrite(standby)),
    flagRaised: findFirstTime(promotionCalled, (entry) => isFlagRaisedEntry(entry, scenario)),
    flagSeen: findFirstTime(promotionCalled, (entry) => isFlagDetectedEntry(entry, scenario)),
    recordChanged,
    recordInSync: findFirstTime(recordChanged, isEffect('route53:InSync')),
    verified: verifiedAt,
    // Only the run that promoted verifies the cutover. Another run may close before it does.
    closed: findFirstTime(verifiedAt, isStateExit('CloseIncident')),
    healed: healedAt,
    demoted: findFirstTime(rejoinFrom, isEffect('elasticache:demoted', home)),
    followed: parameterCopiedAt,
    rejoinNotified: findFirstTime(
      parameterCopiedAt,
      (entry) => entry.kind === 'page' && entry.region === standby && !isRolloutCompletePage(entry),
    ),
  };
};
