import { expect, test } from '@jest/globals';
import type { Confirmation } from '../../../functions/contract/evidence.ts';
import { proposePromotion, requireEditedApproval } from '../../../functions/decision/approval.ts';
import { assessEvidence } from '../../../functions/decision/assess.ts';
import { isOverrideIgnored } from '../../../functions/decision/partition.ts';
import { assessmentOf, confirmation, justPromotable } from '../../support/evidence.ts';
import { answered, primaryLost, witnessAnswer } from '../../support/readings.ts';
import { east } from '../../support/sessions.ts';

const unedited = { reason: 'YOUR REASON', requestedBy: 'YOUR NAME' };
const [apiUp, noWrite] = [confirmation('primaryApi', 'up'), confirmation('ownReach', 'unknown')];
const withSources = (...confirmations: Confirmation[]) => ({ ...justPromotable, confirmations });

test.each<[string, Confirmation[], boolean]>([
  ["only the primary's API responds", [apiUp, noWrite], true],
  ['its Region is lost', [confirmation('primaryApi', 'down'), noWrite], false],
  ['there is no witness', [confirmation('primaryApi', 'unknown'), noWrite], false],
  ['a test write fails in its Region', [apiUp, { ...noWrite, code: 'FailsThere' }], false],
  [
    'it rejects writes, or a shard is down',
    [apiUp, { ...confirmation('ownReach', 'up'), code: 'WritesRefused' }],
    false,
  ],
  ['a client alarm fires', [apiUp, noWrite, confirmation('clientView', 'down')], false],
])('whether an unedited override is ignored if %s', (_, sources, isIgnored) => {
  expect(isOverrideIgnored(unedited, withSources(...sources))).toBe(isIgnored);
});

test.each([
  [unedited, []],
  [{ reason: 'stopped the writers', requestedBy: ' your name' }, []],
  [{ reason: 'YOUR REASON', requestedBy: 'ada' }, []],
  [{ reason: 'stopped the writers', requestedBy: 'ada' }, ['TooFewConfirmations']],
  [{}, ['TooFewConfirmations']],
])('in a partition, an override with %j waives %j', (fields, waived) => {
  const observation = primaryLost({
    clientAlarms: [],
    witness: new Map([[east, answered(witnessAnswer({ api: 'alive' }))]]),
  });
  const context = { trigger: 'manual', override: ['TooFewConfirmations' as const], ...fields } as const;
  expect(assessEvidence(observation, { ...context, override: [...context.override] }).override).toEqual(waived);
});

test('in a partition, only an approval with a name waives a guard', () => {
  const assessment = assessmentOf(withSources(apiUp, noWrite));
  const approval = { ...proposePromotion('sessions', assessment), approvedBy: 'YOUR NAME' };
  expect(() => requireEditedApproval(approval, assessment.evidence)).toThrow(/must have your name/);
  expect(() => requireEditedApproval({ ...approval, approvedBy: 'ada' }, assessment.evidence)).not.toThrow();
  expect(() => requireEditedApproval({ ...approval, waives: [] }, assessment.evidence)).not.toThrow();
  expect(() => requireEditedApproval(approval, justPromotable)).not.toThrow();
});
