import type { Config } from '../../functions/contract/config.ts';
import { listEcsServices, regionsWithServices, serviceName } from '../../functions/contract/ecs-services.ts';
import { namePlaceholder, reasonPlaceholder } from '../../functions/contract/placeholders.ts';
import { dataLosingGuards } from '../../functions/decision/guards.ts';
import { toMoveAnyway } from '../../functions/paging/pages/run-advice.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { formatForTerminal, type PrintOptions } from '../format-advice.ts';
import { gdf } from '../programs.ts';
import { type Line, type Piece, table } from '../text.ts';
import { buildCacheExitCommands, type RemainingCache } from './cache-exit.ts';
import type { OpenRun } from './datastore-state.ts';
import { blocksEvacuation, type Plan } from './plan-move.ts';
import { type EvacuationRequest, formatEvacuateCommand } from './request.ts';

/** Formats an evacuation plan: one row per datastore, followed by each guard's reason once. Pure. */
export const planLines = (plans: readonly Plan[], { failover }: EvacuationRequest): readonly Line[] => {
  const rows = plans.map((plan) => [
    plan.name,
    plan.to ?? '',
    ...(failover ? [formatLoss(plan)] : []),
    formatDryRunResult(plan),
  ]);
  const reasons = Map.groupBy(
    plans.flatMap((plan) => (plan.step === 'hold' ? plan.objections.map((each) => ({ ...each, plan })) : [])),
    ({ guard }) => guard,
  );
  const stale = plans.find((plan) => plan.step === 'start' && plan.staleDns !== undefined);
  return [
    ...table(['DATASTORE', 'TO', ...(failover ? ['WRITES LOST'] : []), 'DRY RUN'], rows),
    ...(reasons.size > 0 ? [''] : []),
    ...[...reasons].map(([guard, [first]]) => `${guard}, for ${first?.plan.name}: ${first?.reason}`),
    ...(stale?.step === 'start' ? ['', `Overridden, for ${stale.name}: ${stale.staleDns}`] : []),
  ];
};

const formatLoss = (plan: Plan): string => {
  if (plan.step !== 'start' && plan.step !== 'hold') return '';
  return plan.lossMs === undefined ? 'unknown' : `about ${formatDuration(plan.lossMs)}`;
};

const openRunLabels: Readonly<Record<OpenRun['state'], string>> = {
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
export const restartLines = (plans: readonly Plan[], { datastores }: Pick<Config, 'datastores'>): readonly string[] => {
  const uses = plans.flatMap(({ name, step }) => {
    const listing = (step === 'start' && datastores[name]) || {};
    return regionsWithServices(listing).flatMap((region) =>
      listEcsServices(listing, region).map((each) => ({ name, service: `${serviceName(each)} in ${region}` })),
    );
  });
  if (uses.length === 0) return [];
  return [
    '',
    'These ECS services must be restarted to pick up the new endpoint, which takes several minutes:',
    ...[...Map.groupBy(uses, ({ service }) => service)].map(
      ([service, group]) => `  ${service}, for ${group.map(({ name }) => name).join(', ')}`,
    ),
  ];
};

/** The other resources that depend on the Region. */
export interface LeftBehind {
  readonly withoutStandby: readonly string[];
  readonly caches: readonly RemainingCache[];
}

/** Describes the resources that an evacuation does not move. Pure. */
export const leftBehindLines = (
  { withoutStandby, caches }: LeftBehind,
  { from }: EvacuationRequest,
  session: PrintOptions,
): string[] => [
  ...(withoutStandby.length > 0
    ? ['', `These datastores will not move, but their only standby is in ${from}: ${withoutStandby.join(', ')}.`]
    : []),
  ...(caches.length > 0
    ? ['', `These caches have no standby and will stay in ${from}. To move them, start with:`]
    : []),
  ...buildCacheExitCommands(caches).map((command) => `  ${formatForTerminal(session, command)}`),
];

/** Suggests commands to get past blocked dry runs. Pure. */
export const remedyLines = (plans: readonly Plan[], request: EvacuationRequest, flags: string): string[] => {
  if (request.failover) {
    const isAsking = plans.some((plan) => plan.step === 'skip' && plan.run.state === 'asks');
    const approvalLines = isAsking
      ? ['', 'To respond to the approval requests:', `  ${gdf} approve --all${flags}`]
      : [];
    return [...overrideLines(plans, request, flags), ...approvalLines];
  }
  const names = plans.filter((plan) => !blocksEvacuation(plan) && plan.step !== 'none').map(({ name }) => name);
  const isOutage = plans.some(
    (plan) =>
      (plan.step === 'hold' && plan.objections.some(({ guard }) => guard === 'OutageInProgress')) ||
      (plan.step === 'skip' && blocksEvacuation(plan)),
  );
  return [
    ...staleDnsLines(plans, request, flags),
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
const staleDnsLines = (plans: readonly Plan[], request: EvacuationRequest, flags: string): string[] => {
  const movable = plans.filter(
    (plan) => !blocksEvacuation(plan) || (plan.step === 'hold' && plan.staleDns !== undefined),
  );
  if (!movable.some(blocksEvacuation)) return [];
  const names = movable.length === plans.length ? request.names : movable.map(({ name }) => name);
  return ['', `${toMoveAnyway}:`, `  ${formatEvacuateCommand({ ...request, names, allowStaleDns: true }, flags)}`];
};

/** Suggests one command per set of guards, so that each datastore overrides only the guards that blocked it. */
const overrideLines = (plans: readonly Plan[], request: EvacuationRequest, flags: string): string[] => {
  const held = Map.groupBy(
    plans.flatMap((plan) => (plan.step === 'hold' ? [plan] : [])),
    ({ against }) => against.join(),
  );
  return [...held.values()].flatMap((group) => {
    const override = group[0]?.against ?? [];
    const mayLose = override.some((guard) => dataLosingGuards.includes(guard));
    const by = request.by ?? (mayLose ? namePlaceholder : undefined);
    const names = group.map(({ name }) => name);
    return [
      '',
      `To override the guards${mayLose ? ' (this may lose data, so someone else must approve)' : ''}:`,
      `  ${formatEvacuateCommand({ ...request, names, override, reason: request.reason ?? reasonPlaceholder, by }, flags)}`,
    ];
  });
};
