import type { PublishCommandInput } from '@aws-sdk/client-sns';
import * as z from 'zod';
import { type Conditions, evaluateIamConditions } from '../../../iam/conditions.ts';
import { matchesAction, matchesResource } from '../../../iam/policy.ts';
import { AwsError } from '../../service.ts';
import type { PublishPermission } from '../sns.ts';

export interface MessageContent {
  readonly subject?: string;
  readonly message: string;
}

const MAX_BYTES = 262_144;

export const invalidSnsParameterError = (detail: string): AwsError =>
  new AwsError('InvalidParameter', `Invalid parameter: ${detail}`);

/** "UTF-8 text with no line breaks or control characters, and less than 100 characters long" (Publish). */
export const checkSubject = (subject: string | undefined): void => {
  if (subject === undefined) return;
  const characters = [...subject];
  if (characters.length === 0 || characters.length > 100 || /[\p{Cc}\u2028\u2029]/u.test(subject))
    throw invalidSnsParameterError('Subject');
};

/** Validates a Publish request as the service does. Returns the message and the subject. */
export const checkPublish = (input: PublishCommandInput): MessageContent => {
  if (!input.Message) throw invalidSnsParameterError('Empty message');
  if (Buffer.byteLength(input.Message) > MAX_BYTES) throw invalidSnsParameterError('Message too long');
  checkSubject(input.Subject);
  if (input.MessageStructure)
    throw invalidSnsParameterError('MessageStructure Reason: the sandbox only accepts plain messages');
  return { message: input.Message, ...(input.Subject !== undefined && { subject: input.Subject }) };
};

/** A subscription, which is always treated as confirmed. */
interface Subscription {
  readonly arn: string;
  readonly protocol: string;
  readonly endpoint: string;
}

export interface Topic {
  readonly arn: string;
  readonly name: string;
  readonly region: string;
  /**
   * If absent, the default policy applies. It allows the owning account to publish, as well as services acting on its
   * behalf.
   */
  readonly policy?: unknown;
  readonly subscriptions: readonly Subscription[];
}

/** The policy that SNS applies to a topic that was created without one. */
export const buildDefaultTopicPolicy = (topicArn: string, account: string) => ({
  Version: '2008-10-17',
  Id: '__default_policy_ID',
  Statement: [
    {
      Sid: '__default_statement_ID',
      Effect: 'Allow',
      Principal: { AWS: '*' },
      Action: [
        'SNS:GetTopicAttributes',
        'SNS:SetTopicAttributes',
        'SNS:AddPermission',
        'SNS:RemovePermission',
        'SNS:DeleteTopic',
        'SNS:Subscribe',
        'SNS:ListSubscriptionsByTopic',
        'SNS:Publish',
      ],
      Resource: topicArn,
      Condition: { StringEquals: { 'AWS:SourceOwner': account } },
    },
  ],
});

const stringList = z
  .union([z.string(), z.boolean().transform(String), z.array(z.string())])
  .transform((value) => [value].flat());

const Statement = z.strictObject({
  Sid: z.string().optional(),
  Effect: z.enum(['Allow', 'Deny']),
  Principal: z.union([
    z.literal('*').transform((): Record<string, string[]> => ({ AWS: ['*'] })),
    z.record(z.string(), stringList),
  ]),
  Action: stringList,
  Resource: stringList,
  Condition: z.record(z.string(), z.record(z.string(), stringList)).default({}),
});

const asList = (value: unknown): unknown => (Array.isArray(value) ? value : [value]);

const Policy = z.object({ Statement: z.preprocess(asList, z.array(Statement)) });

/**
 * Checks that the sandbox can evaluate a topic policy. The error has one line for each part that it cannot evaluate.
 */
export const checkTopicPolicy = (policy: unknown, topicArn: string): void => {
  const { error } = Policy.safeParse(policy);
  if (error) throw new TypeError(`policy of ${topicArn}: ${z.prettifyError(error)}`);
};

const toConditionKeys = ({ sourceArn, sourceAccount, servicePrincipal }: PublishPermission): Conditions => ({
  'aws:SourceArn': sourceArn,
  'aws:SourceAccount': sourceAccount,
  'aws:SourceOwner': sourceAccount,
  'aws:SecureTransport': 'true',
  'aws:PrincipalIsAWSService': 'true',
  'aws:PrincipalServiceName': servicePrincipal,
});

/**
 * Whether a service is allowed to publish for this source. An explicit deny takes precedence over any allow, and the
 * default is to deny. If a condition cannot be evaluated, a Deny applies but an Allow does not.
 */
export const allowsPublication = (policy: unknown, permission: PublishPermission): boolean => {
  const request = toConditionKeys(permission);
  const matchingStatements = Policy.parse(policy).Statement.filter(
    ({ Effect, Principal, Action, Resource, Condition }) => {
      const { AWS = [], Service = [] } = Principal;
      const conditions = Object.entries(Condition).flatMap(([operator, block]) =>
        Object.entries(block).map(([key, values]) => ({ operator, key, values })),
      );
      const conditionResult = evaluateIamConditions(conditions, request);
      return (
        (AWS.includes('*') || Service.includes(permission.servicePrincipal)) &&
        Action.some((pattern) => matchesAction(pattern, 'sns:Publish')) &&
        Resource.some((pattern) => matchesResource(pattern, permission.topicArn, request)) &&
        (typeof conditionResult === 'boolean' ? conditionResult : Effect === 'Deny')
      );
    },
  );
  return matchingStatements.length > 0 && matchingStatements.every(({ Effect }) => Effect === 'Allow');
};
