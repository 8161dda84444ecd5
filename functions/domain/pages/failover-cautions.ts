import type { Confirmation, Evidence } from '../../contract/evidence.ts';

/** The advice of a Region that is not the first to take over. Undefined if no other Region comes before it. */
export const deferToPreferred = ({ here, roles, preferred = here, preferredUnable }: Evidence): string | undefined =>
  roles.here !== 'PRIMARY' && preferred !== here && preferredUnable === undefined
    ? `Look first for a page of ${preferred}: it is to take over, and may be asking you. Fail over to ${here} only if it cannot.`
    : undefined;

/**
 * What people risk if data has stopped although the primary's Region answers. Either the link to it is broken, and a
 * failover does harm. Or its nodes are lost, and waiting does harm.
 */
export const riskLines = ({ here, roles, dataArriving, confirmations, target }: Evidence): string[] => {
  const verdictOf = (who: Confirmation['by']) => confirmations.find(({ by }) => by === who)?.verdict;
  if (dataArriving.verdict !== 'stopped' || verdictOf('primaryApi') !== 'up') return [];
  const { primary = 'the primary' } = roles;
  const mayServe = verdictOf('clientView') !== 'down';
  const mayHoldLastCopy = verdictOf('ownReach') !== 'up' && target.faults.length === 0;
  return [
    ...(mayServe
      ? [
          `Risk of a failover: if only the link to ${primary} is broken, clients there still write, and those writes are lost.`,
        ]
      : []),
    ...(mayHoldLastCopy
      ? [`Risk of waiting: if the nodes in ${primary} are replaced, they come back empty, and ${here} copies that.`]
      : []),
  ];
};
