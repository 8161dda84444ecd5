import { GetParametersCommand, type Parameter, PutParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { deploymentNames } from '../contract/deployment.ts';
import type { Region } from '../contract/region.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Parameters } from '../ports.ts';
import { attempt } from '../shared/call-result.ts';
import { retryWhileThrottled } from '../shared/retry-throttled.ts';
import type { Parameter as View } from '../views.ts';
import { createBatchedReader } from './batched-reader.ts';
import { createClientCache } from './clients.ts';
import { requireField } from './responses.ts';

/** The maximum number of names in one `GetParameters` call. */
const maxNames = 10;

/**
 * Parameter Store. Each Region allows 40 reads per second for the whole account, including clients, so reads are
 * batched. During an outage, the clients alone may exhaust that quota. A failover must not fail because of that, so
 * throttled reads in this Region are retried. Writes, which are limited to three per second, are also retried.
 * https://docs.aws.amazon.com/general/latest/gr/ssm.html
 */
export const parameters: Adapter<Parameters> = (runtime) => {
  const { clock, settings } = runtime;
  // Retries quickly, because clients compete for the same quota and each of them polls once a second.
  const fastRetries = { clock, maxPauseMs: 200 };
  const client = createClientCache(runtime, (options) => new SSMClient(options));

  const readBatch = async (region: Region, names: readonly string[]): Promise<ReadonlyMap<string, Parameter>> => {
    const { Parameters = [], InvalidParameters = [] } = await client(region).send(
      new GetParametersCommand({ Names: [...names] }),
    );
    // A version is requested as `name:3`. The response returns `:3` as the selector.
    const parametersByName = new Map(
      Parameters.map((parameter) => [
        `${requireField(parameter.Name, 'a name')}${parameter.Selector ?? ''}`,
        parameter,
      ]),
    );
    const isComplete = names.every((name) => parametersByName.has(name) || InvalidParameters.includes(name));
    if (!isComplete) throw new Error('the AWS response is missing some of the parameters');
    return parametersByName;
  };
  const read = createBatchedReader(runtime, maxNames, (region: Region, names: readonly string[]) =>
    region === settings.region
      ? retryWhileThrottled(fastRetries, () => readBatch(region, names))
      : readBatch(region, names),
  );
  const readOne: Parameters['read'] = (region, name) => attempt(async () => toParameterView(await read(region, name)));
  const { switchParameter, acknowledgedParameter } = deploymentNames(settings.config);

  return {
    read: readOne,
    readSwitch: (region, datastore) => readOne(region, switchParameter(datastore)),
    readAcknowledgement: (region, datastore) => readOne(region, acknowledgedParameter(datastore)),

    write: async (Name, Value) => {
      const { Version } = await retryWhileThrottled(runtime, () =>
        client(settings.region).send(new PutParameterCommand({ Name, Value, Type: 'String', Overwrite: true })),
      );
      return requireField(Version, 'a version');
    },
  };
};

const toParameterView = (parameter: Parameter | undefined): View | undefined => {
  if (!parameter) return undefined;
  const { Value, Version, Type, LastModifiedDate } = parameter;
  if (typeof Value !== 'string' || !Number.isSafeInteger(Version))
    throw new Error('the AWS response is missing a value or its version');
  return {
    value: Value,
    version: requireField(Version, 'a version'),
    ...(LastModifiedDate && { changedAt: LastModifiedDate }),
    ...(Type === 'SecureString' && { isEncrypted: true }),
  };
};
