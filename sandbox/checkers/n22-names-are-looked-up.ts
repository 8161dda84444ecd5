import type { Entry } from '../history.ts';
import type { Checker } from './checker.ts';
import { asObject, formatRunTime, getEntries, isFromOrchestrator } from './reading/entries.ts';

/** Members with human-readable text, which may quote an untrusted name. */
const freeTextMembers = /^(Message|Subject|MessageAttributes|Entries|StateReason|cause|error)$/;

const serialiseIdentifiers = ({ name, detail }: Entry): string => {
  const input = Object.entries(asObject(detail?.input)).filter(([member]) => !freeTextMembers.test(member));
  // The item contains human-readable text, but its key is an identifier.
  const identifierMembers = name.startsWith('dynamodb:') ? input.filter(([member]) => member !== 'Item') : input;
  return JSON.stringify(Object.fromEntries(identifierMembers));
};

export const n22: Checker = {
  id: 'N22',
  guarantee:
    'Names from events or requests are looked up, and never interpolated into ARNs, paths, batches or Redis commands.',
  check: (record) => {
    const hostileValues = record.groundTruth.hostile ?? [];
    if (hostileValues.length === 0) return [];
    return [...getEntries(record, 'call'), ...getEntries(record, 'redis')].flatMap((entry) => {
      if (entry.kind === 'call' && !isFromOrchestrator(entry)) return [];
      const payload = entry.kind === 'call' ? serialiseIdentifiers(entry) : JSON.stringify(entry.detail ?? {});
      const leakedValues = hostileValues.filter((value) => payload.includes(JSON.stringify(value).slice(1, -1)));
      const message = `${entry.name} at ${formatRunTime(record, entry.at)} contained the untrusted input ${JSON.stringify(leakedValues[0])}`;
      return leakedValues.length > 0 ? [{ id: 'N22', at: entry.at, message, entries: [entry] }] : [];
    });
  },
};
