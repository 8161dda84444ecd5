import { GetParametersCommand, type Parameter, PutParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import type { Region } from '../contract/region.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Parameters, Parameter as View } from '../ports.ts';
import { attempt, isThrottled } from '../shared/call-result.ts';
import { clientsOf } from './clients.ts';
import { given } from './given.ts';
import { inBatches } from './in-batches.ts';

/** The most names that `GetParameters` accepts. */
const maxNames = 10;

/** How long this Region's parameters are asked for again while Parameter Store throttles. */
const maxRetryMs = 4000;

/**
 * Parameter Store. A Region allows 40 reads per second for the whole account, clients included. So several names are
 * read in one call. In an outage, the clients alone may use up all reads. No failover may fail because of that, so a
 * throttled read in this Region is repeated. https://docs.aws.amazon.com/general/latest/gr/ssm.html
 */
export const parameters: Adapter<Parameters> = (runtime) => {
  const { clock, settings } = runtime;
  const client = clientsOf(runtime, (options) => new SSMClient(options));

  const readSome = async (region: Region, names: readonly string[]): Promise<ReadonlyMap<string, Parameter>> => {
    const { Parameters = [], InvalidParameters = [] } = await client(region).send(
      new GetParametersCommand({ Names: [...names] }),
    );
    // A version is requested as `name:3`. In the answer, `:3` is the selector.
    const found = new Map(Parameters.map((each) => [`${given(each.Name, 'a name')}${each.Selector ?? ''}`, each]));
    const isWhole = names.every((name) => found.has(name) || InvalidParameters.includes(name));
    if (!isWhole) throw new Error('AWS answered without some of the parameters');
    return found;
  };
  const readWithRetries: typeof readSome = async (region, names) => {
    const startedAt = clock.now().getTime();
    for (;;) {
      try {
        return await readSome(region, names);
      } catch (error) {
        const isOver = clock.now().getTime() - startedAt > maxRetryMs;
        if (region !== settings.region || isOver || !isThrottled(error)) throw error;
        await clock.sleep(100);
      }
    }
  };
  const read = inBatches(runtime, maxNames, readWithRetries);

  return {
    read: (region, name) => attempt(async () => viewOf(await read(region, name))),

    write: async (Name, Value) => {
      const { Version } = await client(runtime.settings.region).send(
        new PutParameterCommand({ Name, Value, Type: 'String', Overwrite: true }),
      );
      return given(Version, 'a version');
    },
  };
};

const viewOf = (parameter: Parameter | undefined): View | undefined => {
  if (!parameter) return undefined;
  const { Value, Version, Type, LastModifiedDate } = parameter;
  if (typeof Value !== 'string' || !Number.isSafeInteger(Version))
    throw new Error('AWS answered without a value and its version');
  return {
    value: Value,
    version: given(Version, 'a version'),
    ...(LastModifiedDate && { changedAt: LastModifiedDate }),
    ...(Type === 'SecureString' && { isEncrypted: true }),
  };
};
