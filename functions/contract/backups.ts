import * as z from 'zod';
import {
  Access,
  ClusterId,
  Dns,
  FunctionMemory,
  Network,
  perRegion,
  ReplicationGroupId,
  SecurityGroups,
  Subnets,
} from './cache-access.ts';
import { EcsServices } from './ecs-services.ts';
import { initPlaceholder } from './placeholders.ts';
import { Region } from './region.ts';

/** The name of a backed-up cache. Snapshot names append a timestamp to it and are limited to 40 characters. */
export const CacheName = z
  .string()
  .max(24)
  .regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'expected up to 24 lower-case letters, digits and single hyphens');

const hourMs = 3_600_000;

/**
 * The interval between backups. ElastiCache allows 20 manual backups per node in 24 hours, so a minimum of two hours
 * leaves room for backups that operators take.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups.html#backups-constraints
 */
const Interval = z
  .string()
  .regex(/^([2-9]|1\d|2[0-4])h$|^([1-9]|[12]\d|30)d$/, "expected '2h' to '24h', or '1d' to '30d'");

/** The length of an interval in milliseconds. */
export const parseIntervalMs = (every: string): number =>
  Number.parseInt(every, 10) * (every.endsWith('d') ? 24 : 1) * hourMs;

const timeOfDayMessage = "expected a time of day in UTC, written as '03:00'";
const TimeOfDay = z.string(timeOfDayMessage).regex(/^([01]?\d|2[0-3]):[0-5]\d$/, timeOfDayMessage);

export const NodeType = z
  .string()
  .regex(/^cache\.[a-z0-9]+\.[a-z0-9]+$/, 'expected a node type such as cache.r7g.large');

const Arn = (service: string, resource: string, expected: string) =>
  z.string().regex(new RegExp(`^arn:aws[\\w-]*:${service}:[a-z0-9-]+:\\d{12}:${resource}$`), `expected ${expected}`);

/**
 * The name of an ElastiCache group. These names have no pattern that would reject the `gdf init` placeholder, so this
 * check rejects it.
 */
const groupName = (name: z.ZodString, expected: string) =>
  name.refine((text) => !text.startsWith(initPlaceholder), `expected ${expected} in this Region`);

/** The resources that a restored cluster needs in its Region. They are Regional, so a backup cannot contain them. */
const Restore = z.strictObject({
  subnetGroup: groupName(z.string().min(1).max(255), 'the name of an ElastiCache subnet group').optional(),
  subnets: Subnets.optional(),
  securityGroups: SecurityGroups,
  spare: ReplicationGroupId.optional(),
  nodeType: NodeType.optional(),
  parameterGroup: groupName(z.string().min(1).max(255), 'the name of a parameter group').optional(),
  userGroups: z
    .array(groupName(z.string().min(1), 'the id of a user group'))
    .min(1)
    .max(1)
    .optional(),
  // A permission on an alias ARN grants no access to the underlying key.
  kmsKey: Arn('kms', 'key/(mrk-)?[a-f0-9-]+', 'the ARN of a KMS key, not its id or an alias').optional(),
  warmUp: Arn(
    'lambda',
    'function:[\\w-]+(:([\\w-]+|\\$LATEST(\\.PUBLISHED)?))?',
    'the ARN of a Lambda function, with or without an alias or a version',
  ).optional(),
  // With a rate expression, the first test would start during deployment, before any backup exists.
  testSchedule: z
    .string()
    .regex(/^cron\([^()]+\)$/, 'expected cron(…), such as cron(0 10 ? * WED#1 *)')
    .optional(),
});
export type Restore = z.infer<typeof Restore>;

/** The kind of cache, if it is not a replication group. `kinds.ts` defines how the kinds differ. */
export const Kind = z.enum(['node', 'serverless'], "expected 'serverless', 'node', or nothing for a replication group");
export type Kind = z.infer<typeof Kind>;

export const scheduleDefaults = { every: '1d', keep: 7 } as const;
const Keep = z.number().int().min(1).max(100);

/** Adjusts a datastore's default backup. */
export const DatastoreBackup = z
  .strictObject({ every: Interval, at: TimeOfDay, keep: Keep, flushedOnPurpose: z.boolean() })
  .partial();

/** A cache that has no standby and is backed up to another Region. It does not need a Global Datastore. */
export const BackedUpCache = z.strictObject({
  home: Region,
  kind: Kind.optional(),
  replicationGroups: perRegion(ClusterId),
  clusterMode: z.boolean().optional(),
  every: Interval.default(scheduleDefaults.every),
  at: TimeOfDay.optional(),
  keep: Keep.default(scheduleDefaults.keep),
  flushedOnPurpose: z.boolean().optional(),
  restore: perRegion(Restore),
  access: Access,
  network: perRegion(Network),
  functionMemory: FunctionMemory.optional(),
  dns: Dns,
  plainParameters: z.boolean().default(false),
  ecsServices: EcsServices.optional(),
});
export type BackedUpCache = z.infer<typeof BackedUpCache>;
