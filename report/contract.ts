import * as z from 'zod';
import { DatastoreName, Instant, Region } from '../functions/contract/region.ts';

/** Whether a piece of evidence supports or opposes the action that was taken. */
const Weight = z.enum(['for', 'against', 'unknown']);

/** An event that occurred at one instant or lasted for a period. */
export const TimelineEvent = z.strictObject({
  at: Instant,
  until: Instant.optional(),
  what: z.string(),
  detail: z.string().optional(),
  /**
   * `trouble` is an outage, alarm or failure, `work` is a step of a run, `change` is a lasting change, and `people`
   * means that an operator was needed.
   */
  kind: z.enum(['trouble', 'work', 'change', 'people']),
  /** Set for a step that did not succeed. `detail` gives the reason. */
  isFailed: z.boolean().optional(),
});
export type TimelineEvent = z.infer<typeof TimelineEvent>;

/** A key figure at the top of the report. */
const Amount = z.strictObject({ value: z.string(), note: z.string().optional() });

/** `besides` is a second, equally important amount, such as the loss for another kind of client. */
export const Figure = Amount.extend({ name: z.string(), besides: Amount.optional() });
export type Figure = z.infer<typeof Figure>;

export const Downtime = z.strictObject({
  who: z.string(),
  from: Instant,
  /** Absent if the downtime had not ended. */
  until: Instant.optional(),
  /** `clients` if the clients measured it themselves, or `run` if it is derived from the run's observations. */
  by: z.enum(['clients', 'run']),
});
export type Downtime = z.infer<typeof Downtime>;

/**
 * An upper bound for the downtime of the listed ECS services in the Region that a cutover moved clients to, or the
 * reason that there is none.
 */
export const ServiceDowntime = z.union([
  z.strictObject({ region: Region, from: Instant, until: Instant }),
  z.strictObject({ region: Region, reason: z.string() }),
]);
export type ServiceDowntime = z.infer<typeof ServiceDowntime>;

/** A portion of the time in which clients could not write. */
export const Stage = z.strictObject({ what: z.string(), kind: TimelineEvent.shape.kind, ms: z.number() });
export type Stage = z.infer<typeof Stage>;

export const Point = z.strictObject({ at: Instant, value: z.number() });
export type Point = z.infer<typeof Point>;

/** A time series. With `steps`, each value applies to one period. A period without data has no point. */
export const Plot = z.strictObject({
  title: z.string(),
  about: z.string(),
  unit: z.string(),
  shape: z.enum(['line', 'steps']),
  series: z.array(z.strictObject({ name: z.string(), points: z.array(Point).min(1) })).min(1),
});
export type Plot = z.infer<typeof Plot>;

/** A game day criterion or a drill check. */
export const Check = z.strictObject({
  what: z.string(),
  passed: z.boolean(),
  value: z.string().optional(),
  limit: z.string().optional(),
  details: z.array(z.string()),
});

export const Decision = z.strictObject({
  /** The Region that made the decision, and the time of the deciding check. */
  by: Region,
  at: Instant,
  reason: z.string(),
  evidence: z.array(z.strictObject({ what: z.string(), weight: Weight, seen: z.string() })),
  /** The guards that blocked the run. */
  objections: z.array(z.strictObject({ guard: z.string(), reason: z.string() })),
  /** The guards that an operator overrode. */
  waived: z.array(z.strictObject({ guard: z.string(), reason: z.string() })),
});
export type Decision = z.infer<typeof Decision>;

const Endpoint = z.strictObject({ endpoint: z.string(), about: z.string().optional() });
export type Endpoint = z.infer<typeof Endpoint>;

/** The endpoint published in one location before and after the run. Each is absent if unknown. */
export const Publication = z.strictObject({
  what: z.string(),
  where: z.string(),
  at: Instant.optional(),
  before: Endpoint.optional(),
  after: Endpoint.optional(),
});
export type Publication = z.infer<typeof Publication>;

export const Loss = z.strictObject({
  /**
   * `possible` means that acknowledged writes may be lost. If `boundMs` is set, they are the writes from about the last
   * `boundMs` milliseconds.
   *
   * `since-backup` means that all writes after `recoveryPoint` are lost. If `recoveryPoint` is absent, the cache
   * started empty.
   */
  verdict: z.enum(['none', 'possible', 'since-backup', 'nothing-moved']),
  /** The old primary Region. */
  from: Region.optional(),
  boundMs: z.number().optional(),
  /** The data that the old primary had at this time is preserved. Based on the clock in its Region. */
  recoveryPoint: Instant.optional(),
  /** The counts from a drill's clients. */
  counted: z
    .array(
      z.strictObject({
        client: z.string(),
        /** Whether the client has the settings that docs/clients.md recommends. */
        isSetUp: z.boolean(),
        acknowledged: z.number().int(),
        lost: z.number().int(),
      }),
    )
    .optional(),
});
export type Loss = z.infer<typeof Loss>;

export const RunSummary = z.strictObject({
  execution: z.string(),
  region: Region,
  startedAt: Instant,
  endedAt: Instant.optional(),
  outcome: z.string(),
  reason: z.string(),
});
export type RunSummary = z.infer<typeof RunSummary>;

/**
 * The report of one run, or of a game day and its runs. The HTML page shows exactly this data. Programs can rely on
 * every field, because any breaking change increments `version`.
 */
export const Report = z.strictObject({
  version: z.literal(1),
  kind: z.enum(['failover', 'switchover', 'dry run', 'game day', 'restore']),
  /** Set if the run did not take place on AWS. A `drill` is a sandbox run whose clients counted their writes. */
  rehearsal: z.enum(['drill', 'sandbox']).optional(),
  datastore: DatastoreName,
  region: Region,
  /** The reference time for all relative times, and the event that occurred then. */
  origin: z.strictObject({ at: Instant, what: z.string() }),
  writtenAt: Instant,
  verdict: z.strictObject({
    mark: z.enum(['good', 'mixed', 'bad', 'quiet']),
    headline: z.string(),
    sentences: z.array(z.string()),
  }),
  figures: z.array(Figure),
  /** The clients that could not write, and when. */
  waits: z.array(Downtime),
  /** The breakdown of that downtime. For a game day, it is the sum of all moves. */
  stages: z.array(Stage).optional(),
  /** One for each cutover to a Region with listed ECS services. */
  serviceWaits: z.array(ServiceDowntime).optional(),
  happenings: z.array(TimelineEvent),
  plots: z.array(Plot),
  loss: Loss,
  decision: Decision.optional(),
  /** The people involved, with their self-reported names. */
  people: z.array(z.strictObject({ who: z.string(), did: z.string() })),
  published: z.array(Publication),
  /** A game day's criteria and their results. */
  criteria: z.array(Check),
  /** A drill's checks and their results. */
  checks: z.array(Check),
  /** The parts that were simulated. Empty if everything ran on AWS. */
  simulated: z.array(z.string()),
  runs: z.array(RunSummary),
  /** The data that could not be read, with the reasons. */
  unread: z.array(z.string()),
});
export type Report = z.infer<typeof Report>;
