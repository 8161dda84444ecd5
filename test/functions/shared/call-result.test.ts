import { expect, test } from '@jest/globals';
import type { FailureKind } from '../../../functions/shared/call-result.ts';
import { attempt, attemptOrUnknown, classifyCallFailure, isDenial } from '../../../functions/shared/call-result.ts';
import { getCaughtErrorMessage, isRejectedCall } from '../../../functions/shared/errors.ts';
import { getReplyCodeOrThrow } from '../../../functions/shared/redis-errors.ts';

const coded = (code: string) => Object.assign(new Error('any'), { code });
const status = (httpStatusCode: unknown, name = 'AnyFault') => ({ name, $metadata: { httpStatusCode } });

test.each<[FailureKind, string, unknown]>([
  ['dark', 'request timed out', { name: 'TimeoutError', $metadata: { attempts: 1 } }],
  ['dark', 'no connection', coded('ECONNREFUSED')],
  ['dark', 'no name', coded('ENOTFOUND')],
  ['dark', 'no TLS', coded('ERR_TLS_CERT_ALTNAME_INVALID')],
  ['dark', 'no address responds', new AggregateError([coded('ETIMEDOUT'), coded('ENETUNREACH')])],
  ['dark', 'a connection failed inside fetch', new TypeError('failed', { cause: coded('ECONNREFUSED') })],
  ['dark', '500', status(500)],
  ['dark', '599', status(599)],
  ['refused', '400', status(400)],
  ['refused', '499', status(499)],
  ['refused', 'throttled with 400', status(400, 'ThrottlingException')],
  ['refused', 'throttled with 503', status(503, 'SlowDown')],
  ['refused', 'throttled by DynamoDB', { name: 'ProvisionedThroughputExceededException' }],
  ['refused', 'throttled without a status', { name: 'TooManyRequestsException' }],
  ['unknown', 'a 200 that was cut off', { ...status(200), code: 'ECONNRESET' }],
  ['unknown', 'a redirect', status(301)],
  ['unknown', 'no HTTP status', status(600)],
  ['unknown', 'a status that is not a number', status('none')],
  ['unknown', 'metadata that is invalid', { $metadata: null }],
  ['unknown', 'no credentials of our own', { name: 'CredentialsProviderError' }],
  ['unknown', 'no file handle of our own', coded('EMFILE')],
  ['unknown', 'one address failed for a reason of our own', new AggregateError([coded('ETIMEDOUT'), coded('EMFILE')])],
  ['unknown', 'no address was tried', new AggregateError([])],
  ['unknown', 'a text', 'ECONNREFUSED'],
  ['unknown', 'null', null],
])('an error from a Region counts as %s: %s', (expected, _, error) => {
  expect(classifyCallFailure(error)).toBe(expected);
});

test.each<[detail: string, thrown: unknown]>([
  ['connect', new Error('connect\n  at x')],
  ['Odd: 3', { name: 'Odd', message: 3 }],
  ['no message', { message: '' }],
  ['the connection was refused (10.2.0.11:6379)', new Error('connect ECONNREFUSED 10.2.0.11:6379')],
  ['request timed out', new Error('the request socket did not establish a connection')],
  ['null', null],
  ['x'.repeat(300), 'x'.repeat(400)],
  ['x'.repeat(300), new Error('x'.repeat(400))],
])('a failed call becomes an unknown outcome with one short line (case %#)', async (detail, thrown) => {
  await expect(attempt(() => Promise.reject(thrown))).resolves.toMatchObject({ outcome: 'unknown', detail });
});

test.each([
  ['AccessDenied', status(403, 'AccessDenied')],
  ['ECONNRESET', coded('ECONNRESET')],
  [undefined, new Error('any')],
  [undefined, null],
])('a failed call has the code %s', async (code, thrown) => {
  for (const call of [attempt, attemptOrUnknown])
    expect(Object(await call(() => Promise.reject(thrown))).code).toBe(code);
});

test('a successful call returns the response', async () => {
  await expect(attempt(async () => 7)).resolves.toEqual({ outcome: 'answered', value: 7 });
});

test.each([
  [undefined, 'no cause was given'],
  ['as it stands', 'as it stands'],
  ['{"errorMessage":"inside"}', 'inside'],
  ['{}', '{}'],
  ['null', 'null'],
  ['7', '7'],
])('the cause %j becomes the sentence %j', (Cause, sentence) => {
  expect(getCaughtErrorMessage({ Error: 'Any', ...(Cause !== undefined && { Cause }) })).toBe(sentence);
});

test.each([
  [true, 'InvalidGlobalReplicationGroupStateFault'],
  [true, 'AccessDeniedException'],
  [true, 'ThrottlingException'],
  [false, 'LimitExceededException'],
  [false, 'TimeoutError'],
  [false, 'ServiceUnavailable'],
  [false, 'States.Timeout'],
])('ElastiCache rejected the call: %s for %s', (expected, name) => {
  expect(isRejectedCall({ Error: name })).toBe(expected);
});

test('only the code for a policy denial counts as a denial', () => {
  const codes = ['AccessDeniedException', 'AuthorizationError', 'Throttling', undefined];
  expect(codes.map(isDenial)).toEqual([true, true, false, false]);
});

test('an error reply from the cache is a refusal, but a broken connection is not', () => {
  expect(getReplyCodeOrThrow({ name: 'ReplyError', message: 'OOM command not allowed' })).toBe('OOM');
  expect(() => getReplyCodeOrThrow(coded('ECONNRESET'))).toThrow('any');
});
