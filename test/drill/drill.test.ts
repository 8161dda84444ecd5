import { expect, test } from '@jest/globals';
import { renderLine } from '../../cli/output/text.ts';
import { UsageError } from '../../sandbox/commands/command-line.ts';
import { checks, runDrillChecks } from '../../sandbox/drill/checks.ts';
import { getTimeLimitMs, readFlags } from '../../sandbox/drill/flags.ts';
import { getProxyClientRecoveryTime } from '../../sandbox/drill/measure.ts';
import type { Observation } from '../../sandbox/drill/observation.ts';
import { buildDrillReport, DrillReport } from '../../sandbox/drill/report.ts';
import { buildDrillObservations } from '../../sandbox/drill/report-observations.ts';
import { selectDrillScenario } from '../../sandbox/drill/select-scenario.ts';
import { formatDrillSummary } from '../../sandbox/drill/summary.ts';
import { createEntryFormatter, formatDrillEntry } from '../../sandbox/drill/timeline.ts';
import { SandboxError } from '../../sandbox/world.ts';
import { configWith, east, endpointOf, outside, sessions, west } from '../support/sessions.ts';
import { withTakeover } from '../support/takeover.ts';
import { aDrill, at, changed, effect, entry, history, published, put, scene, stored, write } from './a-drill.ts';

const without = (name: string) => ({ entries: history.filter((each) => each.name !== name) });
const plus = (...more: typeof history) => ({ entries: [...history, ...more] });
const { clients } = aDrill();
const allWrites = clients.flatMap(({ writes }) => writes);
const writingOnlyIn = (home: string) => ({
  clients: clients.map((client) => ({ ...client, writes: client.writes.filter(({ region }) => region === home) })),
});
const withLateWrite = {
  clients: clients.map((client) => ({ ...client, writes: [...client.writes, write(client.name, 61, east)] })),
};
const failed = (region: string) =>
  entry(58, 'function', 'Probe', { functionError: 'Unhandled', error: 'boom' }, region);

const violations: readonly (readonly [check: string, change: Partial<Observation>, says: RegExp])[] = [
  ['clients-felt-it', writingOnlyIn(west), /never wrote to us-east-1/],
  ['promoted-for-cause', plus(effect(-5, 'elasticache:promotion-accepted')), /5000 ms before the outage/],
  ['promoted-once', plus(effect(55, 'elasticache:promotion-accepted')), /2 promotions were accepted/],
  ['promoted-heir', plus(effect(65, 'elasticache:promoted', east)), /us-east-1 was promoted/],
  [
    'parameters-agree',
    { published: { [east]: published(east, 1), [west]: published(west) } },
    /in us-east-1 points to us-east-1/,
  ],
  ['record-agrees', { record: { target: endpointOf(east), epoch: `2 ${west}` } }, /points to sessions-use1/],
  ['clients-came-back', writingOnlyIn(east), /never wrote to us-west-2/],
  ['no-late-writes', withLateWrite, /2 writes/],
  [
    'loss-within-bound',
    { stored: stored(allWrites.filter((each) => each.at !== at(-10))) },
    /6000 ms before the recovery/,
  ],
  ['times-to-live-survive', { stored: stored(allWrites.map((each) => ({ ...each, at: at(70) }))) }, /600000 ms left/],
  ['old-primary-follows', { oldPrimaryLink: 'down' }, /its link to the new primary is down/],
  ['old-primary-silent', plus(put(63, east, published(east, 3))), /us-east-1 published us-east-1/],
  ['old-primary-silent', plus(changed(63, `3 ${east}`)), /point to us-east-1/],
  ['executions-ended', without('SUCCEEDED'), /one is still running/],
  ['functions-healthy', plus(failed(west)), /Probe in us-west-2: boom/],
  ['people-were-told', without('failover'), /no page was sent before the failover/],
  [
    'no-promise-broken',
    { broken: [{ id: 'N1', at: at(1), message: 'nothing confirmed it' }] },
    /N1: nothing confirmed it/,
  ],
];

test.each(violations)('the %s check reports a violation (case %#)', (name, change, says) => {
  const verdict = runDrillChecks(aDrill(change)).find(({ check }) => check === name);
  expect(verdict?.violations.join('\n')).toMatch(says);
});

test('each check has a case in which it fails', () => {
  expect(new Set(violations.map(([check]) => check))).toEqual(new Set(checks.map(({ name }) => name)));
});

test.each<[string, Partial<Observation>]>([
  ['a correct failover', {}],
  ['a write that is lost after the recovery point', { stored: stored(allWrites.filter((each) => each.at !== at(-1))) }],
  ['a function that fails in the unreachable Region', plus(failed(east))],
])('every check accepts %s', (_, change) => {
  expect(runDrillChecks(aDrill(change)).filter(({ held }) => !held)).toEqual([]);
});

const report = (observation: Observation): DrillReport =>
  buildDrillReport(observation, runDrillChecks(observation), {
    startedAt: at(-30),
    setUpMs: 2_000,
    endedAt: at(71),
    seed: 7,
    arranged: ['something'],
    peakMemoryMb: 600,
    versions: { project: 'x 1', node: 'v24', redis: 'valkey 8', os: 'linux' },
  });

test('the report has the documented format, measured times and counts', () => {
  const made = report(aDrill());
  expect(DrillReport.parse(JSON.parse(JSON.stringify(made)))).toEqual(made);
  const client = { acknowledged: 4, errors: 30, outageMs: 59_000 };
  expect(made).toMatchObject({
    held: true,
    durationMs: 101_000,
    command: 'script/drill --seed 7',
    clients: [
      { client: 'parameter', ...client },
      { client: 'record', ...client },
    ],
    defaultClient: { acknowledged: 2, lost: 2 },
    writes: { acknowledged: 8, lost: 0, lossBoundMs: 5_000, acknowledgedByOldPrimaryAfterSwitch: 0 },
  });
  expect(made.timeline.map(({ milestone, afterBlackoutMs }) => `${afterBlackoutMs / 1000} ${milestone}`)).toEqual([
    '0 blackout',
    '40 alarm fires',
    '41 workflow starts',
    '43 promotion called',
    '53 new primary takes writes',
    '53.5 promotion visible',
    '54 parameter published',
    '54.2 record change accepted',
    '55 writes verified',
    '56 incident closed',
    '57 record in sync',
    '58 parameter client back',
    '58 record client back',
    '60 old primary healed',
    "61 old primary's parameter follows",
    '62 old primary copies the new one',
    '63 people read that it follows',
  ]);
});

test('the summary lists every check, with the violations of each failed check', () => {
  const made = report(aDrill({ oldPrimaryLink: 'down' }));
  const text = formatDrillSummary(made)
    .map((line) => renderLine(line, false))
    .join('\n');
  for (const { title } of made.checks) expect(text).toContain(title);
  expect(text).toMatch(/FAILED {2}us-east-1 replicates from us-west-2\n +its link to the new primary is down/);
  expect([made.held, text.includes('15 of 16 checks passed')]).toEqual([false, true]);
  // Milestone names are meant for programs.
  expect(made.timeline.filter(({ milestone }) => text.includes(` s  ${milestone}\n`))).toEqual([]);
});

test('in the HTML report, a client that never recovered is shown as still waiting', () => {
  const drill = aDrill();
  const clients = drill.clients.map((client) => ({
    ...client,
    writes: client.writes.filter(({ region }) => region === east),
  }));
  const [client] = buildDrillObservations({ ...drill, clients }, { verdicts: [], arranged: [] }).clients;
  expect(client?.waits).toEqual([{ from: clients[0]?.writes.at(-1)?.at }]);
});

test.each([
  [put(54, west, published(west)), 'us-west-2  the parameter points to us-west-2 (epoch 2)'],
  [
    entry(56, 'execution', 'SUCCEEDED', { output: '{"outcome":"lossy","reason":"it works"}' }),
    'us-west-2  the run ends as lossy: it works',
  ],
  [
    entry(1, 'client', 'record', { state: 'lost', host: '127.0.1.1' }),
    'us-west-2  the record client cannot reach 127.0.1.1',
  ],
  [entry(1, 'call', 'ssm:GetParameter'), undefined],
])('the drill prints a line for each event that matters to the user (case %#)', (happened, line) => {
  expect(formatDrillEntry(happened, scene)).toBe(line);
});

test('the drill prints a repeated step once per run', () => {
  const steps = [
    ['first', 'CheckPromotion'],
    ['first', 'UpdateDns'],
    ['first', 'CheckPromotion'],
    ['second', 'CheckPromotion'],
  ] as const;
  const entries = steps.map(([execution, name]) => entry(1, 'state', name, { execution, at: 'entered', type: 'Task' }));
  expect(entries.map(createEntryFormatter(scene)).map((line) => line?.split(' ').at(-1))).toEqual([
    'CheckPromotion',
    'UpdateDns',
    undefined,
    'CheckPromotion',
  ]);
});

test("the drill takes down the home Region, promotes the preferred Region, and runs the clients in their alarm's Region", () => {
  expect(scene).toMatchObject({ home: east, standby: west, members: [east, west], clientRegion: outside });
  expect(() => selectDrillScenario(configWith({ policy: { ...sessions.policy, automation: 'approve' } }))).toThrow(
    SandboxError,
  );
});

test.each([
  [[], 300],
  [['--game-day', '--outage'], 600],
  [['--timeout', '60'], 60],
])('with %j and a persistence of 120 s, a drill may take %d s', (args, seconds) => {
  expect(getTimeLimitMs(readFlags(args), 120)).toBe(seconds * 1000);
});

test('the drill parses every flag, and each flag has a default', () => {
  const defaults = {
    help: false,
    json: false,
    keep: false,
    kind: 'loss',
    seed: 1,
    ports: {},
    restore: false,
    keys: 1_000_000,
  };
  expect(readFlags([])).toEqual(defaults);
  const args = '--seed 0 --timeout 60 --json --keep --port 1 --redis-port 2 --dns-port 3'.split(' ');
  const ports = { port: 1, redisPort: 2, dnsPort: 3 };
  expect(readFlags(args)).toEqual({ ...defaults, json: true, keep: true, seed: 0, timeoutMs: 60_000, ports });
  expect(readFlags(['--switchover']).kind).toBe('switchover');
  expect(readFlags(['--game-day']).kind).toBe('game-day');
  expect(readFlags(['--game-day', '--outage'])).toMatchObject({ outage: true });
  expect(() => readFlags(['--outage'])).toThrow('add --game-day');
});

test.each([
  ['--wat', /^Unknown option '--wat': see script\/drill --help$/],
  ['--seed x', /^--seed expects a whole number from 0 to 4294967295, not 'x'$/],
  ['--switchover --game-day', /^--switchover and --game-day are different drills: specify only one$/],
  ['--restore --kind memcached', /^--kind expects serverless or node, not 'memcached'$/],
  ['--stale-reads', /^--stale-reads is a proxy setting: add --proxy$/],
  ['--restore --proxy --stale-reads', /remove --proxy and --stale-reads$/],
  ['--kind node', /add --restore$/],
  ['--restore --kind node --cluster-mode', /remove --cluster-mode$/],
  ['--restore --kind node --config own.ts', /^--kind only applies to the demo/],
  ['--port 70000', /^--port expects a whole number from 1 to 65535, not '70000'$/],
])('the drill rejects %s with one line', (args, says) => {
  const read = () => readFlags(args.split(' '));
  expect(read).toThrow(UsageError);
  expect(read).toThrow(says);
});

test('the Route 53 control plane only goes down with us-east-1 if DNS can fail over without it', () => {
  const config = configWith(withTakeover);
  expect(
    [selectDrillScenario(config), selectDrillScenario(config, 'switchover'), scene].map(
      ({ losesRoute53 }) => losesRoute53,
    ),
  ).toEqual([true, false, false]);
  expect(readFlags(['--route53-up'])).toMatchObject({ route53Up: true });
});

test('a drill without the control plane fails unless the takeover flag restored the clients', () => {
  const seen = effect(55, 'route53:HealthChanged', west, { path: '/sessions', isHealthy: false });
  const found = (change: Partial<Observation>) =>
    runDrillChecks(aDrill({ scenario: selectDrillScenario(configWith(withTakeover)), ...change })).find(
      ({ check }) => check === 'name-followed',
    )?.violations;
  expect(found(plus(seen))).toEqual([]);
  expect(found({})).toEqual(['Route 53 never detected the takeover flag']);
  expect(found({ ...plus(seen), ...writingOnlyIn(east) })).toContain(
    'the record client could not write until us-east-1 had recovered',
  );
});

test.each([
  ['follows in time', 'loss', [-1, 58, 69], [], []],
  ['loses unreplicated writes', 'loss', [58, 69], [-1], []],
  ['loses a write in a switchover', 'switchover', [58, 69], [-1], ['proxy-lost-nothing']],
  ['loses a write to the old primary', 'loss', [-1, 58, 69], [61], ['proxy-lost-nothing']],
  ['waits for the old primary', 'loss', [-1, 69], [], ['proxy-followed']],
  ['stops writing', 'loss', [-1, 58], [], ['proxy-followed']],
] as const)('the --proxy checks evaluate a client that %s', (_, kind, kept, lost, failed) => {
  const writesAt = (times: readonly number[]) => times.map((seconds) => write('default', seconds, west));
  const scenario = { ...aDrill().scenario, kind, proxy: true } as const;
  const verdicts = runDrillChecks(
    aDrill({ scenario, defaultClient: writesAt([...kept, ...lost]), stored: stored(writesAt(kept)) }),
  );
  expect(verdicts.flatMap(({ check, held }) => (held || !check.startsWith('proxy') ? [] : check))).toEqual(failed);
});

test.each([
  ['reads from a replica', [-1, 9, 19, 29, 39, 49, 59, 69], [], []],
  ['reads only from the new primary', [-1, 54, 60], [], ['no replica served a read', 'it could not read for 55 s']],
  ['stops reading', [-1, 9, 19, 29, 39, 49, 59], [], ['it could not read for 11 s']],
  [
    'loses a write to a replica',
    [-1, 9, 19, 29, 39, 49, 59, 69],
    [20],
    ['it lost 1 writes. The first is drill:default:20'],
  ],
])('the --stale-reads checks evaluate a client that %s', (_, reads, lost, violations) => {
  const verdicts = runDrillChecks(
    aDrill({
      scenario: { ...scene, proxy: true, staleReads: true },
      readsAt: reads.map(at),
      defaultClient: lost.map((seconds) => write('default', seconds, west)),
    }),
  ).filter(({ check }) => ['proxy-read', 'proxy-lost-nothing'].includes(check));
  expect(verdicts.flatMap((verdict) => verdict.violations)).toEqual(violations);
});

test('with stale reads, a write to the promoted replica before the key changes does not end the outage', () => {
  const byDefault = [53.1, 53.2, 55, 55.6].map((seconds) => write('default', seconds, west));
  expect(
    getProxyClientRecoveryTime(
      aDrill({ scenario: { ...scene, proxy: true, staleReads: true }, defaultClient: byDefault }),
    ),
  ).toBe(at(55));
});
