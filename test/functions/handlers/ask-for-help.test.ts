import { expect, test } from '@jest/globals';
import * as catalogue from '../../../functions/contract/errors.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import { AskForHelpInput, askForHelp } from '../../../functions/handlers/ask-for-help.ts';
import { assessHealth } from '../../../functions/handlers/assess-health.ts';
import { assessmentOf, confirmation } from '../../support/evidence.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { printed } from '../../support/printed.ts';
import {
  afterCall,
  aRun,
  arnOf,
  claimedBy,
  executionOf,
  fails,
  holding,
  incidentOf,
  setIncident,
} from '../../support/run.ts';
import { east, instant, now, west } from '../../support/sessions.ts';

const failure = { Error: 'PromotionTimedOut', Cause: '{"errorMessage":"301 s after the call"}' };
const ask = (it: Stage, state: object = holding(it)) =>
  askForHelp(it.ports, it.settings)({ state: { error: failure, ...state }, execution: executionOf('run-1') });

test('AskForHelp sends a page, sends an event, writes a record and releases the claim', async () => {
  const it = stage();
  expect(await ask(it)).toEqual({ told: ['people', 'machines', 'journal', 'nextRun'] });
  expect(it.hooks.calls).toEqual([
    'journal.readIncident',
    'journal.readIncident',
    'pager.page',
    'journal.updateOutage',
    'bus.emit',
    'journal.note',
    'journal.release',
  ]);
  expect(it.pages).toMatchObject([{ subject: 'HELP: sessions in us-west-2: PromotionTimedOut' }]);
  expect(it.pages[0]?.body).toContain(
    'aws elasticache failover-global-replication-group --region us-west-2 --global-replication-group-id ldgnf-sessions --primary-region us-west-2 --primary-replication-group-id sessions-usw2',
  );
  expect(it.events).toEqual([
    {
      type: 'Failover Failed',
      detail: { datastore: 'sessions', region: west, execution: arnOf('run-1'), error: 'PromotionTimedOut' },
    },
  ]);
  expect(it.ports.journal.notes.get('run-1')).toBe(it.pages[0]?.body);
  expect(incidentOf(it)?.claim).toBeUndefined();
});

test.each([
  [['machines', 'journal', 'nextRun'], ['pager.page']],
  [['people', 'journal', 'nextRun'], ['bus.emit']],
  [['people', 'machines', 'nextRun'], ['journal.note']],
  [
    ['people', 'machines'],
    ['journal.readIncident', 'journal.note', 'journal.release'],
  ],
])('AskForHelp notifies %j while %j fails', async (told, down) => {
  const it = stage();
  for (const call of down) fails(call)(it);
  expect(await ask(it)).toEqual({ told });
  expect(it.lines).toContainEqual(expect.objectContaining({ message: 'could not notify' }));
});

test('AskForHelp writes its record, and then fails if it could neither send a page nor send an event', async () => {
  const it = stage();
  fails('pager.page')(it);
  fails('bus.emit')(it);
  await expect(ask(it)).rejects.toThrow('neither SNS nor EventBridge');
  expect(it.ports.journal.notes.has('run-1')).toBe(true);
});

test.each<[says: string, what: string, happen: (it: Stage) => unknown]>([
  ['Promotion of us-west-2: the call at', 'the run recorded its call', (it) => afterCall(it)],
  [
    'This run did not promote a cluster or publish an endpoint',
    'the recorded call belongs to another run',
    (it) => afterCall(it, { owner: arnOf('other') }),
  ],
  ['a promotion may have been requested', 'the journal cannot be read', fails('journal.readIncident')],
])('the page says "%s" if %s', async (says, _, happen) => {
  const it = stage();
  happen(it);
  await ask(it, { run: aRun() });
  expect(it.pages[0]?.body).toContain(says);
});

test('the page for a run that only had to publish its Region does not mention a promotion or an old primary', async () => {
  const it = stage();
  afterCall(it, { kind: 'adopt', from: west });
  await ask(it, { run: aRun(), error: { Error: 'PrimaryTakesNoWrites' } });
  expect(it.pages[0]?.body).toContain(
    'the other Regions will replicate the empty cache.\nIf another Region has the data, fail over to it before',
  );
  expect(it.pages[0]?.body).not.toMatch(/promotion|failover failed|may still be accepting writes/);
});

test('a run whose journal record was lost does not deny that it promoted', async () => {
  const it = stage();
  const at = instant(now);
  const promotion = {
    outcome: 'requested',
    epoch: { counter: 2, region: west },
    from: east,
    calledAt: at,
    evidenceReadAt: at,
  };
  const assessment = assessmentOf({ badSince: undefined, confirmations: [confirmation('ownReach', 'up')] });
  await ask(it, { run: aRun(), assessment, promotion, error: { Error: 'PromotionNotCalled' } });
  expect(it.pages[0]?.body).toMatch(/^Cannot confirm that clients can write: .* a promotion may have been requested/);
  expect(it.pages[0]?.body).toMatch(
    /\nWait until `gdf status sessions` shows us-west-2 as the primary.*accepted the promotion of us-west-2 at /s,
  );
  expect(it.pages[0]?.body).not.toMatch(/did not promote|failover-global-replication-group/);
});

test('AskForHelp does not release the claim of another run', async () => {
  const it = stage();
  claimedBy(arnOf('other'))(it);
  await ask(it, { run: aRun() });
  expect(incidentOf(it)?.claim?.owner).toBe(arnOf('other'));
});

test('a page about an invalid request mentions the datastore only if it is configured', async () => {
  for (const datastore of ['sessions', 'carts', { $ne: 1 }, undefined]) {
    const it = stage();
    await ask(it, { datastore });
    const named = datastore === 'sessions' ? 'sessions' : 'a datastore';
    expect(it.pages).toMatchObject([{ subject: expect.stringContaining(`HELP: ${named} in`) }]);
  }
});

test('the page has the remedy of each error', async () => {
  for (const [name, Failure] of Object.entries(catalogue)) {
    const it = stage();
    await ask(it, { run: aRun(), error: { Error: name } });
    expect([name, it.pages[0]?.body]).toEqual([name, expect.stringContaining(printed(new Failure('').remedy))]);
  }
});

test.each([
  ['HELP: ', 'before the last check, which saw a recurrence', -10],
  ['OK: ', 'after the last check of the run', 10],
])('the subject begins with "%s" if clients were able to write again %s', async (begins, _, seconds) => {
  const it = stage();
  const state = holding(it);
  const assessment = await assessHealth(it.ports, it.settings)({ state });
  const outage = { since: instant(now - 900_000), servedSince: instant(now + seconds * 1000), told: [], revision: 1 };
  setIncident(it.ports.journal.incidents, { outage });
  await ask(it, { ...state, assessment });
  expect(it.pages[0]?.subject.startsWith(begins)).toBe(true);
});

test.each([
  [true, 0],
  [false, 1],
])('a failed run that is named like a gdf dry run (dry run: %s) sends %i pages', async (dryRun, pages) => {
  const it = stage();
  const execution = executionOf('sessions-gdf-20261123T120000000Z-7-dry');
  await askForHelp(it.ports, it.settings)({ state: { error: failure, run: aRun({ dryRun }) }, execution });
  expect(it.pages).toHaveLength(pages);
});

test.each([
  ['its own approval request', 'run-1', now],
  ['no approval request of another run', 'other', now + 900_000],
])('a run that failed withdraws %s', async (_, owner, expiresAt) => {
  const it = stage();
  const state = holding(it);
  const asked = proposePromotion('sessions', assessmentOf());
  const approval = buildApprovalRequest(asked, { owner: arnOf(owner), now: new Date(now), seconds: 900 });
  setIncident(it.ports.journal.incidents, { approval });
  await ask(it, state);
  expect(incidentOf(it)?.approval?.expiresAt).toBe(instant(expiresAt));
});

const askWithPayload = (it: Stage, state: object) =>
  askForHelp(
    it.ports,
    it.settings,
  )(AskForHelpInput.parse({ state: { run: aRun(), error: failure, ...state }, execution: executionOf('run-1') }));

test.each(Object.keys(RunState.shape))('AskForHelp sends a page if %s is null', async (member) => {
  const it = stage();
  await askWithPayload(it, { [member]: null });
  expect(it.pages).toMatchObject([{ subject: expect.stringMatching(/^HELP: /) }]);
});

test('the page names a malformed member, and does not claim that the DNS record is unchanged', async () => {
  const it = stage();
  afterCall(it);
  await askWithPayload(it, { publication: null });
  expect(it.pages[0]?.body).toContain(
    "Parameter: unknown.\nDNS record: unknown.\nThis page is incomplete, because the run's state is malformed: publication.",
  );
});

test('a run that another release opened is still found in the journal', async () => {
  const it = stage();
  afterCall(it);
  await askWithPayload(it, { run: { ...aRun(), addedLater: true } });
  expect(it.pages).toMatchObject([
    { subject: expect.stringContaining('sessions'), body: expect.stringContaining('Promotion of us-west-2: the call') },
  ]);
  expect(incidentOf(it)?.claim).toBeUndefined();
});

test('without a readable run, the page does not deny a promotion', async () => {
  const it = stage();
  afterCall(it);
  await askWithPayload(it, { run: null });
  expect(it.pages[0]?.body).not.toContain('did not promote');
});
