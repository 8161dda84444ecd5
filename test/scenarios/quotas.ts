import type { CallSite } from '../../sandbox/faults.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Stage } from '../stage/stage.ts';

/**
 * Calls per second for the whole account. The first rows are the default AWS quotas. AWS does not publish any for
 * ElastiCache, so those values are assumed.
 */
const quotas: readonly (readonly [site: CallSite, perSecond: number])[] = [
  [{ service: 'ssm', operation: 'GetParameters' }, 40],
  [{ service: 'ssm', operation: 'PutParameter' }, 3],
  [{ service: 'states', operation: 'GetExecutionHistory' }, 20],
  [{ service: 'elasticache', operation: 'FailoverGlobalReplicationGroup' }, 15],
  [{ service: 'elasticache' }, 75],
];

/** Throttles the calls above the quotas, or above a share of them for a world with that share of the datastores. */
export const limitByQuotas = ({ faults, regions }: Stage, share = 1): void => {
  faults.add({ service: 'route53', maxCallsPerSecond: Math.round(5 * share) }, { kind: 'throttle' });
  for (const region of regions)
    for (const [site, perSecond] of quotas)
      faults.add({ ...site, region, maxCallsPerSecond: Math.round(perSecond * share) }, { kind: 'throttle' });
};

/** The writes by which runs published a Region as the primary. Those of `Reconcile` do not count. */
export const publicationsIn = ({ history }: Stage, localRegion: string): readonly Entry[] =>
  history.entries.filter(
    ({ kind, name, region, detail }) =>
      kind === 'effect' &&
      name === 'ssm:PutParameter' &&
      region === localRegion &&
      String(detail?.principal).includes('PublishParameter'),
  );

export const helpPagesOf = ({ see }: Stage): number =>
  see.pages().filter(({ detail }) => String(detail?.subject).startsWith('HELP')).length;
