import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import type { Hooks } from '../backup-ports.ts';
import { WarmUpFailed } from '../contract/errors.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { minuteMs } from '../shared/time.ts';
import { createClientCache } from './clients.ts';
import { deadlines } from './deadlines.ts';
import { hasErrorName } from './responses.ts';

/** The user's own functions in this Region. https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html */
export const hooks: Adapter<Hooks> = (runtime) => {
  const clients = createClientCache(runtime, (options) => new LambdaClient(options));
  return {
    call: async (FunctionName, payload) => {
      const command = new InvokeCommand({ FunctionName, Payload: Buffer.from(JSON.stringify(payload)) });
      const { Payload, FunctionError } = await clients(runtime.settings.region, 'hook')
        .send(command)
        .catch((error: unknown) => {
          throw hasErrorName(error, 'TimeoutError')
            ? new WarmUpFailed(
                `${FunctionName} did not respond within ${Math.floor(deadlines.hook.requestTimeout / minuteMs)} minutes`,
              )
            : error;
        });
      const response = Buffer.from(Payload ?? []).toString();
      if (FunctionError) throw new WarmUpFailed(`${FunctionName} failed: ${response.slice(0, 1000)}`);
      return JSON.parse(response || 'null');
    },
  };
};
