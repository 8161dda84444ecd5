import * as z from 'zod';
import { Obstacle, Standing } from './journal.ts';
import { Instant } from './region.ts';

/**
 * What `Restart` remembers: one item in the journal of each Region with `ecsServices`. gdf and other Regions read it
 * too, so a member that they do not know is ignored.
 */

/** Why a service does not get the new host. A reader of an earlier release only prints the reason. */
const Stuck = z.object({ reason: z.string(), detail: z.string() });
export type Stuck = z.infer<typeof Stuck>;

/** The last restart of a service. */
const Restart = z.object({
  /** The datastores and caches whose host has changed. */
  caches: z.array(z.string()).min(1),
  /** When the last of their parameters was written. A deployment that ECS created later has the new hosts. */
  changedAt: Instant,
  /**
   * `due`: ECS is to be called. `called`: the outcome of the call is not known. `rolling`: ECS replaces the tasks, and
   * is never called again for this change. `follows`: the rollout has ended, and new tasks get the host.
   */
  state: z.enum(['due', 'called', 'rolling', 'follows']),
  /**
   * When that state began, or people's repair of a stuck rollout. For `due`, the time until which the changes of further
   * caches are gathered.
   */
  at: Instant,
  /** Set while it is `rolling` again, because a later task definition has lost the host: when it first ended. */
  followedAt: Instant.optional(),
  /** The deployment that ECS made for the call. */
  deployment: z.string().optional(),
  /** How far the rollout is, for people. */
  progress: z.string().optional(),
  stuck: Stuck.optional(),
});
export type Restart = z.infer<typeof Restart>;

const ServiceNote = z.object({
  /** Absent until a host changes. */
  restart: Restart.optional(),
  /** The few restarts before that one, oldest first. A report is often written after the failback. */
  earlier: z.array(Restart).optional(),
  /** What would hinder the next restart. Absent until the service was checked. */
  findings: z.array(Obstacle).optional(),
  /** When each deployment was created, by its id, as first seen. A rollback may give an old one a new date. */
  deployments: z.record(z.string(), Instant).optional(),
  /** It is scaled to zero. */
  isIdle: z.literal(true).optional(),
  /** For people: where its task definition has a host of the cache that is not the published one. */
  otherHost: z.string().optional(),
});
export type ServiceNote = z.infer<typeof ServiceNote>;

/** A host that this Region publishes. Both times are those of Parameter Store. */
const Host = z.object({
  address: z.string(),
  /**
   * The Region of its cluster, and the plain parameters that have its hosts. They are noted, because the parameter
   * may be edited or unreadable when a service is judged. A note of release 0.5.0 lacks both until the next pass.
   */
  region: z.string().optional(),
  members: z.array(z.string()).optional(),
  /** When the last parameter of its change was written. */
  changedAt: Instant,
  /** When the endpoint parameter was written, as last seen. A read that shows no later time proves nothing. */
  publishedAt: Instant,
  /** Another Region was seen to publish another host under a higher epoch. The next publication here removes this. */
  isReplaced: z.literal(true).optional(),
});
export type Host = z.infer<typeof Host>;

export const RestartNote = z.object({
  /** Differs each time that the setting is turned on. The hosts of an earlier time prove no change. */
  installation: z.string(),
  /** When the pass of each minute last checked the services, to within a few minutes. */
  checkedAt: Instant.optional(),
  /** By datastore or cache. */
  hosts: z.record(z.string(), Host),
  /** By `serviceName`. */
  services: z.record(z.string(), ServiceNote),
  /** The datastores and caches whose host has changed, until people are told that their services follow. */
  untold: z.array(z.string()),
  /** The notifier's memory, by datastore or cache. */
  standing: z.record(z.string(), z.array(Standing)),
});
export type RestartNote = z.infer<typeof RestartNote>;

/** Where the journal keeps that note. No datastore has such a name. */
export const restartKey = { datastore: '_services', item: 'restarts' } as const;

/** The payload with which a game day asks `Restart` for its note. The answer is `{ note }`, and nothing is changed. */
export const noteRequest = { about: 'restarts' } as const;
