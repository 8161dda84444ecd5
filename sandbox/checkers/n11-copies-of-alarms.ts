import type { Checker, RunRecord } from './checker.ts';
import { clock, text } from './reading/entries.ts';
import { groupEffects, type Promotion, promotionsOf } from './reading/roles.ts';

/**
 * Whether the second promotion is independently justified: the first one failed, the primary moved in between, or an
 * operator approved it after the first one.
 */
const hasOwnReason = (record: RunRecord, first: Promotion, { at, run }: Promotion): boolean => {
  if (run?.approvedAt !== undefined && run.approvedAt > first.at) return true;
  const between = (name: string) =>
    groupEffects(record, first.named.name, name).filter((effect) => effect.at > first.at && effect.at < at);
  const target = text(first.entry, 'target');
  return (
    between('promoted').some((effect) => text(effect, 'primary') !== target) ||
    ['promotion-forgotten', 'promotion-lost', 'separated'].some((name) => between(name).length > 0)
  );
};

export const n11: Checker = {
  id: 'N11',
  promise: 'Duplicate alarm events, in any number and order, start at most one promotion.',
  check: (record) => {
    const ours = promotionsOf(record).filter(({ by }) => by === 'automatic' || by === 'approved');
    return ours.flatMap((second) => {
      const first = ours.findLast(({ named, at }) => named.name === second.named.name && at < second.at);
      if (!first || first.to !== second.to || hasOwnReason(record, first, second)) return [];
      const what = `${second.named.name} was promoted in ${second.to} twice for one outage: at ${clock(record, first.at)} and at ${clock(record, second.at)}`;
      return [{ id: 'N11', at: second.at, what, entries: [first.entry, second.entry] }];
    });
  },
};
