import { expect, test } from '@jest/globals';
import { getTotalCost, listItemsByCost, sum, times } from '../../bench/prices.ts';
import { median, tableLines } from '../../bench/table.ts';
import { assumed, managementEvents, publishedMetrics, usedIn } from '../../bench/usage.ts';
import type { Entry } from '../../sandbox/history.ts';

test('a bill sums the usage and lists the highest cost first', () => {
  const usage = sum({ page: 1, trace: 2 }, { page: 3 }, times({ compositeAlarm: 1 }, 4));
  expect(usage).toEqual({ page: 4, trace: 2, compositeAlarm: 4 });
  expect(listItemsByCost(usage)).toEqual(['compositeAlarm', 'page', 'trace']);
  expect(getTotalCost(usage)).toBeCloseTo(4 * 0.5 + 4 * 0.00002 + 2 * 0.000005, 10);
});

/** The measured code reads only the memory size of the functions. */
const world = { lambda: { find: () => ({ memoryMb: 512 }) } };
const entry = (kind: Entry['kind'], name: string, detail: Entry['detail'] = {}, region = 'us-west-2'): Entry => ({
  at: 0,
  kind,
  name,
  region,
  detail,
});

test('the bill counts invocations, state transitions, log lines, pages and calls', () => {
  const invocation = { phase: 'end', durationMs: 100 };
  const item = { input: { Item: 'x'.repeat(2000) } };
  expect(usedIn([entry('function', 'f', invocation)], world)).toEqual({
    lambdaRequest: 1,
    lambdaGbSecond: expect.closeTo(0.05 + assumed.workMs * 0.00173, 4),
  });
  expect(usedIn([entry('state', 'Decide', { at: 'entered' })], world)).toEqual({ stateTransition: 1 });
  expect(usedIn([entry('log', 'group', { message: 'é' }), entry('page', 'failover')], world)).toEqual({
    logByte: 28,
    page: 1,
  });
  expect(usedIn([entry('call', 'dynamodb:PutItem', item)], world)).toEqual({ journalWrite: 2 });
  const batch = entry('call', 'sqs:SendMessageBatch', { input: { Entries: [1, 2, 3, 4, 5, 6] } });
  expect(usedIn([batch, entry('effect', 'scheduler:Fired')], world)).toEqual({ queueRequest: 13, scheduled: 1 });
  expect(usedIn([entry('call', 'elasticache:DescribeReplicationGroups')], world)).toEqual({});
});

test('reading a secret is billed, and is a management event like ElastiCache and Parameter Store calls', () => {
  const names = ['secretsmanager:GetSecretValue', 'elasticache:DescribeReplicationGroups', 'ssm:GetParameters'];
  const calls = names.map((name) => entry('call', name));
  expect(usedIn(calls, world)).toEqual({ secretRead: 1 });
  expect(managementEvents([...calls, entry('call', 'dynamodb:GetItem'), entry('effect', 'ssm:Changed')])).toBe(3);
});

test('a custom metric is billed once in each Region', () => {
  const directive = { Namespace: 'GlobalDatastoreFailover', Dimensions: [[]], Metrics: [{ Name: 'ProbeRan' }] };
  const message = JSON.stringify({ _aws: { CloudWatchMetrics: [directive] }, ProbeRan: 1 });
  const published = (region: string): Entry => entry('log', 'group', { message }, region);
  const entries = [published('us-east-1'), published('us-east-1'), published('us-west-2')];
  expect(publishedMetrics(entries)).toEqual({ customMetric: 2 });
});

test('table columns are aligned, and the median is the middle value', () => {
  const rows = [median([9, 1, 5]), median([10, 1, 4, 2])].map((ms) => ({ what: 'run', ms }));
  expect(tableLines(rows)).toEqual(['what  ms', '----  --', 'run    5', 'run    3']);
});
