import { expect, test } from '@jest/globals';
import { compilePattern } from '../../sandbox/aws/services/logs/filter-pattern.ts';
import { createLogs } from '../../sandbox/aws/services/logs.ts';
import { History } from '../../sandbox/history.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const group = '/aws/lambda/failover-AssessHealth';
const start = Date.parse('2026-11-23T08:00:00Z');

const logsBench = async () => {
  const clock = manualClock(start);
  const history = new History(clock);
  const logs = createLogs({ clock, history, account: '111122223333' });
  for (const [index, message] of ['{"level":"INFO","code":"Held"}', 'plain text', '{"level":"WARN"}'].entries()) {
    logs.write({ region: 'us-west-2', group, stream: `stream-${index % 2}`, message });
    await clock.advance(1_000);
  }
  const call = callService(logs.service, 'us-west-2');
  const search = async (input: object) => {
    const { events } = await call('FilterLogEvents', { logGroupName: group, ...input });
    // The test only checks the messages.
    return (events as { message: string }[]).map(({ message }) => message);
  };
  return { ...logs, call, search, history };
};

test.each([
  ['', 'anything', true],
  ['ERROR', 'an ERROR came', true],
  ['ERROR', 'an error came', false],
  ['ERROR came', 'came an ERROR', true],
  ['ERROR left', 'came an ERROR', false],
  ['"an ERROR"', 'came an ERROR', true],
  ['"ERROR an"', 'came an ERROR', false],
  ['ERROR -came', 'came an ERROR', false],
  ['?ERROR ?WARN', 'a WARN', true],
  ['?ERROR ?WARN', 'an INFO', false],
])('the filter pattern %j matches %j: %s', (pattern, message, expected) => {
  expect(compilePattern(pattern)(message)).toBe(expected);
});

test('logs can be searched by time, stream and pattern, in their own Region', async () => {
  const { search, call } = await logsBench();
  expect(await search({})).toHaveLength(3);
  expect(await search({ startTime: start + 1_000 })).toEqual(['plain text', '{"level":"WARN"}']);
  expect(await search({ endTime: start + 999 })).toEqual(['{"level":"INFO","code":"Held"}']);
  expect(await search({ logStreamNames: ['stream-1'] })).toEqual(['plain text']);
  expect(await search({ filterPattern: '"plain"' })).toEqual(['plain text']);
  await expect(call('FilterLogEvents', { logGroupName: group }, { region: 'us-east-1' })).rejects.toMatchObject({
    code: 'ResourceNotFoundException',
  });
});
