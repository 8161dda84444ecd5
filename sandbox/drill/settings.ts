import { cloudwatchDelays } from '../aws/services/cloudwatch.ts';
import { defaultEcsDelays } from '../aws/services/ecs/model.ts';
import { defaultCacheDelays } from '../aws/services/elasticache.ts';
import { defaultRoute53Delays } from '../world/options.ts';
import type { WorldDelays } from '../world.ts';

/**
 * The simulated AWS delays, in milliseconds. They are short so that a drill takes less than two minutes. Every report
 * lists them.
 */
export const drillDelays = {
  elasticache: {
    promotionWritable: 10_000,
    promotionVisible: 16_000,
    promotionSettled: 15_000,
    resync: 2_000,
    viewConvergence: 1_000,
  },
  cloudwatch: { visibilityMs: 0 },
  route53: { apply: 200, insync: 3_000, healthCheck: 10_000 },
  ecs: { provision: 5_000, healthCheck: 5_000, drain: 5_000 },
} as const satisfies WorldDelays;

const { elasticache, cloudwatch, route53, ecs } = drillDelays;

interface Delay {
  readonly what: string;
  readonly ms: number;
  readonly usualMs: number;
}

/** The same delays with descriptions and sandbox defaults, for reports. */
const simulatedDelays: readonly Delay[] = [
  {
    what: 'from the promotion call until the new primary accepts writes',
    ms: elasticache.promotionWritable,
    usualMs: defaultCacheDelays.promotionWritable,
  },
  {
    what: 'from the promotion call until ElastiCache reports the new roles',
    ms: elasticache.promotionVisible,
    usualMs: defaultCacheDelays.promotionVisible,
  },
  {
    what: 'from the role change until the Global Datastore is available again',
    ms: elasticache.promotionSettled,
    usualMs: defaultCacheDelays.promotionSettled,
  },
  {
    what: "from the old primary's recovery until it replicates from the new primary",
    ms: elasticache.resync,
    usualMs: defaultCacheDelays.resync,
  },
  {
    what: 'for a Global Datastore change to become visible in another Region',
    ms: elasticache.viewConvergence,
    usualMs: defaultCacheDelays.viewConvergence,
  },
  {
    what: 'for a new metric value to become visible to alarms',
    ms: cloudwatch.visibilityMs,
    usualMs: cloudwatchDelays.visibilityMs,
  },
  {
    what: 'for a DNS record change to reach resolvers',
    ms: route53.insync,
    usualMs: defaultRoute53Delays.insync,
  },
  {
    what: 'from raising the takeover flag until DNS fails over',
    ms: route53.healthCheck,
    usualMs: defaultRoute53Delays.healthCheck,
  },
];

/** The ECS delays, for a drill with an application. A rollout in AWS takes minutes. */
export const rolloutDelays: readonly Delay[] = [
  { what: 'from the ECS call until the new task is running', ms: ecs.provision, usualMs: defaultEcsDelays.provision },
  {
    what: 'from then until ECS has stopped the old task',
    ms: ecs.healthCheck + ecs.drain,
    usualMs: defaultEcsDelays.healthCheck + defaultEcsDelays.drain,
  },
];

/** Returns the delays that apply to a drill, depending on whether it has an application. */
export const listDrillDelays = ({ application }: { readonly application?: unknown }): readonly Delay[] => [
  ...simulatedDelays,
  ...(application ? rolloutDelays : []),
];

/** The settings of each drill client. */
export const clientSettings = {
  writesPerSecond: 30,
  /** Keys must not expire before the drill ends. */
  timeToLiveMs: 600_000,
  /** The timeout for connecting and for each command. */
  deadlineMs: 1_000,
  /** The interval between parameter reads. */
  pollMs: 1_000,
  /** The interval between error counts sent to CloudWatch. */
  metricMs: 2_000,
} as const;
