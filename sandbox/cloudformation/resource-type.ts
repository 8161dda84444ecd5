import { createHash } from 'node:crypto';
import type * as z from 'zod';
import type { Service } from '../aws/service.ts';
import type { Cloudwatch } from '../aws/services/cloudwatch.ts';
import type { Dynamodb } from '../aws/services/dynamodb.ts';
import type { Events } from '../aws/services/events.ts';
import type { Logs } from '../aws/services/logs.ts';
import type { Route53 } from '../aws/services/route53.ts';
import type { S3 } from '../aws/services/s3.ts';
import type { Sns } from '../aws/services/sns.ts';
import type { Sqs } from '../aws/services/sqs.ts';
import type { States } from '../aws/services/states.ts';
import type { Iam } from '../iam.ts';
import type { LambdaRuntime } from '../lambda.ts';
import type { Schedules } from '../schedules.ts';
import { isObject } from './intrinsics.ts';

/** A resource as the rest of its stack refers to it. */
export interface ResourceHandle {
  /** The value of `Ref`. */
  readonly ref: string;
  /** The values of `Fn::GetAtt`. */
  readonly attributes?: Readonly<Record<string, string>>;
}

export interface DeployContext {
  readonly stack: string;
  readonly logicalId: string;
  readonly region: string;
  readonly account: string;
  readonly targets: Targets;
  /** Generates a name that is at most `maxLength` characters long. */
  readonly generateName: (maxLength: number) => string;
  /** Returns an asset's path, given its key in the assets bucket. */
  readonly asset: (objectKey: string) => string | undefined;
}

export interface ResourceType {
  /**
   * Parses the resolved properties and creates the resource. Throws an `Error` that identifies the invalid property.
   */
  readonly deploy: (properties: unknown, context: DeployContext) => ResourceHandle | Promise<ResourceHandle>;
}

/**
 * Defines a resource type from a schema that only accepts the supported properties, and a function that creates the
 * resource.
 */
export const resourceType = <T>(
  properties: z.ZodType<T>,
  deploy: (properties: T, context: DeployContext) => ResourceHandle | Promise<ResourceHandle>,
): ResourceType => ({
  deploy: (rawProperties, context) => {
    const parsed = properties.safeParse(rawProperties);
    if (parsed.success) return deploy(parsed.data, context);
    const problems = parsed.error.issues.map((issue) =>
      issue.code === 'unrecognized_keys'
        ? `the sandbox does not support ${[...issue.path, issue.keys.join(', ')].join('.')}`
        : `${issue.path.join('.')}: ${issue.message}`,
    );
    throw new Error(problems.join('; '));
  },
});

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

/**
 * Generates `<stack>-<logical id>-<suffix>`, as CloudFormation does for an unnamed resource. The suffix is derived from
 * the stack, Region and logical id, so that it is stable across sandbox runs. The first two parts are truncated if the
 * name would be too long.
 */
export const generatePhysicalName = (
  { stack, region, logicalId }: { stack: string; region: string; logicalId: string },
  maxLength: number,
): string => {
  const digest = createHash('sha256').update(`${stack}/${region}/${logicalId}`).digest();
  const suffix = [...digest.subarray(0, 12)].map((byte) => alphabet.charAt(byte % alphabet.length)).join('');
  const availableLength = maxLength - suffix.length - 2;
  // Checkers find a function by its logical id, so the deployment name must not take space away from that id.
  const { length } = stack.replace(/^[a-z0-9]+-(?=failover-)/, '');
  const stackPart = stack.slice(
    0,
    Math.max(Math.min(length, Math.floor(availableLength / 2)), availableLength - logicalId.length),
  );
  return `${stackPart}-${logicalId.slice(0, availableLength - stackPart.length)}-${suffix}`;
};

/** The simulated services in which deployed resources are created. */
export interface Targets {
  readonly iam: Pick<Iam, 'allow' | 'trust' | 'tag'>;
  /** The documents of the deployed managed policies, by ARN. */
  readonly policies: Map<string, unknown>;
  readonly trusts: TrustPolicies;
  readonly permissions: Permissions;
  readonly lambda: Pick<LambdaRuntime, 'deploy' | 'find'>;
  readonly states: Pick<States, 'createStateMachine'>;
  readonly schedules: Pick<Schedules, 'add'>;
  readonly events: Pick<Events, 'putRule'>;
  readonly cloudwatch: Pick<Cloudwatch, 'service'>;
  readonly ssm: Service;
  readonly sns: Pick<Sns, 'ensureTopic' | 'setTopicPolicy' | 'subscribe'>;
  readonly sqs: Pick<Sqs, 'putQueue' | 'putMapping'>;
  readonly s3: Pick<S3, 'ensureBucket' | 'setBucketPolicy'>;
  readonly route53: Pick<Route53, 'ensureHealthCheck' | 'ensureRecords'>;
  readonly logs: Pick<Logs, 'ensureGroup'>;
  readonly dynamodb: Pick<Dynamodb, 'ensureTable'>;
}

/**
 * A statement in a function's resource policy, which allows a principal other than the account's roles to invoke it.
 */
export interface Permission {
  readonly functionArn: string;
  readonly principal: string;
  readonly sourceArn?: string | undefined;
  readonly sourceAccount?: string | undefined;
}

/** The resource policies of all functions. */
export class Permissions {
  readonly #granted: Permission[] = [];

  add(permission: Permission): void {
    this.#granted.push(permission);
  }

  /**
   * Whether this service is allowed to invoke the function for this source. A statement without a source allows any
   * source.
   */
  allow(request: Required<Permission>): boolean {
    return this.#granted.some(
      ({ functionArn, principal, sourceArn, sourceAccount }) =>
        toUnqualifiedArn(functionArn) === toUnqualifiedArn(request.functionArn) &&
        principal === request.principal &&
        (sourceArn === undefined || isArnLike(sourceArn, request.sourceArn)) &&
        (sourceAccount === undefined || sourceAccount === request.sourceAccount),
    );
  }
}

/** `arn:aws:lambda:<region>:<account>:function:<name>`, without version or alias. */
const toUnqualifiedArn = (arn: string): string => arn.split(':').slice(0, 7).join(':');

/** Implements ArnLike, which Lambda uses to compare SourceArn. */
const isArnLike = (pattern: string, arn: string): boolean =>
  new RegExp(
    `^${pattern
      .replaceAll(/[.+^${}()|[\]\\]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll('?', '.')}$`,
  ).test(arn);

/** Tracks which services can assume which roles, based on the roles' trust policies. */
export class TrustPolicies {
  readonly #services = new Map<string, ReadonlySet<string>>();

  set(roleArn: string, document: unknown): void {
    const statements = isObject(document) ? [document.Statement].flat() : [];
    const allowStatements = statements.filter(isObject).filter(({ Effect }) => Effect === 'Allow');
    const services = allowStatements.flatMap(({ Principal }) =>
      isObject(Principal) ? [Principal.Service].flat() : [],
    );
    this.#services.set(roleArn, new Set(services.map(String)));
  }

  /** Throws the service's error unless its principal is allowed to assume the role. */
  check(roleArn: string, { service, refusal: errorMessage }: { service: string; refusal: string }): void {
    const trustedServices = this.#services.get(roleArn);
    if (!trustedServices) throw new Error(`the role ${roleArn} does not exist`);
    if (!trustedServices.has(service)) throw new Error(`${errorMessage} (${roleArn} does not trust ${service})`);
  }
}
