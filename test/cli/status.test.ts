import { expect, test } from '@jest/globals';
import { parseDeployedState } from '../../cli/aws/deployed.ts';
import { canAllWrite } from '../../cli/inspect/datastore/clients.ts';
import {
  formatReadinessLines,
  isReady,
  listRegionReadiness,
  summariseReadiness,
} from '../../cli/inspect/datastore/datastore-readiness.ts';
import type { RegionStatus } from '../../cli/inspect/datastore/read-region.ts';
import type { Status } from '../../cli/inspect/datastore/read-status.ts';
import { formatDatastoreStatus } from '../../cli/inspect/datastore/status-lines.ts';
import { evaluateStoredAvailability } from '../../cli/inspect/datastore/stored-availability.ts';
import { getDisplayedAutomation } from '../../cli/inspect/datastore/switch-text.ts';
import { findReachableTarget } from '../../cli/operate/failover/target.ts';
import { renderLine } from '../../cli/output/text.ts';
import config from '../../failover.config.ts';
import { hashConfiguration } from '../../functions/contract/deployed-settings.ts';
import type { Intent, ProbeMemory } from '../../functions/contract/journal.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import {
  answered,
  dark,
  datastore,
  east,
  now,
  recordOf,
  reportOf,
  separated,
  takingOver,
  west,
} from '../support/region-reports.ts';
import { groupView } from '../support/sessions.ts';

test('a failover goes to the first Region that responds, even if another still reports a lost Region as SECONDARY', () => {
  const third = 'eu-central-1';
  const group = answered({
    status: 'available',
    members: [west, third].map((region) => ({
      ...{ region, replicationGroupId: region, role: 'SECONDARY' as const, status: 'associated' },
    })),
  });
  const three = { ...datastore, preference: [west, third, east] };
  const groups = new Map([
    [east, dark],
    [west, dark],
    [third, group],
  ]);
  expect(findReachableTarget({ groups, datastore: three })).toBe(third);
  expect(findReachableTarget({ groups: groups.set(third, dark).set(east, group), datastore: three })).toBe(west);
});

/** This datastore has no takeover name. The demo's takeover name counts as unread in a status that has no flag. */
const withRecord = { ...datastore, dns: { zone: 'Z1', record: 'cache.example.com', ttl: 5 } };

const statusOf = (changes: Partial<Status>): Status => ({
  ...{ name: 'sessions', readAt: now, regions: [reportOf(east), reportOf(west)], lastChange: undefined },
  datastore: withRecord,
  availability: { state: 'served', detail: 'a test write to us-east-1 succeeded' },
  ...changes,
});

const shown = (changes: Partial<Status>): string =>
  formatDatastoreStatus(statusOf(changes), {
    awsFlags: '',
    flags: '',
    config: { account: '1', runbook: 'https://wiki.example.com/failover' },
  })
    .map((line) => renderLine(line, false))
    .join('\n');

const unknown = { state: 'unknown', detail: '' } as const;
const deployedAs = (automation: 'auto' | 'approve' | 'off') =>
  answered({ isOther: true, isMissing: false, automation });

test.each([
  [5_000, 'us-west-2 has just become the primary'],
  [180_000, 'First find out whether clients can write'],
])('%i ms after a promotion that no health check reflects yet, gdf status prints: %s', (ageMs, advice) => {
  const publishedAt = new Date(now - ageMs).toISOString();
  const promoted = {
    ...reportOf(west),
    published: answered(recordOf(west)),
    incident: answered({ datastore: 'sessions', intent: { ...takingOver.intent, publishedAt } }),
  } as RegionStatus;
  expect(shown({ regions: [promoted], availability: unknown })).toContain(advice);
});

test('gdf status shows the remaining steps, and does not promise actions that automation is not allowed to take', () => {
  expect(shown({ regions: [reportOf(east), separated] })).toMatch(
    /Stop all writes to the old primary.*wiki.example.com/,
  );
  const inProgress = { ...separated, incident: answered({ ...takingOver, intent: undefined }) } as RegionStatus;
  expect(shown({ regions: [reportOf(east), inProgress], availability: unknown })).toContain(
    'A run is in progress in us-west-2',
  );
  const paused = {
    ...reportOf(east),
    switch: { value: 'off', version: 1 },
    automation: { automation: 'off' } as const,
  };
  const stale = { datastore: withRecord, record: answered('elsewhere.example.com') };
  expect(shown({ ...stale, regions: [{ ...paused, deployed: deployedAs('auto') }] })).toContain('gdf resume sessions');
  expect(shown({ ...stale, regions: [{ ...paused, deployed: deployedAs('off') }] })).not.toContain('gdf resume');
});

const alsoPrimary = answered({
  status: 'available',
  members: [{ region: west, replicationGroupId: west, role: 'PRIMARY' as const, status: 'associated' }],
});

const paged = new Date(now - 60_000).toISOString();
const keyIsWrong = answered({
  ...valueOrUndefined(reportOf(east).state),
  standing: [
    { reason: 'PrimaryNotAnnounced', detail: 'the key contains no epoch', firstSeenAt: paged, pagedAt: paged },
  ],
});

test.each<[string, Partial<Status>]>([
  [
    'Clients that follow the key may be unable to reach the primary',
    { regions: [{ ...reportOf(east), state: keyIsWrong } as RegionStatus, reportOf(west)] },
  ],
  ['the DNS record points to old.example.com', { datastore: withRecord, record: answered('old.example.com') }],
  ['Route 53 could not be read', { datastore: withRecord, record: dark }],
  [
    'the parameter points to us-east-1',
    { regions: [reportOf(east), { ...reportOf(west), published: answered(recordOf(west)) }] },
  ],
  ['each report themselves as PRIMARY', { regions: [reportOf(east), { ...reportOf(west), group: alsoPrimary }] }],
])('although the primary accepts writes, gdf status exits with 1 and prints: %s', (sentence, changes) => {
  expect([canAllWrite(statusOf({})), canAllWrite(statusOf(changes))]).toEqual([true, false]);
  expect(shown(changes)).toContain(sentence);
  expect(shown(changes)).not.toContain('Nothing to do');
});

test('right after a switchover, gdf status treats an outdated view as lag, not as a second primary', () => {
  const stale = {
    ...reportOf(east),
    group: answered({ ...valueOrUndefined(reportOf(east).group), status: 'modifying' }),
  };
  const intent = { ...takingOver.intent, kind: 'switchover', verifiedAt: new Date(now).toISOString() };
  const regions = [stale, { ...reportOf(west), group: alsoPrimary, incident: answered({ intent }) }] as RegionStatus[];
  expect(canAllWrite(statusOf({ regions }))).toBe(true);
  expect(shown({ regions })).toMatch(/Nothing to do.\n.*us-east-1 does not report the switchover yet/);
});

test('with two primaries, gdf status states a takeover as a fact only if the parameters prove it', () => {
  const promoted = { ...reportOf(west), group: alsoPrimary };
  expect(shown({ regions: [reportOf(east), promoted] })).toContain('If us-east-1 has taken over');
  expect(shown({ regions: [reportOf(east), { ...promoted, published: answered(recordOf(west)) }] })).toContain(
    'us-west-2 has taken over. Stop all writes',
  );
});

test('gdf status does not derive a lag from a check that a Region ran as the primary', () => {
  expect(shown({ regions: [reportOf(west, { role: 'PRIMARY', lookedAt: now - 600_000 })] })).toMatch(
    /SECONDARY +not measured yet/,
  );
});

test('gdf status only shows a lag while data is arriving', () => {
  const lagging = (probe: Partial<ProbeMemory>) => [{ ...reportOf(west, probe), lag: answered(3) }];
  expect(shown({ regions: lagging({}) })).toMatch(/SECONDARY +3 s/);
  expect(shown({ regions: lagging({ badSince: now }) })).toMatch(/SECONDARY +data last seen 5 s ago/);
  expect(shown({ regions: lagging({}), availability: unknown })).toMatch(/SECONDARY +data last seen 5 s ago/);
});

test('gdf status uses the deployed automation setting, never the one in a file that differs', () => {
  const deployed = (variables: Record<string, string>) => parseDeployedState(variables, { config, name: 'sessions' });
  const other = { DEPLOYMENT: 'other/code' };
  expect(deployed({ ...other, DATASTORES: '{"sessions":["off","fast"]}' })).toMatchObject({ automation: 'off' });
  expect(deployed({ ...other, DATASTORES: '{}' })).toMatchObject({ isMissing: true });
  expect(deployed(other)).toMatchObject({ isOther: true, automation: undefined });
  expect(deployed({ DEPLOYMENT: `${hashConfiguration(config)}/code` })).toMatchObject({ isOther: false });
  expect(getDisplayedAutomation({ configured: undefined, read: answered(undefined) }, now).automation).toBe('unknown');
  const regions = [{ ...reportOf(east), deployed: deployedAs('approve') }];
  expect(shown({ regions })).toContain('differs from what is deployed in us-east-1. The file sets automation to auto');
});

test('gdf status does not suggest responding to a request that operators were told to ignore', () => {
  const at = (seconds: number) => new Date(now + seconds * 1000).toISOString();
  const asking = {
    claim: { owner: 'run', since: at(-90), yielding: true },
    approval: { owner: 'run', askedAt: at(-90), expiresAt: at(600), asked: { action: 'promote' } },
  };
  const withIncident = (incident: object) =>
    shown({ regions: [reportOf(east), { ...reportOf(west), incident: answered(incident) } as RegionStatus] });
  expect(withIncident(asking)).toContain('gdf approve');
  const bothRequestApproval = [east, west].map(
    (region) => ({ ...reportOf(region), incident: answered(asking) }) as RegionStatus,
  );
  expect(shown({ regions: bothRequestApproval })).toContain('approve sessions --region REGION');
  expect(withIncident({ ...asking, claim: { ...asking.claim, mootAt: at(-10) } })).toContain('Nothing to do');
});

test('gdf status does not show an outage before the first check', () => {
  const outage = { since: new Date(now).toISOString(), told: [], revision: 1 };
  const regions = [{ ...reportOf(east), incident: answered({ datastore: 'sessions', outage }) }];
  expect(shown({ regions, availability: unknown })).not.toContain('outage');
});

test('gdf status does not claim that a rejected promotion moved the primary', () => {
  const refusedAt = new Date(now).toISOString();
  const text = shown({ lastChange: { ...takingOver.intent, refusedAt } as Intent });
  expect(text).toContain(
    'requested that ElastiCache move the primary from us-east-1 to us-west-2; the request had no effect',
  );
});

const at = (seconds: number): string => new Date(now - seconds * 1000).toISOString();
const withStoredProblem = (pagedAt?: string, parts = {}): Partial<RegionStatus> => ({
  state: answered({
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    checkedAheadAt: at(60),
    standing: [{ reason: 'StandbyDown', detail: 'it is dead', firstSeenAt: at(600), lastSeenAt: at(0), pagedAt }],
    ...parts,
  }),
});
const promoted = {
  published: answered({ ...recordOf(east), epoch: { counter: 1, region: east }, promotedAt: at(60) }),
};
const given = JSON.stringify({ epoch: 1, region: east, promotedAt: at(60), by: 'ada' });
const outage = { since: at(600), told: [{ topic: 'held:', at: at(300) }], revision: 1 };
const uncheckedIn = (parts: { servedSince?: string }): Partial<RegionStatus> => ({
  ...withStoredProblem(undefined, { checkedAheadAt: at(7201), standing: [] }),
  incident: answered({ datastore: 'sessions', outage: { since: at(7000), told: [], revision: 1, ...parts } }),
});

test.each<[what: string, standby: Partial<RegionStatus>, says: RegExp]>([
  [
    'a paged problem',
    withStoredProblem(at(400)),
    /StandbyDown in us-west-2: Repair.*since 11:50:00 UTC: it is dead.*#standbydown/s,
  ],
  [
    'a problem whose resolution has not been paged yet',
    withStoredProblem(undefined, { standing: [{ reason: 'StandbyDown', lastSeenAt: at(60), pagedAt: at(400) }] }),
    /did not find StandbyDown/,
  ],
  [
    'a Reconcile that has stopped',
    withStoredProblem(undefined, { checkedAheadAt: at(7201) }),
    /has not run its checks for two hours/,
  ],
  ['checks that an outage suspends', uncheckedIn({}), /skips its readiness checks during an outage/],
  ['checks that wait for a move to settle', uncheckedIn({ servedSince: at(240) }), /skips its readiness checks/],
  ['checks that did not resume', uncheckedIn({ servedSince: at(660) }), /has not run its checks for two hours/],
  ['a problem that may be transient', withStoredProblem(), /StandbyDown in us-west-2 would currently block a failover/],
  [
    'an alarm',
    { alarms: answered(['replication-broken']) },
    /\n +The alarm replication-broken is firing in us-west-2\./,
  ],
  [
    'an alarm that may resolve automatically',
    { alarms: answered(['probe-ran']) },
    /If us-west-2 was just deployed or has just recovered, wait ten minutes\. Otherwise follow the runbook for probe-ran/,
  ],
  [
    'an alarm that may resolve automatically, and one that will not',
    { alarms: answered(['probe-ran', 'replication-broken']) },
    /\n +The alarm replication-broken[\s\S]*probe-ran in us-west-2/,
  ],
  [
    'a paged outage',
    { incident: answered({ datastore: 'sessions', outage }) },
    /us-west-2 has not yet detected the end of the outage/,
  ],
  ['an unresponsive standby', { state: dark }, /us-west-2 could not be read.*--timeout/],
  ['a pause', { switch: { value: 'off', version: 1 }, automation: { automation: 'off' } }, /gdf resume sessions/],
  ['a cooldown', promoted, /gdf acknowledge sessions.*cooldown +until/s],
  ['an acknowledged failover', { ...promoted, acknowledged: answered({ value: given, version: 1 }) }, /Nothing to do/],
])('while clients can write, gdf status exits with 0 and accurately reports %s', (_, standby, says) => {
  const regions = [
    { ...reportOf(east), ...(standby.published && promoted) },
    { ...reportOf(west), ...standby },
  ];
  expect([canAllWrite(statusOf({ regions })), shown({ regions })]).toEqual([true, expect.stringMatching(says)]);
});

test('gdf ready does not claim that all checks passed while none are running', () => {
  const readiness = { datastore: 'sessions', region: west, checkedAt: new Date().toISOString(), findings: [] };
  const lines = formatReadinessLines({ flags: '', awsFlags: '', config }, { ...readiness, unwatched: 'probe-ran' }).map(
    (line) => renderLine(line, false),
  );
  expect(lines.join('\n')).toMatch(
    /: checked at .*Would block a failover: health checks are not completing.*wait ten minutes/s,
  );
  expect([isReady(readiness, now), isReady({ ...readiness, unwatched: 'probe-ran' }, now)]).toEqual([true, false]);
});

test('a positive gdf ready verdict shows the time of the oldest check', () => {
  const times = [5, 50, 20].map((minutes) => new Date(Date.now() - minutes * 60_000).toISOString());
  const all = times.map((checkedAt) => ({ datastore: 'sessions', region: west, checkedAt, findings: [] }));
  expect(summariseReadiness(all)).toEqual([
    {
      state: 'ready',
      text: expect.stringMatching(
        `^Ready for a failover \\(last full check at .*${times[1]?.slice(11, 19)} UTC\\)\\.$`,
      ),
    },
  ]);
});

test('gdf ready shows when its findings were observed', () => {
  const checkedAt = '2026-11-20T12:00:00.000Z';
  const finding = { reason: 'NotPersistent', detail: 'it loses its data', isBlocking: true } as const;
  const [first] = formatReadinessLines(
    { flags: '', awsFlags: '', config },
    { datastore: 'sessions', region: west, checkedAt, findings: [finding] },
  );
  expect(first).toMatchObject({ text: expect.stringContaining('not checked since 2026-11-20 12:00:00 UTC') });
});

test('gdf ready reports the setting for a cache that is too large, and a policy that denies a check', () => {
  const denial =
    'is not authorized to perform: cloudwatch:DescribeAlarms with an explicit deny in a permissions boundary';
  const findings = [
    { reason: 'CacheTooLarge', detail: '500 shards', isBlocking: true },
    { reason: 'ClientAlarmMissing', detail: denial, isBlocking: false },
  ];
  const readiness = { datastore: 'sessions', region: west, checkedAt: new Date().toISOString(), findings };
  const lines = formatReadinessLines({ flags: '', awsFlags: '', config }, readiness).map((line) =>
    renderLine(line, false),
  );
  expect(lines.join('\n')).toMatch(
    /block a failover: CacheTooLarge.*functionMemory.*Access is denied: an explicit deny/s,
  );
});

const denied = { outcome: 'refused', detail: 'denied' } as const;
test.each([
  ['is not raised', west, answered(false), true, 'not raised: ha.example.com resolves through the DNS record'],
  [
    'misleads',
    west,
    answered(true),
    false,
    'ha.example.com cannot reach the primary: the takeover flag points them to us-west-2',
  ],
  ['points to the primary', east, answered(true), true, 'raised: ha.example.com points to us-east-1'],
  ['is in an unreachable standby', west, dark, true, 'not read in us-west-2'],
  ['cannot be read for lack of permission', west, denied, false, 'ha.example.com may be unable to reach the primary'],
])(
  'gdf status reports whether all clients can write if the takeover flag %s',
  (_, refuge, isRaised, canWrite, says) => {
    const flag = { name: 'ha.example.com', refuge, isRaised };
    expect([canAllWrite(statusOf({ flag })), shown({ flag })]).toEqual([canWrite, expect.stringContaining(says)]);
  },
);

test('while Route 53 cannot be read, gdf status reports whether the takeover flag overrides the DNS record', () => {
  const withFlag = (isRaised: boolean): string =>
    shown({
      datastore: withRecord,
      record: dark,
      flag: { name: 'ha.example.com', refuge: east, isRaised: answered(isRaised) },
    });
  expect(withFlag(true)).toContain(
    'Clients that use ha.example.com can reach the primary: the takeover flag points them there.',
  );
  expect(withFlag(false)).toContain(
    'Clients that use ha.example.com may be unable to reach the primary: they resolve through that DNS record.',
  );
});

test('a copy of the parameter with the right Region but the wrong host strands its clients', () => {
  const published = answered({ ...valueOrUndefined(reportOf(west).published), primary: 'typo.example.com' });
  const regions = [reportOf(east), { ...reportOf(west), published } as RegionStatus];
  expect(canAllWrite(statusOf({ regions }))).toBe(false);
  expect(shown({ regions })).toContain(
    'parameter in us-west-2 cannot reach the primary: the parameter points to typo.example.com',
  );
});

test('gdf status does not suggest failing over from a primary that just has not been published yet', () => {
  const members = [east, west].map((region) => ({
    region,
    replicationGroupId: region,
    status: 'associated',
    role: region === west ? ('PRIMARY' as const) : ('SECONDARY' as const),
  }));
  const regions = [east, west].map((region) => ({
    ...reportOf(region),
    group: answered({ status: 'available', members }),
  }));
  expect(shown({ regions, availability: unknown })).toMatch(
    /point clients to us-west-2.* failover sessions --region us-west-2/,
  );
});

test('gdf status does not point clients back to an old primary while the new one is not responding', () => {
  const regions = [
    { ...reportOf(east), published: answered(recordOf(west)) },
    { ...reportOf(west), group: dark, published: dark },
  ];
  expect(shown({ regions, availability: unknown })).not.toContain('point clients to us-east-1');
});

test('gdf ready reports that it could not read the alarms', () => {
  const readiness = { datastore: 'sessions', region: west, checkedAt: new Date().toISOString(), findings: [] };
  const lines = formatReadinessLines(
    { flags: '', awsFlags: '', config },
    { ...readiness, unreadAlarms: 'access is denied' },
  );
  expect(lines.map((line) => renderLine(line, false)).join('\n')).toMatch(
    /checked at .*Could not determine.*access is denied/s,
  );
});

test('during a network partition, gdf status does not give the all-clear, and gdf ready fails for the standby', () => {
  const regions = [reportOf(east), reportOf(west, { badSince: now - 60_000 })];
  const alarmed = regions.map((each) => ({ ...each, alarms: answered(['primary-down'] as const) }));
  for (const each of [regions, alarmed])
    expect(shown({ regions: each })).toContain('us-west-2 is not receiving data from the primary');
  const all = listRegionReadiness({ target: () => ({}) as never }, statusOf({ regions }));
  expect(all.map((each) => isReady(each, now))).toEqual([true, false]);
});

const refused = { failedWrite: { to: east, refusal: 'READONLY' } };
const unwritten = { shards: [{ shard: '0', heartbeatMovedAt: now - 600_000 }] };
const paging = (gravity: number, probe: Partial<ProbeMemory> = {}): RegionStatus => ({
  ...reportOf(west, probe),
  incident: answered({
    datastore: 'sessions',
    outage: { ...outage, downSince: at(600), worst: { gravity, since: at(600) } },
  }),
});

test.each<[what: string, RegionStatus[], verdict: object]>([
  [
    'the last write was rejected',
    [reportOf(east), reportOf(west, { ...refused, lookedAt: now })],
    { state: 'unserved' },
  ],
  [
    'a later write succeeded',
    [reportOf(east), reportOf(west, { ...refused, lookedAt: now - 9000 })],
    { state: 'served' },
  ],
  [
    'an old primary rejected it',
    [reportOf(east), reportOf(west, { failedWrite: { to: west }, lookedAt: now })],
    { state: 'served' },
  ],
  ['only a page from an older release shows the outage', [reportOf(east, unwritten), paging(4)], { state: 'unserved' }],
  [
    'a page reports uncertainty and the only evidence is arriving data',
    [reportOf(east, unwritten), paging(1)],
    { state: 'unknown' },
  ],
  ['one Region pages that it is cut off', [reportOf(east), paging(3)], { state: 'served', cutOff: west }],
  [
    'that Region has written since',
    [reportOf(east, unwritten), paging(4, { primaryReachedAt: now - 5000 })],
    { state: 'served' },
  ],
])('gdf status gives the right verdict if %s', (_, regions, verdict) => {
  expect(evaluateStoredAvailability({ datastore, regions, readAt: now })).toMatchObject(verdict);
});

test('while Route 53 cannot be read, gdf status shows the DNS state that the primary Region recorded', () => {
  const standing = [{ reason: 'RecordNotChanged', detail: 'd', firstSeenAt: at(60), lastSeenAt: at(0) }];
  const regions = [{ ...reportOf(east), ...withStoredProblem(undefined, { standing }) }];
  expect(shown({ datastore: withRecord, record: dark, regions })).toContain(
    'Point the clients that use cache.example.com',
  );
});

test('a check that fails soon after an outage does not hide the end of that outage', () => {
  const at = (seconds: number): string => new Date(now - seconds * 1000).toISOString();
  const told = [{ topic: 'over', at: at(200) }];
  const outage = { since: at(400), servedBefore: at(200), downSince: at(5), told, revision: 1 };
  const regions = [reportOf(east), { ...reportOf(west), incident: answered({ datastore: 'sessions', outage }) }];
  expect(shown({ regions, availability: unknown })).toMatch(/outage +from .* to .*failed again/);
});

test('right after a failover, the old role is marked as outdated, and its lag and alarm are hidden', () => {
  const at = new Date(now).toISOString();
  const intent = { ...(takingOver.intent as Intent), aheadAt: at, verifiedAt: at, publishedAt: at };
  const promoted = {
    ...reportOf(west, { badSince: now - 60_000 }),
    group: answered(groupView(east, 'modifying')),
    incident: answered({ datastore: 'sessions', epoch: intent.epoch, intent }),
    alarms: answered(['primary-down'] as const),
  };
  const text = shown({ regions: [promoted] });
  expect(text).toMatch(/us-west-2 +SECONDARY, outdated +us-/);
  expect(text).not.toContain('primary-down');
});

test.each([
  ['in this outage', 60, undefined, true],
  ['before this outage', 900, undefined, false],
  ['in a resolved outage', 60, 10, false],
])('gdf status shows a request that was declined %s only while it is relevant', (_, declined, served, isShown) => {
  const before = (seconds: number) => new Date(now - seconds * 1000).toISOString();
  const outage = { since: before(300), servedSince: served && before(served), told: [{ topic: 't', at: before(99) }] };
  const incident = answered({ outage, approval: { asked: { action: 'promote' }, declinedAt: before(declined) } });
  const regions = [reportOf(east), { ...reportOf(west), incident } as RegionStatus];
  expect(shown({ regions }).includes('declined in us-west-2 at')).toBe(isShown);
});
