import { expect, test } from '@jest/globals';
import { eventually } from '../support/eventually.ts';

/** The program is imported without types, the way users copy it. */
const { followRecord } = await import(new URL('../../docs/clients/follow-record.mjs', import.meta.url).href);

/** Answers the lookups in turn, and then repeats the last answer. Returns how often the client was reconnected. */
const follow = async (answers: readonly (string | Error)[], failures = 0): Promise<number> => {
  let [lookups, reconnections] = [0, 0];
  const resolveCname = async () => {
    const answer = answers[Math.min(lookups++, answers.length - 1)];
    if (answer instanceof Error) throw answer;
    return [answer];
  };
  const reconnect = async () => {
    if (reconnections++ < failures) throw new Error('cannot connect');
  };
  const stop = await followRecord('cache.example', reconnect, { resolver: { resolveCname }, everyMs: 1 });
  await eventually(async () => lookups > answers.length + 3);
  stop();
  return reconnections;
};

test.each([
  ['a lookup fails', 0, ['old', new Error('SERVFAIL'), 'old'], 0],
  ['the record changes', 1, ['old', new Error('SERVFAIL'), 'new'], 0],
  ['a reconnection fails', 2, ['old', 'new'], 1],
  ['a reconnection fails, and the record is changed back', 2, ['old', 'new', 'old'], 1],
])('if %s, the client is reconnected %i times', async (_, count, answers, failures) => {
  expect(await follow(answers, failures)).toBe(count);
});
