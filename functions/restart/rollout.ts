import type { Restart, Stuck } from '../contract/restarts.ts';
import type { CallResult } from '../ports.ts';
import type { DeploymentView, ServiceView } from '../restart-ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';

/** What became of a rollout. Nothing here leads to another call of ECS. */

/** Public reports of healthy rollouts go up to 11 minutes: https://github.com/pulumi/pulumi-awsx/issues/354 */
export const stallMs = 15 * minuteMs;
/** Until then, a read without the new deployment may only lag. */
const lagMs = 2 * minuteMs;
/** The lowest threshold of the circuit breaker. Without the breaker, ECS starts failing tasks for ever. */
const maxFailures = 3;

/**
 * Whether all tasks of a deployment have started since the change. For our own deployment, two clocks may differ a little.
 * Once a service has followed, no task from before is left, and only the task definition of the primary one is known.
 */
export const isFresh = (each: DeploymentView, { deployment, changedAt, followedAt }: Restart): boolean =>
  followedAt === undefined
    ? each.createdAt.getTime() >= Date.parse(changedAt) - (each.id === deployment ? minuteMs : 0)
    : each.isPrimary;

/** A task that drains may be in no count, but its deployment is still listed. */
export const isIdle = ({ desired, tasks, deployments }: ServiceView): boolean =>
  desired === 0 && tasks === 0 && deployments.length <= 1;

/** Why the deployment towards which ECS works cannot start its tasks. */
export const whyFailing = ({ deployments, desired }: ServiceView): string | undefined => {
  const primary = deployments.find(({ isPrimary }) => isPrimary);
  if (primary?.rollout === 'FAILED') return withReason('the deployment has failed', primary);
  return primary && primary.failed >= maxFailures && primary.running < desired
    ? `${primary.failed} new tasks have failed`
    : undefined;
};

interface Look {
  readonly read: CallResult<ServiceView | undefined>;
  /** The caches that have moved, and whose host a new task does not get. Undefined if the task definition was not read. */
  readonly unread: readonly string[] | undefined;
  readonly now: Date;
}

/**
 * A restart, by what ECS shows now. A stuck one stays `rolling`, because people or ECS may still finish it. One that has
 * ended is `rolling` again if a later task definition loses the host.
 */
export const judged = (restart: Restart, look: Look): Restart => {
  if (restart.state === 'rolling') return progressed(withClockOfRepair(restart, look), look);
  const view = valueIfAnswered(look.read);
  const isReverted = restart.state === 'follows' && view && !isIdle(view) && look.unread?.[0] !== undefined;
  return isReverted
    ? progressed({ ...restart, state: 'rolling', at: look.now.toISOString(), followedAt: restart.at }, look)
    : restart;
};

/**
 * A deployment that people start for a stuck restart gets the full time. Before that, none extends it: a busy pipeline
 * must not put off the page while old tasks run.
 */
const withClockOfRepair = (restart: Restart, { read }: Look): Restart => {
  const createdAt = valueIfAnswered(read)?.deployments.find(({ isPrimary }) => isPrimary)?.createdAt;
  const isRepair = restart.stuck && createdAt && createdAt.getTime() > Date.parse(restart.at);
  return isRepair ? { ...restart, at: createdAt.toISOString() } : restart;
};

const progressed = (restart: Restart, { read, unread, now }: Look): Restart => {
  const { stuck: known, progress: _, ...rest } = restart;
  const ageMs = now.getTime() - Date.parse(restart.at);
  const going = (progress: string, failure: Stuck | undefined): Restart => {
    const stuck = failure ?? (ageMs >= stallMs ? stalled(progress) : undefined);
    return { ...rest, progress, ...(stuck && { stuck }) };
  };
  if (read.outcome !== 'answered') return going(`ECS cannot be read: ${read.detail}`, known);
  const view = read.value;
  if (!view) return { ...rest, stuck: { reason: 'Missing', detail: 'the service does not exist any more' } };
  if (isIdle(view) || (hasEnded(view, restart) && unread?.length === 0)) {
    const { followedAt, ...ended } = rest;
    return { ...ended, state: 'follows', at: followedAt ?? now.toISOString() };
  }
  const failure = failureOf(view, { restart, ageMs });
  if (!unread) return going('its task definition cannot be read', failure ?? known);
  return going(progressOf(view, restart), unread.length > 0 ? hostNotRead(unread) : failure);
};

/** With `earlySuccessCriteria`, a deployment is `COMPLETED` while old tasks run. So no other may be left. */
const hasEnded = ({ deployments: [only, ...others], desired }: ServiceView, restart: Restart): boolean =>
  only !== undefined &&
  others.length === 0 &&
  isFresh(only, restart) &&
  only.running >= desired &&
  (only.rollout ?? 'COMPLETED') === 'COMPLETED';

const failureOf = (view: ServiceView, { restart, ageMs }: { restart: Restart; ageMs: number }): Stuck | undefined => {
  const fresh = view.deployments.filter((each) => isFresh(each, restart));
  if (fresh.some(({ isPrimary }) => isPrimary)) {
    const detail = whyFailing(view);
    return detail === undefined ? undefined : { reason: 'TasksFail', detail };
  }
  // A rollback revives the old deployment, with the tasks that it still has.
  return fresh.length > 0 || ageMs >= lagMs
    ? { reason: 'RolledBack', detail: withReason('ECS has gone back to the old deployment', fresh[0]) }
    : undefined;
};

const withReason = (text: string, deployment: DeploymentView | undefined): string =>
  deployment?.rolloutReason ? `${text} (${deployment.rolloutReason})` : text;

const hostNotRead = (caches: readonly string[]): Stuck => ({
  reason: 'HostNotRead',
  detail: `the task definition does not read the host of ${caches.join(' and ')} from its parameter`,
});

const stalled = (progress: string): Stuck => ({
  reason: 'Stalled',
  detail: `the rollout has not ended within ${stallMs / minuteMs} minutes: ${progress}`,
});

const progressOf = ({ deployments, desired, hasPauseHook }: ServiceView, restart: Restart): string => {
  const running = (isNew: boolean): number =>
    deployments.filter((each) => isFresh(each, restart) === isNew).reduce((sum, each) => sum + each.running, 0);
  const hook = hasPauseHook ? '. Its PAUSE hook may be waiting for you' : '';
  return `new tasks: ${running(true)} of ${desired}, old tasks: ${running(false)}${hook}`;
};
