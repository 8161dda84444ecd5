import { MINUTE_MS, type Snapshot, type Story, snapshotEveryMs, snapshotsBetween } from './story.ts';

/** What can truly remain after a recovery. */
export type Unfinished = 'it is away from home' | 'an inactive cluster is billed' | 'the active cluster has no backup';

/** Returns what remained from half a minute before a time until the next snapshot. */
export const listUnfinished = (story: Story, at: number): readonly Unfinished[] => {
  const looks = snapshotsBetween(story, at - 3 * snapshotEveryMs, at + snapshotEveryMs);
  return checks.flatMap(([what, holds]) => (looks.length > 0 && looks.every((look) => holds(story, look)) ? what : []));
};

/** Whether an operator or a game day has chosen a datastore's primary Region with a switchover. */
export const isChosen = ({ promotions }: Story, { at, writer }: Snapshot): boolean =>
  promotions.findLast((each) => each.to === writer && each.at <= at)?.isSwitchover === true;

type Check = (story: Story, look: Snapshot) => boolean;

const isAway: Check = (story, look) => look.writer !== story.home && !isChosen(story, look);

/** A cluster that somebody else has created under one of the cache's IDs is not ours to delete. */
const hasInactiveCluster: Check = ({ restored, originalId }, { at, otherClusters = [] }) =>
  otherClusters.some(
    (id) => id === originalId || restored.findLast((each) => each.id === id && each.at <= at)?.isByRestore,
  );

/** Every story begins with a backup. A run reports its result a little after it has stored the backup. */
const lacksBackup: Check = ({ moves, restored, results }, { at, cluster }) => {
  const since = Math.max(
    (moves.findLast((move) => move.at <= at)?.at ?? -Infinity) - snapshotEveryMs,
    restored.findLast((each) => each.id === cluster && each.at <= at)?.at ?? -Infinity,
  );
  return (
    since > -Infinity &&
    !results.some((each) => each.outcome === 'complete' && each.dataFrom >= since && each.at <= at + MINUTE_MS)
  );
};

const checks: readonly (readonly [Unfinished, Check])[] = [
  ['it is away from home', isAway],
  ['an inactive cluster is billed', hasInactiveCluster],
  ['the active cluster has no backup', lacksBackup],
];
