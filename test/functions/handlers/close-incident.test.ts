import { expect, test } from '@jest/globals';
import { RunState } from '../../../functions/contract/run-state.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import { closeIncident } from '../../../functions/handlers/close-incident.ts';
import { state as moved } from '../../report/a-source.ts';
import { assessmentOf, confirmation } from '../../support/evidence.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import { aRun, arnOf, claimedBy, fails, holding, incidentOf, setIncident } from '../../support/run.ts';
import { east, instant, now, west } from '../../support/sessions.ts';

const held = { assessment: assessmentOf({ badSince: undefined }) };
const close = (it: Stage, state = holding(it, aRun({ trigger: 'manual' }), held)) =>
  closeIncident(it.ports, it.settings)({ state });

test('CloseIncident sends a page, sends an event, writes a record and releases the claim', async () => {
  const it = stage();
  const outcome = await close(it);
  expect(outcome).toMatchObject({ outcome: 'held', region: west, closedAt: instant(now) });
  expect(it.hooks.calls).toEqual([
    'journal.readIncident',
    'pager.page',
    'bus.emit',
    'journal.note',
    'journal.release',
    // Checks whether a request for approval is open, from a run that lost its claim to this run.
    'journal.readIncident',
    // The summary points to that request.
    'journal.readIncident',
  ]);
  expect(it.pages).toMatchObject([{ subject: 'HELD, nothing changed: sessions in us-west-2' }]);
  const { summary, ...result } = outcome;
  expect(summary).toMatch(/^The run stopped.* without changing anything\.$/);
  expect(it.events).toEqual([{ type: 'Failover Closed', detail: { ...result, execution: arnOf('run-1') } }]);
  expect(JSON.parse(it.ports.journal.notes.get('run-1') ?? '')).toEqual(result);
  expect(incidentOf(it)?.claim).toBeUndefined();
  expect(await close(it, { run: aRun(), ...held })).toMatchObject({ outcome: 'held' });
});

test.each([
  ['PlanChanged', 'data arrives', { override: ['NotPersistent'] }],
  ['ClaimLost', 'another run took over sessions', undefined],
])(
  'a run that stopped for %s because "%s" is held, and suggests an override if one would help',
  async (name, why, overrideWith) => {
    const it = stage();
    claimedBy(arnOf('other'))(it);
    const stopped = { Error: name, Cause: JSON.stringify({ errorMessage: why }) };
    const outcome = await close(it, { run: aRun({ trigger: 'manual' }), ...held, stopped });
    expect(outcome).toMatchObject({ outcome: 'held', reason: `${name}: ${why}` });
    expect(outcome.overrideWith).toEqual(overrideWith && expect.objectContaining(overrideWith));
    expect(it.pages).toHaveLength(1);
    expect(incidentOf(it)?.claim?.owner).toBe(arnOf('other'));
  },
);

test.each([
  ['ApprovalDeclined', instant(now)],
  ['States.Timeout', undefined],
])('after %s, the request in the journal was declined at %s', async (name, expected) => {
  const it = stage();
  const state = holding(it, aRun(), { ...held, unapproved: { Error: name, Cause: 'no' } });
  const asked = proposePromotion('sessions', held.assessment);
  const request = buildApprovalRequest(asked, { owner: aRun().execution.id, now: new Date(now), seconds: 900 });
  setIncident(it.ports.journal.incidents, { approval: request });
  await close(it, state);
  expect(incidentOf(it)?.approval?.declinedAt).toBe(expected);
});

test.each([
  ['was approved, and then held', { approval: {} }],
  ['could not ask about a separation', { separationError: { Error: 'TimeoutError' } }],
])('a run that %s withdraws its approval request', async (_, ended) => {
  const it = stage();
  const state = holding(it, aRun(), { ...held, ...ended });
  const asked = proposePromotion('sessions', held.assessment);
  const approval = buildApprovalRequest(asked, { owner: aRun().execution.id, now: new Date(now), seconds: 900 });
  setIncident(it.ports.journal.incidents, { approval });
  await close(it, state);
  expect(incidentOf(it)?.approval?.expiresAt).toBe(instant(now));
});

test.each([
  ['is open', 'other', 900, arnOf('other')],
  ['has expired', 'other', 0, undefined],
  ['was its own', 'run-1', 900, undefined],
])('a held manual run returns the claim to a run whose approval request %s', async (_, owner, seconds, expected) => {
  const it = stage();
  const state = holding(it, aRun({ trigger: 'manual' }), held);
  const asked = proposePromotion('sessions', held.assessment);
  const approval = buildApprovalRequest(asked, { owner: arnOf(owner), now: new Date(now), seconds });
  setIncident(it.ports.journal.incidents, { approval });
  await close(it, state);
  expect(incidentOf(it)?.claim?.owner).toBe(expected);
});

test('the record of a run that changed something is kept permanently, and other records expire', async () => {
  const it = stage();
  const epoch = { counter: 2, region: west };
  const state: RunState = {
    ...holding(it),
    assessment: assessmentOf(),
    promotion: { outcome: 'already-primary', epoch, from: west, calledAt: instant(now), evidenceReadAt: instant(now) },
    check: { done: true, epoch, detail: 'every shard accepts writes' },
    verification: { verifiedAt: instant(now), differences: [] },
  };
  const outcome = await close(it, state);
  expect(it.hooks.calls).toContain('journal.keep');
  expect(it.hooks.calls).not.toContain('journal.note');
  expect(JSON.parse(it.ports.journal.notes.get('run-1') ?? '')).toEqual(
    JSON.parse(JSON.stringify({ ...outcome, summary: undefined, state })),
  );
});

test('the page about a promotion has the command that ends the cooldown in the other Regions', async () => {
  const it = stage();
  const promotedAt = instant(now);
  const epoch = { counter: 2, region: west };
  const state: RunState = {
    ...holding(it),
    assessment: assessmentOf(),
    approval: { ...proposePromotion('sessions', assessmentOf()), approvedBy: 'grace' },
    promotion: { outcome: 'requested', epoch, from: 'us-east-1', calledAt: promotedAt, evidenceReadAt: promotedAt },
    check: { done: true, epoch, detail: 'd' },
    publication: [{ record: recordOf(west, 2, { promotedAt }), version: 2, nudged: [] }, { outcome: 'changed' }],
    verification: { verifiedAt: promotedAt, differences: [] },
  };
  expect(await close(it, state)).toMatchObject({ outcome: 'lossy', approvedBy: 'grace', promotedAt });
  const [, value = ''] =
    /put-parameter --region us-west-2 --name \/failover\/sessions\/acknowledged .*--value '([^']+)'/.exec(
      it.pages[0]?.body ?? '',
    ) ?? [];
  expect(JSON.parse(value)).toMatchObject({ epoch: 2, region: west, promotedAt });
});

test.each<[line: string, facts: Parameters<typeof assessmentOf>[0]]>([
  ['no data has arrived for 150 s.\nDecide whether to fail over', {}],
  [
    'it is full.\nFree memory',
    {
      confirmations: [
        { ...confirmation('ownReach', 'unknown'), code: 'WritesRefused', refusal: 'OOM', detail: 'it is full' },
      ],
    },
  ],
  ['moving (the Global Datastore is modifying).', { change: { status: 'modifying', since: now } }],
  [
    'unpublished (the primary is us-east-1, but the parameter points to us-west-2)',
    { roles: { primary: east, here: 'SECONDARY', disagree: [], expected: west } },
  ],
  [
    'The cache accepts writes: a test write to us-east-1 succeeded.\n',
    {
      badSince: undefined,
      confirmations: [confirmation('ownReach', 'up')],
      roles: { primary: east, here: 'SECONDARY', disagree: [], expected: west, requested: west },
    },
  ],
])('a dry run describes the situation: %j', async (line, facts) => {
  const it = stage();
  await close(it, { run: aRun({ mode: 'dry-run', claim: 'none' }), assessment: assessmentOf(facts) });
  expect(it.pages[0]?.body).toContain(line);
});

test("a manual run that starts during another Region's failover does not offer a second failover", async () => {
  const it = stage();
  const assessment = assessmentOf({
    trigger: 'manual',
    change: { status: 'modifying', since: now },
    roles: { primary: east, here: 'SECONDARY', disagree: ['eu-central-1 sees eu-central-1'], expected: east },
    dataArriving: { verdict: 'arriving', detail: 'the last data arrived 0 s ago' },
  });
  await close(it, { run: aRun({ trigger: 'manual', claim: 'none' }), assessment });
  expect(it.pages[0]?.body).toContain('Do not fail over: a promotion is in progress');
  expect(it.pages[0]?.body).not.toContain('gdf failover');
});

test('a dry run in a primary that did not attempt a write does not report it as unavailable', async () => {
  const it = stage();
  const assessment = assessmentOf({ roles: { primary: west, here: 'PRIMARY', disagree: [] }, confirmations: [] });
  await close(it, { run: aRun({ mode: 'dry-run', claim: 'none' }), assessment });
  expect(it.pages[0]?.body).toMatch(/^Cannot confirm that clients can write(?!.*unserved)/s);
});

test('a dry run is reported and recorded, but does not release a claim', async () => {
  const it = stage();
  claimedBy(arnOf('other'))(it);
  await close(it, { run: aRun({ mode: 'dry-run', claim: 'none' }), ...held });
  expect(it.pages).toMatchObject([{ subject: 'DRY RUN, nothing changed: sessions in us-west-2' }]);
  expect(it.ports.journal.notes.has('run-1')).toBe(true);
  expect(incidentOf(it)?.claim?.owner).toBe(arnOf('other'));
});

test('a failed page, event, note or release marks the outcome as degraded, and the run succeeds', async () => {
  for (const call of ['pager.page', 'bus.emit', 'journal.note', 'journal.release']) {
    const it = stage();
    fails(call)(it);
    expect(await close(it)).toMatchObject({ degraded: [expect.stringContaining(`${call} is down`)] });
    expect(it.lines).toMatchObject([{ message: 'could not notify' }]);
  }
});

test('CloseIncident fails if it could neither send a page nor send an event, so that AskForHelp runs', async () => {
  const it = stage();
  fails('pager.page')(it);
  fails('bus.emit')(it);
  await expect(close(it)).rejects.toThrow('neither SNS nor EventBridge');
});

test('if the run does not need a page, CloseIncident succeeds even without the event', async () => {
  const it = stage();
  fails('bus.emit')(it);
  const untold = [expect.stringContaining('machines')];
  expect(await close(it, { run: aRun({ claim: 'refused' }) })).toMatchObject({ outcome: 'held', degraded: untold });
});

test('a run that lost its claim does not report the outage that it saw before', async () => {
  const it = stage();
  const stopped = { Error: 'ClaimLost', Cause: 'another run took over sessions' };
  await close(it, { run: aRun({ trigger: 'manual' }), assessment: assessmentOf({}), stopped });
  expect(it.pages[0]?.body).toMatch(/^Cannot confirm that clients can write: .*\nThe situation has changed/);
});

test('a run that did not get the claim refers the operator to the active run', async () => {
  const it = stage();
  await close(it, { run: aRun({ trigger: 'manual', claim: 'refused', claimedBy: arnOf('other') }) });
  expect(it.pages[0]?.body).toContain('Wait for the other run');
  expect(it.pages[0]?.body).toContain(arnOf('other'));
});

test.each([
  ['automatic', true],
  ['manual', false],
] as const)('after a run that is %s is held, Reconcile is started to send the page: %s', async (trigger, isStarted) => {
  const it = stage();
  await close(it, holding(it, aRun({ trigger }), held));
  expect(it.hooks.changes.includes(`nudge ${west}`)).toBe(isStarted);
});

test('a switchover does not leave an outage behind, even if Reconcile mistook its pause for one', async () => {
  const it = stage();
  const run = aRun({ trigger: 'planned', mode: 'switchover' });
  const state = holding(it, run, RunState.parse({ ...moved, run }));
  const outage = { since: run.openedAt, downSince: run.openedAt, told: [], revision: 1 };
  await it.ports.journal.updateOutage('sessions', { from: undefined, to: outage });
  await close(it, state);
  expect(it.pages).toHaveLength(1);
  expect(incidentOf(it)?.outage).toBeUndefined();
});

test('a held run points to the open approval request first, in its output and its page', async () => {
  const it = stage();
  const state = holding(it, aRun({ trigger: 'manual' }), held);
  const terms = proposePromotion('sessions', assessmentOf());
  const approval = buildApprovalRequest(terms, { owner: arnOf('waiting'), now: new Date(now), seconds: 900 });
  setIncident(it.ports.journal.incidents, { approval });
  expect((await close(it, state)).summary).toMatch(/^An approval request is open until 12:15:00 UTC\./);
  expect(it.pages[0]?.body.split('\n')[1]).toMatch(/^An approval request is open/);
});
