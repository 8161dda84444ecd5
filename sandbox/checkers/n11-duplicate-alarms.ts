import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime, getDetailString } from './reading/entries.ts';
import { listGroupEffects, listPromotions, type Promotion } from './reading/roles.ts';

/**
 * Whether the second promotion is independently justified: the first one failed, the primary moved in between, or an
 * operator approved it after the first one.
 */
const isJustified = (record: RunRecord, first: Promotion, { at, run }: Promotion): boolean => {
  if (run?.approvedAt !== undefined && run.approvedAt > first.at) return true;
  const listEffectsBetween = (name: string) =>
    listGroupEffects(record, first.datastoreEntry.name, name).filter(
      (effect) => effect.at > first.at && effect.at < at,
    );
  const target = getDetailString(first.entry, 'target');
  return (
    listEffectsBetween('promoted').some((effect) => getDetailString(effect, 'primary') !== target) ||
    ['promotion-forgotten', 'promotion-lost', 'separated'].some((name) => listEffectsBetween(name).length > 0)
  );
};

export const n11: Checker = {
  id: 'N11',
  guarantee: 'Duplicate alarm events, in any number and order, start at most one promotion.',
  check: (record) => {
    const automatedPromotions = listPromotions(record).filter(
      ({ initiator }) => initiator === 'automatic' || initiator === 'approved',
    );
    return automatedPromotions.flatMap((second) => {
      const first = automatedPromotions.findLast(
        ({ datastoreEntry, at }) => datastoreEntry.name === second.datastoreEntry.name && at < second.at,
      );
      if (!first || first.to !== second.to || isJustified(record, first, second)) return [];
      const message = `${second.datastoreEntry.name} was promoted in ${second.to} twice for one outage: at ${formatRunTime(record, first.at)} and at ${formatRunTime(record, second.at)}`;
      return [{ id: 'N11', at: second.at, message, entries: [first.entry, second.entry] }];
    });
  },
};
