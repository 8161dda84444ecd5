import * as z from 'zod';

/** An AWS Region code, for example `us-west-2`. */
export const Region = z
  .string()
  .max(32)
  .regex(/^[a-z]{2,4}(-[a-z]+)+-\d$/, 'expected an AWS Region code such as us-west-2');
export type Region = z.infer<typeof Region>;

/** A datastore's name in the configuration. It appears in the names of alarms, parameters and executions. */
export const DatastoreName = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,39}$/, 'expected up to 40 lower-case letters, digits and hyphens, starting with a letter');
export type DatastoreName = z.infer<typeof DatastoreName>;

/**
 * A deployment's name, which prefixes the names of its resources. Hyphens are not allowed, so that one deployment's
 * name patterns never match another's. The 12-character limit keeps every bucket name within 63 characters. Parameter
 * Store reserves names that begin with `aws` or `ssm`, and S3 reserves names that begin with `sthree-`.
 */
export const DeploymentName = z
  .string()
  .regex(/^[a-z][a-z0-9]{0,11}$/, 'expected up to 12 lower-case letters and digits, starting with a letter')
  .regex(/^(?!failover|aws|ssm|sthree)/, 'expected a name that does not begin with failover, aws, ssm or sthree');

/** An ISO 8601 timestamp in UTC with milliseconds, as produced by `Date.toISOString`. */
export const Instant = z.iso.datetime({ precision: 3 });
