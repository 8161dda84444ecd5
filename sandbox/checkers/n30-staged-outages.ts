import type { Checker, RunRecord, Violation } from './checker.ts';
import { clock, entriesOf, json, object, text } from './reading/entries.ts';
import { type Pause, pauseAround, pausesOf } from './reading/pauses.ts';
import { promotionsOf, tookEffect } from './reading/roles.ts';

const whyWrong = (record: RunRecord, held: Pause): string | undefined => {
  const { datastore, from, to, entry } = held;
  if (record.config.datastores[datastore]?.gameDays?.outageLimit === undefined)
    return 'it does not allow a staged outage';
  const primary = pauseAround(pausesOf(record), held);
  if (!primary) return 'its primary was not paused';
  if (entry.detail?.isBehind === true) return 'it was missing an acknowledged write';
  if (primary.to < to && !wasDemoted(record, primary))
    return `the primary's pause ended first, at ${clock(record, primary.to)}`;
  // A restarted or replacement node is not paused. The game day detects this in its next round.
  const isStruck = entriesOf(record, 'fault').some(({ name, at }) => name.startsWith('redis:') && at > primary.from);
  const write = record.truth.writes?.find(
    (each) => each.datastore === datastore && each.takenBy === primary.region && each.at > from && each.at < to,
  );
  return write && !isStruck ? `its primary acknowledged a write at ${clock(record, write.at)}` : undefined;
};

const wasDemoted = (record: RunRecord, { region, from, to }: Pause): boolean =>
  entriesOf(record, 'effect', 'elasticache:demoted').some(
    (each) => each.region === region && each.at >= from && each.at <= to,
  );

const wrongPauses = (record: RunRecord): readonly Violation[] =>
  pausesOf(record).flatMap((held) => {
    const why = held.isSecondary ? whyWrong(record, held) : undefined;
    const what = `${held.datastore} was paused in ${held.region} at ${clock(record, held.from)}, though ${why}`;
    return why ? [{ id: 'N30' as const, at: held.from, what, entries: [held.entry] }] : [];
  });

const wrongVerdicts = (record: RunRecord): readonly Violation[] =>
  entriesOf(record, 'execution', 'SUCCEEDED').flatMap((entry) => {
    const { datastore, outage, openedAt } = object(json(text(entry, 'output')));
    if (object(outage).isLossless !== true) return [];
    const since = Date.parse(String(openedAt));
    // Something else may have lost the write afterwards, such as a node that lost its data or an unfenced promotion.
    const promotions = promotionsOf(record).filter((each) => each.named.name === datastore && each.at >= since);
    const unfenced = promotions.filter((each) => tookEffect(record, each) && each.run?.input.mode !== 'switchover');
    const isEmptied = entriesOf(record, 'fault').some(({ name, at }) => emptying.includes(name) && at >= since);
    const [failover] = unfenced;
    if (!failover || failover.at > entry.at || unfenced.length > 1 || isEmptied) return [];
    const until = promotions.find(({ at }) => at > failover.at)?.at ?? entry.at;
    const lost = record.truth.writes?.find(
      (write) =>
        write.datastore === datastore &&
        write.takenBy === failover.from &&
        write.at >= since &&
        write.at < until &&
        !write.kept,
    );
    if (!lost) return [];
    const what = `a game day of ${datastore} reported no lost writes, but a write from ${clock(record, lost.at)} is missing`;
    return [{ id: 'N30' as const, at: entry.at, what, entries: [entry] }];
  });

const emptying: readonly string[] = ['redis:down', 'redis:partial', 'redis:restarted', 'redis:flushed'];

export const n30: Checker = {
  id: 'N30',
  promise:
    'Only a game day with `outageLimit` pauses replication to a secondary. It does so only while writes to the primary are paused, and only after they have all replicated. If it reports that no writes were lost, none are missing.',
  check: (record) => [...wrongPauses(record), ...wrongVerdicts(record)],
};
