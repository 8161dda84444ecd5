import { expect, test } from '@jest/globals';
import { createBatchedReader } from '../../../functions/aws/batched-reader.ts';

/** A clock whose sleeps end only when the test ends them. In a frozen function they never end. */
const batches = () => {
  let now = 0;
  const asleep: (() => void)[] = [];
  const sent: string[] = [];
  const clock = { now: () => new Date(now), sleep: () => new Promise<void>((wake) => asleep.push(wake)) };
  const read = createBatchedReader({ clock }, 2, async (place, keys) => {
    sent.push(`${place}: ${keys.join(' ')}`);
    return new Map(keys.map((key) => [key, key.toUpperCase()]));
  });
  return { read, sent, asleep, pass: (ms: number) => (now += ms) };
};

test('requests at almost the same time share a call, up to the limit of each call', async () => {
  const { read, sent, asleep } = batches();
  const answers = Promise.all([
    read('here', 'a'),
    read('here', 'b'),
    read('here', 'a'),
    read('here', 'c'),
    read('there', 'a'),
  ]);
  for (const wake of asleep) wake();
  expect(await answers).toEqual(['A', 'B', 'A', 'C', 'A']);
  expect(sent).toEqual(['here: a b', 'here: c', 'there: a']);
});

test('requests share a call even if slow code between them has kept its timer from firing', async () => {
  const { read, sent, asleep, pass } = batches();
  const first = read('here', 'a');
  pass(300);
  const answers = Promise.all([first, read('here', 'b')]);
  for (const wake of asleep) wake();
  expect(await answers).toEqual(['A', 'B']);
  expect(sent).toEqual(['here: a b']);
});

test('a batch left over from an earlier invocation does not delay other requests', async () => {
  const { read, sent, asleep, pass } = batches();
  read('here', 'left behind');
  pass(60_000);
  const answer = read('here', 'a');
  asleep.at(-1)?.();
  expect(await answer).toBe('A');
  expect(sent).toEqual(['here: a']);
});
