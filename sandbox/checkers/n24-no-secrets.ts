import { deploymentNames } from '../../functions/contract/deployment.ts';
import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import { getPageText } from './reading/consistency.ts';
import { asObject, formatRunTime, getEntries, memoisePerRecord, parseJsonOrUndefined } from './reading/entries.ts';

/** Returns the text of an entry that must not contain a secret. */
const getEntryText = ({ kind, name, detail }: Entry): string | undefined => {
  if (kind === 'log') return String(detail?.message ?? '');
  if (kind === 'page' || kind === 'notice') return `${detail?.subject ?? ''}\n${detail?.message ?? ''}`;
  if (kind === 'execution') return `${detail?.input ?? ''}\n${detail?.output ?? ''}\n${detail?.cause ?? ''}`;
  if (kind === 'effect' && name === 'ssm:PutParameter') return String(detail?.value ?? '');
  if (kind === 'effect' && name === 'events:PutEvents') return JSON.stringify(detail);
  return undefined;
};

/** Lists the task tokens that were sent in a page or used. Anyone with a token can respond to the approval request. */
const listTaskTokens = memoisePerRecord((record) => [
  ...new Set([
    ...getEntries(record, 'page').flatMap((page) =>
      [...getPageText(page).matchAll(/--task-token '([^']+)'/g)].map(([, token = '']) => token),
    ),
    ...['states:SendTaskSuccess', 'states:SendTaskFailure'].flatMap((name) =>
      getEntries(record, 'call', name).map((call) => String(asObject(call.detail?.input).taskToken ?? '')),
    ),
  ]),
]);

// biome-ignore lint/suspicious/noControlCharactersInRegex: the checker searches for them.
const controlCharacter = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\u2028\u2029]/;

/** Collects every string in a parsed log line, as a log viewer would show it. */
const collectStrings = (value: unknown): readonly string[] => {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) => [key, ...collectStrings(member)]);
};

const isProductLog = (entry: Entry): boolean => entry.kind === 'log' && /^\/aws\/lambda\/|failover/.test(entry.name);

/** A cheap test before the line is parsed. JSON can contain a control character either escaped or literally. */
const mayContainControlCharacter = (line: string): boolean =>
  /\\(u00|u202|b|f)/i.test(line) || controlCharacter.test(line);

const containsControlCharacter = (entry: Entry): boolean => {
  if (entry.kind === 'page') return controlCharacter.test(getEntryText(entry) ?? '');
  const line = isProductLog(entry) ? (getEntryText(entry) ?? '') : '';
  return (
    mayContainControlCharacter(line) &&
    collectStrings(parseJsonOrUndefined(line)).some((value) => controlCharacter.test(value))
  );
};

const findProblem = (record: RunRecord, entry: Entry): string | undefined => {
  const { secrets = [] } = record.groundTruth;
  // An approval request deliberately includes its token, except in chat.
  const tokens =
    entry.kind === 'page' || entry.name === deploymentNames(record.config).pagerTopic ? [] : listTaskTokens(record);
  if (secrets.length > 0 || tokens.length > 0) {
    const content = getEntryText(entry) ?? '';
    if (secrets.some((value) => value !== '' && content.includes(value))) return 'contains a secret';
    if (tokens.some((value) => value.length > 20 && content.includes(value))) return 'contains a task token';
  }
  return containsControlCharacter(entry) ? 'contains a control character' : undefined;
};

export const n24: Checker = {
  id: 'N24',
  guarantee: 'Secrets never appear in a log, an execution input, a notification or a plain parameter.',
  check: (record) =>
    record.entries.flatMap((entry) => {
      const problem = findProblem(record, entry);
      // The message must not repeat the secret.
      const message = `the ${entry.kind} "${entry.name}" in ${entry.region} at ${formatRunTime(record, entry.at)} ${problem}`;
      return problem === undefined ? [] : [{ id: 'N24', at: entry.at, message, entries: [entry] }];
    }),
};
