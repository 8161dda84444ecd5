import type { ConfigInput } from '../../functions/contract/config.ts';
import { formatServiceName } from '../../functions/contract/ecs-services.ts';
import { gdf } from '../programs.ts';
import { hang, type Line } from '../text.ts';
import type { CacheClient } from './choose-services.ts';
import { peeringNote } from './config-text.ts';
import { type ContainerChange, listContainerChanges, usesIamAuth } from './service-changes.ts';

const searchLimitsNote =
  'gdf searches only ECS services and cannot detect hosts in secrets, files or images. For your other clients, see docs/deploy.md#connect-your-applications';

/** Describes the ECS services that were found, what to paste into each one, and the order of the changes. Pure. */
export const describeDiscoveredServices = (clients: readonly CacheClient[], config: ConfigInput): readonly Line[] => {
  const listedClients = clients.filter(({ exclusionReason }) => exclusionReason === undefined);
  const cachesWithoutClients = Object.keys({ ...config.datastores, ...config.backups }).filter(
    (name) => !clients.some(({ cache }) => cache === name),
  );
  const noClientsNote =
    cachesWithoutClients.length > 0
      ? `gdf did not find an endpoint of ${cachesWithoutClients.join(', ')} in any task definition. `
      : '';
  return [
    ...[...Map.groupBy(listedClients, ({ cache }) => cache)].flatMap(([cache, group]) =>
      describeCacheServices(cache, group, config),
    ),
    ...describeExcludedServices(clients),
    ...(listedClients.length > 0 ? formatRolloutSteps(listedClients, config) : []),
    '',
    `${noClientsNote}${searchLimitsNote}`,
  ];
};

const describeCacheServices = (
  cache: string,
  clients: readonly CacheClient[],
  config: ConfigInput,
): readonly Line[] => {
  const changes = clients.flatMap((client) =>
    listContainerChanges(client, config).map(({ container, change }) => ({
      ...client,
      change,
      detail: client.containers.length > 1 ? `container ${container}` : undefined,
    })),
  );
  const readyClients = clients.filter((client) => listContainerChanges(client, config).length === 0);
  const blocks = [...Map.groupBy(changes, ({ change }) => JSON.stringify(change)).values()];
  const clientsWithoutRole = clients.filter((client) => !client.hasExecutionRole && !readyClients.includes(client));
  return [
    '',
    { text: `ECS services that use ${cache} (added to its ecsServices):`, style: 'strong' },
    ...(Object.hasOwn(config.datastores, cache) ? [formatIndentedLine(2, peeringNote)] : []),
    ...(readyClients.length > 0 ? [formatListItem(`No change is needed in ${formatServices(readyClients)}`)] : []),
    ...blocks.flatMap((group) => [
      formatListItem(formatServices(group)),
      ...group.slice(0, 1).flatMap(({ change }) => formatContainerChange(change)),
    ]),
    ...(clientsWithoutRole.length > 0
      ? [formatListItem(`Create an execution role for ${formatServices(clientsWithoutRole)}`)]
      : []),
  ];
};

const formatContainerChange = ({ moved: movedVariables, secrets, notes }: ContainerChange): readonly Line[] => {
  const entries = secrets.map(
    ({ name, valueFrom }, index) =>
      `{"name": ${JSON.stringify(name)}, "valueFrom": ${JSON.stringify(valueFrom)}}${index < secrets.length - 1 ? ',' : ''}`,
  );
  const instruction =
    movedVariables.length > 0 ? `Remove ${movedVariables.join(', ')} from "environment", and add` : 'Add';
  return [
    ...(entries.length > 0
      ? [formatIndentedLine(4, `${instruction} to "secrets":`), ...entries.map((entry) => formatIndentedLine(6, entry))]
      : []),
    ...notes.map((note) => formatIndentedLine(4, note)),
  ];
};

const describeExcludedServices = (clients: readonly CacheClient[]): readonly Line[] => {
  const excludedClients = clients.filter(({ exclusionReason }) => exclusionReason !== undefined);
  if (excludedClients.length === 0) return [];
  return [
    '',
    { text: 'ECS services that use a cache but will not be restarted:', style: 'strong' },
    ...[...Map.groupBy(excludedClients, ({ cache, exclusionReason }) => `for ${cache}: ${exclusionReason}`)].map(
      ([reason, group]) => formatListItem(`${formatServices(group)}, ${reason}`),
    ),
  ];
};

const formatRolloutSteps = (listedClients: readonly CacheClient[], config: ConfigInput): readonly Line[] => {
  const clientsToChange = listedClients.filter((client) => listContainerChanges(client, config).length > 0);
  const pagingNote = 'An hour after the deployment, RestartWouldFail pages you for each listed service that';
  if (clientsToChange.length === 0)
    return ['', `${pagingNote} cannot be restarted. ${gdf} ready lists them immediately.`];
  // The IAM authentication parameters are created only if `ecsServices` is set.
  const canDeferRestarts = !clientsToChange.some(({ cache }) => usesIamAuth(config, cache));
  const deferralHint = canDeferRestarts
    ? 'If you need more time, deploy with plainParameters: true instead of ecsServices until step 2 is done.'
    : 'If you need more time, list only the services that you are changing now.';
  return [
    '',
    { text: 'Change the services in this order:', style: 'strong' },
    ...[
      'Deploy this configuration. Its parameters are created within two minutes. Until then, a task that reads one fails to start.',
      `Give the execution roles the policy that ${gdf} checklist prints. Then update the task definitions and deploy the services.`,
      `Check them with ${gdf} ready`,
    ].map((text, index) => [`  ${index + 1}. `, hang, text]),
    [
      '  ',
      hang,
      { text: `${pagingNote} does not read its parameter yet or cannot be restarted. ${deferralHint}`, style: 'warn' },
    ],
  ];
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

const formatListItem = (text: string): Line => ['  - ', hang, text];

const formatIndentedLine = (margin: number, text: string): Line => [' '.repeat(margin), hang, text];
