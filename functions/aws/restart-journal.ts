import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import { RestartRecord, restartKey } from '../contract/restarts.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { RestartJournal } from '../restart-ports.ts';
import { journalTable } from './journal-table.ts';

const Item = z.object({ note: RestartRecord, revision: z.string() });

/** The record that `Restart` keeps, stored as one item and replaced by compare-and-set. */
export const restartJournal: Adapter<RestartJournal> = (runtime) => {
  const table = journalTable(runtime);
  return {
    read: () => table.read(restartKey, Item),
    replace: (note, from) =>
      table.change(restartKey, {
        set: '#note = :note, #revision = :revision',
        // The SDK retries a write whose response was lost. The retry then finds its own revision.
        condition: `${from === undefined ? 'attribute_not_exists(#revision)' : '#revision = :from'} OR #revision = :revision`,
        values: { note, from, revision: randomUUID() },
      }),
  };
};
