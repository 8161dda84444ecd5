import type { Loss, Report, Wait } from '../contract.ts';
import { lengthOf } from '../format.ts';
import { type Known, movedBy } from './known.ts';
import { countedIn } from './loss.ts';
import { longestOf } from './waits.ts';

type Figure = Report['figures'][number];

/** The key figures of the report. */
export const figuresOf = (
  runs: readonly Known[],
  { loss, waits, origin }: { loss: Loss; waits: readonly Wait[]; origin: number },
): Report['figures'] => {
  const moves = runs.filter((known) => movedBy(known));
  return moves.length === 0 ? [] : [waitFigure(waits), lossFigure(loss), ...callFigure(moves, origin)];
};

const waitFigure = (waits: readonly Wait[]): Figure => {
  const name = 'Clients could not write';
  const longest = longestOf(waits);
  if (longest === undefined) return { name, value: 'unknown' };
  const source = waits[0]?.by === 'clients' ? 'as clients measured it' : 'by what the run saw';
  return {
    name,
    value: lengthOf(longest),
    note: waits.length > 1 ? `the longest of ${waits.length}, ${source}` : source,
  };
};

const lossFigure = (loss: Loss): Figure => {
  const name = 'Acknowledged writes lost';
  const counted = countedIn(loss);
  if (counted) {
    const [lost, all] = [counted.lost, counted.acknowledged].map((count) => count.toLocaleString('en-US'));
    return { name, value: `${lost}`, note: `of ${all}, by clients that are set up for it` };
  }
  if (loss.verdict === 'none') return { name, value: 'none', note: 'proven by a mark in the replication' };
  return loss.boundMs === undefined
    ? { name, value: 'unknown' }
    : { name, value: `about ${lengthOf(loss.boundMs)}`, note: 'of writes may be lost, by what was seen' };
};

const callFigure = ([first]: readonly Known[], origin: number): Report['figures'] => {
  if (first?.run?.mode !== 'failover' || first.promotion === undefined) return [];
  const sinceMs = Date.parse(first.promotion.calledAt) - origin;
  return [{ name: 'Promotion called after', value: lengthOf(sinceMs), note: 'from the beginning of the outage' }];
};
