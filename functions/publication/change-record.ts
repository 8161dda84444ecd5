import { RecordConflict, Superseded } from '../contract/errors.ts';
import type { DnsUpdated } from '../contract/execution.ts';
import { targetOf } from '../domain/published-record.ts';
import type { Ports } from '../ports.ts';
import { readDnsRecord, type Wanted } from './record-as-it-stands.ts';

/**
 * Changes the DNS record and the epoch beside it to what `record` says, in one batch. Repeating it is harmless, because
 * a record that is right already is left alone. If Route 53 refuses the batch, the record is read and judged once more:
 * our own earlier attempt may have changed it, while its answer was lost.
 */
export const changeDnsRecord = async (ports: Pick<Ports, 'records'>, wanted: Wanted): Promise<DnsUpdated> => {
  try {
    return await changeAsItStands(ports, wanted);
  } catch (error) {
    if (!(error instanceof RecordConflict)) throw error;
    return changeAsItStands(ports, wanted).catch((again: unknown) => {
      throw again instanceof RecordConflict ? withTarget(again, wanted) : again;
    });
  }
};

/** Adds the right target to the error, for people who correct the record by hand. */
const withTarget = (error: RecordConflict, { datastore: { dns }, record }: Wanted): RecordConflict => {
  const name = dns === 'none' ? 'the record' : dns.record;
  return new RecordConflict(`${name} should lead to ${targetOf(record)}: ${error.message}`, { cause: error });
};

const changeAsItStands = async ({ records }: Pick<Ports, 'records'>, wanted: Wanted): Promise<DnsUpdated> => {
  const { dns } = wanted.datastore;
  const found = await readDnsRecord({ records }, wanted);
  if (!found || dns === 'none') return { outcome: 'not-configured' };
  const { change } = found;
  switch (change.kind) {
    case 'none':
      return { outcome: 'already-so' };
    case 'superseded':
      throw new Superseded(change.detail);
    case 'conflict':
      throw new RecordConflict(change.detail);
    case 'change':
      return { outcome: 'changed', changeId: await records.change(dns.zone, change) };
  }
};
