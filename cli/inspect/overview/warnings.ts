import { isObserved } from '../../../functions/contract/availability.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Headline } from '../../../functions/paging/lead/headline.ts';
import {
  availabilityStyles,
  isHangingIndent,
  type Line,
  type Piece,
  renderLine,
  type Style,
} from '../../output/text.ts';
import type { Note } from './notes.ts';

/**
 * Extracts the warnings from a detailed status. They are identified by their style, so a new warning does not need any
 * code here. Pure.
 */
export const extractWarnings = (details: readonly Line[], unreachableRegions: readonly Region[]): readonly Note[] =>
  details.flatMap((line): readonly Note[] => {
    const pieces = [line].flat();
    const style = pieces.map(getSeverity).find(Boolean);
    if (!style) return [];
    const { titles = [], cells = [] } = { ...pieces.findLast(isHangingIndent)?.row };
    const [region] = cells;
    if (titles[0] !== 'REGION' || typeof region !== 'string') return [{ text: flattenColumns(line), style }];
    if (unreachableRegions.includes(region)) return [];
    return cells.flatMap((cell, column) => {
      // If a row has only one cell after the Region, that cell applies to the whole Region.
      const title = cells.length > 2 ? `${titles[column]?.toLowerCase()}: ` : '';
      return getSeverity(cell) ? { region, text: `${title}${renderLine(cell, false)}`, style: getSeverity(cell) } : [];
    });
  });

const getSeverity = (piece: Piece): Style | undefined =>
  typeof piece !== 'string' && (piece.style === 'warn' || piece.style === 'bad') ? piece.style : undefined;

const flattenColumns = (line: Line): string => renderLine(line, false).trim().replace(/ {2,}/g, ': ');

/**
 * Extracts the parts of a status headline that its table row does not show: why writes are failing, and any sentences
 * that follow. `isRegionDown` means that the active Region is unreachable, which the overview states only once. Pure.
 */
export const extractCaveats = ({ line, clients, state }: Headline, isRegionDown: boolean): readonly Note[] => {
  if (!isObserved(clients)) return [];
  const evidence = `: ${clients.detail.replace(/\.+$/, '')}.`;
  const end = line.includes(evidence) ? line.indexOf(evidence) + evidence.length : 0;
  const caveats = line
    .slice(end)
    .trim()
    .split(/(?<=\.) (?=[A-Z])/);
  const notes: readonly Note[] = [
    { text: clients.state === 'served' || isRegionDown ? '' : line.slice(0, end), style: availabilityStyles[state] },
    ...caveats.map((text): Note => ({ text, style: 'warn' })),
  ];
  return notes.filter(({ text }) => text !== '');
};
