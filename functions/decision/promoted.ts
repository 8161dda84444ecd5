import { type Incident, type Intent, isPromotion } from '../contract/journal.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { sameEpoch } from '../shared/epoch.ts';
import { hourMs } from '../shared/time.ts';
import { onlyPrimary } from '../state/roles.ts';
import type { CallResult, GroupView } from '../views.ts';

/*
 * A promoted cache may take writes long before ElastiCache's API shows the new roles. While the old Region is lost, the
 * API may never show them. So a promotion is done when every shard here has taken a write, and the API either names
 * this Region or only lags behind this Region's own call. The cache is then "ahead" of the API.
 */

/** The longest time that a promotion may take (`policy.promotion`). */
export const maxPromotionMs = hourMs;

/** The intent of a Region's journal, unless that Region has copied a higher epoch since. */
export const newestIntent = ({ intent, epoch }: Incident): Intent | undefined =>
  sameEpoch(intent?.epoch, epoch) ? intent : undefined;

/** Whether a promotion was called, and is neither seen to be done nor to have had no effect. */
export const isCallOpen = (intent: Intent | undefined): intent is Intent =>
  intent !== undefined && isPromotion(intent) && !intent.verifiedAt && !intent.publishedAt && !intent.refusedAt;

/** Whether a separation may have been called within the last hour, and has been neither refused nor published. */
export const isSeparating = (
  intent: Intent | undefined,
  now: number,
): intent is Intent & { readonly separateCalledAt: string } =>
  intent?.separateCalledAt !== undefined &&
  intent.separateRefusedAt === undefined &&
  intent.publishedAt === undefined &&
  now - Date.parse(intent.separateCalledAt) < hourMs;

/** Whether the cache was seen to be ahead of the API, and the API was not seen to catch up. */
export const awaitsRoles = (intent: Intent | undefined): intent is Intent & { readonly aheadAt: string } =>
  intent?.aheadAt !== undefined && intent.rolesShownAt === undefined;

/**
 * Whether a view that still names the replaced Region may only lag behind this intent's call.
 *
 * With a third member, people may promote that one at the same time, and the writes here would be lost. A cluster that
 * is being separated takes writes too, and is published only as separated.
 */
export const mayLag = (view: GroupView | undefined, intent: Intent | undefined, now: number): intent is Intent => {
  if (!view || !intent || intent.from === intent.to) return false;
  const isCalled = awaitsRoles(intent) || (isCallOpen(intent) && now - Date.parse(intent.calledAt) <= maxPromotionMs);
  const isLeaving = intent.separateCalledAt !== undefined && intent.separateRefusedAt === undefined;
  const isPair = view.members.length === 2 && view.members.some(({ region }) => region === intent.to);
  return isCalled && !isLeaving && isPair && view.status === 'modifying' && onlyPrimary(view) === intent.from;
};

/** What is known beside a view. `takesWrites`: every shard of the intent's Region has just taken a write. */
interface Beside {
  readonly intent: Intent | undefined;
  readonly takesWrites: boolean;
  readonly now: number;
}

/** Whether the intent's Region is the primary, although this view does not show it yet. */
export const isAhead = (view: GroupView | undefined, { intent, takesWrites, now }: Beside): boolean =>
  mayLag(view, intent, now) && (takesWrites || awaitsRoles(intent));

/** A view with the roles that are true. Every judgement of a Region about its own promotion reads the roles so. */
export const withTrueRoles = (group: CallResult<GroupView>, beside: Beside): CallResult<GroupView> => {
  const view = valueIfAnswered(group);
  if (!view || !isAhead(view, beside)) return group;
  const members = view.members.map((member) => ({
    ...member,
    role: member.region === beside.intent?.to ? 'PRIMARY' : 'SECONDARY',
  }));
  return { outcome: 'answered', value: { ...view, members } };
};

/** Whether ElastiCache has ended the change with another primary, after the cache here was ahead. */
export const isUndone = (view: GroupView | undefined, intent: Intent | undefined): boolean =>
  awaitsRoles(intent) && view?.status === 'available' && onlyPrimary(view) === intent.from;

export const describeUndone = ({ from, to }: Intent): string =>
  `${to} took writes and was published, but ElastiCache has ended the change with ${from} as the primary`;
