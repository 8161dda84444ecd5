import * as z from 'zod';
import { resourceType } from '../resource-type.ts';

const IgnoredProperty = z.unknown().optional();

/** The sandbox models the interval and the threshold as a single health check delay. */
export const healthCheck = resourceType(
  z.strictObject({
    HealthCheckConfig: z.strictObject({
      Type: z.literal('HTTPS'),
      FullyQualifiedDomainName: z.string(),
      Port: z.literal(443).optional(),
      ResourcePath: z.string().startsWith('/'),
      EnableSNI: IgnoredProperty,
      RequestInterval: z.literal([10, 30]).optional(),
      FailureThreshold: IgnoredProperty,
      Inverted: z.boolean().default(false),
    }),
    HealthCheckTags: IgnoredProperty,
  }),
  ({ HealthCheckConfig: { FullyQualifiedDomainName, ResourcePath, Inverted } }, { targets, generateName }) => {
    const id = generateName(64);
    targets.route53.ensureHealthCheck({ id, host: FullyQualifiedDomainName, path: ResourcePath, isInverted: Inverted });
    return { ref: id, attributes: { HealthCheckId: id } };
  },
);

const FailoverSet = z.strictObject({
  Name: z.string(),
  Type: z.literal('CNAME'),
  TTL: z.coerce.number(),
  ResourceRecords: z.array(z.string().transform((Value) => ({ Value }))),
  SetIdentifier: z.string(),
  Failover: z.enum(['PRIMARY', 'SECONDARY']),
  HealthCheckId: z.string().optional(),
});

export const recordSetGroup = resourceType(
  z.strictObject({ HostedZoneId: z.string(), RecordSets: z.array(FailoverSet) }),
  ({ HostedZoneId, RecordSets }, { targets, generateName }) => {
    targets.route53.ensureRecords(HostedZoneId, RecordSets);
    return { ref: generateName(128) };
  },
);
