import { GetChangeCommand, Route53Client } from '@aws-sdk/client-route-53';
import type { Adapter } from '../middleware/runtime.ts';
import { createClientCache } from './clients.ts';
import { requireField } from './responses.ts';

/**
 * Reads whether a change has reached all of Route 53's DNS servers. One attempt.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/API_GetChange.html
 */
export const changeStatus: Adapter<(changeId: string) => Promise<'PENDING' | 'INSYNC'>> = (runtime) => {
  const clients = createClientCache(runtime, (options) => new Route53Client(options));
  return async (Id) => {
    const { ChangeInfo } = await clients(runtime.settings.region, 'route53').send(new GetChangeCommand({ Id }));
    return requireField(ChangeInfo?.Status, "the change's status");
  };
};
