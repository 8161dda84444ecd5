import { expect, test } from '@jest/globals';
import { ReplyGuard } from '../../../functions/redis/reply-guard.ts';

/** The first problem that the guard finds after `asked` commands, if it gets the bytes in pieces of `atOnce`. */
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
  ['a refusal, a number and nothing', 3, '-ERR unknown command\r\n:-1\r\n$-1\r\n'],
  ['a text with line ends in it', 1, '$8\r\na\r\nb\nc\rd\r\n'],
  ['the answer of CLUSTER SLOTS', 1, '*1\r\n*3\r\n:0\r\n:16383\r\n*4\r\n$8\r\n10.0.0.1\r\n:6379\r\n$1\r\na\r\n*0\r\n'],
  ['less than was asked', 3, '+PONG\r\n'],
  ['a refusal before anything was asked', 0, '-ERR max number of clients reached\r\n'],
])('the guard accepts %s, however it is split into packets', (_, asked, text) => {
  for (const atOnce of pieces) expect(problemOf(text, { asked, atOnce })).toBeUndefined();
});

// The guard must report a problem before the client would act on it: even at half a line end, or at the first byte.
test.each<[string, string, string]>([
  ['a first byte that starts nothing', 'x', 'it does not speak RESP2'],
  ['a push', '>1\r\n_\r\n', 'it does not speak RESP2'],
  ['one answer too many', '$-1\r\n$', 'it sent an unsolicited reply'],
  ['a line that ends by half', '+PONG\n', 'a line was not terminated correctly'],
  ['a line without end', `+${'x'.repeat(70_000)}`, 'a line was not terminated correctly'],
  ['a text that is longer than it said', '$3\r\nabcd\r\n', 'a string did not match its declared length'],
  ['a length that is none', '$-5\r\n', 'it sent an invalid length'],
  ['a number that is none', ':1.5\r\n', 'it sent an invalid number'],
  ['more text than any answer has', '$16777217\r', 'it declared a longer string than any valid reply has'],
  ['more items than any answer has', '*600000\r\n*600000\r', 'it declared more items than any valid reply has'],
  ['lists that are nested too deeply', '*1\r\n'.repeat(9), 'its arrays are nested too deeply'],
])('the guard refuses %s, however it is split into packets', (_, text, problem) => {
  for (const atOnce of pieces) expect(problemOf(text, { asked: 1, atOnce })).toMatch(problem);
});

test.each([
  ['the value of a GET', '+OK\r\n$536870912\r\nxx', { problem: undefined, largeKey: 'big' }],
  ['the answer to another command', '$536870912\r\n', { problem: expect.any(String), largeKey: undefined }],
  ['an item of a list', '+OK\r\n*1\r\n$536870912\r\n', { problem: expect.any(String), largeKey: undefined }],
])('only the value of a GET may announce any size: %s', (_, text, expected) => {
  const guard = new ReplyGuard();
  guard.ask();
  guard.ask('big');
  expect({ problem: guard.check(Buffer.from(text)), largeKey: guard.largeKey }).toEqual(expected);
});

test('a reply that is larger than any valid answer is refused', () => {
  const text = `$12582912\r\n${'x'.repeat(12 * 2 ** 20)}\r\n`;
  expect(problemOf(text + text, { asked: 2, atOnce: 2 ** 20 })).toBe('it sent more data than any valid reply');
});
