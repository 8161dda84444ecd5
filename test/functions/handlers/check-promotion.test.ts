import { expect, test } from '@jest/globals';
import type { ApprovalTerms } from '../../../functions/contract/approval.ts';
import { withCode } from '../../../functions/contract/error-code.ts';
import type { FaultCode } from '../../../functions/contract/evidence.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { checkPromotion } from '../../../functions/handlers/check-promotion.ts';
import { assessmentOf } from '../../support/evidence.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { answered, shardLook, touchAnswer } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import { afterCall, aRun, arnOf, claimedBy, fails, incidentOf, really, setIncident } from '../../support/run.ts';
import { ago, configWith, east, instant, now, sessions, west } from '../../support/sessions.ts';
import { third, threeView } from '../../support/three-regions.ts';

const called = (seconds = 10, it = stage()): Stage => afterCall(it, { calledAt: instant(ago(seconds)) });
const check = (it: Stage, parts: Partial<RunState> = {}) =>
  checkPromotion(it.ports, it.settings)({ state: { run: aRun(), ...parts } });
const errorOf = (name: string, message = 'as it said') => ({
  Error: name,
  Cause: JSON.stringify({ errorMessage: message }),
});
const refused = errorOf('InvalidGlobalReplicationGroupStateFault');
const timedOut = errorOf('TimeoutError');

test('a promotion is done once this Region is PRIMARY and every shard accepts a write', async () => {
  const it = called();
  it.reality.primary = west;
  expect(await check(it)).toEqual({
    done: true,
    epoch: { counter: 2, region: west },
    detail: expect.stringContaining('accepts writes'),
    visibleAt: instant(now),
  });
  expect(incidentOf(it)?.intent?.verifiedAt).toBe(instant(now));
  expect(it.hooks.changes).toEqual([]);
});

test.each<[end: string, before: FaultCode]>([
  ['done', 'NoKeys'],
  ['PrimaryCameBackEmpty', 'Unread'],
])('a new primary without keys is %s, if it had the fault %s before', async (end, code) => {
  const it = called();
  it.reality.primary = west;
  const shards = [shardLook({ keys: 0, heartbeat: undefined, wrote: true })];
  const functions = {
    ...it.ports.functions,
    touchCache: async () => touchAnswer({ local: { reach: 'alive', shards } }),
  };
  const assessment = assessmentOf({ target: { faults: ['something about its keys'], faultCodes: [code] } });
  const checked = checkPromotion({ ...it.ports, functions }, it.settings)({ state: { run: aRun(), assessment } });
  expect(
    await checked.then(
      () => 'done',
      ({ name }: Error) => name,
    ),
  ).toBe(end);
});

const isPrimary = really({ primary: west });
const takesNoWrites = really({ primary: west, promotion: 'refuses-writes' });
const isModifying = really({ status: 'modifying' });
const isThird: Change = ({ reality }) => reality.views.set(west, threeView(third));
test.each<[end: string, seconds: number, error: RunState['promotionError'], what: string, happen: Change]>([
  ['done', 10, timedOut, 'the promotion took effect though its response was lost', isPrimary],
  ['done', 10, refused, 'it was rejected because it was promoted already', isPrimary],
  ['pending', 300, undefined, 'the group is modifying', isModifying],
  ['PromotionTimedOut', 301, undefined, 'the group is modifying for too long', isModifying],
  ['pending', 300, undefined, 'writes are rejected', takesNoWrites],
  ['PrimaryTakesNoWrites', 301, undefined, 'writes are rejected for too long', takesNoWrites],
  ['PromotionTimedOut', 301, undefined, 'the local API is not responding', ({ reality }) => reality.dark.add(west)],
  ['pending', 90, timedOut, 'the call has no effect yet', () => {}],
  ['PromotionRefused', 91, timedOut, 'the call has no effect', () => {}],
  ['PromotionRefused', 10, refused, 'it was rejected and the old primary is still PRIMARY', () => {}],
  ['pending', 10, refused, 'it was rejected while someone else changes the group', isModifying],
  ['AnotherRegionPromoted', 10, undefined, 'another Region became primary', isThird],
])(
  'CheckPromotion results in %s %d s after the call, with the error %j, if %s',
  async (end, seconds, promotionError, _, happen) => {
    const it = called(seconds);
    happen(it);
    expect(
      await check(it, { ...(promotionError && { promotionError }) }).then(
        ({ done }) => (done ? 'done' : 'pending'),
        (error: Error) => error.name,
      ),
    ).toBe(end);
  },
);

test('a promotion counts as not accepting writes if TouchCache fails', async () => {
  const it = called(301);
  isPrimary(it);
  fails('functions.touchCache')(it);
  await expect(check(it)).rejects.toMatchObject({ name: 'PrimaryTakesNoWrites' });
});

test.each([
  ['PromotionNotCalled', 'run-1', errorOf('Runtime.ExitError', 'it crashed')],
  ['PlanChanged', 'run-1', errorOf('PlanChanged', withCode('NoLongerNeeded', 'data arrives'))],
  ['ClaimLost', 'run-1', errorOf('ClaimLost', 'taken over')],
  ['ClaimLost', 'other', undefined],
])(
  'without a recorded call of this run, CheckPromotion fails with %s, while %s has the claim',
  async (name, holder, promotionError) => {
    const it = afterCall(stage(), { owner: arnOf('older') });
    claimedBy(arnOf(holder))(it);
    const end = check(it, { ...(promotionError && { promotionError }) });
    await expect(end).rejects.toMatchObject({ name });
    if (promotionError) await expect(end).rejects.toThrow(JSON.parse(promotionError.Cause).errorMessage);
  },
);

test('CheckPromotion follows a recorded call, whatever error PromoteRegion ended with', async () => {
  for (const name of ['PlanChanged', 'ClaimLost']) {
    const it = called();
    isPrimary(it);
    expect(await check(it, { promotionError: errorOf(name) })).toMatchObject({ done: true });
  }
});

test('approval for a separation is not requested if another cluster has left the Global Datastore', async () => {
  const replicationGroups = { ...sessions.replicationGroups, [third]: 'sessions-third' };
  const config = configWith({ replicationGroups, policy: { ...sessions.policy, separation: 'approve' } });
  const it = called(301, stage({ config }));
  isModifying(it);
  await expect(check(it)).rejects.toMatchObject({
    name: 'SeparationNotCalled',
    message: expect.stringContaining(`${third} is leaving`),
  });
});

test('a late promotion requests approval for a separation once, if the policy allows it', async () => {
  const config = configWith({ policy: { ...sessions.policy, separation: 'approve' } });
  const it = called(301, stage({ config }));
  isModifying(it);
  expect(await check(it)).toMatchObject({ done: false, lastResort: true, failure: 'PromotionTimedOut' });
  const separationError = errorOf('ApprovalDeclined', 'we wait for AWS');
  const asked: ApprovalTerms = {
    action: 'separate',
    datastore: 'sessions',
    target: west,
    epoch: 2,
    waives: [],
    lossBoundMs: 0,
  };
  const approval = { owner: arnOf('run-1'), asked, askedAt: instant(ago(9)), expiresAt: instant(now + 891_000) };
  setIncident(it.ports.journal.incidents, { approval });
  await expect(check(it, { separationError })).rejects.toMatchObject({
    name: 'SeparationNotCalled',
    message: expect.stringContaining('we wait for AWS'),
  });
  // The operator declined, so the run ends as it would without the last resort.
  await expect(check(it)).rejects.toMatchObject({ name: 'PromotionTimedOut' });

  // The promotion took effect while approval was pending. The run had yielded its claim, so it takes the claim again.
  isPrimary(it);
  claimedBy(arnOf('run-1'), { yielding: true })(it);
  expect(await check(it, { separationError })).toMatchObject({ done: true });
  expect(incidentOf(it)?.claim).toMatchObject({ yielding: false });
  claimedBy(arnOf('other'))(it);
  await expect(check(it, { separationError })).rejects.toMatchObject({ name: 'ClaimLost' });
});

test('with three members, no separation is proposed for a cluster that accepts writes before the API reports it', async () => {
  const replicationGroups = { ...sessions.replicationGroups, [third]: 'sessions-third' };
  const config = configWith({ replicationGroups, policy: { ...sessions.policy, separation: 'approve' } });
  const it = called(301, stage({ config }));
  it.reality.primary = west;
  const topology = {
    ...it.ports.topology,
    readGroup: async () => answered({ ...threeView(east), status: 'modifying' }),
  };
  await expect(
    checkPromotion({ ...it.ports, topology }, it.settings)({ state: { run: aRun() } }),
  ).rejects.toMatchObject({
    name: 'PromotionTimedOut',
    message: expect.stringContaining(withCode('TakesWrites', '')),
  });
});
