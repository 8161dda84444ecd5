import { serviceName } from '../../functions/contract/ecs-services.ts';
import { listLaggingServices } from '../../functions/paging/lead/groups.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { formatServiceState, type RegionalServiceState } from '../../functions/restart/service-state.ts';
import { withFullStop } from '../../functions/shared/sentence.ts';
import { groupsBy } from '../groups-by.ts';
import { gdf } from '../programs.ts';
import { indented, type Line, table, warning } from '../text.ts';

/** The ECS services section of `gdf status`, for both datastores and caches. Every function in this file is pure. */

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
export const serviceLines = (services: readonly RegionalServiceState[] = []): readonly Line[] => {
  const rows = services.map((each) => [
    serviceName(each),
    each.region,
    { text: each.state, style: styles[each.state] },
    each.detail,
  ]);
  if (rows.length === 0) return [];
  return [
    '',
    ...[...table(['ECS SERVICE', 'REGION', 'STATE', 'DETAIL'], rows), ...findingLines(services)].map(indented),
  ];
};

/**
 * The service warnings for an overview. Omits unreachable Regions and restarts in progress, which the overview's
 * headline and rows already show.
 */
export const serviceWarnings = (services: readonly RegionalServiceState[] = []): readonly Line[] => [
  ...listLaggingServices(services)
    .filter(({ state }) => state !== 'restarting')
    .map((each) => ({ text: formatWarning(each), style: styles[each.state] })),
  ...findingLines(services),
];

/**
 * The cause of `unknown` is in the Region, not the service. Omitting the service name lets one line cover all caches.
 */
const formatWarning = (each: RegionalServiceState): string =>
  each.state === 'unknown'
    ? `Cannot confirm that the ECS services in ${each.region} have the current endpoint: ${withFullStop(each.detail)}`
    : formatServiceState(each);

/** A hundred services could each have a finding for the `latest` tag. */
const maxFindings = 5;

/**
 * Lists the problems that would affect the next restart, most severe first. The row of a stuck service already shows
 * its cause.
 */
const findingLines = (services: readonly RegionalServiceState[]): readonly Line[] => {
  const found = services
    .flatMap(({ region, state, findings = [] }) =>
      findings
        .map((each) => ({ ...each, region, blocks: isBlocking(each) }))
        .filter(({ blocks }) => !blocks || state !== 'stuck'),
    )
    .toSorted((a, b) => Number(b.blocks) - Number(a.blocks));
  const all = groupsBy(found, ({ reason, detail }) => `${reason}: ${detail}`);
  const more = all.length - maxFindings;
  return [
    ...all.slice(0, maxFindings).map((group): Line => {
      const [{ reason, detail, blocks }] = group;
      const regions = group.map(({ region }) => region).join(' and ');
      return { text: `${reason} in ${regions}: ${detail}`, style: blocks ? 'bad' : 'warn' };
    }),
    ...(more > 0 ? [warning(`${gdf} ready shows ${more} more.`)] : []),
  ];
};

/** Builds the `services` field of the JSON output. Absent if there are no services. */
export const serviceData = (services: readonly RegionalServiceState[] = []) =>
  services.length === 0 ? undefined : services.map(({ isSilent: _, isIdle: __, ...rest }) => rest);
