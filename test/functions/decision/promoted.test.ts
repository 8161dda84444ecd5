import { expect, test } from '@jest/globals';
import type { Intent } from '../../../functions/contract/journal.ts';
import { isPromotionReverted, withActualRoles } from '../../../functions/decision/promoted.ts';
import { getReportedPrimary } from '../../../functions/state/roles.ts';
import type { GroupView } from '../../../functions/views.ts';
import { answered, failed } from '../../support/readings.ts';
import { ago, east, groupView, instant, now, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';
import { threeView } from '../../support/three-regions.ts';

const then = instant(ago(40));
const called = (parts: Partial<Intent> = {}) => intent(2, { calledAt: then, ...parts });
const ahead = { aheadAt: then, verifiedAt: then, publishedAt: then };
const lagging = groupView(east, 'modifying');

test.each<[primary: string, what: string, intent: Intent | undefined, takesWrites: boolean, view?: GroupView]>([
  [west, 'our call is open, and every shard accepts writes', called(), true],
  [west, 'the same in a switchover', called({ kind: 'switchover' }), true],
  [west, 'the cache was ahead before, even a day ago', called({ ...ahead, calledAt: instant(ago(86_400)) }), false],
  [west, 'a separation was rejected', called({ separateCalledAt: then, separateRefusedAt: then }), true],
  [east, 'a shard does not accept writes', called(), false],
  [east, 'this Region called nothing', undefined, true],
  [east, 'the call was rejected', called({ refusedAt: then }), true],
  [east, 'the call is older than any promotion', called({ calledAt: instant(ago(3601)) }), true],
  [east, 'the roles were unclear at the call', called({ from: west }), true],
  [east, 'the API had shown this promotion, so this is a later change', called({ ...ahead, rolesShownAt: then }), true],
  [east, 'an earlier release has verified this promotion', called({ verifiedAt: then }), true],
  [east, 'the cluster is being separated', called({ separateCalledAt: then }), true],
  [east, 'no change is in progress', called(ahead), true, groupView(east)],
  [east, 'the group has a third member', called(), true, { ...threeView(east), status: 'modifying' }],
])(
  'the primary is %s, although the API reports us-east-1, if %s',
  (...[primary, , noted, acceptsWrites, view = lagging]) => {
    expect(getReportedPrimary(withActualRoles(answered(view), { intent: noted, acceptsWrites, now }))).toBe(primary);
  },
);

test('a view that was not read stays unread', () => {
  expect(withActualRoles(failed('dark'), { intent: called(ahead), acceptsWrites: true, now })).toEqual(failed('dark'));
});

test('a promotion counts as undone only if it was published ahead of the API and the change ended with the old primary', () => {
  const views = [groupView(east), lagging, groupView(west), undefined];
  expect(views.map((view) => isPromotionReverted(view, called(ahead)))).toEqual([true, false, false, false]);
  expect(isPromotionReverted(groupView(east), called())).toBe(false);
});
