import { expect, test } from '@jest/globals';
import type { Incident } from '../../../functions/contract/journal.ts';
import type { Page } from '../../../functions/contract/page.ts';
import type { Recovery } from '../../../functions/contract/tracked-incidents.ts';
import { withClosedRequest } from '../../../functions/paging/incidents.ts';
import { resolveEndedIncidents, trackIncidents } from '../../../functions/paging/io/tracked-incidents.ts';
import type { Recoveries } from '../../../functions/paging/tracked-incidents.ts';
import { stage } from '../../support/ports.ts';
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

const setUp = () => {
  const it = stage();
  const settings = { ...it.settings, config: { ...it.settings.config, pager: true } };
  const start = it.ports.clock.now().getTime();
  const at = (minutes: number) => new Date(start + minutes * 60_000).toISOString();
  return {
    it,
    at,
    send: (resolvedBy: Recovery, minutes: number, rest: Partial<Page> = {}, journal = true) => {
      const clock = { now: () => new Date(at(minutes)), sleep: () => new Promise<void>(() => {}) };
      const ports = { ...it.ports, clock, journal: journal ? it.ports.journal : undefined };
      return trackIncidents(ports, settings).page({ ...page, occasion: 'failed', resolvedBy, ...rest });
    },
    observe: async (recoveries: Recoveries) => {
      await resolveEndedIncidents(it.ports, settings, { datastore: 'sessions', observe: () => recoveries });
      return it.resolved.splice(0);
    },
  };
};

const key = 'failover/sessions/us-west-2/BACKUP/failed';

test('an incident is resolved once, and only by its own recovery after its last page', async () => {
  const { send, observe, at } = setUp();
  await send('backup', 0);
  await send('backup', 10);
  expect(await observe({ backup: at(5), cutover: at(20) })).toEqual([]);
  expect(await observe({ backup: at(20) })).toEqual([key]);
  expect(await observe({ backup: at(30) })).toEqual([]);
});

test('an incident with two causes stays open until both have ended', async () => {
  const { send, observe, at } = setUp();
  await send('backup', 0);
  await send('pruning', 1);
  expect(await observe({ pruning: at(5) })).toEqual([]);
  expect(await observe({ backup: at(6) })).toEqual([key]);
});

test('an incident that is not tracked says that an operator must resolve it', async () => {
  const { it, send } = setUp();
  await send('backup', 0);
  await send('backup', 0, {}, false);
  await send('backup', 0, { datastore: 'not-configured' });
  expect(it.pages.map(({ pager }) => pager.toOpen?.closedBy)).toEqual(['backup', 'person', 'person']);
});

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
