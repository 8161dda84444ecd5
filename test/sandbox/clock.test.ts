import { expect, test } from '@jest/globals';
import { AdjustableClock } from '../../sandbox/clock.ts';

const minute = 60_000;

test('advancing the clock runs every due timer immediately, in order', () => {
  const clock = new AdjustableClock();
  const happened: string[] = [];
  clock.after(2 * minute, () => happened.push('second'));
  clock.after(minute, () => happened.push('first'));
  const cancelLast = clock.after(5 * minute, () => happened.push('not yet'));

  clock.advance(3 * minute);

  expect(happened).toEqual(['first', 'second']);
  cancelLast();
});

test('a cancelled timer never fires, even if the clock advances', () => {
  const clock = new AdjustableClock();
  const happened: string[] = [];
  clock.after(minute, () => happened.push('cancelled'))();

  clock.advance(2 * minute);

  expect(happened).toEqual([]);
});

test('the clock reports when the next timer is due', () => {
  const clock = new AdjustableClock();
  expect(clock.nextDue()).toBeUndefined();
  const cancels = [3, 1, 2].map((minutes) => clock.after(minutes * minute, () => {}));
  const ahead = (): number => Math.round(((clock.nextDue() ?? 0) - clock.now()) / minute);
  expect(ahead()).toBe(1);
  cancels[1]?.();
  expect(ahead()).toBe(2);
  for (const cancel of cancels) cancel();
});

test('a timer that is due in a month does not fire now', async () => {
  const clock = new AdjustableClock();
  const happened: string[] = [];
  const cancel = clock.after(30 * 24 * 60 * minute, () => happened.push('a month early'));
  await new Promise<void>((resolve) => clock.after(20, resolve));
  expect(happened).toEqual([]);
  cancel();
});

test('no callback runs before the clock reaches its due time', async () => {
  const clock = new AdjustableClock();
  const due = clock.now() + 5;
  const calledAt = new Promise<number>((resolve) => clock.after(5, () => resolve(clock.now())));
  // The system timer is now ahead of the clock, which can happen by up to a millisecond.
  clock.lead[0] = -200;
  expect(await calledAt).toBeGreaterThanOrEqual(due);
});
