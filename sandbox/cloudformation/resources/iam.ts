import * as z from 'zod';
import { resourceType, type Targets } from '../resource-type.ts';

const Roles = z.array(z.string());

const buildRoleArn = (name: string, account: string) => `arn:aws:iam::${account}:role/${name}`;

export const iamPolicy = resourceType(
  z.strictObject({ PolicyName: z.string(), PolicyDocument: z.unknown(), Roles: Roles.min(1) }),
  ({ PolicyName, PolicyDocument, Roles }, { account, targets }) => {
    for (const role of Roles) targets.iam.allow(buildRoleArn(role, account), PolicyDocument);
    return { ref: PolicyName };
  },
);

export const iamManagedPolicy = resourceType(
  z.strictObject({
    PolicyDocument: z.unknown(),
    ManagedPolicyName: z.string().optional(),
    Path: z.string().default('/'),
    Description: z.string().optional(),
    Roles: Roles.default([]),
  }),
  ({ PolicyDocument, ManagedPolicyName, Path, Roles }, context) => {
    const { account, targets } = context;
    const arn = `arn:aws:iam::${account}:policy${Path}${ManagedPolicyName ?? context.generateName(128)}`;
    targets.policies.set(arn, PolicyDocument);
    for (const role of Roles) targets.iam.allow(buildRoleArn(role, account), PolicyDocument);
    return { ref: arn, attributes: { PolicyArn: arn } };
  },
);

const InlinePolicy = z.strictObject({ PolicyName: z.string(), PolicyDocument: z.unknown() });

export const iamRole = resourceType(
  z.strictObject({
    AssumeRolePolicyDocument: z.unknown(),
    RoleName: z.string().max(64).optional(),
    Path: z.string().default('/'),
    Policies: z.array(InlinePolicy).default([]),
    ManagedPolicyArns: z.array(z.string()).default([]),
    // The sandbox does not have the boundary policy, so a role can perform actions that its boundary would deny in AWS.
    PermissionsBoundary: z.string().optional(),
    Tags: z
      .array(z.strictObject({ Key: z.string(), Value: z.string() }))
      .max(50)
      .default([]),
    // These properties do not affect the role's permissions.
    Description: z.string().optional(),
    MaxSessionDuration: z.number().optional(),
  }),
  ({ AssumeRolePolicyDocument, RoleName, Path, Policies, ManagedPolicyArns, Tags }, context) => {
    const { account, targets } = context;
    const name = RoleName ?? context.generateName(64);
    const arn = `arn:aws:iam::${account}:role${Path}${name}`;
    targets.iam.trust(arn, AssumeRolePolicyDocument);
    targets.iam.tag(arn, Object.fromEntries(Tags.map(({ Key, Value }) => [Key, Value])));
    targets.trusts.set(arn, AssumeRolePolicyDocument);
    for (const { PolicyDocument } of Policies) targets.iam.allow(arn, PolicyDocument);
    for (const policy of ManagedPolicyArns) targets.iam.allow(arn, getManagedPolicyDocument(policy, targets));
    return { ref: name, attributes: { Arn: arn, RoleId: `AROA${context.generateName(40).slice(-12)}` } };
  },
);

const logActions = ['logs:CreateLogGroup', 'logs:CreateLogStream', 'logs:PutLogEvents'];
const networkInterfaceActions = [
  'ec2:CreateNetworkInterface',
  'ec2:DescribeNetworkInterfaces',
  'ec2:DescribeSubnets',
  'ec2:DeleteNetworkInterface',
  'ec2:AssignPrivateIpAddresses',
  'ec2:UnassignPrivateIpAddresses',
];

/** AWS managed policies that functions use ("AWS managed policies for AWS Lambda"). */
const managedPolicyActions: Readonly<Record<string, readonly string[]>> = {
  AWSLambdaBasicExecutionRole: logActions,
  AWSLambdaVPCAccessExecutionRole: [...logActions, ...networkInterfaceActions],
  AWSXRayDaemonWriteAccess: ['xray:PutTraceSegments', 'xray:PutTelemetryRecords'],
};

/** Returns the document of a managed policy: either a supported AWS managed policy or a deployed policy. */
const getManagedPolicyDocument = (arn: string, { policies }: Pick<Targets, 'policies'>): unknown => {
  const grantedActions = arn.startsWith('arn:aws:iam::aws:policy/')
    ? managedPolicyActions[arn.split('/').at(-1) ?? '']
    : undefined;
  const document = grantedActions
    ? { Statement: [{ Effect: 'Allow', Action: grantedActions, Resource: '*' }] }
    : policies.get(arn);
  if (!document) throw new Error(`ManagedPolicyArns: the sandbox does not support ${arn}`);
  return document;
};
