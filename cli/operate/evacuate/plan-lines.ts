import type { Config } from '../../../functions/contract/config.ts';
import {
  formatServiceName,
  listEcsServices,
  listRegionsWithServices,
} from '../../../functions/contract/ecs-services.ts';
import { namePlaceholder, reasonPlaceholder } from '../../../functions/contract/placeholders.ts';
import { dataLosingGuards } from '../../../functions/decision/guards.ts';
import { getDnsWarning } from '../../../functions/paging/lead/dns-warning.ts';
import { getPathWarning, getServiceWarning } from '../../../functions/paging/lead/reachability.ts';
import { moveAnywayLabel } from '../../../functions/paging/pages/run-advice.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { formatForTerminal, type PrintOptions } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { type Line, mergeRepeatedLines, type Piece, table, warning } from '../../output/text.ts';
import type { ActiveRun } from '../../runs/active-run.ts';
import {
  buildCacheMigrationCommands,
  isMovable,
  listIsolationWarnings,
  listUnprovenWarnings,
  type RemainingCache,
} from './cache-migration.ts';
import { blocksEvacuation, type Plan } from './plan-move.ts';
import { type EvacuationRequest, formatEvacuateCommand } from './request.ts';

/** Formats an evacuation plan: one row per datastore, followed by each guard's reason once. Pure. */
export const formatPlanLines = (plans: readonly Plan[], { failover }: EvacuationRequest): readonly Line[] => {
  const rows = plans.map((plan) => [
    plan.name,
    plan.to ?? '',
    ...(failover ? [formatLoss(plan)] : []),
    formatDryRunResult(plan),
  ]);
  const reasons = Map.groupBy(
    plans.flatMap((plan) => (plan.step === 'hold' ? plan.objections.map((item) => ({ ...item, plan })) : [])),
    ({ guard }) => guard,
  );
  const staleDnsPlan = plans.find((plan) => plan.step === 'start' && plan.staleDns !== undefined);
  return [
    ...table(['DATASTORE', 'TO', ...(failover ? ['WRITES LOST'] : []), 'DRY RUN'], rows),
    ...(reasons.size > 0 ? [''] : []),
    ...[...reasons].map(
      ([guard, [firstBlocker]]) => `${guard}, for ${firstBlocker?.plan.name}: ${firstBlocker?.reason}`,
    ),
    ...(staleDnsPlan?.step === 'start' ? ['', `Overridden, for ${staleDnsPlan.name}: ${staleDnsPlan.staleDns}`] : []),
  ];
};

const formatLoss = (plan: Plan): string => {
  if (plan.step !== 'start' && plan.step !== 'hold') return '';
  return plan.lossMs === undefined ? 'unknown' : `about ${formatDuration(plan.lossMs)}`;
};

const openRunLabels: Readonly<Record<ActiveRun['state'], string>> = {
  works: 'not needed: a run is in progress',
  waits: 'skipped: a run is waiting for evidence',
  asks: 'skipped: a run is waiting for approval',
};

const formatDryRunResult = (plan: Plan): Piece => {
  if (plan.step === 'none') return 'not needed: already in that Region';
  if (plan.step === 'skip') return { text: openRunLabels[plan.run.state], style: 'warn' };
  if (plan.step === 'fail') return { text: `failed: ${plan.failure}`, style: 'bad' };
  const guards = plan.objections.map(({ guard }) => guard).join(', ');
  if (plan.step === 'hold') return { text: `would stop: ${guards}`, style: 'bad' };
  if (plan.staleDns !== undefined) return { text: 'passed; DNS clients will not follow', style: 'warn' };
  if (plan.needsApproval) return { text: 'passed; someone else must approve', style: 'warn' };
  return guards === '' ? { text: 'passed', style: 'good' } : { text: `would wait: ${guards}`, style: 'warn' };
};

/** Lists the configured ECS services of the datastores that would move, without duplicates. Pure. */
export const formatRequiredRestarts = (
  plans: readonly Plan[],
  { datastores }: Pick<Config, 'datastores'>,
  blockers: readonly string[],
): readonly string[] => {
  const uses = plans.flatMap(({ name, step }) => {
    const listing = (step === 'start' && datastores[name]) || {};
    return listRegionsWithServices(listing).flatMap((region) =>
      listEcsServices(listing, region).map((item) => ({ name, service: `${formatServiceName(item)} in ${region}` })),
    );
  });
  if (uses.length === 0) return [];
  return [
    '',
    blockers.length > 0
      ? 'These ECS services need the new endpoints:'
      : 'The new endpoints restart these ECS services in minutes, but do not scale them up:',
    ...[...Map.groupBy(uses, ({ service }) => service)].map(
      ([service, group]) => `  ${service}, for ${group.map(({ name }) => name).join(', ')}`,
    ),
    ...blockers,
  ];
};

/** Warns if applications may be unable to reach the new primaries. Pure. */
export const listPathWarnings = (
  plans: readonly Plan[],
  { from, failover }: EvacuationRequest,
  session: PrintOptions & { readonly config: Config },
): readonly Line[] => {
  const warnings = plans.flatMap(({ name, step, to }) => {
    const datastore = session.config.datastores[name];
    if (step !== 'start' || !datastore) return [];
    const move = { stage: 'offered', from, to } as const;
    const dnsWarning = getDnsWarning(datastore, { ...move, isOriginUnconfirmed: failover === true });
    return [dnsWarning, getServiceWarning(datastore, move), getPathWarning(datastore, move)].flatMap((advice) =>
      advice ? { name, text: formatForTerminal(session, advice) } : [],
    );
  });
  return warnings.length > 0 ? ['', ...mergeRepeatedLines(warnings).map(warning)] : [];
};

/** The other resources that depend on the Region. */
export interface RemainingResources {
  readonly withoutStandby: readonly string[];
  readonly caches: readonly RemainingCache[];
  /** The evacuation would split the caches of a service. */
  readonly wouldSplit?: boolean;
}

/** Describes the resources that an evacuation does not move. Pure. */
export const formatRemainingResources = (
  { withoutStandby, caches, wouldSplit }: RemainingResources,
  { from, failover }: EvacuationRequest,
  session: PrintOptions,
): string[] => [
  ...(withoutStandby.length > 0
    ? ['', `These datastores will not move, but their only standby is in ${from}: ${withoutStandby.join(', ')}.`]
    : []),
  ...(caches.length > 0
    ? [
        '',
        `These caches have no standby and will stay in ${from}. To move them${wouldSplit && !failover && caches.every(isMovable) ? ' together with the datastores, run this instead' : ', start with'}:`,
      ]
    : []),
  ...buildCacheMigrationCommands(caches).map((command) => `  ${formatForTerminal(session, command)}`),
  ...[...listUnprovenWarnings(caches), ...listIsolationWarnings(caches)].map((advice) =>
    formatForTerminal(session, advice),
  ),
];

/** Suggests commands to get past blocked dry runs. Pure. */
export const formatSuggestedCommands = (
  plans: readonly Plan[],
  request: EvacuationRequest,
  flags: string,
): string[] => {
  if (request.failover) {
    const isAwaitingApproval = plans.some((plan) => plan.step === 'skip' && plan.run.state === 'asks');
    const approvalLines = isAwaitingApproval
      ? ['', 'To respond to the approval requests:', `  ${gdf} approve --all${flags}`]
      : [];
    return [...formatOverrideLines(plans, request, flags), ...approvalLines];
  }
  const names = plans.filter((plan) => !blocksEvacuation(plan) && plan.step !== 'none').map(({ name }) => name);
  const isOutage = plans.some(
    (plan) =>
      (plan.step === 'hold' && plan.objections.some(({ guard }) => guard === 'OutageInProgress')) ||
      (plan.step === 'skip' && blocksEvacuation(plan)),
  );
  return [
    ...formatStaleDnsLines(plans, request, flags),
    ...(isOutage
      ? ['', `If ${request.from} is down:`, `  ${formatEvacuateCommand({ ...request, failover: true }, flags)}`]
      : []),
    ...(names.length > 0
      ? ['', 'To move only the others:', `  ${formatEvacuateCommand({ ...request, names }, flags)}`]
      : []),
  ];
};

/**
 * Suggests one command for all datastores that are blocked only by DNS. It omits datastores that have other blockers.
 */
const formatStaleDnsLines = (plans: readonly Plan[], request: EvacuationRequest, flags: string): string[] => {
  const movablePlans = plans.filter(
    (plan) => !blocksEvacuation(plan) || (plan.step === 'hold' && plan.staleDns !== undefined),
  );
  if (!movablePlans.some(blocksEvacuation)) return [];
  const names = movablePlans.length === plans.length ? request.names : movablePlans.map(({ name }) => name);
  return ['', `${moveAnywayLabel}:`, `  ${formatEvacuateCommand({ ...request, names, allowStaleDns: true }, flags)}`];
};

/** Suggests one command per set of guards, so that each datastore overrides only the guards that blocked it. */
const formatOverrideLines = (plans: readonly Plan[], request: EvacuationRequest, flags: string): string[] => {
  const blockedPlans = Map.groupBy(
    plans.flatMap((plan) => (plan.step === 'hold' ? [plan] : [])),
    ({ against: guardsToOverride }) => guardsToOverride.join(),
  );
  return [...blockedPlans.values()].flatMap((group) => {
    const override = group[0]?.against ?? [];
    const mayLoseData = override.some((guard) => dataLosingGuards.includes(guard));
    const by = request.by ?? (mayLoseData ? namePlaceholder : undefined);
    const names = group.map(({ name }) => name);
    return [
      '',
      `To override the guards${mayLoseData ? ' (this may lose data, so someone else must approve)' : ''}:`,
      `  ${formatEvacuateCommand({ ...request, names, override, reason: request.reason ?? reasonPlaceholder, by }, flags)}`,
    ];
  });
};
