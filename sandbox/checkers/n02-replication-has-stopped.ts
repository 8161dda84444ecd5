import { bounds } from './bounds.ts';
import type { Checker } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listAutomaticPromotions } from './reading/roles.ts';
import { findIntervals } from './reading/true-state.ts';

export const n02: Checker = {
  id: 'N2',
  guarantee: 'A Region is never promoted automatically while it is still receiving data.',
  check: (record) =>
    listAutomaticPromotions(record).flatMap(({ at, to, from, datastoreEntry, entry }) => {
      if (from === undefined || from === to) return [];
      const requiredStopMs = datastoreEntry.datastore.policy.persistence * 1000;
      const replicationIntervals = findIntervals(record, (trueState) =>
        trueState.replicates(from, to, datastoreEntry.name),
      );
      const lastInterval = replicationIntervals.findLast((interval) => interval.from < at);
      if (
        !lastInterval ||
        Math.min(lastInterval.to, at) - lastInterval.from < bounds.detectableReplication ||
        lastInterval.to <= at - requiredStopMs
      )
        return [];
      const replicationStatus =
        lastInterval.to >= at
          ? 'was still arriving there'
          : `arrived there until ${formatRunTime(record, lastInterval.to)}`;
      const message = `${datastoreEntry.name} was promoted automatically in ${to} at ${formatRunTime(record, at)}, but data from ${from} ${replicationStatus}; replication must have stopped for ${requiredStopMs / 1000} s`;
      return [{ id: 'N2', at, message, entries: [entry] }];
    }),
};
