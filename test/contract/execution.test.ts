import { expect, test } from '@jest/globals';
import { ExecutionInput } from '../../functions/contract/execution.ts';
import { StepInput } from '../../functions/contract/run-state.ts';
import { aRun } from '../support/run.ts';

const execution = { id: 'arn', name: 'run-1', startedAt: '2026-12-21T00:00:00.000Z' };

test.each([
  ['as Step Functions reports it before any redrive', { Id: 'arn' }, undefined],
  ['as Step Functions reports it after one redrive', { Id: 'arn', RedriveCount: 1, RedriveTime: 'now' }, 1],
])('a step reads the redrive count %s', (_, context, redrive) => {
  expect(ExecutionInput.parse({ ...execution, context })).toEqual({ ...execution, redrive });
  expect(StepInput.parse({ state: { run: aRun() }, execution: context }).redrive).toBe(redrive);
});

test('a step reads the redrive count of an execution that began before an upgrade', () => {
  expect(StepInput.parse({ state: { run: aRun() }, redrive: 2 }).redrive).toBe(2);
});
