import { expect, test } from '@jest/globals';
import { retryReadWhileThrottled } from '../../../functions/shared/retry-throttled.ts';

test('a read that stays throttled is retried for four seconds, and then returns its failure', async () => {
  let seconds = 0;
  const clock = { now: () => new Date(seconds * 1000), sleep: async () => void seconds++ };
  const throttled = { outcome: 'refused', code: 'ThrottlingException', detail: 'slow down' } as const;
  expect([await retryReadWhileThrottled({ clock }, async () => throttled), seconds]).toEqual([throttled, 5]);
});
