import type { Loss } from '../contract.ts';
import { counted, lengthOf, numberOf, timeOf } from '../format.ts';
import type { Observed } from '../source.ts';
import { type Known, movedBy } from './known.ts';
import { backupLine } from './restore.ts';

/**
 * The loss of writes, as the runs estimated it and as clients counted it. `isProven`: a game day has proven that the failover
 * in its outage lost nothing, which that run cannot know.
 */
export const lossOf = (runs: readonly Known[], observed: Observed | undefined, isProven = false): Loss => {
  const moves = runs.filter((known) => movedBy(known));
  const lossy = moves.find(
    ({ outcome, run }) => outcome?.outcome !== 'lossless' && !(isProven && run?.mode !== 'switchover'),
  );
  // A run that failed after the promotion has no outcome, but its promotion may have lost writes.
  const unended = runs.find(
    ({ outcome, promotion, check, run }) =>
      !(isProven && run?.mode !== 'switchover') &&
      !outcome &&
      promotion?.outcome !== 'already-primary' &&
      (check?.done || promotion),
  );
  return {
    verdict: lossy || unended ? 'possible' : moves.length === 0 ? 'nothing-moved' : 'none',
    from: moves[0] ? movedBy(moves[0])?.from : unended?.promotion?.from,
    boundMs: lossy?.outcome?.rpoBoundMs,
    recoveryPoint: lossy?.outcome?.recoveryPoint,
    counted: observed?.clients.map(({ name, isSetUp, acknowledged, lost }) => ({
      client: name,
      isSetUp,
      acknowledged,
      lost,
    })),
  };
};

interface Count {
  readonly settings: 'recommended' | 'default';
  readonly lost: number;
  readonly acknowledged: number;
}

/** What clients counted: first those with the recommended settings, then those with the defaults of their library. */
export const countedIn = ({ counted: clients = [] }: Loss): readonly Count[] =>
  (['recommended', 'default'] as const).flatMap((settings) => {
    const own = clients.filter(({ isSetUp }) => isSetUp === (settings === 'recommended'));
    const sum = (member: 'lost' | 'acknowledged'): number => own.reduce((all, client) => all + client[member], 0);
    return own.length === 0 ? [] : { settings, lost: sum('lost'), acknowledged: sum('acknowledged') };
  });

/** The loss as the run estimated it. */
const boundLine = ({ verdict, boundMs, recoveryPoint, from = 'the old primary' }: Loss): string => {
  if (verdict === 'nothing-moved') return 'The primary did not move, so this run lost no writes.';
  if (verdict === 'since-backup') return backupLine(recoveryPoint);
  if (verdict === 'none') return 'No acknowledged write was lost.';
  if (boundMs !== undefined) return `About the last ${lengthOf(boundMs)} of writes to ${from} may be lost.`;
  const which = recoveryPoint === undefined ? '' : ` to ${from} since ${timeOf(recoveryPoint)}`;
  return `Acknowledged writes${which} may be lost. It is not known how many.`;
};

/** The loss as clients counted it, or else as the run estimated it. */
export const lossLine = (loss: Loss): string => {
  const counts = countedIn(loss);
  if (counts.length === 0 || loss.verdict === 'nothing-moved') return boundLine(loss);
  return counts.map(({ settings, lost }) => `With ${settings} settings, clients lost ${lostOf(lost)}.`).join(' ');
};

const lostOf = (count: number): string =>
  count === 0 ? 'no acknowledged write' : counted(count, 'acknowledged write');

/** All that is known about the loss, one fact a line. */
export const lossDetails = (loss: Loss): readonly string[] => {
  const { verdict, recoveryPoint, from = 'the old primary', counted: clients = [] } = loss;
  return [
    ...clients.map(({ client, isSetUp, acknowledged, lost }) => {
      const advice = isSetUp || lost === 0 ? '' : ' The proxy or the settings in docs/clients.md prevent this.';
      return `The ${client} lost ${numberOf(lost)} of ${counted(acknowledged, 'acknowledged write')}.${advice}`;
    }),
    clients.length > 0 && verdict === 'possible'
      ? `The run cannot count writes. Its estimate: ${boundLine(loss)}`
      : boundLine(loss),
    ...(recoveryPoint === undefined || verdict === 'since-backup'
      ? []
      : [`All writes before ${timeOf(recoveryPoint)} are safe, by the clock of ${from}.`]),
    ...(verdict === 'possible' && clients.length === 0
      ? [`If clients went on writing to ${from}, those writes are lost too. The run cannot see them.`]
      : []),
  ];
};
