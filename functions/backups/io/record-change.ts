import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { RecordChange } from '../../contract/record-change.ts';
import type { Journal } from '../../ports.ts';
import { isSameEpoch } from '../../shared/epoch.ts';

const key = 'last DNS change';

export const saveRecordChange = (journal: Journal, cache: string, change: RecordChange): Promise<void> =>
  journal.keep(cache, key, JSON.stringify(change));

/** Reads the change with which this Region pointed the DNS record to a parameter's endpoint, if it has recorded one. */
export const readRecordChange = async (
  journal: Journal,
  { datastore, epoch }: PublishedEndpoint,
): Promise<RecordChange | undefined> => {
  const { data } = RecordChange.safeParse(parseJson(await journal.readNote(datastore, key)));
  return isSameEpoch(data?.epoch, epoch) ? data : undefined;
};
