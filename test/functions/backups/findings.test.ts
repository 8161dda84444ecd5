import { expect, test } from '@jest/globals';
import {
  describePassedTest,
  getPasswordFindings,
  groupPersistentFindings,
  listPageableFindings,
  listRestoreTestFindings,
  toActiveAlerts,
  trackFindings,
  withPageTimes,
} from '../../../functions/backups/checks/findings.ts';
import { hashRestoreSettings } from '../../../functions/backups/io/records.ts';
import { listClusterFindings } from '../../../functions/backups/situation/readiness.ts';
import { getRecoveryRegion } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { ActiveAlert } from '../../../functions/contract/journal.ts';
import type { RestoreFinding } from '../../../functions/contract/restore-checks.ts';
import { reviewAlerts } from '../../../functions/problems/active-alerts.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import { dayMs, formatDuration, hourMs, minuteMs } from '../../../functions/shared/time.ts';
import { abroad, ago, away, catalog, home, manifest, now } from './a-backup.ts';
import { aCluster, aSituation } from './a-situation.ts';

const pass = { execution: 'one', settings: 'a', rtoSeconds: 720, rpoSeconds: 60, isDataProven: true };
const passed = (days: number) => ({ passed: { ...pass, at: ago(days * dayMs) } });

test.each([
  ['no test', {}, 'a', ['RestoreUntested']],
  ['a pass on day 90', passed(90), 'a', []],
  ['a pass on day 91', passed(91), 'a', ['RestoreUntested']],
  ['a pass with other settings', passed(1), 'b', ['RestoreUntested']],
  ['a pass, if the deployed settings are not known', passed(1), undefined, []],
  [
    'a failure since',
    { ...passed(1), failed: { at: ago(0), execution: 'two', reason: 'r' } },
    'a',
    ['RestoreTestFailed'],
  ],
])('the findings after %s', (_, tests, settings, reasons) => {
  expect(
    listRestoreTestFindings(tests, {
      deployment: unnamedDeployment,
      name: 'catalog',
      cache: catalog,
      region: away,
      settings,
      now,
    }).map(({ reason }) => reason),
  ).toEqual(reasons);
});

test.each([
  [{ subnetGroup: 'other' }, {}, false],
  [{}, { access: { tls: true } }, false],
  [{ testSchedule: 'cron(0 0 * * ? *)', warmUp: 'f' }, { keep: 9 }, true],
])('whether a test still counts after the changes %j and %j', (restore, others, counts) => {
  const changed = { ...catalog, ...others, restore: { [away]: { ...catalog.restore[away], ...restore } } };
  expect(hashRestoreSettings(changed as BackedUpCache, away) === hashRestoreSettings(catalog, away)).toBe(counts);
});

test('a passed test is reported with its age and duration', () => {
  expect([
    describePassedTest(passed(3).passed, now),
    describePassedTest({ ...passed(0.5).passed, isDataProven: false }, now),
  ]).toEqual(['passed 3 days ago, in 12 min', 'passed 12 hours ago, in 12 min (data not proven: too few keys)']);
  expect(formatDuration(-500)).toBe('0 s');
});

test('a command is not followed by a full stop, because operators copy the line', () => {
  expect(['It is so', 'It is so.', 'Run: aws s3 ls'].map(withFullStop)).toEqual([
    'It is so.',
    'It is so.',
    'Run: aws s3 ls',
  ]);
});

const fault = { reason: 'RestoreWouldFail', subject: 'login', detail: 'd', todo: 't' };
const other = { ...fault, subject: 'subnetGroup' };
const unchecked = { ...fault, reason: 'NotChecked' };
const token = { ...unchecked, subject: 'token' };
const paged = { ...fault, since: ago(2 * dayMs), pagedAt: ago(hourMs) };

test.each([
  ['a new fault waits', [], [fault], []],
  ['a persistent fault is paged', [{ ...fault, since: ago(10 * minuteMs) }], [fault], [1]],
  ['a paged fault is not repeated', [paged], [{ ...fault, detail: 'other words' }], []],
  ['it is repeated after a day', [{ ...paged, pagedAt: ago(dayMs) }], [fault], [1]],
  ['a failed read does not resolve it', [paged], [{ ...fault, reason: 'NotChecked' }], []],
  [
    'a failed read does not resolve a fault that depends on it',
    [{ ...paged, subject: 'userGroup' }],
    [{ ...fault, reason: 'NotChecked' }],
    [],
  ],
  ['its resolution is paged', [paged], [], [0]],
  ['a different fault is paged', [paged, { ...other, since: ago(hourMs) }], [fault, other], [2]],
  ['a fault that replaces it is paged without a resolution in between', [paged], [other], [1]],
  ['an old cluster does not keep its incident open', [paged], [{ ...fault, subject: 'cluster' }], [0]],
  ['a check that has failed for an hour waits', [{ ...unchecked, since: ago(hourMs) }], [unchecked], []],
  ['a check that has failed for two hours is paged', [{ ...unchecked, since: ago(2 * hourMs) }], [unchecked], [1]],
  ['a doubtful token is never paged', [{ ...token, since: ago(dayMs) }], [token], []],
])('%s', (_, before, found, pages) => {
  const persistent = groupPersistentFindings(trackFindings(before, { findings: found, now }), now);
  const standing = toActiveAlerts(before, { persistent, lastPassAt: ago(5 * minuteMs) });
  const { due, resolved } = reviewAlerts(standing, { problems: persistent, now });
  expect([...due.map(({ findings }) => findings.length), ...resolved.map(() => 0)]).toEqual(pages);
});

test('a finding is stored with the time of its page until its resolution is paged', () => {
  const [absent, present] = [{}, { detail: 'd' }].map((parts) => [
    { reason: fault.reason, lastSeenAt: ago(0), pagedAt: ago(0), ...parts },
  ]);
  const young = { ...other, since: ago(0) };
  const stored = (findings: RestoreFinding[], activeAlerts: ActiveAlert[] = []) =>
    withPageTimes(findings, { previous: [paged], activeAlerts, now });
  expect(stored([paged, young], present)).toEqual([{ ...paged, pagedAt: ago(0) }, young]);
  expect([stored([], absent), stored([])]).toEqual([[paged], []]);
});

test('in an outage, a dry run warns about a password that was wrong before, and does not mention one that was correct', () => {
  const about = { subject: 'password', detail: 'd', todo: 't' };
  const [untried, wrong] = [
    { ...about, reason: 'NotChecked' },
    { ...about, reason: 'RestoreWouldFail' },
  ] as const;
  expect(getPasswordFindings([untried], [wrong])).toMatchObject([{ subject: 'password', reason: 'RestoreDiffers' }]);
  expect(getPasswordFindings([untried], [untried])).toEqual([]);
  expect(getPasswordFindings([wrong], [])).toEqual([wrong]);
  expect(getPasswordFindings([], [wrong])).toEqual([]);
});

test('a password that cannot currently be tested does not trigger a first page', () => {
  const wrong = { reason: 'RestoreWouldFail', subject: 'password', detail: 'd', todo: 't' };
  const [known, other] = [
    { ...wrong, pagedAt: ago(0) },
    { ...wrong, subject: 'kmsKey' },
  ];
  expect(listPageableFindings([wrong, known, other], [{ ...wrong, reason: 'NotChecked' }])).toEqual([known, other]);
  expect(listPageableFindings([wrong], [wrong])).toEqual([wrong]);
});

test('a test in the home Region must specify that Region', () => {
  const tested = { deployment: unnamedDeployment, name: 'catalog', cache: catalog, settings: 'a', now };
  expect(listRestoreTestFindings({}, { ...tested, region: home })[0]?.todo).toMatch(/--test --region us-east-1$/);
});

test('the restore target is in the Region that clients are not using', () => {
  expect([undefined, home, away].map((inUse) => getRecoveryRegion(catalog, inUse))).toEqual([away, away, home]);
  // The configuration rejects a cache with one Region.
  expect(getRecoveryRegion({ ...catalog, replicationGroups: { [home]: 'one' } })).toBe(home);
});

test('a cluster that is being restored does not block a restore', () => {
  const found = (status: string) =>
    listClusterFindings(aSituation({ clusters: [aCluster(abroad, { status, backup: manifest.backup })] }), {
      region: away,
    });
  expect([found('creating').length, found('available').length]).toEqual([0, 1]);
});
