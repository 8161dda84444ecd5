import * as z from 'zod';
import { type Deployment, deploymentNames } from './deployment.ts';
import { channels } from './names.ts';

/** The response from `Reconcile` to a test page request, with the result for each topic in its Region. */
export const PagingTest = z.object({
  topics: z.array(
    z.object({
      channel: z.enum(channels),
      /** The reason why SNS rejected the page. */
      failure: z.string().optional(),
      /** The number of confirmed subscriptions. Absent if it could not be read. */
      subscriptions: z.number().optional(),
    }),
  ),
});
export type PagingTest = z.infer<typeof PagingTest>;

/**
 * Returns the alarm that a test forces. It exists in every Region, only pages, and is the least likely to be in ALARM
 * already. A dedicated alarm would use up one of the stack's few remaining resources.
 */
export const getTestAlarmName = (deployment: Deployment): string =>
  deploymentNames(deployment).operationAlarm('executions-timed-out');
