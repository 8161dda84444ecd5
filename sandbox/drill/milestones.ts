import { getWorkflowName } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import { isRolloutCompletePage } from './application/history.ts';
import type { DrillScene } from './scene.ts';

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

export const raisesFlag = ({ kind, name, detail }: Entry, { datastore }: DrillScene): boolean =>
  kind === 'call' && name === 's3:PutObject' && detail?.outcome === 'OK' && Object(detail.input).Key === datastore;

export const detectsFlag = ({ name, detail }: Entry, { datastore }: DrillScene): boolean =>
  name === 'route53:HealthChanged' && detail?.path === `/${datastore}` && detail.isHealthy === false;

/** Finds each milestone as the first matching entry after the preceding milestone. */
export const findDrillMilestones = (entries: readonly Entry[], scene: DrillScene): Milestones => {
  const { datastore, home, standby, parameter, kind: drill } = scene;
  const isPlanned = drill !== 'loss';
  const first = (after: number | undefined, matches: (entry: Entry) => boolean): number | undefined =>
    after === undefined ? undefined : entries.find((entry) => entry.at >= after && matches(entry))?.at;
  const effect = (name: string, region?: string) => (entry: Entry) =>
    entry.kind === 'effect' && entry.name === name && (region === undefined || entry.region === region);
  const put = (region: string) => (entry: Entry) =>
    effect('ssm:PutParameter', region)(entry) && entry.detail?.parameter === parameter;
  const exitedState = (state: string) => (entry: Entry) =>
    entry.kind === 'state' && entry.region === standby && entry.name === state && entry.detail?.at === 'exited';

  const isStart = scene.outage ? isPause : isRequest;
  const began = first(0, (entry) => (isPlanned ? isStart(entry) : isBlackout(entry, home)));
  const alarm = first(
    began,
    ({ kind, region, name, detail }) =>
      kind === 'alarm' && region === standby && name === names.primaryDownAlarm(datastore) && detail?.to === 'ALARM',
  );
  const promotionCalled = first(began, effect('elasticache:promotion-accepted'));
  const promoted = [effect('elasticache:writable'), effect('elasticache:promoted')].map((matches) =>
    first(promotionCalled, matches),
  );
  const recordChanged = first(promotionCalled, effect('route53:ChangeResourceRecordSets'));
  const healed = first(
    began,
    ({ kind, name, detail }) => kind === 'fault' && name === 'heal' && detail?.region === home,
  );
  const verified = first(promotionCalled, exitedState('VerifyCutover'));
  const rejoinFrom = isPlanned ? promotionCalled : healed;
  const followed = first(rejoinFrom, put(home));
  return {
    began,
    alarm,
    executionStarted: first(
      began,
      ({ kind, region, name, detail }) =>
        kind === 'execution' &&
        region === standby &&
        name === 'RUNNING' &&
        getWorkflowName(String(detail?.stateMachine)) === names.stateMachine,
    ),
    promotionCalled,
    promotionWritable: promoted[0],
    promotionVisible: promoted.reduce((a, b) => (a === undefined || b === undefined ? undefined : Math.max(a, b))),
    parameterPublished: first(promotionCalled, put(standby)),
    flagRaised: first(promotionCalled, (entry) => raisesFlag(entry, scene)),
    flagSeen: first(promotionCalled, (entry) => detectsFlag(entry, scene)),
    recordChanged,
    recordInSync: first(recordChanged, effect('route53:InSync')),
    verified,
    // Only the run that promoted verifies the cutover. Another run may close before it does.
    closed: first(verified, exitedState('CloseIncident')),
    healed,
    demoted: first(rejoinFrom, effect('elasticache:demoted', home)),
    followed,
    rejoinNotified: first(
      followed,
      (entry) => entry.kind === 'page' && entry.region === standby && !isRolloutCompletePage(entry),
    ),
  };
};
