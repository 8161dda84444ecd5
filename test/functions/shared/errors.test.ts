import { expect, test } from '@jest/globals';
import { describeCaughtError, describeError } from '../../../functions/shared/errors.ts';

test.each([
  [new Error('read ECONNRESET'), /^the connection was reset$/],
  [new Error('connect ECONNREFUSED 127.0.0.1:1'), /127\.0\.0\.1:1/],
  ['no Error', /^no Error$/],
])('a thrown value is described: %s', (thrown, words) => {
  expect(describeError(thrown)).toMatch(words);
});

test('a Step Functions timeout keeps its name, so that it can be searched for', () => {
  expect(describeCaughtError({ Error: 'States.Timeout' })).toContain('States.Timeout');
});
