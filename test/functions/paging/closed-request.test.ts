import { expect, test } from '@jest/globals';
import type { Incident } from '../../../functions/contract/journal.ts';
import type { Page } from '../../../functions/contract/page.ts';
import { withClosedRequest } from '../../../functions/paging/incidents.ts';
import { arnOf } from '../../support/run.ts';

const page: Page = {
  kind: 'backup',
  datastore: 'sessions',
  region: 'us-west-2',
  execution: arnOf('run-1'),
  clients: { state: 'unchecked' },
  facts: [],
  runbookSections: ['Backups'],
};

const askedAt = '2026-11-23T12:00:00.000Z';
const approval = { owner: arnOf('run-1'), askedAt } as Incident['approval'];
const asked = (at: string) => ({ since: at, revision: 1, told: [{ topic: 'question', at }] });

test.each<[string, boolean, Partial<Page>, Partial<Incident>]>([
  ['the next page of its run', true, {}, { approval }],
  [
    'that page after an earlier outage',
    true,
    { resolvesKeys: [] },
    { approval, outage: asked('2026-11-23T11:00:00.000Z') },
  ],
  ['the request itself', false, { kind: 'question' }, { approval }],
  ['another run', false, { execution: arnOf('run-2') }, { approval }],
  ['a run without a request', false, {}, {}],
  ["a run whose request has an outage's dedup key", false, {}, { approval, outage: asked(askedAt) }],
])('%s resolves the approval request outside an outage: %s', (_, isResolved, rest, incident) => {
  const { resolvesKeys } = withClosedRequest({ ...page, ...rest }, incident);
  expect(resolvesKeys).toEqual(isResolved ? ['QUESTION/run-1'] : undefined);
});
