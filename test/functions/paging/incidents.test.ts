import { expect, test } from '@jest/globals';
import type { Outage } from '../../../functions/contract/journal.ts';
import {
  getPageAlerts,
  getPageIncidents,
  listIncidentsAfterPage,
  outageAlerts,
} from '../../../functions/paging/incidents.ts';
import { pageOnce } from '../../../functions/paging/io/notify.ts';
import type { Topic } from '../../../functions/paging/outage-log.ts';
import type { Page, PageKind } from '../../../functions/paging/pages/page.ts';
import { stage } from '../../support/ports.ts';
import { arnOf } from '../../support/run.ts';

const since = '2026-11-23T12:00:00.000Z';
const paged = (...topics: Topic[]): Outage => ({
  since,
  revision: 1,
  told: topics.map((topic) => ({ topic, at: since })),
});
const words = { clients: { state: 'unchecked' }, action: 't', facts: [], runbookSections: ['Holds'] } as const;
const page = { ...words, datastore: 'sessions', region: 'us-west-2', execution: arnOf('run-1') };
const short = (key: string): string => key.replace('failover/sessions/us-west-2/', '');
const all = [...outageAlerts];
const withTroubles: (...given: Parameters<typeof getPageAlerts>) => Page = (made, noted) => ({
  ...made,
  ...getPageAlerts(made, noted),
});

test.each<[what: string, PageKind, Topic, before: Outage | undefined, isNoted: boolean, opens: string, ends: string[]]>(
  [
    ['an approval request in an outage', 'question', 'question', paged('held:'), true, 'APPROVE page', []],
    ['an approval request outside an outage', 'question', 'question', undefined, false, 'QUESTION/run-1 person', []],
    ['a hold in an outage', 'held', 'held:DataUnknown', undefined, true, 'HELD page', []],
    ['a run that may only observe an outage', 'dryRun', 'held:', undefined, true, 'HELD page', []],
    ['a hold that only responds to an operator', 'held', 'held:DataStillArriving', undefined, false, '', []],
    ['a failure', 'failed', 'failed:Superseded', undefined, true, 'HELP page', []],
    ['a promotion', 'began', 'began', paged('began', 'failed:X', 'question'), true, 'ALARM page', ['HELP', 'APPROVE']],
    ['a failover that is not in the journal', 'failedOver', 'over', undefined, true, '', all],
    ['a failover with incomplete steps', 'degraded', 'over', paged('began'), true, 'DEGRADED/run-1 person', all],
    ['the end after an approval request', 'over', 'over', paged('question'), true, '', [...all, 'SEPARATE']],
    ['a switchover', 'switchedOver', 'over', undefined, false, '', []],
    ['a switchover after one that failed', 'switchedOver', 'over', paged('failed:X'), true, '', all],
    ['a Region that follows', 'failedOver', 'follows', paged('began', 'over'), true, '', []],
  ],
)('the incidents of %s', (_, kind, topic, previous, isRecorded, opened, ended) => {
  const { toOpen, toResolve } = getPageIncidents(withTroubles({ ...page, kind }, { topic, previous, isRecorded }));
  expect([toOpen ? `${short(toOpen.key)} ${toOpen.closedBy}` : '', toResolve.map(short)]).toEqual([opened, ended]);
});

test('an escalated page has its own incident, which its reminders join and the final page resolves', () => {
  let previous = paged();
  const send = (topic: Topic, minute?: number): string => {
    const newIncidentAt = minute === undefined ? undefined : new Date(Date.parse(since) + minute * 60_000);
    const sent = withTroubles({ ...page, kind: 'question' }, { topic, previous, isRecorded: true, newIncidentAt });
    previous = { ...previous, incidents: listIncidentsAfterPage(sent, previous) };
    return `+${sent.opensKey ?? ''} -${sent.resolvesKeys?.join()}`.replaceAll(/2026-11-23T|:00.000Z/g, '');
  };
  expect([send('question', 0), send('question', 15), send('question'), send('question', 30), send('over')]).toEqual([
    '+APPROVE -',
    '+APPROVE/12:15 -',
    '+APPROVE/12:15 -',
    '+APPROVE/12:30 -APPROVE/12:15',
    '+ -ALARM,APPROVE,HELD,HELP,SEPARATE,APPROVE/12:30',
  ]);
});

test('a page without a datastore or a run has a key too', () => {
  const { toOpen } = getPageIncidents({ ...words, kind: 'failed', datastore: undefined, region: 'us-west-2' });
  expect(toOpen).toEqual({ key: 'failover/unknown/us-west-2/FAILED', closedBy: 'person' });
});

test('a non-urgent page does not open an incident, but still resolves others', () => {
  const previous = paged('question');
  const sent = withTroubles(
    { ...page, kind: 'held', opensIncident: false, resolvesKeys: ['APPROVE'] },
    { topic: 'held:', previous, isRecorded: true },
  );
  expect([getPageIncidents(sent).toOpen, listIncidentsAfterPage(sent, previous)]).toEqual([undefined, []]);
});

test('a new outage does not join an incident that an earlier one has left open', async () => {
  const { ports, pages } = stage();
  await ports.journal.updateOutage('sessions', { from: undefined, to: { ...paged(), incidents: ['HELD'] } });
  await pageOnce(ports, { datastore: 'sessions', topic: 'held:', page: () => ({ ...page, kind: 'held' }) });
  expect(pages.map(({ pager }) => pager.toOpen?.key)).toEqual([expect.stringContaining('/HELD/')]);
});
