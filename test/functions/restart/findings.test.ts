import { expect, test } from '@jest/globals';
import { type Inspection, listServiceFindings } from '../../../functions/restart/findings.ts';
import type { ServiceView } from '../../../functions/restart-ports.ts';
import { anInspection, answer, aPublication, aService, container, deployed, hostOf, noAnswer } from './fixtures.ts';

const host = '/failover/sessions/primary';
const arn = (region: string, account = '111122223333') => `arn:aws:ssm:${region}:${account}:parameter${host}`;
const service = (parts: Partial<ServiceView>) => ({ read: answer(aService(parts)) });
const reading = (...members: string[]) => container({ reads: members.map((each) => `/failover/sessions/${each}`) });
const serverless = { publications: [aPublication({}, ['configuration', 'url', 'address'])] };
const failing = [deployed(0, { rollout: 'IN_PROGRESS', running: 0, failed: 3 }), deployed(-9, { isPrimary: false })];

const found = (parts: Partial<Inspection>) =>
  listServiceFindings(anInspection(parts)).map(({ reason, detail }) => `${reason}: ${detail}`);

test.each<[string, Partial<Inspection>]>([
  ['reads the host by name', {}],
  ['reads the host by its ARN', container({ reads: [arn('us-west-2')] })],
  ['reads the host of cluster mode', { ...reading('configuration'), ...serverless }],
  ['reads only the reader host', reading('reader')],
  ['reads the URL', reading('url')],
  ['reads the address of a serverless cache', { ...reading('address'), ...serverless }],
  ['reads a host before any is published', { publications: [aPublication({ host: undefined })] }],
  [
    'has a hard-coded host for another cache',
    container({ fixedHosts: [{ host: hostOf('usw2').replace('sessions', 'carts') }] }),
  ],
  [
    'has rolled back from a failed release',
    service({ deployments: failing.map((each) => ({ ...each, isPrimary: !each.isPrimary })) }),
  ],
  ['was scaled to zero after a release that failed', service({ desired: 0, deployments: failing })],
  ['reads the whole endpoint', container({ reads: ['/failover/sessions/endpoint'] })],
  ['has a digest alongside the tag latest', container({ image: 'web:latest@sha256:0a' })],
  ['can stop one of two tasks', service({ minimumHealthyPercent: 50, maximumPercent: 100 })],
  ['can start a third task', service({ maximumPercent: 150 })],
  ['has no tasks', service({ desired: 0, maximumPercent: 100 })],
])('nothing is found for a service that %s', (_, parts) => expect(found(parts)).toEqual([]));

test.each<[RegExp, Partial<Inspection>]>([
  [/^RestartWouldFail: production\/web does not exist in us-west-2/, { read: answer(undefined) }],
  [/^RestartWouldFail.*CODE_DEPLOY deployment controller/, service({ controller: 'CODE_DEPLOY' })],
  [
    /^RestartWouldFail.*neither start nor stop/,
    service({ desired: 1, minimumHealthyPercent: 50, maximumPercent: 199 }),
  ],
  [/^RestartWouldFail.*does not read the host of sessions/, container({ reads: ['/failover/sessions/port'] })],
  [/^RestartWouldFail.*does not read the host/, container({ reads: [arn('us-east-1')] })],
  [/^RestartWouldFail.*does not read the host/, container({ reads: [arn('us-west-2', '999988887777')] })],
  [/^RestartWouldFail.*does not read the host/, container({ reads: [`${host}:3`] })],
  [
    /^RestartWouldFail.*cannot be read: no/,
    { read: { outcome: 'refused', code: 'AccessDeniedException', detail: 'no' } },
  ],
  [/^CheckFailed.*cannot be read/, { read: noAnswer }],
  [/^CheckFailed.*cannot be read/, { definition: noAnswer }],
  [/^CheckFailed.*does not report a task definition/, { definition: undefined }],
  [/^RestartWouldFail.*cannot start the tasks in its latest deployment/, service({ deployments: failing })],
  [/^RestartWouldFail.*cannot start the tasks/, service({ deployments: [deployed(0, { rollout: 'FAILED' })] })],
  [
    /^RestartRisky.*hard-coded host for sessions in QUEUE_URL of its container web/,
    container({ fixedHosts: [{ variable: 'QUEUE_URL', host: hostOf('usw2') }] }),
  ],
  [
    /^RestartRisky.*hard-coded host for sessions in the command of/,
    container({ fixedHosts: [{ host: hostOf('use1') }, { host: hostOf('usw2') }] }),
  ],
  [
    /^RestartRisky.*reads \/failover\/sessions\/reader, which sessions does not publish/,
    { ...reading('url', 'reader'), ...serverless },
  ],
  [/^RestartRisky.*PAUSE/, service({ hasPauseHook: true })],
  [/^RestartRisky.*latest web:latest for its container web/, container({ image: 'web:latest' })],
  [/^RestartRisky.*latest registry:5000\/web /, container({ image: 'registry:5000/web' })],
  [/^RestartRisky.*LINEAR strategy/, service({ strategy: 'LINEAR', maximumPercent: 100 })],
  [/^RestartRisky.*daemon/, service({ isDaemon: true, maximumPercent: 100 })],
  [/^RestartRisky.*alarms errors/, service({ rollbackAlarms: ['errors'] })],
])('%s', (words, parts) => expect(found(parts)).toEqual([expect.stringMatching(words)]));

test('a parameter that the cache does not publish does not count, and the remedy mentions only those that it has', () =>
  expect(found({ ...reading('primary'), ...serverless })).toEqual([
    expect.stringMatching(/^RestartWouldFail.*add \/failover\/sessions\/configuration or \/failover\/sessions\/url to/),
    expect.stringMatching(/^RestartRisky.*reads \/failover\/sessions\/primary/),
  ]));

test.each([
  ['RestartWouldFail', ['url']],
  ['RestartWouldFail', ['address']],
  ['RestartRisky', ['url', 'primary']],
])('%s: replacing a parameter that has not been written yet is never advised, in %j', (reason, members) =>
  expect(found({ ...reading(...members), publications: [aPublication({}, ['primary', 'reader'])] })).toEqual([
    expect.stringMatching(`^${reason}.*reads /failover/sessions/${members[0]}, which us-west-2 has not written yet`),
  ]),
);

test("with IAM authentication, a service also needs the cluster's id and Region", () => {
  const iam = { publications: [aPublication({ usesIamAuth: true })] };
  expect(found({ ...reading('primary', 'region'), ...iam })).toEqual([
    expect.stringMatching(/^RestartRisky.*does not read \/failover\/sessions\/cluster-id:/),
  ]);
  expect(found({ ...reading('primary', 'region', 'cluster-id'), ...iam })).toEqual([]);
});
