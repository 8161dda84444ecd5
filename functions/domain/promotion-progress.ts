import { type Intent, isPromotion } from '../contract/journal.ts';
import type { TouchAnswer } from '../contract/touch.ts';
import type { CallResult, GroupView, MemberView } from '../ports.ts';
import { valueIfAnswered } from './readings.ts';
import { isStandalone } from './standalone.ts';
import { onlyPrimary } from './weigh-roles.ts';

/** The progress of a promotion or a separation. */
export type Progress =
  | { readonly state: 'done'; readonly detail: string; readonly separated?: true }
  | { readonly state: 'pending'; readonly detail: string }
  /** Another Region was promoted meanwhile. */
  | { readonly state: 'elsewhere'; readonly detail: string };

/** What was read about the effect of a noted call. */
export interface PromotionObservation {
  readonly intent: Intent;
  readonly group: CallResult<GroupView>;
  readonly member: CallResult<MemberView>;
  readonly touch: CallResult<TouchAnswer>;
}

/**
 * The progress of a promotion. It is done when every shard has taken a test write and this Region's API reports this
 * Region as PRIMARY, or, after this run called for a separation, as a member of no Global Datastore. The group
 * stays `modifying` for some minutes after that. This neither delays nor degrades the result.
 */
export const promotionProgress = ({ intent, group, member, touch }: PromotionObservation): Progress => {
  const view = valueIfAnswered(group);
  const own = valueIfAnswered(member);
  if (own && isStandalone(own)) return alone(intent, own, touch);
  const primary = view && onlyPrimary(view);
  if (!view || !own) return { state: 'pending', detail: "this Region's own API does not answer" };
  // If the roles were unclear at the time of the call, `from` is unknown and equals `to`. Any other primary may then be
  // the old one.
  const fromKnown = !isPromotion(intent) || intent.from !== intent.to;
  if (fromKnown && primary !== undefined && primary !== intent.to && primary !== intent.from)
    return { state: 'elsewhere', detail: `${primary} is the primary now` };
  if (primary !== intent.to)
    return { state: 'pending', detail: `the primary is ${primary ?? 'unclear'}, the group is ${view.status}` };

  const doubt = writeDoubt(own, touch);
  if (doubt !== undefined) return { state: 'pending', detail: doubt };
  const settling =
    view.status === 'available' ? '' : `; the group is still ${view.status}, as is usual for some minutes`;
  return { state: 'done', detail: `${intent.to} is PRIMARY and every shard takes writes${settling}` };
};

/** A cluster that left its Global Datastore may be published only if this run called for that. */
const alone = ({ to, separateCalledAt }: Intent, own: MemberView, touch: CallResult<TouchAnswer>): Progress => {
  if (!separateCalledAt) return { state: 'pending', detail: `${to} left its Global Datastore, and not by this run` };
  const doubt = writeDoubt(own, touch);
  return doubt === undefined
    ? { state: 'done', detail: `${to} left its Global Datastore and every shard takes writes`, separated: true }
    : { state: 'pending', detail: doubt };
};

/** Why it is not proven that every shard takes writes. Undefined if it is. */
const writeDoubt = (own: MemberView, touch: CallResult<TouchAnswer>): string | undefined => {
  const shards = valueIfAnswered(touch)?.local?.shards ?? [];
  const [refused] = shards.filter(({ wrote }) => wrote !== true);
  if (shards.length < Math.max(1, own.shards.length)) return `${shards.length} of ${own.shards.length} shards answered`;
  return refused && `shard ${refused.shard} takes no write: ${refused.refusal ?? 'no answer'}`;
};
