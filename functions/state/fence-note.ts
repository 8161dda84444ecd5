import type { Fence } from '../contract/fence.ts';
import type { Intent } from '../contract/journal.ts';

type Noted = Pick<Intent, 'fence' | 'fenceChanges'>;

/** A fence as the journal keeps it, in a form that earlier versions can read. */
export const toNote = ({ changes, ...fence }: Fence): Noted => ({ fence, ...(changes && { fenceChanges: changes }) });

/** The fence that was noted with a call. */
export const fenceOf = ({ fence, fenceChanges }: Noted): Fence | undefined =>
  fence && { ...fence, ...(fenceChanges && { changes: fenceChanges }) };
