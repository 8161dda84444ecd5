import { expect, test } from '@jest/globals';
import { describeReadFailures } from '../../cli/setup/account/read-failures.ts';
import { awsRegions } from '../../functions/contract/aws-regions.ts';

const regions = awsRegions.aws ?? [];
const linesFor = (details: readonly string[], reached: readonly string[] = regions): readonly string[] =>
  describeReadFailures(
    details.map((detail, index) => ({ resource: 'the caches', region: regions[index], detail })),
    { account: 'unknown' },
    reached,
  );
const timeouts = (length: number): string[] =>
  Array.from({ length }, (_, index) => `Error: connect ETIMEDOUT 192.0.2.${index}:443`);

test('failures with the same cause share one explanation, and a short list of Regions is named', () => {
  expect(linesFor(timeouts(2))).toEqual([
    `Could not read the caches in ${regions[0]}, ${regions[1]}: AWS is not responding`,
  ]);
});

test('different causes share one line, and a long list of disabled Regions is only counted', () => {
  expect(linesFor([...timeouts(1), ...Array(17).fill('InvalidClientTokenId: no')])).toEqual([
    `Could not read the caches in ${regions[0]}: AWS is not responding; also in 17 Regions: the credentials were rejected, which can mean that the Region is not enabled for the account`,
  ]);
});

test('if many other Regions fail, the line lists the ones that were read', () => {
  expect(linesFor(timeouts(30), regions.slice(0, 31))).toEqual([
    `Could not read the caches in 30 Regions: AWS is not responding. The read succeeded only in ${regions[30]}`,
  ]);
});
