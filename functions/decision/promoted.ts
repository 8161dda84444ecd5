import { type Incident, type Intent, isPromotion } from '../contract/journal.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { isSameEpoch } from '../shared/epoch.ts';
import { hourMs } from '../shared/time.ts';
import { getSinglePrimary } from '../state/roles.ts';
import type { CallResult, GroupView } from '../views.ts';

/*
 * A promoted cache may accept writes long before the ElastiCache API reports the new roles. While the old Region is
 * down, the API may never report them. A promotion is therefore complete when every local shard has accepted a write,
 * and the API either reports this Region as the primary or is merely lagging behind this Region's call. In the second
 * case, the cache is said to be "ahead" of the API.
 */

/** The longest time that a promotion may take (`policy.promotion`). */
export const maxPromotionMs = hourMs;

/** Returns the intent in a Region's journal, unless the Region has since copied a higher epoch. */
export const getLatestIntent = ({ intent, epoch }: Incident): Intent | undefined =>
  isSameEpoch(intent?.epoch, epoch) ? intent : undefined;

/** Whether a promotion was requested, and is not yet known to have completed or to have had no effect. */
export const isPromotionCallPending = (intent: Intent | undefined): intent is Intent =>
  intent !== undefined && isPromotion(intent) && !intent.verifiedAt && !intent.publishedAt && !intent.refusedAt;

/** Whether a separation may have been requested within the last hour, and has been neither rejected nor published. */
export const isSeparating = (
  intent: Intent | undefined,
  now: number,
): intent is Intent & { readonly separateCalledAt: string } =>
  intent?.separateCalledAt !== undefined &&
  intent.separateRefusedAt === undefined &&
  intent.publishedAt === undefined &&
  now - Date.parse(intent.separateCalledAt) < hourMs;

/** Whether the cache was observed to be ahead of the API, and the API has not been observed to catch up. */
export const isAwaitingRoleUpdate = (intent: Intent | undefined): intent is Intent & { readonly aheadAt: string } =>
  intent?.aheadAt !== undefined && intent.rolesShownAt === undefined;

/**
 * Whether a view that still reports the replaced Region as the primary may simply be lagging behind this intent's call.
 *
 * This applies only with two members. An operator could promote a third member at the same time, and the local writes
 * would be lost. A cluster that is being separated also accepts writes, but its endpoint must only be published as
 * separated.
 */
export const mayViewBeLagging = (
  view: GroupView | undefined,
  intent: Intent | undefined,
  now: number,
): intent is Intent => {
  if (!view || !intent || intent.from === intent.to) return false;
  const wasPromotionRequested =
    isAwaitingRoleUpdate(intent) ||
    (isPromotionCallPending(intent) && now - Date.parse(intent.calledAt) <= maxPromotionMs);
  const isDetaching = intent.separateCalledAt !== undefined && intent.separateRefusedAt === undefined;
  const hasTwoMembers = view.members.length === 2 && view.members.some(({ region }) => region === intent.to);
  return (
    wasPromotionRequested &&
    !isDetaching &&
    hasTwoMembers &&
    view.status === 'modifying' &&
    getSinglePrimary(view) === intent.from
  );
};

/**
 * The context for interpreting a view. `acceptsWrites` means that every shard in the intent's Region has just accepted a
 * write.
 */
interface PromotionContext {
  readonly intent: Intent | undefined;
  readonly acceptsWrites: boolean;
  readonly now: number;
}

/** Whether the intent's Region is the primary, although this view does not report that yet. */
export const isAheadOfApi = (view: GroupView | undefined, { intent, acceptsWrites, now }: PromotionContext): boolean =>
  mayViewBeLagging(view, intent, now) && (acceptsWrites || isAwaitingRoleUpdate(intent));

/**
 * Returns a view with the actual roles. A Region always reads the roles this way when it evaluates its own promotion.
 */
export const withActualRoles = (group: CallResult<GroupView>, context: PromotionContext): CallResult<GroupView> => {
  const view = valueOrUndefined(group);
  if (!view || !isAheadOfApi(view, context)) return group;
  const members = view.members.map((member) => ({
    ...member,
    role: member.region === context.intent?.to ? 'PRIMARY' : 'SECONDARY',
  }));
  return { outcome: 'answered', value: { ...view, members } };
};

/** Whether ElastiCache completed the change with a different primary, after the local cache was ahead of the API. */
export const isPromotionReverted = (view: GroupView | undefined, intent: Intent | undefined): boolean =>
  isAwaitingRoleUpdate(intent) && view?.status === 'available' && getSinglePrimary(view) === intent.from;

export const describeRevertedPromotion = ({ from, to }: Intent): string =>
  `${to} accepted writes and was published, but ElastiCache completed the change with ${from} as the primary`;
