import * as z from 'zod';
import type { AsyncConfig } from '../../lambda.ts';
import { type DeployContext, resourceType } from '../resource-type.ts';

const IgnoredProperty = z.unknown().optional();

export const lambdaFunction = resourceType(
  z.strictObject({
    FunctionName: z.string().max(64).optional(),
    Code: z.strictObject({ S3Bucket: z.string(), S3Key: z.string() }),
    Handler: z.string(),
    Role: z.string(),
    Runtime: z.string().regex(/^nodejs2[46]\.x$/, 'the sandbox runs nodejs24.x and nodejs26.x'),
    Environment: z.strictObject({ Variables: z.record(z.string(), z.string()).default({}) }).optional(),
    Timeout: z.number().default(3),
    MemorySize: z.number().default(128),
    LoggingConfig: z.looseObject({ LogGroup: z.string().optional() }).optional(),
    VpcConfig: z
      .looseObject({ SubnetIds: z.array(z.string()).min(1), SecurityGroupIds: z.array(z.string()).default([]) })
      .optional(),
    // These properties have no effect in the sandbox.
    Architectures: IgnoredProperty,
    Description: IgnoredProperty,
    EphemeralStorage: IgnoredProperty,
    ReservedConcurrentExecutions: z.number().min(1, 'the sandbox does not throttle by concurrency').optional(),
    RecursiveLoop: IgnoredProperty,
    Tags: IgnoredProperty,
    TracingConfig: IgnoredProperty,
  }),
  (properties, context) => {
    const { targets, region, account } = context;
    const { Code, Handler, Role, Timeout, MemorySize, VpcConfig } = properties;
    const codeDirectory = context.asset(Code.S3Key);
    if (!codeDirectory) throw new Error(`Code.S3Key: the assembly has no asset with the key ${Code.S3Key}`);
    const errorMessage = 'The role defined for the function cannot be assumed by Lambda.';
    targets.trusts.check(Role, { service: 'lambda.amazonaws.com', refusal: errorMessage });

    const name = properties.FunctionName ?? context.generateName(64);
    const arn = `arn:aws:lambda:${region}:${account}:function:${name}`;
    targets.lambda.deploy({
      name,
      arn,
      region,
      roleArn: Role,
      codeDirectory,
      handler: Handler,
      environment: properties.Environment?.Variables ?? {},
      timeoutMs: Timeout * 1_000,
      memoryMb: MemorySize,
      logGroup: properties.LoggingConfig?.LogGroup ?? `/aws/lambda/${name}`,
      inVpc: VpcConfig !== undefined,
      attachment: VpcConfig && { subnets: VpcConfig.SubnetIds, securityGroups: VpcConfig.SecurityGroupIds },
    });
    return { ref: name, attributes: { Arn: arn } };
  },
);

const getFunction = (nameOrArn: string, { targets, region }: DeployContext) => {
  const spec = targets.lambda.find(nameOrArn, region);
  if (!spec) throw new Error(`FunctionName: there is no function ${nameOrArn} in ${region}`);
  return spec;
};

export const lambdaEventInvokeConfig = resourceType(
  z.strictObject({
    FunctionName: z.string(),
    Qualifier: z.literal('$LATEST', 'the sandbox only runs $LATEST'),
    MaximumRetryAttempts: z.number().optional(),
    MaximumEventAgeInSeconds: z.number().optional(),
  }),
  ({ FunctionName, MaximumRetryAttempts, MaximumEventAgeInSeconds }, context) => {
    const asyncConfig: AsyncConfig = {
      ...(MaximumRetryAttempts === undefined ? {} : { maximumRetryAttempts: MaximumRetryAttempts }),
      ...(MaximumEventAgeInSeconds === undefined ? {} : { maximumEventAgeSeconds: MaximumEventAgeInSeconds }),
    };
    context.targets.lambda.deploy({ ...getFunction(FunctionName, context), asyncConfig });
    return { ref: `${FunctionName}|$LATEST` };
  },
);

export const lambdaPermission = resourceType(
  z.strictObject({
    Action: z.literal('lambda:InvokeFunction'),
    FunctionName: z.string(),
    Principal: z.string(),
    SourceArn: z.string().optional(),
    SourceAccount: z.string().optional(),
  }),
  ({ FunctionName, Principal, SourceArn, SourceAccount }, context) => {
    const functionArn = getFunction(FunctionName, context).arn;
    context.targets.permissions.add({
      functionArn,
      principal: Principal,
      sourceArn: SourceArn,
      sourceAccount: SourceAccount,
    });
    return { ref: context.generateName(100) };
  },
);
