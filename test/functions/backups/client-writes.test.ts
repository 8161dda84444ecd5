import { expect, test } from '@jest/globals';
import {
  exceedsOwnWrites,
  findTimeoutOfAllShards,
  hasNetworkPath,
  listOutageWrites,
} from '../../../functions/backups/advice/client-writes.ts';
import { findReasonToSkipCutover } from '../../../functions/backups/restore/client-location.ts';
import { withNotes } from '../../../functions/backups/restore/notes.ts';
import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import { wouldCutOver } from '../../../functions/backups/restore/restore-result.ts';
import { check } from '../../../functions/backups/situation/check.ts';
import { adviseOnOutage } from '../../../functions/backups/situation/outage-advice.ts';
import type { CacheAvailability } from '../../../functions/backups/watch/observation.ts';
import { isPartialOutage, severities } from '../../../functions/backups/watch/severity.ts';
import type { StartedRestore } from '../../../functions/contract/restore.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { configOf } from '../../simulation/assembly/shapes.ts';
import { ago, aRestoration, atHome, catalog, home, manifest, now, spare } from './a-backup.ts';
import { aCluster, aSituation, holding } from './a-situation.ts';

const toDate = (minute: number) => new Date(minute * minuteMs);

test.each<[string, number[], number, number[]]>([
  ['the last writes before the failure do not count', [8, 9, 10, 11, 12], 14, []],
  ['writes from two minutes after it do', [11, 12, 13, 14], 15, [13, 14]],
  ['a node that stalled reports its earlier writes late', [9, 10, 14], 16, []],
  ['the minute after such a report counts', [9, 10, 14, 15], 16, [15]],
  ['writes that have ended do not count', [11, 12, 13, 14], 20, []],
])('the first check fails at 10:30, and %s', (_, minutes, nowMinute, counted) => {
  const history = { writes: minutes.map((at) => ({ at: toDate(at), value: 50 })), reportedAt: minutes.map(toDate) };
  const points = listOutageWrites(history, { since: 10.5 * minuteMs, now: nowMinute * minuteMs });
  expect(points.map(({ at }) => at)).toEqual(counted.map(toDate));
});

test.each([
  [true, 1, 'connect', {}],
  [false, 12, 'connect', catalog.network],
  [false, 12, 'response', {}],
  [true, 13, 'response', {}],
] as const)(
  'the application is writing: %s, with %i commands and a %s timeout',
  (expected, value, timeout, network) => {
    const checks = { timeout, ownWritesPerMinute: 12, hasNetworkPath: hasNetworkPath({ network }) };
    expect(exceedsOwnWrites([{ at: now, value }], checks)).toBe(expected);
  },
);

test.each<[Partial<CacheAvailability>, string | undefined]>([
  [{}, 'connect'],
  [{ hasWritableShard: true }, undefined],
  [{ mayHaveWritableShard: true }, undefined],
  [{ state: 'unknown', isRegionUnresponsive: true }, undefined],
])('CloudWatch is asked only if no shard responds in a Region that does: %j', (more, timeout) => {
  const dead = { state: 'unserved', detail: '', isRegionUnresponsive: false, isAuthRejected: false } as const;
  expect(findTimeoutOfAllShards({ ...dead, timeout: 'connect', ...more })).toBe(timeout);
});

test('gdf knows from the recorded severity that a shard responds', () => {
  const outage = { since: ago(0), told: [], revision: 1 };
  const partial = Object.entries(severities).filter(([, gravity]) =>
    isPartialOutage({ ...outage, worst: { gravity, since: ago(0) } }),
  );
  expect(partial.map(([name]) => name)).toEqual(['someShardsTimeOut', 'someShardsDown']);
  expect(isPartialOutage(outage)).toBe(false);
});

const inUse = { region: home, condition: 'dead', detail: 'it timed out' } as const;

const endRun = (request: Partial<StartedRestore>, writes: { readonly atStart: boolean; readonly atEnd: boolean }) => {
  const notes = writes.atStart ? [{ code: 'ClientWrites', id: atHome.id } as const] : [];
  const restore = withNotes(aRestoration({ inUse, ...request }), notes);
  const run = { ...restore, hadClientWrites: writes.atStart };
  const published = { ...findReasonToSkipCutover(run, { ...inUse, hasClientWrites: writes.atEnd }), degraded: [] };
  const report = buildRestoreReport({ restore, published }, ago(0));
  const config = configOf('cache');
  return { report, page: buildRestoreResultPage(report, { execution: 'arn', error: undefined, published, config }) };
};

test.each([
  [{}, { atStart: true, atEnd: true }, true],
  [{}, { atStart: false, atEnd: true }, true],
  [{}, { atStart: true, atEnd: false }, undefined],
  [{ keepClients: true }, { atStart: true, atEnd: true }, true],
])('a run with %j and writes %j is held, and offers a cutover with accept: %s', (request, writes, accept) => {
  const { report, page } = endRun(request, writes);
  expect(report.reason).not.toBe('nothing was published');
  expect(page.requests?.map(({ input }) => [input.existing, input.accept])).toEqual([[true, accept]]);
  // Only a cluster that has stopped receiving writes is an outage.
  expect(page.opensIncident).toBe(accept ? undefined : true);
});

test.each([false, true])('a dry run predicts the hold: %s', (atStart) =>
  expect(wouldCutOver({ ...endRun({}, { atStart, atEnd: false }).report, sourceDatastore: undefined })).toBe(!atStart),
);

const active = { ...atHome, condition: 'dead', hasClientWrites: true } as const;

test('the advice for a restore says that it would not move the clients', () =>
  expect(adviseOnOutage(aSituation({ active })).facts).toContainEqual(expect.stringMatching(/not move the clients/)));

test('a cutover to a waiting cluster is only offered as a dry run, and one to the active cluster has no risk', () => {
  const restored = { ...spare, backup: manifest.backup, dataFrom: manifest.dataFrom, openedAt: ago(minuteMs) };
  const history = { lastKeyCount: undefined, restored };
  const clusters = [aCluster(spare, { backup: manifest.backup }, { history, ...holding(spare, 1000) })];
  const situation = aSituation({ active, clusters });
  const { route, offers } = adviseOnOutage(situation);
  expect([route.target.kind, route.risks.map(({ code }) => code)]).toEqual(['cutOver', ['ClientWrites']]);
  expect(offers[0]).toMatchObject({ input: { existing: true, dryRun: true } });
  expect(check(situation, { kind: 'cutOver', to: atHome }).risks).toEqual([]);
});
