import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import * as z from 'zod';
import { namesIn } from '../contract/deployment.ts';
import { noteRequest, RestartNote } from '../contract/restarts.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Restarts } from '../restart-ports.ts';
import { attemptOrUnknown } from '../shared/call-result.ts';
import { clientsOf } from './clients.ts';

const Answer = z.object({ note: RestartNote });

/** Invokes `Restart` by its fixed name, because other Regions do not know the name of its journal table. */
export const restarts: Adapter<Restarts> = (runtime) => {
  const client = clientsOf(runtime, (options) => new LambdaClient(options));
  const FunctionName = namesIn(runtime.settings.config).restart;
  return {
    noteIn: (region) =>
      attemptOrUnknown(async () => {
        const command = new InvokeCommand({ FunctionName, Payload: JSON.stringify(noteRequest) });
        const { FunctionError, Payload } = await client(region, 'invoke').send(command);
        if (FunctionError !== undefined) throw new Error(`${FunctionName} failed: check its log`);
        return Answer.parse(JSON.parse(Payload?.transformToString() || 'null')).note;
      }),
  };
};
