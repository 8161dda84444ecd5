import { expect, test } from '@jest/globals';
import { findDuplicateKeys } from '../../cli/config/duplicate-keys.ts';
import { checkGuards } from '../../cli/runs/check-request.ts';
import { parseConsoleResponse } from '../../functions/contract/approval-response.ts';
import { BackupRequest } from '../../functions/contract/backup-run.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { GameDayRequest } from '../../functions/contract/game-day.ts';
import { parseRequest } from '../../functions/contract/problems.ts';
import { FailoverRequest } from '../../functions/contract/request.ts';
import { RestoreRequest } from '../../functions/contract/restore.ts';
import { parseApproval } from '../../functions/decision/approval.ts';
import { parseSwitch } from '../../functions/state/automation-switch.ts';
import { config, sessions } from '../support/sessions.ts';

/** Step Functions accepts an input of 256 kB. */
const long = 'a'.repeat(250_000);
const longTime = `2026-01-01T00:00:00.${'1'.repeat(250_000)}Z`;
const manyKeys = Object.fromEntries(Array.from({ length: 28_000 }, (_, index) => [`k${index.toString(36)}`, 0]));

/** A step truncates an error message at this length, which also cuts off the hint at its end. */
const longestMessage = 4000;

const refusalOf = (read: () => unknown): unknown => {
  try {
    return read();
  } catch (error) {
    return Object(error).message;
  }
};

const [datastore, cache] = [{ datastore: 'sessions' }, { cache: 'catalog' }];
const answer = { ...datastore, request: '0123abcd', by: 'ada' };

test.each<[what: string, read: (more: object) => unknown, longValue: object]>([
  [
    'a failover',
    (more) => parseRequest(FailoverRequest, { ...datastore, ...more }),
    { override: [...'a'.repeat(999)] },
  ],
  ['a game day', (more) => parseRequest(GameDayRequest, { ...datastore, ...more }), { datastore: long }],
  ['a backup', (more) => parseRequest(BackupRequest, { ...cache, ...more }), { scheduledAt: longTime }],
  ['a restore', (more) => parseRequest(RestoreRequest, { ...cache, ...more }), { backup: long }],
  ['an answer in the console', (more) => parseConsoleResponse({ ...answer, ...more }), { datastore: long }],
  ['an approval', parseApproval, { approvedBy: long }],
  ['the automation switch', (more) => parseSwitch(JSON.stringify({ automation: 'off', ...more })), { until: longTime }],
  ['the configuration', (more) => defineConfig({ ...config, ...more }), { account: long }],
])('%s with many keys, a long key or a long value is rejected briefly', (_, read, longValue) => {
  for (const more of [manyKeys, { [long]: 0 }, longValue]) {
    const refusal = refusalOf(() => read(more));
    expect(typeof refusal === 'string' && refusal.length).toBeLessThan(longestMessage);
  }
});

test('a long word leaves room for the description of the problem', () => {
  const lines = [
    refusalOf(() => defineConfig({ ...config, datastores: { [long]: sessions } })),
    refusalOf(() => checkGuards([long])),
    ...findDuplicateKeys(`{"${long}": 1, "${long}": 2}`, { isJson: true }),
  ];
  expect(lines.map((line) => /expected|choose from|appears twice/.test(String(line).slice(0, 300)))).toEqual([
    true,
    true,
    true,
  ]);
});
