import { expect, test } from '@jest/globals';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { buildProblemPage } from '../../../functions/paging/pages/problem-pages.ts';
import { messageOf } from '../../support/printed.ts';
import { restore } from './a-page-of-each-kind.ts';

const page: Page = {
  ...{ kind: 'held', datastore: 'sessions', region: 'us-west-2', runbookSections: ['Holds'] },
  ...{
    clients: { state: 'unserved' as const, detail: 'it refuses writes', refusal: 'NOREPLICAS' },
    action: 'Check first.',
    facts: [],
  },
};

test.each<[Partial<Page>, RegExp, boolean]>([
  [
    { runbookSections: ['PrimaryTakesNoWrites'] },
    /^The cache has fewer replicas than min-replicas-to-write.*Check first\.$/,
    true,
  ],
  [{}, /^Check first\. .*Unless another Region takes over, lower that setting/, true],
  [{ kind: 'over' }, /^Check first\.$/, false],
  [{ clients: { state: 'unchecked' }, refusal: 'NOREPLICAS' }, /lower that setting/, true],
  [{ refusal: 'OOM', facts: ['Somebody wrote NOREPLICAS.'] }, /^Check first\.$/, false],
])('the advice on NOREPLICAS in a page with %j is %s', (parts, todo, hasCommand) => {
  const { body } = messageOf({ ...page, ...parts });
  expect(body.split('\n')[1]).toMatch(todo);
  expect(body.includes('modify-cache-parameter-group --region us-west-2')).toBe(hasCommand);
});

const refused = 'shard 0 answers NOREPLICAS to a write';
const hasRemedy = (each: Page): boolean => messageOf(each).body.includes('modify-cache-parameter-group');

test('a primary that is not published yet gets the remedy, although the verdict is about another cache', () => {
  const place = {
    datastore: 'sessions',
    region: 'us-west-2',
    availability: { state: 'unknown', detail: 'why' },
  } as const;
  expect(hasRemedy(buildProblemPage(place, { reason: 'TakesNoWrites', detail: refused }))).toBe(true);
});

test('a rejected write to a cluster that clients have left does not get the remedy', () => {
  const inUse = { region: 'us-east-1', condition: 'refusing', refusal: 'NOREPLICAS', detail: refused } as const;
  expect((['planned', 'published'] as const).map((outcome) => hasRemedy(restore(outcome, { inUse })))).toEqual([
    true,
    false,
  ]);
});
