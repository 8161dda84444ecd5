import * as z from 'zod';
import { BackedUpCache, CacheName, DatastoreBackup } from './backups.ts';
import { Access, Dns, FunctionMemory, Network, perRegion, ReplicationGroupId } from './cache-access.ts';
import { EcsServices } from './ecs-services.ts';
import { runbookPath } from './names.ts';
import { LogRetention, PermissionsBoundary, Tags } from './platform.ts';
import { Policy, Profile } from './policy.ts';
import { DatastoreName, DeploymentName, Region } from './region.ts';

export type { Access, Dns, Network } from './cache-access.ts';
export type { ConfigInput } from './config-input.ts';

/** An application alarm that fires when clients cannot use the cache. It may be in any Region. */
const ClientAlarm = z.strictObject({
  region: Region,
  name: z
    .string()
    .min(1)
    .max(255)
    .regex(/^(?!arn:aws[\w-]*:cloudwatch:)/, "expected the alarm's name, not its ARN"),
});

/** A rehearsal in AWS that moves the primary away from `home` and back while everything is healthy. */
const GameDays = z.strictObject({
  home: Region,
  // With a rate expression, the first game day would start during deployment.
  // https://docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html
  schedule: z
    .string()
    .regex(/^cron\([^()]+\)$/, 'expected cron(…), such as cron(0 10 ? * TUE#1 *)')
    .optional(),
  soak: z.number().int().min(0).max(10_080).default(10),
  outageLimit: z.number().int().min(181).max(900).optional(),
  criteria: z
    .strictObject({
      outage: z.number().int().min(1).max(3600),
    })
    .default(() => ({ outage: 180 })),
});

/** One Global Datastore that this project monitors. */
export const Datastore = z.strictObject({
  globalReplicationGroupId: z
    .string()
    .regex(/^[a-z]{5}-[a-z0-9-]+$/, 'expected an id with its Region prefix, such as ldgnf-sessions'),
  replicationGroups: perRegion(ReplicationGroupId),
  clusterMode: z.boolean().optional(),
  access: Access,
  network: perRegion(Network),
  functionMemory: FunctionMemory.optional(),
  dns: Dns,
  clientAlarms: z.array(ClientAlarm).max(10).default([]),
  preference: z.array(Region).min(2).max(3),
  policy: Policy.default(() => Policy.parse({})),
  profile: Profile.default('economy'),
  gameDays: GameDays.optional(),
  plainParameters: z.boolean().default(false),
  announcePrimary: z.boolean().default(true),
  ecsServices: EcsServices.optional(),
  backup: z.union([z.literal(false), DatastoreBackup]).optional(),
});
export type Datastore = z.infer<typeof Datastore>;

/** Zod's default pattern rejects addresses that SNS accepts, such as `r&d@example.com`. See RFC 5322 §3.2.3. */
const Address = z.email({
  pattern: /^[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*@([A-Za-z0-9][A-Za-z0-9-]*\.)+[A-Za-z][A-Za-z0-9-]+$/,
});

/** The complete configuration, with defaults applied. `ConfigInput` documents each setting. */
export const Config = z.strictObject({
  name: DeploymentName.optional(),
  account: z.string().regex(/^\d{12}$/, 'expected a 12-digit AWS account id'),
  regions: z.array(Region).min(2),
  witness: Region.optional(),
  pageTo: z.array(Address).default([]),
  pager: z.boolean().optional(),
  chat: z.boolean().optional(),
  dashboard: z.boolean().optional(),
  approveInConsole: z.boolean().optional(),
  runbook: z
    .string()
    .max(300)
    .refine((value) => value === runbookPath || /^https?:\/\/[^\s#]+$/.test(value), 'expected a URL without #')
    .default(runbookPath),
  compact: z.boolean().optional(),
  tags: Tags.optional(),
  permissionsBoundary: PermissionsBoundary.optional(),
  logRetention: LogRetention.optional(),
  datastores: z.record(DatastoreName, Datastore),
  backups: z.record(CacheName, BackedUpCache).optional(),
});
export type Config = z.infer<typeof Config>;
