import { bounds } from './bounds.ts';
import type { Checker } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { automaticPromotions } from './reading/roles.ts';
import { findIntervals } from './reading/true-state.ts';

export const n02: Checker = {
  id: 'N2',
  promise: 'A Region is never promoted automatically while it is still receiving data.',
  check: (record) =>
    automaticPromotions(record).flatMap(({ at, to, from, named, entry }) => {
      if (from === undefined || from === to) return [];
      const stoppedFor = named.datastore.policy.persistence * 1000;
      const flows = findIntervals(record, (trueState) => trueState.replicates(from, to, named.name));
      const flow = flows.findLast((each) => each.from < at);
      if (!flow || Math.min(flow.to, at) - flow.from < bounds.visibleFlow || flow.to <= at - stoppedFor) return [];
      const arrival =
        flow.to >= at ? 'was still arriving there' : `arrived there until ${formatRunTime(record, flow.to)}`;
      const what = `${named.name} was promoted automatically in ${to} at ${formatRunTime(record, at)}, but data from ${from} ${arrival}; replication must have stopped for ${stoppedFor / 1000} s`;
      return [{ id: 'N2', at, what, entries: [entry] }];
    }),
};
