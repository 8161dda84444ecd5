import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { formatCacheStatusLines } from '../../cli/inspect/cache/cache-status.ts';
import type { CacheState } from '../../cli/inspect/cache/read-cache.ts';
import type { Status } from '../../cli/inspect/datastore/read-status.ts';
import { formatDatastoreStatus } from '../../cli/inspect/datastore/status-lines.ts';
import { formatStatusOverview } from '../../cli/inspect/overview/status-overview.ts';
import { type Line, renderLine } from '../../cli/output/text.ts';
import { unnamedDeployment } from '../../functions/contract/deployment.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import * as backups from '../functions/backups/a-backup.ts';
import { answered, dark, datastore, east, now, reportOf, west } from '../support/region-reports.ts';
import { config as wholeConfig } from '../support/sessions.ts';

const options = { flags: '', awsFlags: '', config: { ...wholeConfig, account: '1' } };
const textOf = (lines: readonly Line[]): string => lines.map((line) => renderLine(line, false)).join('\n');

const web = { cluster: 'prod', service: 'web' };
const withServices = <Cache extends { network: object }>(cache: Cache) => ({
  ...cache,
  dns: 'none' as const,
  network: Object.fromEntries(
    Object.entries(cache.network).map(([at, each]) => [at, { ...each, reachesOthers: false }]),
  ),
  ecsServices: { [east]: [web], [west]: [web] },
});
const services = [east, west].map((region) => ({ ...web, region, state: 'follows' as const, detail: '' }));

const aDatastore = (name: string): Status => ({
  ...{ name, readAt: now, regions: [reportOf(east), reportOf(west)], lastChange: undefined, services },
  datastore: withServices({ ...datastore, replicationGroups: { [east]: east, [west]: west } }),
  availability: { state: 'served', detail: 'a test write passed' },
});

const check = { checkedAt: backups.ago(5 * minuteMs), settings: 's', findings: [] };
const aCache = (name: string): CacheState => {
  const both = {
    published: answered(backups.aDoubt.parameter),
    journal: answered({ outage: undefined, tests: {}, check }),
  };
  return {
    ...{ name, services, deployment: unnamedDeployment, cache: withServices(backups.catalog), now: backups.now },
    ...{ sourceDatastore: undefined, stopped: undefined, lastGoodBackup: backups.manifest },
    regions: [
      { region: east, cluster: answered({ status: 'available' }), ...both },
      { region: west, cluster: answered(undefined), backup: answered(backups.manifest), ...both },
    ],
  };
};

type Change = (state: Status | CacheState) => object;

const inRegion =
  (region: string, change: object | ((old: object) => object)): Change =>
  ({ regions }) => ({
    regions: regions.map((old) =>
      old.region === region ? { ...old, ...(typeof change === 'function' ? change(old) : change) } : old,
    ),
  });
const stored = (region: string, read: 'journal' | 'state', change: object): Change =>
  inRegion(region, (old) => ({ [read]: answered({ ...Object(old)[read].value, ...change }) }));
const service =
  (region: string, change: object): Change =>
  (state) => ({ services: state.services?.map((old) => (old.region === region ? { ...old, ...change } : old)) });
const paged = (region: string, reason: string): Change =>
  stored(region, 'state', {
    standing: [
      { reason, detail: 'why', firstSeenAt: new Date(now).toISOString(), pagedAt: new Date(now).toISOString() },
    ],
  });
const eastIsLost: Change[] = [
  inRegion(east, { group: dark, cluster: dark, published: dark, journal: dark, state: dark, incident: dark }),
  service(east, { state: 'unknown', isSilent: true }),
];

/** A loss, blocker or stranded service, and the words for it in the details and, if they differ, in the overview. */
type Fault = readonly [change: Change, inDetails: RegExp, inOverview?: RegExp];

const manyRisks = Array.from({ length: 7 }, (_, index) => ({ reason: 'RestartRisky', detail: `risk ${index}` }));
const serviceFaults: readonly Fault[] = [
  [
    service(west, { state: 'unchanged' }),
    /in us-west-2 may have no network path to the cache/,
    /in us-west-2 may have no network path|CachesSplit/,
  ],
  [
    service(west, { state: 'stuck', detail: 'no capacity' }),
    /stuck +no capacity/,
    /web in us-west-2 is stuck: no capacity/,
  ],
  [service(west, { state: 'behind' }), /us-west-2 +behind/, /web in us-west-2 is behind/],
  [
    service(west, { findings: [...manyRisks, { reason: 'RestartWouldFail', detail: 'no room' }] }),
    /RestartWouldFail: no room/,
  ],
  [service(east, { findings: [{ reason: 'CachesSplit', detail: 'prod/web uses both' }] }), /CachesSplit: prod\/web/],
  [service(east, { isIdle: true }), /Cannot confirm that any configured ECS service .* no running tasks/],
];
const bothPrimary = answered({
  status: 'available',
  members: [{ region: west, replicationGroupId: west, role: 'PRIMARY', status: 'associated' }],
});
const datastoreFaults: readonly Fault[] = [
  [inRegion(west, { group: bothPrimary }), /each report themselves as PRIMARY/],
  [paged(east, 'NotDemoted'), /NotDemoted in us-east-1/],
  [paged(west, 'ReplicationStopped'), /ReplicationStopped in us-west-2/],
  [inRegion(west, { alarms: answered(['probe-ran']) }), /probe-ran in us-west-2/],
  [inRegion(west, { automation: { automation: 'off' } }), / off$/m, /Automation is off/],
  [inRegion(west, { deployed: answered({ isMissing: true }) }), /not deployed in us-west-2/],
  [inRegion(west, { group: answered({ status: 'available', members: [] }) }), /not a member/],
  [inRegion(west, { published: answered(undefined) }), /parameter in us-west-2 cannot reach/],
  [() => ({ firing: [{ name: 'writes-fail', region: west }] }), /client alarm writes-fail/],
  [stored(west, 'state', { checkedAheadAt: new Date(now - 3 * hourMs).toISOString() }), /has not run its checks/],
  ...serviceFaults,
];
const cacheFaults: readonly Fault[] = [
  [stored(east, 'journal', { losses: [{ since: backups.ago(0), at: backups.ago(0) }] }), /Keys were lost/],
  [() => ({ suspectReason: 'it is small' }), /backup is suspect: it is small/],
  [inRegion(west, { backup: answered(undefined) }), / none +(never|failed)/, /no good backup/],
  [
    stored(west, 'journal', { tests: { failed: { at: backups.ago(hourMs), reason: 'Failed', detail: 'why' } } }),
    /failed 60 min ago/,
    /test failed/,
  ],
  [inRegion(west, { cluster: answered({ status: 'available' }) }), /blocks a restore/],
  [inRegion(west, { watchAlarm: 'ALARM' }), /caches-unwatched/],
  [stored(west, 'journal', { differences: ['RecordNotChanged'] }), /RecordNotChanged/],
  ...serviceFaults,
];

/** These give a row a more urgent step, or make other notes redundant. */
const distractions: readonly Change[] = [
  service(east, { state: 'restarting' }),
  () => ({ availability: { state: 'unserved', detail: 'why' }, run: backups.aRun }),
];

const aRow = (faults: readonly Fault[]) =>
  fc
    .tuple(fc.subarray([...distractions]), fc.shuffledSubarray([...faults], { maxLength: 4 }))
    .map(([others, chosen]) => [...others, ...chosen.map(([change]) => change)]);

/** Whether the label at the start of a line includes the name. A line without a label applies to every row. */
const covers = (line: string, name: string): boolean => {
  const [, kind, excepted = ''] = /^Each (datastore|backed-up cache|cache)(?: except ([^:(]+))?/.exec(line) ?? [];
  if (kind) return (kind === 'cache' || name.startsWith(kind.charAt(0))) && !excepted.includes(name);
  return /^[db]\d[^:(]*/.exec(line)?.[0].includes(name) ?? true;
};

test('each loss, blocker and stranded service in the details of a cache also appears under its name in the overview', async () => {
  const seen = new Set<Fault>();
  const rows = (faults: readonly Fault[]) => fc.array(aRow(faults), { minLength: 1, maxLength: 5 });
  const property = fc.property(rows(datastoreFaults), rows(cacheFaults), fc.nat(4), (ofDatastores, ofCaches, dice) => {
    const apply = <State extends Status | CacheState>(state: State, changes: readonly Change[]): State => {
      for (const change of [...changes, ...(dice === 0 ? eastIsLost : [])]) Object.assign(state, change(state));
      return state;
    };
    const datastores = ofDatastores.map((changes, index) => apply(aDatastore(`d${index}`), changes));
    const caches = ofCaches.map((changes, index) => apply(aCache(`b${index}`), changes));
    const overview = textOf(formatStatusOverview({ datastores, caches }, options));
    const belowTable = overview.split('\n\n')[1]?.split('\n') ?? [];
    const details = [
      ...datastores.map((each) => [each.name, formatDatastoreStatus(each, options), datastoreFaults] as const),
      ...caches.map((each) => [each.name, formatCacheStatusLines(each, options), cacheFaults] as const),
    ];
    for (const [name, lines, faults] of details)
      for (const fault of faults.filter(([, inDetails]) => inDetails.test(textOf(lines)))) {
        const [, inDetails, inOverview = inDetails] = fault;
        seen.add(fault);
        expect(`${name}:\n${belowTable.filter((line) => covers(line, name)).join('\n')}`).toMatch(inOverview);
      }
  });
  await fc.assert(property, { numRuns: 100 });
  expect([...datastoreFaults, ...cacheFaults].filter((fault) => !seen.has(fault))).toEqual([]);
});
