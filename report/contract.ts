import * as z from 'zod';
import { DatastoreName, Instant, Region } from '../functions/contract/region.ts';

/** Whether evidence speaks for or against what was done. */
const Weight = z.enum(['for', 'against', 'unknown']);

/** An event at one instant, or one that lasted until another instant. */
export const TimelineEvent = z.strictObject({
  at: Instant,
  until: Instant.optional(),
  what: z.string(),
  detail: z.string().optional(),
  /**
   * `trouble`: something was broken. `work`: a step of a run. `change`: a lasting change. `people`: people were needed.
   */
  kind: z.enum(['trouble', 'work', 'change', 'people']),
  /** A step of a run that did not succeed. `detail` says why. */
  isFailed: z.boolean().optional(),
});
export type TimelineEvent = z.infer<typeof TimelineEvent>;

/** A number that people read first. */
const Amount = z.strictObject({ value: z.string(), note: z.string().optional() });

/** `besides` is a second amount of the same weight, such as the loss of another kind of client. */
export const Figure = Amount.extend({ name: z.string(), besides: Amount.optional() });
export type Figure = z.infer<typeof Figure>;

export const Wait = z.strictObject({
  who: z.string(),
  from: Instant,
  /** Absent if the wait had not ended. */
  until: Instant.optional(),
  /** `clients`: they measured it themselves. `run`: derived from what the run saw. */
  by: z.enum(['clients', 'run']),
});
export type Wait = z.infer<typeof Wait>;

/** A part of the time in which clients could not write. */
export const Stage = z.strictObject({ what: z.string(), kind: TimelineEvent.shape.kind, ms: z.number() });
export type Stage = z.infer<typeof Stage>;

export const Point = z.strictObject({ at: Instant, value: z.number() });
export type Point = z.infer<typeof Point>;

/** Values over time. With `steps`, each value holds for one period. A period without data has no point. */
export const Plot = z.strictObject({
  title: z.string(),
  about: z.string(),
  unit: z.string(),
  shape: z.enum(['line', 'steps']),
  series: z.array(z.strictObject({ name: z.string(), points: z.array(Point).min(1) })).min(1),
});
export type Plot = z.infer<typeof Plot>;

/** A criterion of a game day, or a check of a drill. */
export const Check = z.strictObject({
  what: z.string(),
  passed: z.boolean(),
  value: z.string().optional(),
  limit: z.string().optional(),
  details: z.array(z.string()),
});

export const Decision = z.strictObject({
  /** The Region that decided, and the time of the check that decided. */
  by: Region,
  at: Instant,
  reason: z.string(),
  evidence: z.array(z.strictObject({ what: z.string(), weight: Weight, seen: z.string() })),
  /** The objections that held the run. */
  objections: z.array(z.strictObject({ guard: z.string(), reason: z.string() })),
  /** The objections that people overrode. */
  waived: z.array(z.strictObject({ guard: z.string(), reason: z.string() })),
});
export type Decision = z.infer<typeof Decision>;

const Endpoint = z.strictObject({ endpoint: z.string(), about: z.string().optional() });
export type Endpoint = z.infer<typeof Endpoint>;

/** What was published in one place, before and after the run. Absent if unknown. */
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
   * `possible`: acknowledged writes may be lost. If `boundMs` is known, these are the writes of about the last
   * `boundMs` milliseconds. `since-backup`: all writes after `recoveryPoint` are lost. Without that member, the cache
   * started empty.
   */
  verdict: z.enum(['none', 'possible', 'since-backup', 'nothing-moved']),
  /** The Region of the old primary. */
  from: Region.optional(),
  boundMs: z.number().optional(),
  /** The data that the old primary held at this time is kept. By the clock of its Region. */
  recoveryPoint: Instant.optional(),
  /** What the clients of a drill counted. */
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

export const RunLine = z.strictObject({
  execution: z.string(),
  region: Region,
  startedAt: Instant,
  endedAt: Instant.optional(),
  outcome: z.string(),
  reason: z.string(),
});
export type RunLine = z.infer<typeof RunLine>;

/**
 * The report of one run, or of a game day with its runs. The HTML page shows exactly this data. Programs may rely on
 * every member: a change that they would misread increases `version`.
 */
export const Report = z.strictObject({
  version: z.literal(1),
  kind: z.enum(['failover', 'switchover', 'dry run', 'game day', 'restore']),
  /** Set if the run did not happen on AWS. A `drill` is a run in the sandbox whose clients counted their writes. */
  rehearsal: z.enum(['drill', 'sandbox']).optional(),
  datastore: DatastoreName,
  region: Region,
  /** The instant from which times are counted, and what happened then. */
  origin: z.strictObject({ at: Instant, what: z.string() }),
  writtenAt: Instant,
  verdict: z.strictObject({
    mark: z.enum(['good', 'mixed', 'bad', 'quiet']),
    headline: z.string(),
    sentences: z.array(z.string()),
  }),
  figures: z.array(Figure),
  /** Who could not write, and when. */
  waits: z.array(Wait),
  /** Where that time went. For a game day, the sum of its moves. */
  stages: z.array(Stage).optional(),
  happenings: z.array(TimelineEvent),
  plots: z.array(Plot),
  loss: Loss,
  decision: Decision.optional(),
  /** The people involved, by the names that they gave themselves. */
  people: z.array(z.strictObject({ who: z.string(), did: z.string() })),
  published: z.array(Publication),
  /** The criteria of a game day, with their results. */
  criteria: z.array(Check),
  /** The checks of a drill, with their results. */
  checks: z.array(Check),
  /** What was simulated instead of real. Empty if everything ran on AWS. */
  simulated: z.array(z.string()),
  runs: z.array(RunLine),
  /** What could not be read, and why. */
  unread: z.array(z.string()),
});
export type Report = z.infer<typeof Report>;
