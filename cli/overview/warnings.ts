import { isObserved } from '../../functions/contract/availability.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Lead } from '../../functions/paging/lead/lead.ts';
import { availabilityStyles, isHang, type Line, type Piece, rendered, type Style } from '../text.ts';
import type { Note } from './notes.ts';

/** The warnings in the details of a status. They are found by their style, so a new one needs no code here. Pure. */
export const warningsIn = (details: readonly Line[], silent: readonly Region[]): readonly Note[] =>
  details.flatMap((line): readonly Note[] => {
    const pieces = [line].flat();
    const style = pieces.map(severityOf).find(Boolean);
    if (!style) return [];
    const { titles = [], cells = [] } = { ...pieces.findLast(isHang)?.row };
    const [region] = cells;
    if (titles[0] !== 'REGION' || typeof region !== 'string') return [{ text: inOneSentence(line), style }];
    if (silent.includes(region)) return [];
    return cells.flatMap((cell, column) => {
      // A cell that stands alone is about the whole Region.
      const title = cells.length > 2 ? `${titles[column]?.toLowerCase()}: ` : '';
      return severityOf(cell) ? { region, text: `${title}${rendered(cell, false)}`, style: severityOf(cell) } : [];
    });
  });

const severityOf = (piece: Piece): Style | undefined =>
  typeof piece !== 'string' && (piece.style === 'warn' || piece.style === 'bad') ? piece.style : undefined;

const inOneSentence = (line: Line): string => rendered(line, false).trim().replace(/ {2,}/g, ': ');

/**
 * What the first line of a status says beyond its row: why writes fail, and each sentence that follows the evidence.
 * `isExplained`: the Region in use does not answer, which the overview says once. Pure.
 */
export const caveatsOf = ({ line, clients, state }: Lead, isExplained: boolean): readonly Note[] => {
  if (!isObserved(clients)) return [];
  const evidence = `: ${clients.detail.replace(/\.+$/, '')}.`;
  const end = line.includes(evidence) ? line.indexOf(evidence) + evidence.length : 0;
  const caveats = line
    .slice(end)
    .trim()
    .split(/(?<=\.) (?=[A-Z])/);
  const notes: readonly Note[] = [
    { text: clients.state === 'served' || isExplained ? '' : line.slice(0, end), style: availabilityStyles[state] },
    ...caveats.map((text): Note => ({ text, style: 'warn' })),
  ];
  return notes.filter(({ text }) => text !== '');
};
