import type { ConfigInput } from '../../../functions/contract/config.ts';
import { formatServiceName } from '../../../functions/contract/ecs-services.ts';
import { type CacheClient, isListed } from '../draft/choose-services.ts';
import { type ContainerChange, listContainerChanges, usesIamAuth } from './service-changes.ts';

/** Describes what to change in the ECS services of one cache. An indented line is JSON to paste. Pure. */
export const describeServiceChanges = (clients: readonly CacheClient[], config: ConfigInput): readonly string[] => {
  const eligibleClients = clients.filter(({ exclusionReason }) => exclusionReason === undefined);
  const changes = eligibleClients.flatMap((client) =>
    listContainerChanges(client, config).map(({ container, change }) => ({
      ...client,
      change,
      detail: client.containers.length > 1 ? `container ${container}` : undefined,
    })),
  );
  const clientsWithoutRole = eligibleClients.filter((client) => !client.hasExecutionRole && !isListed(client));
  const mustListFirst = !clients.some(isListed) && eligibleClients.some(({ cache }) => usesIamAuth(config, cache));
  return [
    ...(mustListFirst ? [iamNote] : []),
    ...[...Map.groupBy(changes, ({ change }) => JSON.stringify(change)).values()].flatMap((group) => [
      `${formatServices(group)}:`,
      ...group.slice(0, 1).flatMap(({ change }) => formatContainerChange(change)),
    ]),
    ...(clientsWithoutRole.length > 0 ? [`Create an execution role for ${formatServices(clientsWithoutRole)}.`] : []),
    ...[...Map.groupBy(clients, ({ exclusionReason }) => exclusionReason)].flatMap(([reason, group]) =>
      reason ? `${formatServices(group)} will not be restarted: ${reason}` : [],
    ),
  ];
};

const iamNote =
  'The cluster-id and region parameters exist only with ecsServices, so list a service and deploy before you change it. Finish within an hour, or RestartWouldFail pages you.';

const formatContainerChange = ({ moved: movedVariables, secrets, notes }: ContainerChange): readonly string[] => {
  const entries = secrets.map(
    ({ name, valueFrom }, index) =>
      `  {"name": ${JSON.stringify(name)}, "valueFrom": ${JSON.stringify(valueFrom)}}${index < secrets.length - 1 ? ',' : ''}`,
  );
  const instruction =
    movedVariables.length > 0 ? `Remove ${movedVariables.join(', ')} from "environment", and add` : 'Add';
  return [...(entries.length > 0 ? [`${instruction} to "secrets":`, ...entries] : []), ...notes];
};

/**
 * Formats a list of services, such as
 * `production/web, production/api (container app) in us-east-1; production/web in us-west-2`.
 */
const formatServices = (clients: readonly (CacheClient & { readonly detail?: string | undefined })[]): string =>
  [...Map.groupBy(clients, ({ region }) => region)]
    .map(([region, group]) => {
      const labels = group.map((client) => `${formatServiceName(client)}${client.detail ? ` (${client.detail})` : ''}`);
      return `${labels.join(', ')} in ${region}`;
    })
    .join('; ');
