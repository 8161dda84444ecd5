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
import { formatDuration } from '../../../functions/shared/time.ts';
import { formatForTerminal, type PrintOptions } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { type Line, mergeRepeatedLines, type Piece, table, warning } from '../../output/text.ts';
import type { ActiveRun } from '../../runs/active-run.ts';
import {
  buildCacheMigrationCommands,
  listIsolationWarnings,
  listUnprovenWarnings,
  type RemainingCache,
} from './cache-migration.ts';
import type { Plan } from './plan-move.ts';
import { type EvacuationRequest, formatEvacuateCommand } from './request.ts';

/** Formats an evacuation plan: one row per datastore, followed by each guard's reason once. Pure. */
export const formatPlanLines = (plans: readonly Plan[]): readonly Line[] => {
  const rows = plans.map((plan) => [plan.name, plan.to ?? '', formatLoss(plan), formatDryRunResult(plan)]);
  const reasons = Map.groupBy(
    plans.flatMap((plan) => (plan.step === 'hold' ? plan.objections.map((item) => ({ ...item, plan })) : [])),
    ({ guard }) => guard,
  );
  return [
    ...table(['DATASTORE', 'TO', 'WRITES LOST', 'DRY RUN'], rows),
    ...(reasons.size > 0 ? [''] : []),
    ...[...reasons].map(
      ([guard, [firstBlocker]]) => `${guard}, for ${firstBlocker?.plan.name}: ${firstBlocker?.reason}`,
    ),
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
  { from }: EvacuationRequest,
  session: PrintOptions & { readonly config: Config },
): readonly Line[] => {
  const warnings = plans.flatMap(({ name, step, to }) => {
    const datastore = session.config.datastores[name];
    if (step !== 'start' || !datastore) return [];
    const move = { stage: 'offered', from, to } as const;
    const dnsWarning = getDnsWarning(datastore, { ...move, isOriginUnconfirmed: true });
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
}

/** Describes the resources that an evacuation does not move. Pure. */
export const formatRemainingResources = (
  { withoutStandby, caches }: RemainingResources,
  { from }: EvacuationRequest,
  session: PrintOptions,
): string[] => [
  ...(withoutStandby.length > 0
    ? ['', `These datastores will not move, but their only standby is in ${from}: ${withoutStandby.join(', ')}.`]
    : []),
  ...(caches.length > 0
    ? ['', `These caches have no standby and will stay in ${from}. To move them, start with:`]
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
  const isAwaitingApproval = plans.some((plan) => plan.step === 'skip' && plan.run.state === 'asks');
  const approvalLines = isAwaitingApproval
    ? ['', 'To respond to the approval requests:', `  ${gdf} approve --all${flags}`]
    : [];
  return [...formatOverrideLines(plans, request, flags), ...approvalLines];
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
