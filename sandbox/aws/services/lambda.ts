import type {
  FunctionConfiguration,
  GetAccountSettingsResponse,
  GetAliasRequest,
  GetFunctionRequest,
  GetFunctionResponse,
  InvocationRequest,
  InvocationResponse,
  ListFunctionsRequest,
  ListFunctionsResponse,
} from '@aws-sdk/client-lambda';
import type { FunctionSpec, LambdaRuntime } from '../../lambda.ts';
import { AwsError, type Call, type Service } from '../service.ts';

/** Simulates the AWS Lambda API: describes and invokes the deployed functions. */
export const createLambdaService = ({ runtime }: { readonly runtime: LambdaRuntime }): Service => {
  const getSpec = (nameOrArn: string | undefined, { region, account }: Call): FunctionSpec => {
    const spec = runtime.find(nameOrArn ?? '', region);
    if (spec) return spec;
    const arn = nameOrArn?.startsWith('arn:') ? nameOrArn : `arn:aws:lambda:${region}:${account}:function:${nameOrArn}`;
    throw new AwsError('ResourceNotFoundException', `Function not found: ${arn}`, {
      status: 404,
      members: { Type: 'User' },
    });
  };
  const getFunctionConfiguration = ({ FunctionName }: GetFunctionRequest, call: Call): FunctionConfiguration =>
    describeFunction(getSpec(FunctionName, call));
  const getFunction = ({ FunctionName }: GetFunctionRequest, call: Call): GetFunctionResponse => ({
    Configuration: describeFunction(getSpec(FunctionName, call)),
    Code: { RepositoryType: 'S3' },
  });

  /** The marker is the name of the next function. Lambda's own markers are opaque. */
  const listFunctions = ({ Marker, MaxItems = 50 }: ListFunctionsRequest, { region }: Call): ListFunctionsResponse => {
    const functions = runtime.list(region).filter(({ name }) => Marker === undefined || name >= Marker);
    const [page, next] = [functions.slice(0, MaxItems), functions[MaxItems]];
    return { Functions: page.map(describeFunction), ...(next && { NextMarker: next.name }) };
  };

  const invoke = async (input: InvocationRequest, call: Call): Promise<InvocationResponse> => {
    const { InvocationType = 'RequestResponse', Payload = new Uint8Array() } = input;
    const functionName = getSpec(input.FunctionName, call).arn;
    if (InvocationType === 'DryRun') return { StatusCode: 204 };
    const result = await runtime.invoke({
      functionName,
      region: call.region,
      payload: Buffer.from(Payload).toString('utf8'),
      invocationType: InvocationType === 'Event' ? 'Event' : 'RequestResponse',
      from: call.from,
      ...(call.principal.kind === 'role' && { callerRoleArn: call.principal.roleArn }),
    });
    if (result.statusCode === 202) return { StatusCode: 202, Payload: toPayload('') };
    return {
      StatusCode: result.statusCode,
      ExecutedVersion: result.executedVersion,
      Payload: toPayload(result.payload),
      ...(result.functionError && { FunctionError: result.functionError }),
      ...(input.LogType === 'Tail' && { LogResult: Buffer.from(result.logTail).toString('base64') }),
    };
  };

  return {
    id: 'lambda',
    operations: {
      // The default account quota: https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
      GetAccountSettings: (): GetAccountSettingsResponse => ({
        AccountLimit: { ConcurrentExecutions: 1000, UnreservedConcurrentExecutions: 1000 },
      }),
      // As with `Invoke`, every alias and version of a sandbox function exists.
      GetAlias: ({ FunctionName, Name }: GetAliasRequest, call: Call) => ({
        AliasArn: `${getSpec(FunctionName, call).arn}:${Name}`,
        Name,
      }),
      GetRuntimeManagementConfig: ({ FunctionName }: GetFunctionRequest, call: Call) => ({
        FunctionArn: getSpec(FunctionName, call).arn,
        UpdateRuntimeOn: 'Auto',
      }),
      GetFunction: getFunction,
      GetFunctionConcurrency: ({ FunctionName }: GetFunctionRequest, call: Call) => {
        getSpec(FunctionName, call);
        return {};
      },
      GetFunctionConfiguration: getFunctionConfiguration,
      Invoke: invoke,
      ListFunctions: listFunctions,
    },
  };
};

/** Builds a payload with the `transformToString` method of SDK blobs. Only the bytes are sent on the wire. */
const toPayload = (text: string): InvocationResponse['Payload'] =>
  Object.assign(new Uint8Array(Buffer.from(text)), { transformToString: () => text });

/**
 * Describes a function as GetFunctionConfiguration does:
 * https://docs.aws.amazon.com/lambda/latest/api/API_FunctionConfiguration.html
 */
const describeFunction = (spec: FunctionSpec): FunctionConfiguration => ({
  FunctionName: spec.name,
  FunctionArn: spec.arn,
  Role: spec.roleArn,
  Handler: spec.handler,
  Runtime: 'nodejs26.x',
  Architectures: ['arm64'],
  PackageType: 'Zip',
  Timeout: Math.round(spec.timeoutMs / 1000),
  MemorySize: spec.memoryMb,
  Environment: { Variables: { ...spec.environment } },
  LoggingConfig: { LogFormat: 'Text', LogGroup: spec.logGroup },
  Version: '$LATEST',
  State: 'Active',
  LastUpdateStatus: 'Successful',
});
