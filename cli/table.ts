import { columns, type Line, type Piece } from './text.ts';

/** Rows in aligned columns under their titles. Pure. */
export const table = (titles: readonly string[], rows: readonly (readonly Piece[])[]): readonly Line[] =>
  columns([titles.map((text) => ({ text, style: 'dim' as const })), ...rows]);

/** Whether clients can write, as a cell of a table. */
export const canWrite = { served: 'can write', unserved: 'cannot write', unknown: 'not known' } as const;

/** The style in which that is shown. */
export const availabilityStyles = { served: 'good', unserved: 'bad', unknown: 'warn' } as const;
