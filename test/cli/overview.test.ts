import { expect, test } from '@jest/globals';
import type { CacheState } from '../../cli/inspect/cache/read-cache.ts';
import type { RegionStatus } from '../../cli/inspect/datastore/read-region.ts';
import type { Status } from '../../cli/inspect/datastore/read-status.ts';
import { formatServicesCell } from '../../cli/inspect/overview/cells.ts';
import type { OverviewData } from '../../cli/inspect/overview/frame.ts';
import { formatStatusOverview } from '../../cli/inspect/overview/status-overview.ts';
import { type Line, renderLine } from '../../cli/output/text.ts';
import { wrapLine } from '../../cli/output/wrap-line.ts';
import { unnamedDeployment } from '../../functions/contract/deployment.ts';
import type { RegionalServiceState } from '../../functions/restart/service-state.ts';
import { formatTime, hourMs, minuteMs } from '../../functions/shared/time.ts';
import * as backups from '../functions/backups/a-backup.ts';
import { withBackupListings } from '../functions/backups/a-situation.ts';
import { answered, dark, datastore, east, now, reportOf, west } from '../support/region-reports.ts';
import { config } from '../support/sessions.ts';

const textOf = (lines: readonly Line[]): string => lines.map((line) => renderLine(line, false)).join('\n');

const overviewOf = (readings: Partial<OverviewData>): readonly Line[] =>
  formatStatusOverview(
    { datastores: [], ...readings, caches: (readings.caches ?? []).map(withBackupListings) },
    { flags: ' --sandbox', awsFlags: '', config: { ...config, account: '1', runbook: 'runbook.md' } },
  );

const statusOf = (name: string, changes: Partial<Status> = {}): Status => ({
  ...{ name, readAt: now, regions: [reportOf(east), reportOf(west)], lastChange: undefined },
  datastore: { ...datastore, dns: 'none', replicationGroups: { [east]: east, [west]: west } },
  availability: { state: 'served', detail: 'a test write passed' },
  ...changes,
});

const downCache = (name: string, more: object = {}): CacheState => {
  const outage = { since: backups.ago(hourMs), told: [], revision: 1, ...more };
  const both = {
    published: answered(backups.aDoubt.parameter),
    journal: answered({ outage, tests: {}, check: undefined }),
  };
  const regions = [
    { region: east, cluster: answered({ status: 'available' }), ...both },
    { region: west, cluster: answered(undefined), backup: answered(backups.manifest), ...both },
  ];
  return {
    deployment: unnamedDeployment,
    name,
    cache: backups.catalog,
    sourceDatastore: undefined,
    regions,
    stopped: undefined,
    now: backups.now,
  };
};

test('39 healthy datastores take one line each, plus four lines', () => {
  const lines = overviewOf({ datastores: Array.from({ length: 39 }, (_, index) => statusOf(`cache-${index}`)) });
  expect(lines).toHaveLength(43);
  expect(textOf(lines)).toMatch(/\ncache-38 +accepted +us-east-1 +us-west-2\n\nNothing to do\.$/);
});

const alsoPrimary = {
  ...reportOf(west, { role: 'PRIMARY' }),
  group: answered({
    status: 'available',
    members: [{ region: west, replicationGroupId: west, role: 'PRIMARY' as const, status: 'associated' }],
  }),
};

test.each<[string, Partial<Status>, RegExp]>([
  ['AT RISK', { regions: [reportOf(east), alsoPrimary] }, /b: .* each report themselves as PRIMARY/],
  ['unknown', { availability: { state: 'unknown', detail: 'why' } }, /b: Cannot confirm that clients can write: why\./],
  ['unknown', { datastore, record: dark }, /b: Clients that use \S+ may be unable to reach/],
  ['DOWN', { availability: { state: 'unserved', detail: 'why' } }, /b: Clients cannot write: why\./],
  ['DOWN for some', { availability: { state: 'unserved', detail: 'why', where: west } }, /b: Clients in us-west-2/],
  [
    'DOWN for some',
    { regions: [reportOf(east), { ...reportOf(west), published: answered(undefined) }] },
    /b: .* parameter in us-west-2 .* does not exist yet/,
  ],
])('a row that shows %s has its reason below the table', (cell, changes, reason) => {
  const text = textOf(overviewOf({ datastores: [statusOf('a'), statusOf('b', changes)] }));
  expect(text).toMatch(new RegExp(`^b +${cell} +us-east-1`, 'm'));
  expect(text).toMatch(reason);
  expect(text).not.toContain('Nothing to do');
});

test('a read that has no cell is not left out if it fails, unless its Region is not responding', () => {
  const backgroundReads = [east, 'eu-west-1'].map((region) => ({ what: 'the client alarm x', region, result: dark }));
  const regions = [{ ...reportOf(east), group: dark, published: dark }, reportOf(west)];
  const text = textOf(
    overviewOf({ datastores: [statusOf('a', { regions }), statusOf('b', { regions, backgroundReads })] }),
  );
  expect(text.match(/.*client alarm.*/g)).toEqual(['b: Could not read the client alarm x in eu-west-1.']);
});

test('datastores that fail together share a line, even if no parameter says where their primaries are', () => {
  const regions = [east, west].map((region) => ({ ...reportOf(region), published: dark }));
  const datastores = ['a', 'b'].map((name) =>
    statusOf(name, { regions, availability: { state: 'unserved', detail: `why ${name}` } }),
  );
  expect(textOf(overviewOf({ datastores }))).toMatch(/^Clients cannot write: the health checks are failing\.$/m);
});

test.each([
  ['suggests a failback if no cutover is in progress', undefined, 1],
  ['defers a failback while another cache is being restored', backups.aRun, 0],
])('gdf %s', (_, run, count) => {
  const published = answered({ ...backups.aDoubt.parameter, primaryRegion: west, epoch: { counter: 2, region: west } });
  const journal = answered({ outage: undefined, tests: {}, check: undefined });
  const restored = {
    ...downCache('a'),
    cache: { ...backups.catalog, network: {} },
    regions: [east, west].map((region) => ({ region, published, journal, cluster: answered({ status: 'available' }) })),
  };
  const text = textOf(overviewOf({ caches: [restored, { ...downCache('b'), run }] }));
  expect(text.match(/^A failback of a needs restore settings/gm) ?? []).toHaveLength(count);
});

test('gdf restore --all is only suggested if every cache that is down needs a restore', () => {
  const caches = [downCache('a'), downCache('b')];
  expect(textOf(overviewOf({ caches }))).toMatch(
    /^If your application is also failing and the cluster does not recover soon: \S+ restore --all --sandbox$/m,
  );
  const full = downCache('c', { cause: { refusal: 'OOM' } });
  expect(textOf(overviewOf({ caches: [...caches, full] }))).toMatch(/ restore a b --sandbox\nc: Free memory/);
});

test('with several approval requests, the deadline is that of the request that expires first', () => {
  const at = (minutes: number) => new Date(now + minutes * minuteMs).toISOString();
  const expiringIn = (minutes: number): Status => {
    const incident = answered({
      claim: { owner: 'run', since: at(-1), yielding: true },
      approval: { owner: 'run', askedAt: at(-1), expiresAt: at(minutes), asked: { action: 'promote' } },
    });
    return statusOf(`in-${minutes}`, {
      regions: [reportOf(east), { ...reportOf(west), incident } as RegionStatus],
      availability: { state: 'unserved', detail: 'why' },
    });
  };
  expect(textOf(overviewOf({ datastores: [20, 5, 30].map(expiringIn) }))).toContain(
    `To respond to 3 requests by ${formatTime(Date.parse(at(5)))}:`,
  );
});

test.each([80, 100, 120])('long names are not truncated and fit in %i columns', (width) => {
  const name = 'checkout-recommendations-production-eu';
  const lines = overviewOf({ caches: [downCache(name), downCache('b')] }).flatMap((line) => wrapLine(line, width));
  expect(lines.filter((line) => renderLine(line, false).length > width)).toEqual([]);
  expect(textOf(lines)).toContain(`${name}  DOWN, 60 min`);
});

/** A datastore with a service of the same name in both Regions, and no connectivity between them. */
const withServices = (name: string, stateIn: (region: string) => Partial<RegionalServiceState>): Status => {
  const [status, service] = [statusOf(name), { cluster: 'prod', service: name }];
  const network = Object.entries(datastore.network).map(([region, each]) => [
    region,
    { ...each, reachesOthers: false },
  ]);
  return {
    ...status,
    datastore: {
      ...status.datastore,
      network: Object.fromEntries(network),
      ecsServices: { [east]: [service], [west]: [service] },
    },
    services: [east, west].map((region) => ({ ...service, region, state: 'follows', detail: '', ...stateIn(region) })),
  };
};

test('the same finding for a service in two Regions takes one line', () => {
  const findings = [{ reason: 'RestartRisky', detail: 'why' }];
  const text = textOf(overviewOf({ datastores: [statusOf('a'), withServices('b', () => ({ findings }))] }));
  expect(text.match(/.*RestartRisky.*/g)).toEqual(['b (us-east-1 and us-west-2): RestartRisky: why']);
});

test.each<[string, Partial<Status>, Partial<RegionalServiceState>, boolean]>([
  ['on a calm day', {}, {}, true],
  ['during its outage', { availability: { state: 'unserved', detail: 'why' } }, {}, true],
  ['while the service restarts', {}, { state: 'restarting' }, true],
  ['while the service is stuck for another reason', {}, { state: 'stuck' }, false],
])('whether the overview shows the risk of a restart %s', (_, changes, service, isShown) => {
  const findings = [{ reason: 'RestartRisky', detail: 'why' }];
  const status = { ...withServices('b', () => ({ findings, ...service })), ...changes };
  expect(textOf(overviewOf({ datastores: [statusOf('a'), status] })).includes('RestartRisky')).toBe(isShown);
});

test('the services in an unmonitored Region take one line for all caches', () => {
  const stateIn = (region: string) => (region === west ? ({ state: 'unknown', detail: 'why' } as const) : {});
  const text = textOf(overviewOf({ datastores: ['a', 'b'].map((name) => withServices(name, stateIn)) }));
  expect(text.match(/.*: why.*/g)).toEqual(['ECS services in us-west-2: why.']);
});

test.each([
  [false, 'is not responding', { ...reportOf(east), group: dark, published: dark }],
  [true, 'answers', reportOf(east)],
])(
  'whether the overview reports that no service uses a cache that is down is %s if its Region %s',
  (isSaid, _, report) => {
    const down = (name: string): Status => ({
      ...withServices(name, (region) => (region === east ? { state: 'unknown', isSilent: true } : {})),
      regions: [report, reportOf(west)],
      availability: { state: 'unserved', detail: 'why' },
    });
    expect(
      textOf(overviewOf({ datastores: [down('a'), down('b')] })).includes(
        'Cannot confirm that any configured ECS service',
      ),
    ).toBe(isSaid);
  },
);

test.each<[string, Partial<RegionalServiceState>[]]>([
  ['ok', [{}, { isIdle: true }]],
  ['1/3 unreachable', [{}, {}, { state: 'unknown', isSilent: true }]],
  ['unknown', [{ state: 'unknown', isSilent: true }]],
  ['no tasks', [{ isIdle: true }]],
  ['at risk', [{ findings: [{ reason: 'RestartWouldFail', detail: '' }] }]],
  ['stuck', [{ state: 'restarting' }, { state: 'stuck' }]],
])('the SERVICES column shows %s for %j', (cell, changes) => {
  const service = { cluster: 'c', service: 's', region: east, state: 'follows', detail: '' } as const;
  expect(textOf([formatServicesCell(changes.map((each) => ({ ...service, ...each }))) ?? ''])).toBe(cell);
});

test('there is no all-clear while a client alarm cannot be read', () => {
  const backgroundReads = [{ what: 'the client alarm x', region: 'eu-west-1', result: dark }];
  const text = textOf(overviewOf({ datastores: [statusOf('a', { backgroundReads }), statusOf('b')] }));
  expect(text).toMatch(/Could not read the client alarm x in eu-west-1\.$/);
});
