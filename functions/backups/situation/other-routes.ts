import type { Advice } from '../../contract/advice.ts';
import { advice } from '../../contract/advice.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { Region } from '../../contract/region.ts';
import { toGdfCommand } from '../../paging/pages/gdf-command.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { isSameCluster } from '../clusters.ts';
import type { Cutover, Restore } from './actions.ts';
import { check } from './check.ts';
import { chooseSlot } from './choose-slot.ts';
import { asDryRun, toRequest } from './commands.ts';
import type { Offer } from './offers.ts';
import { offerReplacement } from './offers.ts';
import type { Route } from './plan.ts';
import { getTargetRegion, hasObstacle } from './plan.ts';
import type { Situation } from './situation.ts';
import { entersIsolation, getSlot } from './situation.ts';
import type { Slot } from './slots.ts';
import { describeObstacle, describeSettingsToAdd, instructions } from './wording.ts';

/** What the advice for an outage says about the routes that are not the best. */

export interface OtherRoutes {
  /** What to do if the application cannot follow the best route. */
  readonly hint?: string;
  readonly facts?: readonly Advice[];
  readonly offers?: readonly Offer[];
}

/**
 * A cluster that is in the way can be used or replaced, and only the operator knows what its data is worth. If the best
 * route has a prerequisite, a cutover that would work now is offered too.
 */
export const describeOtherUse = (situation: Situation, best: Route, others: readonly Route[]): OtherRoutes => {
  const to = 'to' in best.target ? best.target.to : undefined;
  const isWorthOffering = ({ target }: Route): boolean =>
    !to || isUncertain(best) || target.kind !== 'cutOver' || !isLastResort(situation, getSlot(situation, target.to));
  const isOtherUse = ({ target, steps: [{ kind }] }: Route): boolean =>
    'to' in target && isSameCluster(to, target.to) && ['delete', 'preview', 'cutOver', 'connect'].includes(kind);
  // `describeOtherRegion` has the restores that would work, unless the best route is to create an empty cluster.
  const worksNow = ({ target, obstacles }: Route): boolean =>
    obstacles.length === 0 && (!to || target.kind === 'cutOver');
  const candidates = others.filter(isWorthOffering);
  const other = candidates.find(isOtherUse) ?? candidates.find(worksNow);
  if (!other || (to && best.obstacles.length + other.obstacles.length === 0)) return {};
  const [step] = other.steps;
  if (step.kind === 'delete') return { offers: [offerReplacement(situation, step.cluster, other)] };
  const run = step.kind === 'preview' ? step.of : (other.target as Restore | Cutover);
  const forRestore = to
    ? 'To see what a new restore would require, if its data is too old'
    : `To check whether ${run.to.region} can restore it`;
  const label = run.kind === 'restore' ? forRestore : `To check whether clients can use ${run.to.id} instead`;
  return { offers: [{ ...asDryRun(toRequest(situation, run)), label, purpose: 'CheckFirst', condition: 'if' }] };
};

const isLastResort = (situation: Situation, { region, contents }: Slot): boolean =>
  entersIsolation(situation, region) || valueOrUndefined(contents?.count)?.isEmpty === true;

/**
 * A Region that responds may be unable to create a cluster, and applications may be unable to reach the other one. The
 * advice therefore also covers the Region that the best route does not use.
 */
export const describeOtherRegion = (situation: Situation, route: Route, others: readonly Route[]): OtherRoutes => {
  const other = others.find(
    (each) => each.target.kind === 'restore' && getTargetRegion(each) !== getTargetRegion(route),
  );
  const [from, to] = [situation.active?.region, getTargetRegion(route)];
  if (from === undefined || to === undefined || hasObstacle(route, 'WasDeleted')) return {};
  if (!other)
    return isUncertain(route)
      ? { facts: describeBlockedRegion(situation, getRecoveryRegion(situation.cache, to)) }
      : {};
  return to === from ? describeFallback(situation, route, other) : describeStaying(situation, other, { from, to });
};

/** Whether a route depends on a repair, a deployment or a suspect backup, none of which may end the outage soon. */
const isUncertain = ({ obstacles }: Route): boolean =>
  obstacles.some(({ code }) =>
    ['WouldFail', 'Unreadable', 'NotConfigured', 'IdForeign', 'IdMember', 'Unreported', 'NoBackup'].includes(code),
  );

const describeFallback = (situation: Situation, route: Route, other: Route): OtherRoutes => {
  const [[first], [step]] = [route.steps, other.steps];
  if (step.kind === 'configure' && hasObstacle(route, 'IdActive'))
    return { facts: [instructions.configure(situation, step.region)] };
  if (step.kind !== 'restore' && step.kind !== 'preview' && step.kind !== 'delete')
    return isUncertain(route) ? { facts: [describeBlockedRoute(situation, other)] } : {};
  const request = toRequest(
    situation,
    step.kind === 'delete' ? { kind: 'preview', of: { kind: 'restore', to: step.cluster } } : step,
  );
  // An isolated network is the last resort.
  if (entersIsolation(situation, request.region) && !isUncertain(route)) return {};
  const label = `To ${step.kind === 'restore' ? 'restore it' : 'check a restore'} in ${request.region}, if that is not possible`;
  // A run that is refused or fails names this route itself. Its dry run has the warnings about the other Region.
  const terminal =
    first.kind !== 'restore' &&
    first.kind !== 'cutOver' &&
    advice`To check a restore in ${request.region}, if that is not possible: ${toGdfCommand(asDryRun(request))}`;
  return { offers: [{ ...request, label, condition: 'if', terminal }] };
};

const describeBlockedRoute = (situation: Situation, route: Route): string => {
  const causes = route.obstacles
    .filter(({ code }) => code !== 'IdActive')
    .map((obstacle) => describeObstacle(situation, obstacle));
  return `A restore in ${getTargetRegion(route)} would not work now: ${causes.join(', and ')}.`;
};

export const describeBlockedRegion = (situation: Situation, region: Region): readonly string[] =>
  check(situation, { kind: 'restore', to: chooseSlot(situation, region, {}) })
    .obstacles.slice(0, 1)
    .filter(({ code }) => code !== 'RegionDown')
    .map((obstacle) => `In ${region}: ${withFullStop(describeObstacle(situation, obstacle))}`);

/** Says what it would take to restore the cache where its clients are. */
const describeStaying = (situation: Situation, other: Route, move: Record<'from' | 'to', Region>): OtherRoutes => {
  const { from, to } = move;
  const [step] = other.steps;
  if (step.kind !== 'preview' && step.kind !== 'configure') return { facts: [describeBlockedRoute(situation, other)] };
  if (hasDeclaredPath(situation.cache, move)) return {};
  if (step.kind !== 'preview')
    return { facts: [`To restore it in ${from} instead, ${describeSettingsToAdd(situation.name, situation.cache)}`] };
  const [request, hint] = [
    toRequest(situation, step),
    `If your application cannot reach ${to}, restore the cache in ${from}.`,
  ];
  const label = `To check a restore in ${from} instead, which requires deleting ${step.of.to.id}`;
  return { hint, offers: [{ ...request, label, terminal: advice`${hint} To check: ${toGdfCommand(request)}` }] };
};
