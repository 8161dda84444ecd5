import { beforeAll, expect, test } from '@jest/globals';
import { type SimulationRun, simulateRun } from '../simulation.ts';
import type { Scenario } from './stage.ts';
import { problemsOf } from './verdict.ts';

const calm: Scenario = { name: 'calm', about: 'Nothing happens.', play: async () => {} };
let run: SimulationRun;
beforeAll(async () => {
  run = await simulateRun({ seed: 1, scenario: calm });
});

const silent = ['not converged, and no page says so: the record names nothing'];

test.each([
  ['an hourly page on the difference', 64, 'DIFFERENCE: sessions in us-west-2: RecordNotChanged', []],
  ['an older page on the difference', 66, 'DIFFERENCE: sessions in us-west-2: RecordNotChanged', silent],
  ['good news', 1, 'FAILED OVER: sessions in us-west-2', silent],
  ['a page on another datastore', 1, 'DIFFERENCE: orders in us-west-2: RecordNotChanged', silent],
])('if the Regions disagree at the end, a page must have been sent: %s', (_, minutesBefore, subject, problems) => {
  const at = run.record.groundTruth.endedAt - minutesBefore * 60_000;
  const page = { at, kind: 'page' as const, region: 'us-west-2', name: 'failover', detail: { subject, message: '' } };
  expect(problemsOf({ ...run, differences: ['the record names nothing'], history: [page] }, calm, [])).toEqual(
    problems,
  );
});

test('a page on a cache under backups counts too', async () => {
  const ofCache = await simulateRun({ seed: 1, scenario: { ...calm, shape: 'cache' } });
  const detail = { subject: 'DIFFERENCE: catalog in us-east-1: RecordNotChanged', message: '' };
  const history = [{ at: ofCache.record.groundTruth.endedAt, kind: 'page' as const, name: 'failover', detail }];
  expect(problemsOf({ ...ofCache, differences: ['the record names nothing'], history }, calm, [])).toEqual([]);
});

test('in a disturbed world, a timeout is not a product bug, but a TypeError is', () => {
  const said = (failure: Error, swarm: SimulationRun['swarm']) => problemsOf({ ...run, failure, swarm }, calm, []);
  expect(said(new Error('waited in vain'), { loss: 0.1 })).toEqual([]);
  expect(said(new Error('waited in vain'), {})).toHaveLength(1);
  expect(said(new TypeError('x is undefined'), { loss: 0.1 })).toHaveLength(1);
});

test.each<[Scenario['expect'], string, readonly string[]]>([
  [{ promotions: 1 }, 'a role', []],
  [{ promotions: 0 }, 'a role', ['expected 0 promotions, and there were 1']],
  [{ promotions: 0 }, 'administrator', []],
])('with the expectation %j, a promotion by %s causes the problems %j', (expected, principal, problems) => {
  const promoted = { at: 0, kind: 'effect' as const, name: 'elasticache:promotion-accepted', detail: { principal } };
  const scenario = { ...calm, ...(expected && { expect: expected }) };
  expect(problemsOf({ ...run, history: [promoted] }, scenario, [])).toEqual(problems);
});
