import type { Loss } from '../contract.ts';
import { counted, lengthOf, numberOf, timeOf } from '../format.ts';
import type { Observed } from '../source.ts';
import { type Known, movedBy } from './known.ts';
import { backupLine } from './restore.ts';

/**
 * Summarises lost writes, as estimated by the runs and as counted by clients. `isProven` means that a game day has
 * verified that the failover during its outage lost nothing, which that run itself cannot know.
 */
export const lossOf = (runs: readonly Known[], observed: Observed | undefined, isProven = false): Loss => {
  const moves = runs.filter((known) => movedBy(known));
  const lossy = moves.find(
    ({ outcome, run }) => outcome?.outcome !== 'lossless' && !(isProven && run?.mode !== 'switchover'),
  );
  // A run that failed after the promotion has no outcome, but the promotion may have lost writes.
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

/**
 * Totals the clients' counts, first for clients with the recommended settings and then for those with their library's
 * defaults.
 */
export const countedIn = ({ counted: clients = [] }: Loss): readonly Count[] =>
  (['recommended', 'default'] as const).flatMap((settings) => {
    const own = clients.filter(({ isSetUp }) => isSetUp === (settings === 'recommended'));
    const sum = (member: 'lost' | 'acknowledged'): number => own.reduce((all, client) => all + client[member], 0);
    return own.length === 0 ? [] : { settings, lost: sum('lost'), acknowledged: sum('acknowledged') };
  });

/** Describes the loss as estimated by the run. */
const boundLine = ({ verdict, boundMs, recoveryPoint, from = 'the old primary' }: Loss): string => {
  if (verdict === 'nothing-moved') return 'The primary did not move, so this run did not lose any writes.';
  if (verdict === 'since-backup') return backupLine(recoveryPoint);
  if (verdict === 'none') return 'No acknowledged writes were lost.';
  if (boundMs !== undefined) return `About the last ${lengthOf(boundMs)} of writes to ${from} may be lost.`;
  const which = recoveryPoint === undefined ? '' : ` to ${from} since ${timeOf(recoveryPoint)}`;
  return `Acknowledged writes${which} may be lost. The number is unknown.`;
};

/** Describes the loss as counted by clients, or otherwise as estimated by the run. */
export const lossLine = (loss: Loss): string => {
  const counts = countedIn(loss);
  if (counts.length === 0 || loss.verdict === 'nothing-moved') return boundLine(loss);
  return counts.map(({ settings, lost }) => `With ${settings} settings, clients lost ${lostOf(lost)}.`).join(' ');
};

const lostOf = (count: number): string =>
  count === 0 ? 'no acknowledged writes' : counted(count, 'acknowledged write');

/** Lists everything that is known about the loss, one fact per line. */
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
      : [`All writes before ${timeOf(recoveryPoint)} are safe (based on the clock in ${from}).`]),
    ...(verdict === 'possible' && clients.length === 0
      ? [`If clients continued to write to ${from}, those writes are also lost. The run cannot detect them.`]
      : []),
  ];
};
