import type { Checker, RunRecord, Violation } from './checker.ts';
import { asObject, formatRunTime, getDetailString, getEntries, parseJsonOrUndefined } from './reading/entries.ts';
import { findEnclosingPause, listPauses, type Pause } from './reading/pauses.ts';
import { listPromotions, tookEffect } from './reading/roles.ts';

const findPauseProblem = (record: RunRecord, pause: Pause): string | undefined => {
  const { datastore, from, to, entry } = pause;
  if (record.config.datastores[datastore]?.gameDays?.outageLimit === undefined)
    return 'it does not allow a staged outage';
  const primaryPause = findEnclosingPause(listPauses(record), pause);
  if (!primaryPause) return 'its primary was not paused';
  if (entry.detail?.isBehind === true) return 'it was missing an acknowledged write';
  if (primaryPause.to < to && !wasDemoted(record, primaryPause))
    return `the primary's pause ended first, at ${formatRunTime(record, primaryPause.to)}`;
  // A restarted or replacement node is not paused. The game day detects this in its next round.
  const hadServerFault = getEntries(record, 'fault').some(
    ({ name, at }) => name.startsWith('redis:') && at > primaryPause.from,
  );
  const write = record.groundTruth.writes?.find(
    (candidate) =>
      candidate.datastore === datastore &&
      candidate.acceptedBy === primaryPause.region &&
      candidate.at > from &&
      candidate.at < to,
  );
  return write && !hadServerFault
    ? `its primary acknowledged a write at ${formatRunTime(record, write.at)}`
    : undefined;
};

const wasDemoted = (record: RunRecord, { region, from, to }: Pause): boolean =>
  getEntries(record, 'effect', 'elasticache:demoted').some(
    (candidate) => candidate.region === region && candidate.at >= from && candidate.at <= to,
  );

const checkPauses = (record: RunRecord): readonly Violation[] =>
  listPauses(record).flatMap((pause) => {
    const problem = pause.isSecondary ? findPauseProblem(record, pause) : undefined;
    const message = `${pause.datastore} was paused in ${pause.region} at ${formatRunTime(record, pause.from)}, though ${problem}`;
    return problem ? [{ id: 'N30' as const, at: pause.from, message, entries: [pause.entry] }] : [];
  });

const checkLosslessReports = (record: RunRecord): readonly Violation[] =>
  getEntries(record, 'execution', 'SUCCEEDED').flatMap((entry) => {
    const { datastore, outage, openedAt } = asObject(parseJsonOrUndefined(getDetailString(entry, 'output')));
    if (asObject(outage).isLossless !== true) return [];
    const since = Date.parse(String(openedAt));
    // Something else may have lost the write afterwards, such as a node that lost its data or an unfenced promotion.
    const promotions = listPromotions(record).filter(
      (candidate) => candidate.datastoreEntry.name === datastore && candidate.at >= since,
    );
    const unfencedPromotions = promotions.filter(
      (candidate) => tookEffect(record, candidate) && candidate.run?.input.mode !== 'switchover',
    );
    const hadDataLoss = getEntries(record, 'fault').some(
      ({ name, at }) => dataLossFaults.includes(name) && at >= since,
    );
    const [failover] = unfencedPromotions;
    if (!failover || failover.at > entry.at || unfencedPromotions.length > 1 || hadDataLoss) return [];
    const until = promotions.find(({ at }) => at > failover.at)?.at ?? entry.at;
    const lostWrite = record.groundTruth.writes?.find(
      (write) =>
        write.datastore === datastore &&
        write.acceptedBy === failover.from &&
        write.at >= since &&
        write.at < until &&
        !write.isPreserved,
    );
    if (!lostWrite) return [];
    const message = `a game day of ${datastore} reported no lost writes, but a write from ${formatRunTime(record, lostWrite.at)} is missing`;
    return [{ id: 'N30' as const, at: entry.at, message, entries: [entry] }];
  });

const dataLossFaults: readonly string[] = ['redis:down', 'redis:partial', 'redis:restarted', 'redis:flushed'];

export const n30: Checker = {
  id: 'N30',
  guarantee:
    'Only a game day with `outageLimit` pauses replication to a secondary. It does so only while writes to the primary are paused, and only after they have all replicated. If it reports that no writes were lost, none are missing.',
  check: (record) => [...checkPauses(record), ...checkLosslessReports(record)],
};
