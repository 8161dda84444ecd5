import { defaultCacheDelays } from '../../sandbox/aws/services/elasticache/settings.ts';
import type { Entry } from '../../sandbox/history.ts';
import { type Act, cutOff, fault, outageOf, person, unlessDeleted } from './act.ts';
import { breakGlass } from './break-glass.ts';
import { operationalActs } from './operational-acts.ts';
import { startAndApprove, startOffered } from './people.ts';
import { isFromCloudWatch } from './readings/pages.ts';
import { setKey, tamperingActs } from './tampering-acts.ts';

/** The events that a step can wait for. A step waits for at most 15 minutes and then acts anyway. */
export const moments = {
  'the beginning': undefined,
  'a promotion was called': ({ name }: Entry) => name === 'elasticache:promotion-accepted',
  'a promoted Region takes writes': ({ name }: Entry) => name === 'elasticache:writable',
  'it was published': ({ name, kind, detail }: Entry) =>
    kind === 'effect' && name === 'ssm:PutParameter' && String(detail?.parameter).endsWith('/endpoint'),
  'a page came': ({ kind, detail }: Entry) => kind === 'page' && !isFromCloudWatch(String(detail?.subject)),
} as const;

/** Only a game day with an outage or an act on an ECS service waits for one of the additional events. */
export const allMoments = {
  ...moments,
  'the secondary was paused': ({ name, detail }: Entry) => name === 'redis:Paused' && detail?.role === 'slave',
  'a service was restarted': ({ name, kind }: Entry) => kind === 'effect' && name === 'ecs:UpdateService',
} as const;
export type Moment = keyof typeof allMoments;

const promotionCall = { service: 'elasticache', operation: 'FailoverGlobalReplicationGroup' } as const;

/** Variations in how ElastiCache handles promotions, which are undocumented or happen only occasionally. */
const promotionVariants: readonly Act[] = [
  fault(
    1,
    'promotions-rejected',
    'promotions are refused while the primary is dark',
    ({ elasticache: { behaviour } }) => {
      behaviour.failoverWhilePrimaryDark = 'refused';
      return () => {
        behaviour.failoverWhilePrimaryDark = 'succeeds';
      };
    },
  ),
  fault(1, 'promotions-hang', 'promotions hang while the primary is dark', ({ elasticache: { behaviour } }) => {
    behaviour.failoverWhilePrimaryDark = 'sticks';
    return () => {
      behaviour.failoverWhilePrimaryDark = 'succeeds';
    };
  }),
  fault(1, 'promotions-reverted', 'promotions are taken back', ({ elasticache: { behaviour } }) => {
    behaviour.promotion = 'taken-back';
    return () => {
      behaviour.promotion = 'completes';
    };
  }),
  fault(1, 'promotions-slow', 'promotions take seven minutes', ({ elasticache: { delays } }) => {
    const before = { ...delays };
    delays.promotionWritable = 6 * 60_000;
    delays.promotionVisible = 7 * 60_000;
    return () => {
      delays.promotionWritable = before.promotionWritable;
      delays.promotionVisible = before.promotionVisible;
    };
  }),
  fault(1, 'promotions-throttled', 'promotions are throttled', ({ faults }) =>
    faults.add(promotionCall, { kind: 'throttle' }),
  ),
  fault(1, 'promotions-throttled-twice', 'two promotions are throttled', ({ faults }) =>
    faults.add({ ...promotionCall, times: 2 }, { kind: 'throttle' }),
  ),
  fault(1, 'promotion-response-lost', 'the answer to the next promotion call is lost', ({ faults }) =>
    faults.add({ ...promotionCall, times: 1 }, { kind: 'reset' }),
  ),
].map((act) => ({ ...act, hinders: true }));

/** Overrides the guards that block a promotion while the primary is healthy. */
const rehearsal = {
  override: ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent'],
  reason: 'rehearsal',
  requestedBy: 'ada',
};

/** Changes by Terraform, by another tool that manages the hosted zone, or by the cache's eviction policy. */
const drift: readonly Act[] = [
  person(2, 'key-evicted', 'the key in @ is evicted', setKey(undefined)),
  person(2, 'record-deleted', 'the DNS record is deleted', ({ people }) => people.deleteRecord()),
  person(1, 'epoch-record-deleted', 'the epoch beside the DNS record is deleted', ({ people }) =>
    people.deleteEpochRecord(),
  ),
  {
    weight: 2,
    id: 'record-changed',
    description: 'the DNS record is led to @',
    by: 'record',
    begin: ({ people, see }, region) => people.editRecord(see.host(region)),
  },
];

/** The faults that apply both to a datastore and to a cache under `backups`. */
export const outages: readonly Act[] = [
  fault(6, 'region-down', '@ is dark', ({ network }, region) => {
    network.blackout(region);
    return () => network.heal(region);
  }),
  fault(1, 'partition', 'no link leads from @ to other Regions', cutOff()),
  fault(1, 'replication-partition', 'replication between @ and others is cut', cutOff('replication')),
  fault(1, 'client-partition', 'clients in @ and in others cannot reach each other', cutOff('clients')),
  fault(3, 'cache-restarts-empty', 'the cache of @ restarts empty', ({ caches, after }, region) => {
    const cluster = caches.clusterIn(region);
    caches.kill(cluster);
    after(5_000, () => unlessDeleted(() => caches.restart(cluster)));
  }),
  fault(2, 'cache-down', 'the cache of @ is down', ({ caches }, region) => {
    const cluster = caches.clusterIn(region);
    caches.kill(cluster);
    return () => caches.restart(cluster);
  }),
  fault(1, 'cache-hangs', 'the cache of @ hangs', ({ caches }, region) => {
    const cluster = caches.clusterIn(region);
    caches.pause(cluster);
    return () => caches.resume(cluster);
  }),
  outageOf('ssm', 'Parameter Store'),
  outageOf('dynamodb', 'DynamoDB'),
  outageOf('states', 'Step Functions'),
  outageOf('elasticache', 'ElastiCache'),
];

/** The short-term acts for a datastore. */
export const acts: readonly Act[] = [
  ...promotionVariants,
  ...outages,
  fault(2, 'datastore-modifying', 'the datastore is shown as modifying', ({ elasticache: { behaviour } }) => {
    behaviour.shownStatus = 'modifying';
    return () => {
      behaviour.shownStatus = undefined;
    };
  }),
  fault(1, 'demotion-slow', 'an old primary is demoted after eight minutes', ({ elasticache: { delays } }) => {
    delays.resync = 8 * 60_000;
    return () => {
      delays.resync = defaultCacheDelays.resync;
    };
  }),
  person(1, 'force-failover', 'people fail over to @, whatever it loses', (stage, region) =>
    startAndApprove(stage, region, {
      ...rehearsal,
      override: ['TooFewConfirmations', 'LossAboveLimit'],
      reason: 'lost',
    }),
  ),
  person(4, 'promote-in-console', '@ is promoted in the console', ({ people }, region) => people.promote(region)),
  person(4, 'start-run', 'a run is started in @', ({ people }, region) => people.start(region)),
  person(
    2,
    'start-offered-run',
    'a run is started in @ with the request of its last page',
    startOffered({ reason: 'as told', requestedBy: 'ada' }),
  ),
  person(1, 'paste-offered-run', 'the request of the last page of @ is pasted without an edit', startOffered({})),
  person(5, 'start-switchover', 'a switchover to @ is started', ({ people }, region) =>
    people.start(region, { mode: 'switchover' }),
  ),
  person(1, 'start-dry-run', 'a dry run is started in @', ({ people }, region) =>
    people.start(region, { mode: 'dry-run' }),
  ),
  person(4, 'rehearse-failover', 'two people move the primary to @', (stage, region) =>
    startAndApprove(stage, region, rehearsal),
  ),
  person(2, 'approve', 'somebody approves in @', ({ people }, region) => people.approve(region, 'bob')),
  person(2, 'decline', 'somebody declines in @', ({ people }, region) => people.decline(region, 'bob')),
  person(3, 'switch-off', 'the automation switch for @ is turned off', ({ people }, region) =>
    people.setAutomationSwitch(region, 'off'),
  ),
  person(2, 'switch-off-everywhere', 'every switch is turned off', async ({ people, regions }) => {
    for (const region of regions) await people.setAutomationSwitch(region, 'off');
  }),
  person(1, 'switch-observe', 'the automation switch for @ is turned to observe', ({ people }, region) =>
    people.setAutomationSwitch(region, 'observe'),
  ),
  person(2, 'switch-removed', 'the automation switch for @ is removed', ({ people }, region) =>
    people.setAutomationSwitch(region, undefined),
  ),
  person(1, 'stop-run', 'the newest run of @ is stopped', async ({ people, see }, region) => {
    const running = see.executions(region).findLast(({ status }) => status === 'RUNNING');
    if (running) await people.stop(running.arn);
  }),
  person(3, 'break-glass', 'people break glass in @', breakGlass),
  ...drift,
  ...operationalActs,
  ...tamperingActs,
];

export const route53Down = fault(
  2,
  'route53-down',
  "Route 53's control plane is down",
  ({ network }, _, { route53 }) => {
    network.route53('down');
    return () => network.route53(route53);
  },
);

/**
 * The additional acts for `dns.takeover`. With that setting, the Route 53 control plane also goes down with us-east-1.
 */
export const takeoverActs: readonly Act[] = [
  { ...route53Down, weight: 8 },
  fault(6, 'us-east-1-down', 'us-east-1 is dark', ({ network, primary }) => {
    network.blackout(primary);
    return () => network.heal(primary);
  }),
  fault(2, 's3-fails-health-checks', 'S3 fails the health checkers', ({ flag }) => flag.hide()),
  fault(2, 's3-fails', 'S3 fails', ({ faults }) => faults.add({ service: 's3' }, { kind: '500-before' })),
  fault(2, 's3-hangs', 'S3 hangs', ({ faults }) => faults.add({ service: 's3' }, { kind: 'timeout-before' })),
  person(4, 'flag-raised', 'the takeover flag is raised', ({ flag }) => flag.raise()),
  person(4, 'flag-deleted', 'the takeover flag is deleted', ({ flag }) => flag.remove()),
];
