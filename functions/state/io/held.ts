import { Held } from '../../contract/lineage.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Journal } from '../../ports.ts';
import { canonical } from '../published-parameter.ts';

/** Identifies a local cluster of a cache under `backups`: the spare with this id, or otherwise the first cluster. */
export interface Holder {
  readonly cache: string;
  readonly spare?: string | undefined;
}

const keyOf = ({ spare }: Holder): string => (spare === undefined ? 'shards held' : `shards held by ${spare}`);

export const isHeldNoted = async (journal: Journal, holder: Holder): Promise<boolean> =>
  (await journal.readNote(holder.cache, keyOf(holder))) !== undefined;

/** Reads this Region's record of a cluster. */
export const readHeld = async (journal: Journal, holder: Holder): Promise<Held> =>
  Held.safeParse(parseJson(await journal.readNote(holder.cache, keyOf(holder)))).data ?? { shards: [] };

/** Updates the record of a cluster. Writes nothing if the record is unchanged or `change` rejects. */
export const changeHeld = async (
  journal: Journal,
  holder: Holder,
  change: (held: Held) => Held | Promise<Held>,
): Promise<void> => {
  const before = await readHeld(journal, holder);
  const after = canonical(await change(before));
  if (after !== canonical(before)) await journal.keep(holder.cache, keyOf(holder), after);
};
