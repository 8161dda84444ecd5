import type { Config } from '../../functions/contract/config.ts';
import { regionsWithServices, serviceName, servicesOf } from '../../functions/contract/ecs-services.ts';
import { unexplained, unnamed } from '../../functions/contract/placeholders.ts';
import { dataLosingGuards } from '../../functions/decision/guards.ts';
import { toMoveAnyway } from '../../functions/paging/pages/run-advice.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { type Reader, typedIn } from '../audience.ts';
import { gdf } from '../programs.ts';
import { type Line, type Piece, table } from '../text.ts';
import type { OpenRun } from './datastore-state.ts';
import { commandOf, type Order } from './order.ts';
import { objects, type Plan } from './rehearse.ts';
import { commandsToLeave, type LeftCache } from './way-out.ts';

/** Formats an evacuation plan: one row per datastore, followed by each guard's reason once. Pure. */
export const planLines = (plans: readonly Plan[], { failover }: Order): readonly Line[] => {
  const rows = plans.map((plan) => [plan.name, plan.to ?? '', ...(failover ? [lossOf(plan)] : []), verdictOf(plan)]);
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

const lossOf = (plan: Plan): string => {
  if (plan.step !== 'start' && plan.step !== 'hold') return '';
  return plan.lossMs === undefined ? 'unknown' : `about ${durationOf(plan.lossMs)}`;
};

const otherRun: Readonly<Record<OpenRun['state'], string>> = {
  works: 'not needed: a run is in progress',
  waits: 'skipped: a run is waiting for evidence',
  asks: 'skipped: a run is waiting for approval',
};

const verdictOf = (plan: Plan): Piece => {
  if (plan.step === 'none') return 'not needed: already in that Region';
  if (plan.step === 'skip') return { text: otherRun[plan.run.state], style: 'warn' };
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
      servicesOf(listing, region).map((each) => ({ name, service: `${serviceName(each)} in ${region}` })),
    );
  });
  if (uses.length === 0) return [];
  return [
    '',
    'These ECS services must be restarted to pick up the new endpoint, which takes several minutes:',
    ...[...Map.groupBy(uses, ({ service }) => service)].map(
      ([service, those]) => `  ${service}, for ${those.map(({ name }) => name).join(', ')}`,
    ),
  ];
};

/** The other resources that depend on the Region. */
export interface LeftBehind {
  readonly withoutStandby: readonly string[];
  readonly caches: readonly LeftCache[];
}

/** Describes the resources that an evacuation does not move. Pure. */
export const leftBehindLines = ({ withoutStandby, caches }: LeftBehind, { from }: Order, session: Reader): string[] => [
  ...(withoutStandby.length > 0
    ? ['', `These datastores will not move, but their only standby is in ${from}: ${withoutStandby.join(', ')}.`]
    : []),
  ...(caches.length > 0
    ? ['', `These caches have no standby and will stay in ${from}. To move them, start with:`]
    : []),
  ...commandsToLeave(caches).map((command) => `  ${typedIn(session, command)}`),
];

/** Suggests commands to get past blocked dry runs. Pure. */
export const remedyLines = (plans: readonly Plan[], order: Order, flags: string): string[] => {
  if (order.failover) {
    const isAsking = plans.some((plan) => plan.step === 'skip' && plan.run.state === 'asks');
    const answer = isAsking ? ['', 'To respond to the approval requests:', `  ${gdf} approve --all${flags}`] : [];
    return [...overrideLines(plans, order, flags), ...answer];
  }
  const names = plans.filter((plan) => !objects(plan) && plan.step !== 'none').map(({ name }) => name);
  const isOutage = plans.some(
    (plan) =>
      (plan.step === 'hold' && plan.objections.some(({ guard }) => guard === 'OutageInProgress')) ||
      (plan.step === 'skip' && objects(plan)),
  );
  return [
    ...anywayLines(plans, order, flags),
    ...(isOutage ? ['', `If ${order.from} is down:`, `  ${commandOf({ ...order, failover: true }, flags)}`] : []),
    ...(names.length > 0 ? ['', 'To move only the others:', `  ${commandOf({ ...order, names }, flags)}`] : []),
  ];
};

/**
 * Suggests one command for all datastores that are blocked only by DNS. It omits datastores that have other blockers.
 */
const anywayLines = (plans: readonly Plan[], order: Order, flags: string): string[] => {
  const movable = plans.filter((plan) => !objects(plan) || (plan.step === 'hold' && plan.staleDns !== undefined));
  if (!movable.some(objects)) return [];
  const names = movable.length === plans.length ? order.names : movable.map(({ name }) => name);
  return ['', `${toMoveAnyway}:`, `  ${commandOf({ ...order, names, allowStaleDns: true }, flags)}`];
};

/** Suggests one command per set of guards, so that each datastore overrides only the guards that blocked it. */
const overrideLines = (plans: readonly Plan[], order: Order, flags: string): string[] => {
  const held = Map.groupBy(
    plans.flatMap((plan) => (plan.step === 'hold' ? [plan] : [])),
    ({ against }) => against.join(),
  );
  return [...held.values()].flatMap((these) => {
    const override = these[0]?.against ?? [];
    const mayLose = override.some((guard) => dataLosingGuards.includes(guard));
    const by = order.by ?? (mayLose ? unnamed : undefined);
    const names = these.map(({ name }) => name);
    return [
      '',
      `To override the guards${mayLose ? ' (this may lose data, so someone else must approve)' : ''}:`,
      `  ${commandOf({ ...order, names, override, reason: order.reason ?? unexplained, by }, flags)}`,
    ];
  });
};
