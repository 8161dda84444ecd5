import { expect, test } from '@jest/globals';
import {
  differences,
  findings,
  type ProblemDefinition,
  restoreFindings,
} from '../../../functions/problems/catalogue.ts';
import { printed } from '../../support/printed.ts';

const rows = Object.entries<ProblemDefinition>({ ...differences, ...findings, ...restoreFindings });
const namesOf = (matches: (row: ProblemDefinition) => boolean): string[] =>
  rows.flatMap(([name, row]) => (matches(row) ? name : []));

test('each row gives operators a task', () => {
  expect(namesOf(({ action }) => /^(Nothing|Do nothing|No action|Wait)/.test(printed(action)))).toEqual([]);
});

test('no row promises a repair that a pause would prevent', () => {
  const promise =
    /(?<!Unless automation is off, )Reconcile (will )?(also )?(retr|complete|write|recreate|point|move|repair|publish)/;
  expect(namesOf(({ action, changed }) => promise.test(`${printed(action)} ${changed}`))).toEqual([]);
});
