import { expect, test } from '@jest/globals';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { messageOf } from '../../support/printed.ts';

const page: Page = {
  ...{ kind: 'held', datastore: 'sessions', region: 'us-west-2', about: ['Holds'] },
  ...{
    clients: { state: 'unserved' as const, detail: 'it refuses writes', refusal: 'NOREPLICAS' },
    todo: 'Check first.',
    facts: [],
  },
};

test.each<[Partial<Page>, RegExp, boolean]>([
  [
    { about: ['PrimaryTakesNoWrites'] },
    /^The cache has fewer replicas than min-replicas-to-write.*Check first\.$/,
    true,
  ],
  [{}, /^Check first\. .*Unless another Region takes over, lower it/, true],
  [{ kind: 'over' }, /^Check first\.$/, false],
  [{ clients: { state: 'unchecked' }, refusal: 'NOREPLICAS' }, /lower it/, true],
  [{ refusal: 'OOM', facts: ['Somebody wrote NOREPLICAS.'] }, /^Check first\.$/, false],
])('the advice on NOREPLICAS in a page with %j is %s', (parts, todo, hasCommand) => {
  const { body } = messageOf({ ...page, ...parts });
  expect(body.split('\n')[1]).toMatch(todo);
  expect(body.includes('modify-cache-parameter-group --region us-west-2')).toBe(hasCommand);
});
