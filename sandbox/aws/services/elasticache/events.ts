import type { DescribeEventsMessage, EventsMessage } from '@aws-sdk/client-elasticache';
import type { Call } from '../../service.ts';
import type { AccountState, Condition } from './account-state.ts';
import type { ClusterSpec } from './model.ts';
import { getEndpointNames } from './names.ts';

/**
 * Records the only event that the sandbox emits: a node or a serverless cache could not be created. The wording is not
 * AWS's. Promotions do not emit events.
 */
export const recordCreationFailure = (
  { core: context, events }: AccountState,
  cluster: ClusterSpec,
  condition: Condition,
): void => {
  const resourceType = cluster.kind === 'serverless' ? 'cache' : 'node';
  events.unshift({
    region: cluster.region,
    SourceIdentifier: getEndpointNames(cluster).nodes[0]?.id,
    SourceType: cluster.kind === 'serverless' ? 'serverless-cache' : 'cache-cluster',
    Message: `The ${resourceType} could not ${condition === 'restore-failed' ? 'load the backup' : 'be created'}.`,
    Date: new Date(context.clock.now()),
  });
};

/** Returns the latest events first. Defaults to the last hour. */
export const describeEvents =
  ({ core: context, events }: AccountState) =>
  (input: DescribeEventsMessage, call: Call): EventsMessage => {
    const since = Number(input.StartTime ?? context.clock.now() - (input.Duration ?? 60) * 60_000);
    const matchingEvents = events
      .filter((event) => event.region === call.region && Number(event.Date) >= since)
      .filter(({ SourceType }) => SourceType === (input.SourceType ?? SourceType))
      .filter(({ SourceIdentifier }) => SourceIdentifier === (input.SourceIdentifier ?? SourceIdentifier));
    return { Events: matchingEvents.map(({ region: _, ...event }) => event) };
  };
