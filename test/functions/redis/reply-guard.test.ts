import { expect, test } from '@jest/globals';
import { ReplyGuard } from '../../../functions/redis/reply-guard.ts';

/**
 * Returns the first problem that the guard finds after `asked` commands, when it receives the bytes in chunks of
 * `atOnce`.
 */
const problemOf = (text: string, { asked, atOnce }: { asked: number; atOnce: number }): string | undefined => {
  const guard = new ReplyGuard();
  for (let command = 0; command < asked; command += 1) guard.ask();
  const bytes = Buffer.from(text, 'latin1');
  for (let at = 0; at < bytes.length; at += atOnce) {
    const problem = guard.check(bytes.subarray(at, at + atOnce));
    if (problem !== undefined) return problem;
  }
  return undefined;
};

const pieces = [1, 2, 7, 100_000];

test.each<[string, number, string]>([
  ['an error, an integer and a null', 3, '-ERR unknown command\r\n:-1\r\n$-1\r\n'],
  ['a string with line endings in it', 1, '$8\r\na\r\nb\nc\rd\r\n'],
  ['the CLUSTER SLOTS reply', 1, '*1\r\n*3\r\n:0\r\n:16383\r\n*4\r\n$8\r\n10.0.0.1\r\n:6379\r\n$1\r\na\r\n*0\r\n'],
  ['fewer replies than commands', 3, '+PONG\r\n'],
  ['an error before any command was sent', 0, '-ERR max number of clients reached\r\n'],
])('the guard accepts %s, however it is split into packets', (_, asked, text) => {
  for (const atOnce of pieces) expect(problemOf(text, { asked, atOnce })).toBeUndefined();
});

// The guard must report a problem before the client would act on it, even after half a line ending or at the first
// byte.
test.each<[string, string, string]>([
  ['an invalid first byte', 'x', 'it does not speak RESP2'],
  ['a push', '>1\r\n_\r\n', 'it does not speak RESP2'],
  ['one response too many', '$-1\r\n$', 'it sent an unsolicited reply'],
  ['a line with half a line ending', '+PONG\n', 'a line was not terminated correctly'],
  ['a line without end', `+${'x'.repeat(70_000)}`, 'a line was not terminated correctly'],
  ['a string that is longer than declared', '$3\r\nabcd\r\n', 'a string did not match its declared length'],
  ['an invalid length', '$-5\r\n', 'it sent an invalid length'],
  ['an invalid number', ':1.5\r\n', 'it sent an invalid number'],
  ['a longer string than any valid reply has', '$16777217\r', 'it declared a longer string than any valid reply has'],
  ['more items than any valid reply has', '*600000\r\n*600000\r', 'it declared more items than any valid reply has'],
  ['arrays that are nested too deeply', '*1\r\n'.repeat(9), 'its arrays are nested too deeply'],
])('the guard rejects %s, however it is split into packets', (_, text, problem) => {
  for (const atOnce of pieces) expect(problemOf(text, { asked: 1, atOnce })).toMatch(problem);
});

test.each([
  ['the value of a GET', '+OK\r\n$536870912\r\nxx', { problem: undefined, largeKey: 'big' }],
  ['the response to another command', '$536870912\r\n', { problem: expect.any(String), largeKey: undefined }],
  ['an item of a list', '+OK\r\n*1\r\n$536870912\r\n', { problem: expect.any(String), largeKey: undefined }],
])('only the value of a GET may declare an arbitrary size: %s', (_, text, expected) => {
  const guard = new ReplyGuard();
  guard.ask();
  guard.ask('big');
  expect({ problem: guard.check(Buffer.from(text)), largeKey: guard.largeKey }).toEqual(expected);
});

test('a reply that is larger than any valid reply is rejected', () => {
  const text = `$12582912\r\n${'x'.repeat(12 * 2 ** 20)}\r\n`;
  expect(problemOf(text + text, { asked: 2, atOnce: 2 ** 20 })).toBe('it sent more data than any valid reply');
});
