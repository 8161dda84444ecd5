import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import * as z from 'zod';
import { deploymentNames } from '../contract/deployment.ts';
import { RestartRecord, restartRecordRequest } from '../contract/restarts.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Restarts } from '../restart-ports.ts';
import { attemptOrUnknown } from '../shared/call-result.ts';
import { createClientCache } from './clients.ts';

const RestartResponse = z.object({ note: RestartRecord });

/** Invokes `Restart` by its fixed name, because other Regions do not know the name of its journal table. */
export const restarts: Adapter<Restarts> = (runtime) => {
  const client = createClientCache(runtime, (options) => new LambdaClient(options));
  const FunctionName = deploymentNames(runtime.settings.config).restart;
  return {
    readRestartRecord: (region) =>
      attemptOrUnknown(async () => {
        const command = new InvokeCommand({ FunctionName, Payload: JSON.stringify(restartRecordRequest) });
        const { FunctionError, Payload } = await client(region, 'invoke').send(command);
        if (FunctionError !== undefined) throw new Error(`${FunctionName} failed: check its log`);
        return RestartResponse.parse(JSON.parse(Payload?.transformToString() || 'null')).note;
      }),
  };
};
