import { partitionOf } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { serviceName } from '../../functions/contract/ecs-services.ts';
import { names } from '../../functions/contract/names.ts';
import { gdf } from '../programs.ts';
import { hang, type Line } from '../text.ts';
import type { CacheClient } from './choose-services.ts';
import { peeringNote } from './config-text.ts';
import { type ContainerChange, listContainerChanges, usesIamAuth } from './service-changes.ts';

const searchLimitsNote =
  'gdf searches only ECS services and cannot detect hosts in secrets, files or images. For your other clients, see docs/deploy.md#connect-your-applications';

/** Describes the ECS services that were found, what to paste into each one, and the order of the changes. Pure. */
export const servicesText = (clients: readonly CacheClient[], config: ConfigInput): readonly Line[] => {
  const listed = clients.filter(({ exclusionReason }) => exclusionReason === undefined);
  const withoutClients = Object.keys({ ...config.datastores, ...config.backups }).filter(
    (name) => !clients.some(({ cache }) => cache === name),
  );
  const none =
    withoutClients.length > 0
      ? `gdf did not find an endpoint of ${withoutClients.join(', ')} in any task definition. `
      : '';
  return [
    ...[...Map.groupBy(listed, ({ cache }) => cache)].flatMap(([cache, group]) =>
      describeCacheServices(cache, group, config),
    ),
    ...describeExcludedServices(clients),
    ...(listed.length > 0 ? steps(listed, config) : []),
    '',
    `${none}${searchLimitsNote}`,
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
  const ready = clients.filter((client) => listContainerChanges(client, config).length === 0);
  const blocks = [...Map.groupBy(changes, ({ change }) => JSON.stringify(change)).values()];
  const withoutRole = clients.filter((each) => !each.hasExecutionRole && !ready.includes(each));
  return [
    '',
    { text: `ECS services that use ${cache} (added to its ecsServices):`, style: 'strong' },
    ...(Object.hasOwn(config.datastores, cache) ? [indentedLine(2, peeringNote)] : []),
    ...(ready.length > 0 ? [item(`No change is needed in ${formatServices(ready)}`)] : []),
    ...blocks.flatMap((group) => [
      item(formatServices(group)),
      ...group.slice(0, 1).flatMap(({ change }) => changeText(change)),
    ]),
    ...(blocks.length > 0 ? [item('Add this statement to their execution roles:'), ...statement(cache, config)] : []),
    ...(withoutRole.length > 0 ? [item(`Create an execution role for ${formatServices(withoutRole)}`)] : []),
  ];
};

const changeText = ({ moved, secrets, notes }: ContainerChange): readonly Line[] => {
  const entries = secrets.map(
    ({ name, valueFrom }, index) =>
      `{"name": ${JSON.stringify(name)}, "valueFrom": ${JSON.stringify(valueFrom)}}${index < secrets.length - 1 ? ',' : ''}`,
  );
  const lead = moved.length > 0 ? `Remove ${moved.join(', ')} from "environment", and add` : 'Add';
  return [
    ...(entries.length > 0
      ? [indentedLine(4, `${lead} to "secrets":`), ...entries.map((entry) => indentedLine(6, entry))]
      : []),
    ...notes.map((note) => indentedLine(4, note)),
  ];
};

/**
 * The Region is a wildcard because one role often serves several Regions, and none of these parameters contains a
 * secret.
 */
const statement = (cache: string, { account, regions: [region = ''] }: ConfigInput): readonly Line[] =>
  [
    '{"Effect": "Allow", "Action": "ssm:GetParameters", "Resource":',
    ` "arn:${partitionOf(region)}:ssm:*:${account}:parameter${names.parametersOf(cache)}"}`,
  ].map((line) => indentedLine(6, line));

const describeExcludedServices = (clients: readonly CacheClient[]): readonly Line[] => {
  const unlisted = clients.filter(({ exclusionReason }) => exclusionReason !== undefined);
  if (unlisted.length === 0) return [];
  return [
    '',
    { text: 'ECS services that use a cache but will not be restarted:', style: 'strong' },
    ...[...Map.groupBy(unlisted, ({ cache, exclusionReason }) => `for ${cache}: ${exclusionReason}`)].map(
      ([reason, group]) => item(`${formatServices(group)}, ${reason}`),
    ),
  ];
};

const steps = (listed: readonly CacheClient[], config: ConfigInput): readonly Line[] => {
  const changed = listed.filter((client) => listContainerChanges(client, config).length > 0);
  const paging = 'An hour after the deployment, RestartWouldFail pages you for each listed service that';
  if (changed.length === 0) return ['', `${paging} cannot be restarted. ${gdf} ready lists them immediately.`];
  // The IAM authentication parameters are created only if `ecsServices` is set.
  const canWait = !changed.some(({ cache }) => usesIamAuth(config, cache));
  const longer = canWait
    ? 'If you need more time, deploy with plainParameters: true instead of ecsServices until step 2 is done.'
    : 'If you need more time, list only the services that you are changing now.';
  return [
    '',
    { text: 'Change the services in this order:', style: 'strong' },
    ...[
      'Deploy this configuration. Its parameters are created within two minutes. Until then, a task that reads one fails to start.',
      'Update the execution roles, then update the task definitions and deploy the services.',
      `Check them with ${gdf} ready`,
    ].map((text, index) => [`  ${index + 1}. `, hang, text]),
    [
      '  ',
      hang,
      { text: `${paging} does not read its parameter yet or cannot be restarted. ${longer}`, style: 'warn' },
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
      const labels = group.map((each) => `${serviceName(each)}${each.detail ? ` (${each.detail})` : ''}`);
      return `${labels.join(', ')} in ${region}`;
    })
    .join('; ');

const item = (text: string): Line => ['  - ', hang, text];

const indentedLine = (margin: number, text: string): Line => [' '.repeat(margin), hang, text];
