import * as z from 'zod';
import { BackedUpCache, CacheName } from './backups.ts';
import { Access, Dns, FunctionMemory, Network, perRegion, ReplicationGroupId } from './cache-access.ts';
import { runbookPath } from './names.ts';
import { Policy, Profile } from './policy.ts';
import { DatastoreName, Region } from './region.ts';

export type { Access, Dns, Network } from './cache-access.ts';

/** An alarm of your application that fires when clients fail. The alarm may be in any Region. */
const ClientAlarm = z.strictObject({
  region: Region,
  name: z
    .string()
    .min(1)
    .max(255)
    .regex(/^(?!arn:aws[\w-]*:cloudwatch:)/, "expected the alarm's name, not its ARN"),
});
export type ClientAlarm = z.infer<typeof ClientAlarm>;

/** A rehearsal in AWS: the primary moves away from `home` and back while everything is healthy. */
const GameDays = z.strictObject({
  /** The Region to which the primary belongs. */
  home: Region,
  /**
   * When game days start automatically, in UTC, as a cron expression for EventBridge Scheduler. Default: only people
   * start them. A rate is refused, because its first game day would start during the deployment.
   * https://docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html
   */
  schedule: z
    .string()
    .regex(/^cron\([^()]+\)$/, 'expected cron(…), such as cron(0 10 ? * TUE#1 *)')
    .optional(),
  /** How long the primary stays in the other Region, in minutes. */
  soak: z.number().int().min(0).max(10_080).default(10),
  criteria: z
    .strictObject({
      /**
       * How long clients may be unable to write during each move, in seconds. The game day fails if a move takes
       * longer.
       */
      outage: z.number().int().min(1).max(3600),
    })
    .default(() => ({ outage: 180 })),
});

/** One Global Datastore that this project watches. */
export const Datastore = z.strictObject({
  globalReplicationGroupId: z
    .string()
    .regex(/^[a-z]{5}-[a-z0-9-]+$/, 'expected an id with its Region prefix, such as ldgnf-sessions'),
  /** For each member Region: the id of its replication group. */
  replicationGroups: perRegion(ReplicationGroupId),
  access: Access,
  /** For each member Region: the network in which the functions run that connect to the caches. */
  network: perRegion(Network),
  /**
   * The memory of the functions that connect to the cache, in MB. Lambda allots CPU in proportion to it. Default: 1024
   * with TLS and 256 without, which is enough for 90 shards. A cache with more shards needs 1769, a whole core.
   */
  functionMemory: FunctionMemory.optional(),
  /** The DNS record that clients use, or 'none' if clients read only the parameter. */
  dns: Dns,
  /**
   * Alarms of your application that fire when clients fail, wherever those clients are. Such alarms help to confirm an
   * outage, and are best kept in a Region without members.
   */
  clientAlarms: z.array(ClientAlarm).max(10).default([]),
  /**
   * The order in which Regions take over. Only the first Region in it that is SECONDARY may promote itself
   * automatically.
   */
  preference: z.array(Region).min(2).max(3),
  /** When a Region is promoted, and when people are asked first. */
  policy: Policy.default(() => Policy.parse({})),
  /**
   * How often the caches are read: `economy` every 60 s, `fast` every 10 s. `fast` finds an outage sooner and costs
   * more.
   */
  profile: Profile.default('economy'),
  /** Rehearsals in AWS. Default: none. */
  gameDays: GameDays.optional(),
  /** Also write the host names and the port as separate plain-text parameters, for clients that cannot parse JSON. */
  plainParameters: z.boolean().default(false),
});
export type Datastore = z.infer<typeof Datastore>;

/** The whole configuration: `failover.config.ts`. */
export const Config = z.strictObject({
  account: z.string().regex(/^\d{12}$/, 'expected a 12-digit AWS account id'),
  /** Every Region that holds a member of a datastore or a backed-up cache. Each Region gets one stack. */
  regions: z.array(Region).min(2),
  /** A Region without members, from which the witness checks whether a primary Region answers. */
  witness: Region.optional(),
  /** E-mail addresses that receive every page. Each address must confirm its subscriptions, one per Region. */
  pageTo: z.array(z.email()).default([]),
  /**
   * The address where people open the runbook. Pages link to it, because a person who is paged by mail may have no
   * checkout. Default: the path in the repository.
   */
  runbook: z
    .string()
    .max(300)
    .refine(
      (value) => value === runbookPath || /^https?:\/\/[^\s#]+$/.test(value),
      'expected the address of a page, without #',
    )
    .default(runbookPath),
  /** The Global Datastores, each under a name of your choice. Names of alarms, parameters and executions contain it. */
  datastores: z.record(DatastoreName, Datastore),
  /** Caches without a standby. Backups are copied to another Region, where people can restore the caches. */
  backups: z.record(CacheName, BackedUpCache).optional(),
});
export type Config = z.infer<typeof Config>;
/** The configuration as people write it, before `Config` fills in defaults. */
export type ConfigInput = z.input<typeof Config>;
