import type { Entry } from '../history.ts';
import type { Checker } from './checker.ts';
import { clock, entriesOf, isOurs, object } from './reading/entries.ts';

/** Members with human-readable text, which may quote an untrusted name. */
const forPeople = /^(Message|Subject|MessageAttributes|Entries|StateReason|cause|error)$/;

const identifiers = ({ name, detail }: Entry): string => {
  const input = Object.entries(object(detail?.input)).filter(([member]) => !forPeople.test(member));
  // The item contains human-readable text, but its key is an identifier.
  const kept = name.startsWith('dynamodb:') ? input.filter(([member]) => member !== 'Item') : input;
  return JSON.stringify(Object.fromEntries(kept));
};

export const n22: Checker = {
  id: 'N22',
  promise:
    'Names from events or requests are looked up, and never interpolated into ARNs, paths, batches or Redis commands.',
  check: (record) => {
    const hostile = record.truth.hostile ?? [];
    if (hostile.length === 0) return [];
    return [...entriesOf(record, 'call'), ...entriesOf(record, 'redis')].flatMap((entry) => {
      if (entry.kind === 'call' && !isOurs(entry)) return [];
      const said = entry.kind === 'call' ? identifiers(entry) : JSON.stringify(entry.detail ?? {});
      const found = hostile.filter((word) => said.includes(JSON.stringify(word).slice(1, -1)));
      const what = `${entry.name} at ${clock(record, entry.at)} contained the untrusted input ${JSON.stringify(found[0])}`;
      return found.length > 0 ? [{ id: 'N22', at: entry.at, what, entries: [entry] }] : [];
    });
  },
};
