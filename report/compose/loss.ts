import { formatUpperBound } from '../../functions/shared/time.ts';
import type { Loss } from '../contract.ts';
import { formatClockTime, formatNumber, pluralise } from '../format.ts';
import type { DrillObservations } from '../source.ts';
import { describeRestoreLoss } from './restore.ts';
import { getPrimaryChange, type RunFacts } from './run-facts.ts';

/**
 * Summarises lost writes, as estimated by the runs and as counted by clients. `isVerifiedLossless` means that a game
 * day verified that its failover lost no writes. The failover run cannot determine this itself.
 */
export const summariseLoss = (
  runs: readonly RunFacts[],
  observations: DrillObservations | undefined,
  isVerifiedLossless = false,
): Loss => {
  const moves = runs.filter((facts) => getPrimaryChange(facts));
  const lossyRun = moves.find(
    ({ outcome, run }) => outcome?.outcome !== 'lossless' && !(isVerifiedLossless && run?.mode !== 'switchover'),
  );
  // A run that failed after the promotion has no outcome, but the promotion may have lost writes.
  const unfinishedRun = runs.find(
    ({ outcome, promotion, check, run }) =>
      !(isVerifiedLossless && run?.mode !== 'switchover') &&
      !outcome &&
      promotion?.outcome !== 'already-primary' &&
      (check?.done || promotion),
  );
  return {
    verdict: lossyRun || unfinishedRun ? 'possible' : moves.length === 0 ? 'nothing-moved' : 'none',
    from: moves[0] ? getPrimaryChange(moves[0])?.from : unfinishedRun?.promotion?.from,
    boundMs: lossyRun?.outcome?.rpoBoundMs,
    recoveryPoint: lossyRun?.outcome?.recoveryPoint,
    counted: observations?.clients.map(({ name, isSetUp, acknowledged, lost }) => ({
      client: name,
      isSetUp,
      acknowledged,
      lost,
    })),
  };
};

interface ClientWriteCount {
  readonly settings: 'recommended' | 'default';
  readonly lost: number;
  readonly acknowledged: number;
}

/**
 * Totals the clients' counts, first for clients with the recommended settings and then for those with their library's
 * defaults.
 */
export const totalClientCounts = ({ counted: clients = [] }: Loss): readonly ClientWriteCount[] =>
  (['recommended', 'default'] as const).flatMap((settings) => {
    const group = clients.filter(({ isSetUp }) => isSetUp === (settings === 'recommended'));
    const sum = (member: 'lost' | 'acknowledged'): number => group.reduce((total, client) => total + client[member], 0);
    return group.length === 0 ? [] : { settings, lost: sum('lost'), acknowledged: sum('acknowledged') };
  });

/** Describes the loss as estimated by the run. */
const describeEstimatedLoss = ({ verdict, boundMs, recoveryPoint, from = 'the old primary' }: Loss): string => {
  if (verdict === 'nothing-moved') return 'The primary did not move, so this run did not lose any writes.';
  if (verdict === 'since-backup') return describeRestoreLoss(recoveryPoint);
  if (verdict === 'none') return 'No acknowledged writes were lost.';
  if (boundMs !== undefined) return `About the last ${formatUpperBound(boundMs)} of writes to ${from} may be lost.`;
  const scope = recoveryPoint === undefined ? '' : ` to ${from} since ${formatClockTime(recoveryPoint)}`;
  return `Acknowledged writes${scope} may be lost. The number is unknown.`;
};

/** Describes the loss as counted by clients, or otherwise as estimated by the run. */
export const describeLoss = (loss: Loss): string => {
  const counts = totalClientCounts(loss);
  if (counts.length === 0 || loss.verdict === 'nothing-moved') return describeEstimatedLoss(loss);
  return counts
    .map(({ settings, lost }) => `With ${settings} settings, clients lost ${formatLostCount(lost)}.`)
    .join(' ');
};

const formatLostCount = (count: number): string =>
  count === 0 ? 'no acknowledged writes' : pluralise(count, 'acknowledged write');

/** Lists everything that is known about the loss, one fact per line. */
export const listLossDetails = (loss: Loss): readonly string[] => {
  const { verdict, recoveryPoint, from = 'the old primary', counted: clients = [] } = loss;
  return [
    ...clients.map(({ client, isSetUp, acknowledged, lost }) => {
      const advice = isSetUp || lost === 0 ? '' : ' The proxy or the settings in docs/clients.md prevent this.';
      return `The ${client} lost ${formatNumber(lost)} of ${pluralise(acknowledged, 'acknowledged write')}.${advice}`;
    }),
    clients.length > 0 && verdict === 'possible'
      ? `The run cannot count writes. Its estimate: ${describeEstimatedLoss(loss)}`
      : describeEstimatedLoss(loss),
    ...(recoveryPoint === undefined || verdict === 'since-backup'
      ? []
      : [`All writes before ${formatClockTime(recoveryPoint)} are safe (based on the clock in ${from}).`]),
    ...(verdict === 'possible' && clients.length === 0
      ? [`If clients continued to write to ${from}, those writes are also lost. The run cannot detect them.`]
      : []),
  ];
};
