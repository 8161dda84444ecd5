import { type EcsService, formatServiceName } from '../../../functions/contract/ecs-services.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { listLaggingServices } from '../../../functions/paging/lead/groups.ts';
import { isBlocking } from '../../../functions/problems/problem.ts';
import { formatServiceState, type RegionalServiceState } from '../../../functions/restart/service-state.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import { groupItems } from '../../output/group-items.ts';
import { gdf } from '../../output/programs.ts';
import { indented, type Line, table, warning } from '../../output/text.ts';

/** What gdf prints about ECS services, for both datastores and caches. Every function in this file is pure. */

export const areAllServicesCurrent = (services: readonly RegionalServiceState[] = []): boolean =>
  listLaggingServices(services).length === 0;

const styles = {
  unchanged: undefined,
  follows: 'good',
  restarting: 'warn',
  behind: 'warn',
  unknown: 'warn',
  stuck: 'bad',
} as const satisfies Record<RegionalServiceState['state'], unknown>;

/** Formats a blank line and a table with one row per service. Empty if there are no services. */
export const formatServiceLines = (services: readonly RegionalServiceState[] = []): readonly Line[] => {
  const rows = services.map((item) => [
    formatServiceName(item),
    item.region,
    { text: item.state, style: styles[item.state] },
    item.detail,
  ]);
  if (rows.length === 0) return [];
  return [
    '',
    ...[...table(['ECS SERVICE', 'REGION', 'STATE', 'DETAIL'], rows), ...formatFindingLines(services)].map(indented),
  ];
};

/**
 * The service warnings for an overview. Omits unreachable Regions and restarts in progress, which the overview's
 * headline and rows already show.
 */
export const listServiceWarnings = (services: readonly RegionalServiceState[] = []): readonly Line[] => [
  ...listLaggingServices(services)
    .filter(({ state }) => state !== 'restarting')
    .map((item) => ({ text: formatWarning(item), style: styles[item.state] })),
  ...formatFindingLines(services),
];

/**
 * The cause of `unknown` is in the Region, not the service. Omitting the service name lets one line cover all caches.
 */
const formatWarning = (item: RegionalServiceState): string =>
  item.state === 'unknown'
    ? `Cannot confirm that the ECS services in ${item.region} have the current endpoint: ${withFullStop(item.detail)}`
    : formatServiceState(item);

/** Warns before a cutover to `region` about its services that are scaled to zero. Empty if there are none. */
export const listIdleWarnings = (region: Region, idleServices: readonly EcsService[] = []): readonly string[] =>
  idleServices.length === 0
    ? []
    : [
        `These ECS services in ${region} have no tasks: ${idleServices.map(formatServiceName).join(', ')}. To serve traffic there, scale them up after the cutover.`,
      ];

/** A hundred services could each have a finding for the `latest` tag. */
const maxFindings = 5;

/** Lists the problems that would affect the next restart, most severe first. */
const formatFindingLines = (services: readonly RegionalServiceState[]): readonly Line[] => {
  const sortedFindings = services
    .flatMap(({ region, findings = [] }) => findings.map((item) => ({ ...item, region, blocks: isBlocking(item) })))
    .toSorted((a, b) => Number(b.blocks) - Number(a.blocks));
  const findingGroups = groupItems(sortedFindings, ({ reason, detail }) => `${reason}: ${detail}`);
  const hiddenCount = findingGroups.length - maxFindings;
  return [
    ...findingGroups.slice(0, maxFindings).map((group): Line => {
      const [{ reason, detail, blocks }] = group;
      const regions = group.map(({ region }) => region).join(' and ');
      return { text: `${reason} in ${regions}: ${detail}`, style: blocks ? 'bad' : 'warn' };
    }),
    ...(hiddenCount > 0 ? [warning(`${gdf} ready shows ${hiddenCount} more.`)] : []),
  ];
};

/** Builds the `services` field of the JSON output. Absent if there are no services. */
export const toServicesJson = (services: readonly RegionalServiceState[] = []) =>
  services.length === 0 ? undefined : services.map(({ isSilent: _, isIdle: __, ...rest }) => rest);
