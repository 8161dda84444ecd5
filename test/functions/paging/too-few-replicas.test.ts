import { expect, test } from '@jest/globals';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { messageOf } from '../../support/printed.ts';

const page: Page = {
  ...{ kind: 'held', datastore: 'sessions', region: 'us-west-2', about: ['Holds'] },
  ...{
    clients: { state: 'unserved' as const, line: 'Clients cannot write.' },
    todo: 'Check first.',
    facts: ['Shard 0 takes no write: NOREPLICAS.'],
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
  [{ facts: ['Shard 0 takes no write: OOM.'] }, /^Check first\.$/, false],
])('the advice on NOREPLICAS in a page with %j is %s', (parts, todo, hasCommand) => {
  const { body } = messageOf({ ...page, ...parts });
  expect(body.split('\n')[1]).toMatch(todo);
  expect(body.includes('modify-cache-parameter-group --region us-west-2')).toBe(hasCommand);
});
