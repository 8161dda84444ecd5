import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Decision } from '../../../functions/contract/evidence.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import { guards } from '../../../functions/contract/request.ts';
import { chooseNextState, decideAfterApproval } from '../../../functions/decision/decide.ts';
import { requireFreshEvidence } from '../../../functions/decision/recheck.ts';
import { listRegionsToTrigger } from '../../../functions/publication/io/trigger-reconcile.ts';
import {
  buildExecutionName,
  getLockAction,
  getLockOwner,
  getOwnerExecutionArn,
  isOverdue,
  throwIfRedriven,
} from '../../../functions/state/lock.ts';
import { getDatastore, listDatastoresInRegion } from '../../../functions/state/observation.ts';
import { confirmation, justPromotable, policy } from '../../support/evidence.ts';
import { aRun, claimBy } from '../../support/run.ts';
import { ago, config, east, instant, now, outside, sessions, west } from '../../support/sessions.ts';

/** These tests cover how a run claims its datastore, continues and stops. */

test('a datastore is found only by its configured name', () => {
  expect(getDatastore(config, 'sessions')).toBe(sessions);
  for (const name of ['cart', 'constructor', '__proto__'])
    expect(() => getDatastore(config, name)).toThrow(expect.objectContaining({ name: 'UnknownDatastore' }));
  expect(listDatastoresInRegion(config, west).map(([name]) => name)).toEqual(['sessions']);
  expect(listDatastoresInRegion(config, outside)).toEqual([]);
});

test('execution names are valid for Step Functions, and differ by transition and attempt', async () => {
  expect(buildExecutionName('sessions', new Date(now))).toBe('sessions-20261123T120000000Z');
  expect(buildExecutionName('sessions', new Date(now), 3)).toBe('sessions-20261123T120000000Z-r3');
  const times = fc.date({ min: new Date(0), max: new Date('9999-12-31T23:59:59.999Z'), noInvalidDate: true });
  await fc.assert(
    fc.property(fc.stringMatching(/^[a-z][a-z0-9-]{0,39}$/), times, fc.nat(), (name, since, attempt) => {
      expect(buildExecutionName(name, since, attempt)).toMatch(/^[A-Za-z0-9_-]{1,80}$/);
    }),
  );
});

const yields = { yielding: true };
test.each([
  ['take', 'free', undefined, 'unknown', 'automatic'],
  ['take', 'its own', claimBy('me'), 'unknown', 'automatic'],
  ['take', 'from an earlier drive of the same execution', claimBy('me#1'), 'unknown', 'automatic'],
  ['take', 'held by a dead owner', claimBy('other'), 'dead', 'automatic'],
  ['refused', 'held by a running owner', claimBy('other'), 'alive', 'manual'],
  ['refused', 'held by an unknown owner', claimBy('other'), 'unknown', 'manual'],
  ['contended', 'held by an owner that is only waiting', claimBy('other', yields), 'alive', 'automatic'],
  ['take', 'held by an owner that is only waiting', claimBy('other', yields), 'alive', 'manual'],
] as const)('the step for a claim is %s if the claim is %s', (step, _, found, ownerState, trigger) => {
  expect(getLockAction(found, { owner: 'me', ownerState, trigger })).toBe(step);
});

test('a redrive counts as another owner of the same execution, and stops before its next change', () => {
  const { execution } = aRun();
  const first = { ...execution, redrive: 1 };
  expect(getLockOwner(execution)).toBe(execution.id);
  expect(getLockOwner(first)).not.toBe(execution.id);
  expect(getOwnerExecutionArn(getLockOwner(first))).toBe(execution.id);
  const drive = (run: typeof execution, redrive: number | undefined) => () =>
    throwIfRedriven({ run: aRun({ execution: run }), redrive });
  for (const same of [drive(execution, undefined), drive(execution, 0), drive(first, 1)]) expect(same).not.toThrow();
  for (const other of [drive(execution, 1), drive(first, undefined)])
    expect(other).toThrow(expect.objectContaining({ name: 'ClaimLost' }));
});

/** In seconds: the preferred Region's turn, the approval period, a promotion, and ten minutes. */
const needed = 600 + 900 + 300 + 600;
test.each([
  [false, 'the longest time that a run can need', needed, 'never'],
  [true, 'longer', needed + 0.001, 'never'],
  [false, 'two approvals and two promotion periods, with the last resort', needed + 1200, 'approve'],
  [true, 'longer than that', needed + 1200.001, 'approve'],
  [false, 'a minute in the future, by skewed clocks', -60, 'never'],
  [true, 'further in the future, so it is forged', -60.001, 'never'],
] as const)('a claim is overdue: %s, after %s', (overdue, _, seconds, separation) => {
  const since = instant(ago(seconds));
  expect(isOverdue({ since }, { policy: { ...policy, separation }, now: new Date(now) })).toBe(overdue);
});

test('evidence may be used for a call until 20 s after its first reading began', () => {
  const at = (ms: number) => () => requireFreshEvidence({ readFrom: now }, new Date(now + ms));
  expect(at(20_000)()).toEqual(new Date(now + 20_000));
  expect(at(20_001)).toThrow(expect.objectContaining({ name: 'PlanChanged' }));
});

const against = (...found: Guard[]) => found.map((guard) => ({ guard, reason: 'as found' }));
const decided = (action: Decision['action'], objections: Guard[] = [], waived: Guard[] = []): Decision => ({
  action,
  reason: 'r',
  objections: against(...objections),
  waived: against(...waived),
});

test.each([
  ['promote', 'held', 'promote'],
  ['adopt', 'held', 'promote'],
  ['wait', 'held', 'wait'],
  ['ask', 'held', 'ask'],
  ['hold', 'held', 'close'],
  ['promote', 'contended', 'promote'],
  ['ask', 'contended', 'close'],
  ['wait', 'contended', 'close'],
] as const)('the decision %s with the claim %s leads to %s, and a dry run always ends', (action, claim, next) => {
  expect(chooseNextState(decided(action), { mode: 'failover', claim })).toBe(next);
  expect(chooseNextState(decided(action), { mode: 'dry-run', claim })).toBe('close');
});

test.each<[action: string, what: string, second: Decision, known: Guard[]]>([
  ['promote', 'the objections are the same', decided('ask', ['LossAboveLimit']), ['LossAboveLimit']],
  ['promote', 'there are fewer objections', decided('ask', ['NotPreferred']), ['NotPreferred', 'LossAboveLimit']],
  ['promote', 'there are no objections', decided('ask'), []],
  ['hold', 'there is a new objection', decided('ask', ['NotPreferred', 'LossAboveLimit']), ['NotPreferred']],
  ['promote', 'a new waiver loses nothing', decided('ask', [], ['DataUnknown', 'TargetUnfit']), ['DataUnknown']],
  ['hold', 'a new waiver may lose data', decided('ask', [], ['DataStillArriving']), ['LossAboveLimit']],
  ['wait', 'there is no longer an approval request', decided('wait'), [...guards]],
  ['hold', 'the run is now held', decided('hold'), [...guards]],
])('after an approval, the decision is %s if %s', (action, _, second, known) => {
  expect(decideAfterApproval(second, known).action).toBe(action);
});

test.each([
  ['no evidence is needed', undefined, [east]],
  ['its API responds', 'up', [east]],
  ['its API is unreachable', 'down', []],
] as const)('after a publication, the old primary is asked to copy the record if %s', (_, verdict, nudged) => {
  const evidence = verdict && { ...justPromotable, confirmations: [confirmation('primaryApi', verdict)] };
  expect(listRegionsToTrigger({ localRegion: west, datastore: sessions }, evidence)).toEqual(nudged);
});

test('any run may take the claim of an approval request that is obsolete', () => {
  const asking = { owner: 'another', ownerState: 'unknown', trigger: 'planned', isRequestObsolete: true } as const;
  expect(getLockAction(claimBy('run-1', { yielding: true }), asking)).toBe('take');
});
