import { EventBridgeClient, PutEventsCommand } from '@aws-sdk/client-eventbridge';
import { names } from '../contract/names.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Bus } from '../ports.ts';
import { createClientCache } from './clients.ts';

/** EventBridge's default bus. https://docs.aws.amazon.com/eventbridge/latest/APIReference/API_PutEvents.html */
export const bus: Adapter<Bus> = (runtime) => {
  const client = createClientCache(runtime, (options) => new EventBridgeClient(options));

  return {
    emit: async ({ type, detail }) => {
      const entry = { Source: names.eventSource, DetailType: type, Detail: JSON.stringify(detail) };
      const { FailedEntryCount, Entries } = await client(runtime.settings.region).send(
        new PutEventsCommand({ Entries: [entry] }),
      );
      // EventBridge returns status 200 even if it rejects an entry.
      if (FailedEntryCount !== 0) throw new Error(`EventBridge rejected ${type}: ${Entries?.[0]?.ErrorMessage}`);
    },
  };
};
