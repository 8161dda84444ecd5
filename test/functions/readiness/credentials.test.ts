import { expect, test } from '@jest/globals';
import { listCredentialFindings } from '../../../functions/readiness/credentials.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { answered, failed, primaryLost, recordOf, touchAnswer } from '../../support/readings.ts';
import { groupView, sessions, west } from '../../support/sessions.ts';

const answers = (there: string | undefined, here?: string): Partial<Observation> => ({
  touchResult: answered(
    touchAnswer({
      local: { reach: 'alive', shards: [], refusal: here },
      remote: { reach: 'alive', wrote: !there, refusal: there },
    }),
  ),
});
const withIam = { ...sessions, access: { ...sessions.access, auth: { iam: { user: 'failover' } } } } as never;
const promoted = { published: new Map([[west, answered(recordOf(west, 2))]]) };

test.each<[what: string, Partial<Observation>, begins: boolean, lasts: boolean]>([
  ['the primary rejects the password', answers('WRONGPASS'), true, true],
  ['only the primary requires a password', answers('NOAUTH'), true, true],
  ['both caches reject it', answers('WRONGPASS', 'WRONGPASS'), false, true],
  ['the primary rejects an IAM token', { ...answers('WRONGPASS'), datastore: withIam }, false, true],
  ['nothing can be read', { touchResult: failed('dark') }, false, true],
  ['the test write succeeds', answers(undefined), false, false],
  ['this Region has replaced a lost one', promoted, false, true],
  ['a new standby can compare', { ...promoted, groups: new Map([[west, answered(groupView(west))]]) }, false, false],
])('LoginsDiffer, if %s', (_, parts, begins, lasts) => {
  const found = [[], [{ reason: 'LoginsDiffer', detail: 'd' }]].map((known) =>
    listCredentialFindings(primaryLost(parts), known),
  );
  expect(found.map(({ length }) => length > 0)).toEqual([begins, lasts]);
});
