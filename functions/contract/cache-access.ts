import * as z from 'zod';
import { Region } from './region.ts';

export const perRegion = <T extends z.ZodType>(value: T) => z.record(Region, value);

/**
 * A name, or the complete ARN with the six characters that Secrets Manager appends to the name. Never turn a name into
 * a partial ARN, which is ambiguous if the name itself ends in a hyphen and six characters.
 * https://docs.aws.amazon.com/secretsmanager/latest/userguide/troubleshoot.html#ARN_secretnamehyphen
 */
const SecretId = z
  .string()
  .regex(
    /^[\w/+=.@-]{1,512}$|^arn:aws[\w-]*:secretsmanager:[a-z0-9-]+:\d{12}:secret:[\w/+=.@-]+-[A-Za-z0-9]{6}$/,
    "expected a secret's name, or its complete ARN with the six-character suffix",
  );

/** Whether a configured secret is an ARN. A name cannot contain a colon. */
export const isSecretArn = (secret: string): boolean => secret.startsWith('arn:');

/**
 * An ElastiCache user, not an IAM user. Only ElastiCache's built-in users have a dot in their id, such as
 * `default.iam-user`. https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateUser.html
 */
const CacheUser = z
  .string()
  .regex(/^(default\.)?[a-zA-Z][a-zA-Z0-9-]*$/, 'expected the id of an ElastiCache user, such as failover');

/** The connection and authentication settings for the caches. */
export const Access = z.strictObject({
  tls: z.boolean(),
  auth: z
    .union([
      z.literal('none'),
      z.strictObject({
        secret: z.record(
          Region,
          SecretId,
          "expected a secret for each Region, such as { 'us-east-1': 'prod/redis', … }",
        ),
      }),
      z.strictObject({ iam: z.strictObject({ user: CacheUser }) }),
    ])
    .default('none'),
  ca: z.string().optional(),
});
export type Access = z.infer<typeof Access>;

export const SecurityGroups = z
  .array(z.string().regex(/^sg-[0-9a-f]+$/, 'expected the id of a security group, such as sg-0a1b2c3d'))
  .min(1);

export const Subnets = z
  .array(z.string().regex(/^subnet-[0-9a-f]+$/, 'expected the id of a subnet, such as subnet-0a1b2c3d'))
  .min(1);

/**
 * The network in which `TouchCache` and `FenceCache` run. It is specified by ids, because nothing is looked up during
 * synthesis. Omit the ids if you pass a VPC to the CDK construct.
 */
export const Network = z
  .strictObject({
    vpc: z
      .string()
      .regex(/^vpc-[0-9a-f]+$/, 'expected the id of a VPC, such as vpc-0a1b2c3d')
      .optional(),
    subnets: Subnets.optional(),
    securityGroups: SecurityGroups.optional(),
    reachesOthers: z.boolean().default(false),
    isolated: z.boolean().optional(),
    control: z.strictObject({ host: z.string().min(1), port: z.number().int().min(1).max(65_535) }).optional(),
  })
  .refine(
    ({ vpc, subnets, securityGroups }) =>
      new Set([vpc, subnets, securityGroups].map((id) => id === undefined)).size === 1,
    'expected vpc, subnets and securityGroups, or none of them to use the VPC that is passed to the construct',
  );
export type Network = z.infer<typeof Network>;

const HostName = z.string().regex(/^(?!-)[a-z0-9-]{1,63}(\.[a-z0-9-]{1,63})+$/, 'expected a lower-case host name');

/**
 * Route 53 also accepts underscores. Only our own DNS records begin with one, such as `_failover.<record>`.
 * https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/DomainNameFormat.html
 */
const RecordName = z
  .string()
  .regex(/^(?![-_])[a-z0-9_-]{1,63}(\.[a-z0-9_-]{1,63})+$/, 'expected a lower-case host name');

/**
 * A static name in front of the DNS record. The takeover Region can point this name to itself by creating a flag in S3.
 */
const Takeover = z.strictObject({ name: RecordName, region: Region, endpoint: HostName });
export type Takeover = z.infer<typeof Takeover>;

export const Dns = z.union([
  z.literal('none'),
  z.strictObject({
    zone: z.string().regex(/^Z[A-Z0-9]{1,31}$/, 'expected a hosted zone id such as Z0123456789ABC'),
    record: RecordName,
    ttl: z.number().int().min(1).max(300).default(5),
    takeover: Takeover.optional(),
  }),
]);
export type Dns = z.infer<typeof Dns>;

/** In megabytes. 256 is the smallest default, and 10,240 is Lambda's maximum. */
export const FunctionMemory = z.number().int().min(256).max(10_240);

/** ElastiCache accepts upper case in a request, but stores and reports all ids in lower case. */
export const ReplicationGroupId = z
  .string()
  .regex(
    /^[a-z][a-z0-9-]{0,39}$/,
    'expected an id as ElastiCache shows it: up to 40 lower-case letters, digits and hyphens, starting with a letter',
  );

/** The id of a cluster under `backups`. Only a standalone node's id may be longer than a replication group's. */
export const ClusterId = z
  .string()
  .regex(
    /^[a-z][a-z0-9-]{0,49}$/,
    'expected an id as ElastiCache shows it: up to 40 lower-case letters, digits and hyphens (50 for a standalone node), starting with a letter',
  );

/**
 * The memory, in MB, at which a function gets one full vCPU. More memory does not speed up reads, because Node.js uses
 * a single thread. https://docs.aws.amazon.com/lambda/latest/dg/configuration-memory.html
 */
export const fullCoreMemoryMb = 1769;

/**
 * The default for `functionMemory`, in MB. TLS requires a handshake per shard, and Lambda allocates CPU in proportion
 * to memory.
 */
export const getDefaultMemoryMb = ({ tls }: Pick<Access, 'tls'>): number => (tls ? 1024 : 256);
