import type { Loss } from '../contract.ts';
import { counted, lengthOf } from '../format.ts';
import type { Observed } from '../observed.ts';
import { type Known, movedBy } from './known.ts';
import { backupLine } from './restore.ts';

/** The loss of writes, as the runs estimated it and as clients counted it. */
export const lossOf = (runs: readonly Known[], observed: Observed | undefined): Loss => {
  const moves = runs.filter((known) => movedBy(known));
  const lossy = moves.find(({ outcome }) => outcome?.outcome !== 'lossless');
  const { rpoBoundMs, recoveryPoint } = lossy?.outcome ?? {};
  // A run that failed after the promotion has no outcome, but its promotion may have lost writes.
  const unended = runs.find(
    ({ outcome, promotion, check }) =>
      !outcome && promotion?.outcome !== 'already-primary' && (check?.done || promotion),
  );
  const from = moves[0] ? movedBy(moves[0])?.from : unended?.promotion?.from;
  return {
    verdict: lossy || unended ? 'possible' : moves.length === 0 ? 'nothing-moved' : 'none',
    ...(from !== undefined && { from }),
    ...(rpoBoundMs !== undefined && { boundMs: rpoBoundMs }),
    ...(recoveryPoint !== undefined && { recoveryPoint }),
    ...(observed && {
      counted: observed.clients.map(({ name: client, isSetUp, acknowledged, lost }) => {
        return { client, isSetUp, acknowledged, lost };
      }),
    }),
  };
};

/** The total loss of the clients with the recommended settings. Undefined if no such client counted its writes. */
export const countedIn = ({ counted: clients = [] }: Loss): { lost: number; acknowledged: number } | undefined => {
  const own = clients.filter(({ isSetUp }) => isSetUp);
  if (own.length === 0) return undefined;
  const sum = (member: 'lost' | 'acknowledged'): number => own.reduce((all, client) => all + client[member], 0);
  return { lost: sum('lost'), acknowledged: sum('acknowledged') };
};

/** The loss in one sentence, as the run estimated it. */
export const boundLine = ({ verdict, boundMs, recoveryPoint, from = 'the old primary' }: Loss): string => {
  if (verdict === 'nothing-moved') return 'The primary stayed where it was: this run lost nothing.';
  if (verdict === 'since-backup') return backupLine(recoveryPoint);
  if (verdict === 'none') return 'No acknowledged write was lost.';
  return boundMs === undefined
    ? 'Acknowledged writes may be lost. How many is unknown.'
    : `Acknowledged writes may be lost: those that ${from} took in about its last ${lengthOf(boundMs)}.`;
};

/** The loss in one sentence: as clients counted it, or else as the run estimated it. */
export const lossLine = (loss: Loss): string => {
  const all = countedIn(loss);
  if (!all || loss.verdict === 'nothing-moved') return boundLine(loss);
  return `Clients that are set up for it lost ${all.lost === 0 ? 'none' : number(all.lost)} of ${counted(all.acknowledged, 'acknowledged write')}.`;
};

/** All that is known about the loss, one sentence a line. */
export const lossDetails = (loss: Loss): readonly string[] => {
  const { recoveryPoint, from = 'the old primary', counted: clients = [] } = loss;
  return [
    ...clients.map(
      ({ client, isSetUp, acknowledged, lost }) =>
        `The ${client} lost ${lost === 0 ? 'none' : number(lost)} of its ${counted(acknowledged, 'acknowledged write')}${isSetUp ? '' : ': docs/clients.md tells which settings prevent that'}.`,
    ),
    clients.length > 0 && loss.verdict === 'possible'
      ? `The run cannot count writes. It told people: ${boundLine(loss)}`
      : boundLine(loss),
    ...(recoveryPoint === undefined || loss.verdict === 'since-backup'
      ? []
      : [`All that ${from} held at ${recoveryPoint.slice(11, 23)} UTC, by its own clock, is kept.`]),
  ];
};

const number = (value: number): string => value.toLocaleString('en-US');
