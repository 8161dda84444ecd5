import { expect, test } from '@jest/globals';
import { Report } from '../../report/contract.ts';
import { toIsoString } from '../../report/format.ts';
import { renderReportHtml } from '../../report/html/page.ts';
import { buildReport } from '../../report/main.ts';
import type { RunRecord, Source } from '../../report/source.ts';
import { east, endpointOf, west } from '../support/sessions.ts';
import { aSource, at, published } from './a-source.ts';

const arn = 'arn:aws:states:us-west-2:111122223333:execution:restore:one';
const openedAt = toIsoString(at(10));
const base = { cache: 'sessions', region: west, replicationGroupId: 'sessions-usw2' };
const notified = { obstacles: [], notes: ['about 4 of 100 keys will have expired'] };

const restore: RunRecord = {
  name: 'one',
  region: west,
  workflow: 'restore',
  arn,
  status: 'SUCCEEDED',
  startedAt: at(10),
  endedAt: at(900),
  steps: [
    { name: 'OpenRestore', from: at(10), to: at(11) },
    { name: 'CreateCluster', from: at(11), to: at(12) },
    { name: 'WaitForCluster', from: at(12), to: at(800) },
    { name: 'PublishCache', from: at(800), to: at(810) },
  ],
  state: {
    restore: {
      ...base,
      ...notified,
      openedAt,
      next: 'create',
      requestedBy: 'ada',
      reason: 'the Region is lost',
      execution: { id: arn, name: 'one', startedAt: openedAt },
    },
    published: { record: published(west, 2), degraded: [] },
  },
  output: {
    ...base,
    ...notified,
    outcome: 'restored',
    reason: 'it was restored',
    degraded: [],
    backup: 'b1',
    keys: 96,
    dataFrom: toIsoString(at(-7190)),
    endpoint: 'one.example',
    openedAt,
    closedAt: toIsoString(at(900)),
  },
};

test('a restore report shows the age of the data, the missing keys and the client endpoint', () => {
  const { json, html } = buildReport(aSource({ run: restore, alarms: [] }));
  expect(Report.parse(json)).toMatchObject({
    kind: 'restore',
    verdict: {
      headline: 'sessions was restored in us-west-2',
      sentences: ['About 4 of 100 keys will have expired.'],
    },
    figures: [{ value: 'not known' }, { value: '2 h' }, { value: '14 min 50 s' }, { value: '96' }],
    people: [{ who: 'ada', did: 'started the restore (name not verified): the Region is lost' }],
  });
  expect(json.published.find(({ where }) => where === west)?.after?.about).toBe('us-west-2, epoch 2');
  expect(json.happenings.map(({ what }) => what)).toContain('The run waits for the cluster to load the backup');
  expect(html).toContain('10:00:10 UTC. It lacks all later writes');
});

test('the report of a held restore explains why it was held, and does not mention a loss', () => {
  const output = { ...Object(restore.output), outcome: 'held', reason: 'home serves clients', endpoint: undefined };
  expect(buildReport(aSource({ run: { ...restore, output } })).json).toMatchObject({
    verdict: { mark: 'quiet', sentences: ['Home serves clients.', expect.any(String)] },
    figures: [],
    loss: { verdict: 'nothing-moved' },
  });
});

test.each([
  [true, 'good', 'The restore test of sessions in us-west-2 passed'],
  [false, 'mixed', 'The restore test of sessions in us-west-2 passed: data not proven'],
])('a restore test report has the measured RTO and RPO, and no loss', (isDataProven, mark, headline) => {
  const measured = { rtoSeconds: 890, rpoSeconds: 7200, isDataProven };
  const output = { ...Object(restore.output), outcome: 'passed', asked: { test: true }, measured, endpoint: undefined };
  expect(buildReport(aSource({ run: { ...restore, output } })).json).toMatchObject({
    verdict: { mark, headline },
    figures: [
      { name: 'Recovery time (RTO)', value: '14 min 50 s' },
      { name: 'Recovery point (RPO)', value: '2 h' },
      {},
    ],
    loss: { verdict: 'nothing-moved' },
  });
});

const lost = { region: east, condition: 'unseen', detail: 'us-east-1 is not responding' };
const downSince = toIsoString(at(-290));

/** Builds the report for that restore, given these initial facts and this result. */
const reportAfter = (facts: object, result: object = {}, changes: Partial<Source> = {}): Report => {
  const { restore: opened, ...state } = Object(restore.state);
  const run = {
    ...restore,
    ...changes.run,
    state: { ...state, restore: { ...opened, ...facts } },
    output: { ...Object(restore.output), ...facts, ...result },
  };
  return Report.parse(buildReport(aSource({ alarms: [], ...changes, run })).json);
};

/** A Region with one service whose restart has been in this state since the given time. */
const serviceIn = (region: string, state: 'rolling' | 'follows', seconds: number) => {
  const restart = { caches: ['sessions'], changedAt: toIsoString(at(805)), state, at: toIsoString(at(seconds)) };
  const note = {
    installation: 'one',
    hosts: {},
    services: { 'production/web': { restart } },
    untold: [],
    standing: {},
  };
  return { region, services: [{ cluster: 'production', service: 'web' }], note };
};

test('the write downtime lasts from the first failed check until the published endpoint accepted a write', () => {
  expect(reportAfter({ inUse: lost, downSince })).toMatchObject({
    origin: { at: downSince },
    verdict: {
      sentences: [
        expect.stringMatching(
          /^The cache was unavailable for writes for about 18 min 20 s\. .*fixed host.* up to two minutes earlier\.$/,
        ),
        expect.stringMatching(/from 11:55:10 UTC.*partition/),
        expect.any(String),
      ],
    },
    figures: [{ name: 'Time without writes (RTO)', value: '18 min 20 s' }, {}, { value: '14 min 50 s' }, {}],
    waits: [{ from: downSince, until: toIsoString(at(810)) }],
    stages: [300, 1, 789, 10].map((seconds) => ({ ms: seconds * 1000 })),
  });
});

test('the downtime includes the ECS service restarts, except in the lost Region', () => {
  const services = [serviceIn(west, 'follows', 1010), serviceIn(east, 'follows', 9000)];
  const { figures, stages = [] } = reportAfter({ inUse: lost, downSince }, {}, { services });
  expect(figures[0]).toMatchObject({ value: '21 min 40 s', besides: { value: '18 min 20 s' } });
  expect(stages.at(-1)).toMatchObject({ what: 'Restarting the ECS services', ms: 200_000 });
});

test("the services' downtime is measured from the earliest time at which the outage can have begun", () => {
  const services = [serviceIn(west, 'follows', 1010)];
  const { verdict, serviceWaits } = reportAfter({ inUse: lost, downSince }, {}, { services });
  expect(serviceWaits).toEqual([{ region: west, from: toIsoString(at(-410)), until: toIsoString(at(1010)) }]);
  expect(verdict.sentences[0]).toMatch(/two minutes earlier\. .* ECS services in us-west-2 was at most 23 min 40 s,/);
  expect(reportAfter({ inUse: lost }, {}, { services }).serviceWaits).toMatchObject([
    { reason: 'its start was not recorded' },
  ]);
});

test('the downtime is marked as excluding the restart while any service still has the old endpoint', () => {
  const services = [serviceIn(west, 'follows', 1010), serviceIn(east, 'rolling', 820)];
  expect(reportAfter({ inUse: { ...lost, condition: 'dead' }, downSince }, {}, { services }).figures[0]).toMatchObject({
    value: '18 min 20 s',
    note: 'until the cache accepted writes, excluding the ECS service restarts',
  });
});

test('no downtime is claimed for the clients of a DNS record that was not updated', () => {
  const { verdict, waits } = reportAfter({ inUse: lost, downSince }, { degraded: ['the DNS record was not changed'] });
  expect(verdict.sentences[0]).toMatch(/DNS clients waited longer/);
  expect(waits).toMatchObject([{ who: 'Clients that read Parameter Store' }]);
});

test('an outage whose start was not recorded has only a lower bound', () => {
  const { figures, waits, stages } = reportAfter({ inUse: lost });
  expect([figures[0]?.value, waits, stages]).toEqual(['at least 13 min 20 s', [], []]);
});

test('a cluster with the same host as its predecessor ends the outage as soon as it is available', () => {
  const run = { ...restore, steps: [{ name: 'CheckCluster', from: at(499), to: at(500) }, ...restore.steps.slice(-1)] };
  const versions = { [west]: [{ version: 1, at: at(-900), value: JSON.stringify(published(west, 1)) }] };
  const facts = { inUse: { ...lost, region: west, condition: 'dead' }, downSince };
  const { waits, verdict } = reportAfter(facts, { endpoint: endpointOf(west) }, { run, published: versions });
  expect(verdict.sentences.join()).not.toMatch(/fixed host/);
  expect(waits).toMatchObject([{ until: toIsoString(at(500)) }]);
});

test('a restore that is only recorded in the journal counts until its end', () => {
  const { stages } = reportAfter({ inUse: lost, downSince }, {}, { run: { ...restore, steps: [] } });
  expect(stages).toMatchObject([{ ms: 300_000 }, { what: 'Restoring the cache', ms: 890_000 }]);
});

const served = { inUse: { ...lost, condition: 'served' } };

test.each([
  ['a planned move', served, 'published', undefined, /^Clients could write when the run began/],
  ['a held run', { inUse: lost, downSince }, 'held', undefined, /does not show when the outage ended/],
  ['a failed run', { inUse: lost, downSince }, 'failed', undefined, /does not show when the outage ended/],
  ['a test', { inUse: lost, test: true }, 'yielded', undefined, /^It was/],
  ['a dry run', { inUse: lost, dryRun: true }, 'planned', undefined, /^It was/],
  ['a cache that failed during the run', served, 'restored', 'not known', /^About/],
  [
    'a run concurrent with another',
    { inUse: lost, downSince, isBesideRun: true },
    'restored',
    'not known',
    /unreachable/,
  ],
])('the report of %s does not claim any write downtime', (_, facts, outcome, value, sentence) => {
  const { figures, waits, verdict } = reportAfter(facts, { outcome });
  expect([figures[0]?.value, waits, verdict.sentences[0]]).toEqual([value, [], expect.stringMatching(sentence)]);
});

test('the report of a restore without a backup says that the cache started empty', () => {
  const report = reportAfter({}, { backup: undefined, dataFrom: undefined, notes: [] });
  expect(report.verdict.headline).toBe('sessions was restored in us-west-2 as an empty cache');
  expect(renderReportHtml(report)).toContain('The cache started empty');
  expect(renderReportHtml(report)).not.toMatch(/load the backup|Age of the data|have reappeared/);
});
