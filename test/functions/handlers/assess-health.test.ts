import { expect, test } from '@jest/globals';
import type { Run } from '../../../functions/contract/execution.ts';
import { FailoverRequest } from '../../../functions/contract/request.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import { assessHealth } from '../../../functions/handlers/assess-health.ts';
import { observeOutage } from '../../../functions/health/io/gather.ts';
import { getDatastore } from '../../../functions/state/observation.ts';
import { pageOf } from '../../docs/markdown.ts';
import type { Stage } from '../../support/ports.ts';
import { endpointParameter, record, stage } from '../../support/ports.ts';
import { probeMemory, recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import {
  aRun,
  arnOf,
  claimBy,
  claimedBy,
  dataArrives,
  fails,
  holding,
  incidentOf,
  publishedAs,
  really,
  setAutomationSwitch,
  setIncident,
} from '../../support/run.ts';
import { ago, clockCounter, east, endpointOf, instant, now, west } from '../../support/sessions.ts';

const assess = (it: Stage, run: Run = aRun(), state = holding(it, run)) =>
  assessHealth(it.ports, it.settings)({ state });
const badFor =
  (seconds: number): Change =>
  ({ ports }) =>
    ports.journal.probes.set('sessions', probeMemory({ badSince: ago(seconds) }));
const laterBy = (it: Stage, seconds: number): void => {
  it.reality.now += seconds * 1000;
  it.ports.journal.probes.set('sessions', probeMemory({ lookedAt: it.reality.now }));
};

test.each<[next: string, yielding: boolean, why: string, happen: Change]>([
  ['promote', false, 'the primary Region is lost', () => {}],
  ['wait', true, 'it is lost for too short a time', badFor(5)],
  ['promote', false, 'the persistence period is seconds away, and PromoteRegion waits for it', badFor(12)],
  [
    'wait',
    true,
    'seconds are missing until approval is requested',
    (it) => {
      badFor(12)(it);
      setAutomationSwitch('approve')(it);
    },
  ],
  ['ask', true, 'the automation switch requests approval', setAutomationSwitch('approve')],
  ['close', false, 'the automation switch is off', setAutomationSwitch('off')],
  ['close', false, 'data arrives', dataArrives],
])('the next step is %s, and the claim yields: %s, if %s', async (next, yielding, _, happen) => {
  const it = stage();
  happen(it);
  expect(await assess(it)).toMatchObject({ assessedAt: instant(now), next });
  expect(incidentOf(it)?.claim).toMatchObject({ owner: aRun().execution.id, yielding });
  expect(it.hooks.changes).toEqual([]);
});

test('a run stops if another run took its claim while it waited', async () => {
  const it = stage();
  claimedBy('another')(it);
  await expect(assess(it, aRun(), { run: aRun() })).rejects.toMatchObject({ name: 'ClaimLost' });
});

test.each<[next: string, owner: string, yielding: boolean, what: string, happen: Change]>([
  ['promote', arnOf('run-1'), true, 'it would promote', () => {}],
  ['close', arnOf('other'), true, 'it would only ask', setAutomationSwitch('approve')],
  ['ClaimLost', arnOf('other'), false, 'the other run stopped waiting', () => {}],
])(
  'while one run is waiting, another run results in %s, and %s has the claim',
  async (next, owner, yielding, _, happen) => {
    const it = stage();
    const run = aRun({ claim: 'contended', claimedBy: arnOf('other') });
    claimedBy(arnOf('other'), { yielding })(it);
    happen(it);
    expect(
      await assess(it, run, { run }).then(
        (assessment) => assessment.next,
        (error: Error) => error.name,
      ),
    ).toBe(next);
    expect(incidentOf(it)?.claim?.owner).toBe(owner);
  },
);

test('the grace period of a change counts from the first assessment that saw it', async () => {
  const it = stage();
  it.reality.status = 'modifying';
  const first = await assess(it);
  expect(first).toMatchObject({ next: 'wait', changeSince: now });
  laterBy(it, 181);
  expect(await assess(it, aRun(), { run: aRun(), assessment: first })).toMatchObject({
    next: 'ask',
    changeSince: now,
    decision: { objections: [{ guard: 'ChangeInProgress' }] },
  });
});

test('a dry run plans each call with the value before and after, and changes nothing', async () => {
  const it = stage();
  const run = aRun({ mode: 'dry-run', claim: 'none' });
  const { next, plan } = await assess(it, run, { run });
  expect(next).toBe('close');
  expect(plan).toEqual([
    {
      call: `elasticache:FailoverGlobalReplicationGroup ldgnf-sessions in ${west}`,
      before: `primary ${east}`,
      after: `primary ${west} (sessions-usw2)`,
    },
    {
      call: `ssm:PutParameter ${endpointParameter} in ${west}`,
      before: expect.stringContaining('"counter":1'),
      after: expect.stringMatching(`"counter":${clockCounter},"region":"us-west-2".*promotedAt`),
    },
    {
      call: `route53:ChangeResourceRecordSets ${record} in Z0SESSIONS0EXAMPLE`,
      before: endpointOf(east),
      after: endpointOf(west),
    },
  ]);
  expect(it.hooks.calls.filter((call) => /claim|setPreemptible|accept/.test(call))).toEqual([]);
});

test('AssessHealth fails without the journal', async () => {
  const it = stage();
  const state = holding(it);
  fails('journal.readIncident')(it);
  await expect(assess(it, aRun(), state)).rejects.toThrow('journal.readIncident is down');
});

test('after a decline, the same approval is not requested again immediately, and the evidence is logged', async () => {
  const it = stage();
  setAutomationSwitch('{"automation": "approve", "reason": "a drill", "by": "ada"}')(it);
  const asks = proposePromotion('sessions', await assess(it));
  const request = buildApprovalRequest(asks, { owner: arnOf('run-0'), now: new Date(now), seconds: 900 });
  setIncident(it.ports.journal.incidents, {
    approval: { ...request, declinedAt: instant(now) },
    claim: claimBy(arnOf('run-1')),
  });
  expect(await assess(it)).toMatchObject({ next: 'close', decision: { action: 'hold' } });
  expect(it.lines.filter(({ message }) => message === 'decided').at(-1)?.fields).toMatchObject({
    datastore: 'sessions',
    requestedBy: 'alarm',
    action: 'hold',
    reason: expect.stringMatching(/^the failover was declined at /),
    switchNote: 'by ada, a drill',
    objections: [],
    waived: [],
  });
  laterBy(it, 900);
  expect((await assess(it)).next).toBe('ask');
});

test('the request in the runbook abandons a separated Region that is lost', async () => {
  const [, rebuild = ''] = pageOf('docs/runbook.md').text.split('### Rebuild after a separation');
  const [, waived = ''] = /--override (\S*Separated\S*)/.exec(rebuild) ?? [];
  const it = stage({ region: east });
  really({ primary: east, separated: west, status: 'primary-only', dark: new Set([west]) })(it);
  for (const region of [east, west]) publishedAs(recordOf(west, 2, { separated: true }), region)(it);
  setIncident(it.ports.journal.incidents, { epoch: { counter: 1, region: east } });
  const { override } = FailoverRequest.parse({ datastore: 'sessions', override: waived.split(',') });
  expect(await assess(it, aRun({ trigger: 'manual', override }))).toMatchObject({ decision: { action: 'adopt' } });
});

test.each<[next: string, who: string, home: string, asked: Partial<Run>]>([
  ['close', 'an operator', west, {}],
  ['switch', 'an operator who allows it', west, { allowStaleDns: true }],
  ['close', 'a game day moving the primary away', east, { requestedBy: 'game-day' }],
  ['switch', 'a game day failing back', west, { requestedBy: 'game-day' }],
])('without Route 53, the next step of a switchover is %s for %s', async (next, _, home, asked) => {
  const it = stage();
  const { config } = it.settings;
  const gameDays = { home, soak: 10, criteria: { outage: 120 } };
  const sessions = { ...getDatastore(config, 'sessions'), preference: [east, west], gameDays };
  const settings = { ...it.settings, config: { ...config, datastores: { sessions } } };
  really({ dark: new Set() })(it);
  fails('records.read')(it);
  const state = holding(it, aRun({ mode: 'switchover', trigger: 'planned', ...asked }));
  expect(await assessHealth(it.ports, settings)({ state })).toMatchObject({ next });
});

test.each([
  ['planned', 2],
  ['automatic', 1],
] as const)('a run that is %s reads a Region that throttles once %d times', async (trigger, times) => {
  const it = stage();
  it.reality.dark.clear();
  let reads = 0;
  const throttled = { outcome: 'refused', code: 'Throttling', detail: 'Rate exceeded' } as const;
  const readGroup: typeof it.ports.topology.readGroup = async (region, id) =>
    region === east && ++reads === 1 ? throttled : it.ports.topology.readGroup(region, id);
  const ports = { ...it.ports, topology: { ...it.ports.topology, readGroup } };
  await observeOutage(ports, it.settings, { datastore: 'sessions', trigger });
  expect(reads).toBe(times);
});
