import { expect, test } from '@jest/globals';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import {
  type CheckTrigger,
  getPersistentFallbackStart,
  updateQueueState,
} from '../../../functions/health/check-times.ts';
import { probeMemory } from '../../support/readings.ts';
import { ago, now } from '../../support/sessions.ts';

const silent = probeMemory({ queueDueAt: ago(400), queueSilentSince: ago(300) });

test.each<[timer: CheckTrigger, before: ProbeMemory | undefined, remembered: object]>([
  [{ by: 'queue', dueAt: ago(1) }, silent, { queueDueAt: ago(1) }],
  [{ by: 'fallback' }, silent, { queueDueAt: ago(400), queueSilentSince: ago(300) }],
  [{ by: 'fallback' }, undefined, { queueSilentSince: now }],
  [{ by: 'probe' }, silent, { queueDueAt: ago(400) }],
])('the queue counts as silent only from one fallback check to the next: %j', (timer, before, remembered) => {
  expect(updateQueueState(before, { timer, at: now })).toEqual(remembered);
});

test.each<[since: number | undefined, memory: ProbeMemory | undefined]>([
  [ago(300), { ...silent, lookedAt: now }],
  [undefined, { ...silent, lookedAt: ago(1) }],
  [undefined, probeMemory()],
  [undefined, undefined],
])('a fallback counts as persistent once it has been checking for five minutes: %j', (since, memory) => {
  expect(getPersistentFallbackStart(memory)).toBe(since);
});
