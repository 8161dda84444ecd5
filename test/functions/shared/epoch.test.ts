import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { Epoch, maxEpochCounter } from '../../../functions/contract/epoch.ts';
import {
  compareEpochs,
  findEpochAbove,
  findHighestEpoch,
  formatEpoch,
  getNextEpoch,
  parseEpoch,
} from '../../../functions/shared/epoch.ts';

const regions = ['ap-southeast-3', 'eu-west-1', 'us-east-1', 'us-west-2'];
const epochs = fc.record({ counter: fc.nat(999_999_999), region: fc.constantFrom(...regions) });
const maybe = fc.option(epochs, { nil: undefined });
const epoch = (counter: number, region = 'us-west-2'): Epoch => ({ counter, region });

test('epochs are ordered by counter, then by Region, and the order is total', async () => {
  expect(compareEpochs(epoch(9), epoch(10, 'us-east-1'))).toBeLessThan(0);
  expect(compareEpochs(epoch(9), epoch(9, 'us-east-1'))).toBeGreaterThan(0);
  expect(compareEpochs(epoch(9, 'us-east-1'), epoch(9))).toBeLessThan(0);
  expect(compareEpochs(epoch(9), epoch(9))).toBe(0);
  await fc.assert(
    fc.property(epochs, epochs, epochs, (a, b, c) => {
      expect(Math.sign(compareEpochs(a, b))).toBe(-Math.sign(compareEpochs(b, a)) + 0);
      if (compareEpochs(a, b) <= 0 && compareEpochs(b, c) <= 0) expect(compareEpochs(a, c)).toBeLessThanOrEqual(0);
    }),
  );
});

test('the next epoch is above every epoch that was read, and above any that an unread Region may have taken', async () => {
  const orders = fc.uniqueArray(fc.constantFrom(...regions), { minLength: 1 });
  await fc.assert(
    fc.property(fc.array(maybe), orders, (read, [here = '', ...unread]) => {
      const highest = findHighestEpoch(read);
      for (const other of read) if (other) expect(highest && compareEpochs(highest, other)).toBeGreaterThanOrEqual(0);
      // The worst case: the unread Regions took epochs one after the other, and each saw all earlier ones.
      const last = unread.reduce<Epoch | undefined>((seen, region) => getNextEpoch(seen, region), highest);
      const next = getNextEpoch(highest, here, unread);
      expect(next.region).toBe(here);
      if (last) expect(compareEpochs(next, last)).toBeGreaterThan(0);
    }),
  );
});

test.each([
  [undefined, [], 1],
  [5, ['us-east-1'], 6],
  [5, ['eu-west-1', 'us-east-1'], 7],
  [5, ['us-west-3'], 7],
])('above %s, with %j unread, us-west-2 takes the lowest safe counter: %i', (highest, unread, counter) => {
  expect(getNextEpoch(highest === undefined ? undefined : epoch(highest), 'us-west-2', unread)).toEqual(epoch(counter));
});

test('after the highest counter there is no next epoch, because the journal could not read it', () => {
  expect(getNextEpoch(epoch(maxEpochCounter - 1), 'us-west-2')).toEqual(epoch(maxEpochCounter));
  expect(findEpochAbove(epoch(maxEpochCounter), 'us-west-2')).toBeUndefined();
  expect(() => getNextEpoch(epoch(maxEpochCounter), 'us-west-2')).toThrow(
    expect.objectContaining({ name: 'PlanChanged' }),
  );
  expect(Epoch.safeParse(epoch(maxEpochCounter + 1)).success).toBe(false);
  expect(parseEpoch(`${maxEpochCounter + 1} us-west-2`)).toBeUndefined();
});

test('an epoch is parsed from the text that it was written as, and from no other text', async () => {
  await fc.assert(fc.property(epochs, (value) => expect(parseEpoch(formatEpoch(value))).toEqual(value)));
  expect(parseEpoch('2 eusc-de-east-1')).toEqual({ counter: 2, region: 'eusc-de-east-1' });
  const odd = ['', '7', 'us-west-2', '-1 us-west-2', '7  us-west-2', '7 us-west-2 x', '1e3 us-west-2', '7 us-west-2\n'];
  for (const text of [...odd, `1 us-${'x'.repeat(50)}-1`]) expect(parseEpoch(text)).toBeUndefined();
});
