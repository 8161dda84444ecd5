import { expect, test } from '@jest/globals';
import type { Datastore } from '../../../functions/contract/config.ts';
import type { DnsClients } from '../../../functions/contract/dns-clients.ts';
import { withCode } from '../../../functions/contract/error-code.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { formatClientsLine } from '../../../functions/paging/lead/headline.ts';
import { getDnsAction } from '../../../functions/publication/dns-advice.ts';
import {
  getDnsClientsAfterPass,
  getDnsClientsAfterRun,
  getDnsClientsFromLookups,
  listNamesToResolve,
} from '../../../functions/publication/dns-clients.ts';
import { assessmentOf, justPromotable } from '../../support/evidence.ts';
import { recordOf } from '../../support/readings.ts';
import { east, endpointOf, instant, now, sessions, west } from '../../support/sessions.ts';
import { name, record, resolving, withTakeover } from '../../support/takeover.ts';

const [a, b] = [endpointOf(east), endpointOf(west)];
const seen = (primary: string, ...answers: Parameters<typeof resolving>) =>
  getDnsClientsFromLookups(withTakeover, { endpoint: primary, resolved: resolving(...answers) });
/** Returns the states of the DNS record and the takeover name. */
const statesOf = (dns: DnsClients | undefined): string | undefined =>
  dns && `${dns.record?.state} ${dns.takeover?.state}`;

test.each<[string, DnsClients | undefined, string | undefined]>([
  ['both point to the primary', seen(a, a), undefined],
  ['the record did not follow', seen(b, a), 'elsewhere elsewhere'],
  ['the flag stands in for it', seen(b, a, b), 'elsewhere right'],
  ['the flag is raised without an outage', seen(a, a, b), 'right flagged'],
  ['the record is deleted', seen(a, 'absent'), 'unresolved unresolved'],
  ['the name is not deployed', seen(a, a, 'absent'), 'right unresolved'],
  ['the resolver fails', seen(a, 'unknown', 'unknown'), undefined],
  ['there is no record', getDnsClientsFromLookups({ dns: 'none' }, { endpoint: a, resolved: [] }), undefined],
])('where DNS points its clients if %s', (_, dns, states) => {
  expect(statesOf(dns)).toBe(states);
});

type Change = NonNullable<RunState['publication']>[1];
const failure = (code?: 'FlagRaised'): Change => ({
  failed: { Error: 'TimeoutError', Cause: JSON.stringify({ errorMessage: withCode(code, 'no answer') }) },
});
const after = (to: string, change: Change, { dns, datastore = withTakeover }: Before = {}) =>
  getDnsClientsAfterRun(
    {
      publication: [{ record: recordOf(to, 2), version: 2, nudged: [] }, change],
      assessment: { ...assessmentOf(), evidence: { ...justPromotable, dns } },
    },
    datastore,
  );
interface Before {
  readonly dns?: DnsClients | undefined;
  readonly datastore?: Datastore;
}

test.each<[string, DnsClients | undefined, string]>([
  ['changed the record', after(west, { outcome: 'changed' }), 'following following'],
  ['raised the flag', after(west, failure('FlagRaised')), 'elsewhere following'],
  ['could do neither', after(west, failure()), 'elsewhere elsewhere'],
  ['failed without a takeover', after(west, failure(), { datastore: sessions }), 'elsewhere undefined'],
  [
    'raised the flag of a missing name',
    after(west, failure('FlagRaised'), { dns: seen(a, a, 'absent') }),
    'elsewhere unresolved',
  ],
  ['moved back to where the record stayed', after(east, failure(), { dns: seen(b, a, b) }), 'right flagged'],
])('where DNS points its clients after a run that %s', (_, dns, states) => {
  expect(statesOf(dns)).toBe(states);
});

test.each<[string, DnsClients | undefined, Parameters<typeof getDnsClientsAfterPass>[1], string]>([
  ['changed the record', seen(b, a), { isRecordChanged: true, flag: undefined }, 'following following'],
  ['raised the flag', seen(b, a), { isRecordChanged: false, flag: 'raised' }, 'elsewhere following'],
  ['deleted the flag', seen(a, a, b), { isRecordChanged: false, flag: 'removed' }, 'right following'],
  ['changed only the record', seen(a, b, b), { isRecordChanged: true, flag: undefined }, 'following flagged'],
])('where DNS points its clients after a pass that %s', (_, dns, done, states) => {
  expect(statesOf(dns && getDnsClientsAfterPass(dns, done))).toBe(states);
});

const cannot = 'cannot reach the primary';
test.each<[string, DnsClients | undefined, line: string, todo: string | undefined]>([
  ['DNS was not read', undefined, 'The cache accepts writes: why.', undefined],
  [
    'the record was just changed',
    after(west, { outcome: 'changed' }, { datastore: sessions }),
    `The cache accepts writes: why. Clients that use ${record} will pick up the new endpoint in about a minute plus the DNS TTL.`,
    undefined,
  ],
  [
    'the record did not follow',
    after(west, failure(), { datastore: sessions }),
    `The cache accepts writes: why. Clients that use ${record} ${cannot}: DNS points to another host.`,
    `Point the clients that use ${record} to ${b} if they cannot wait for DNS.`,
  ],
  [
    'the flag stands in for it',
    seen(b, a, b),
    `The cache accepts writes: why. Clients that use ${record} ${cannot}: DNS points to another host.`,
    `If any client still uses ${record}, point it to ${name}.`,
  ],
  [
    'the flag misleads',
    seen(a, a, b),
    `The cache accepts writes: why. Clients that use ${name} ${cannot}: the takeover flag still points them to the takeover Region.`,
    'Wait three minutes: Reconcile will delete the takeover flag. If it cannot, the next page will include the command.',
  ],
])('the first two lines of a page if %s', (_, dns, line, todo) => {
  expect([formatClientsLine({ state: 'served', detail: 'why', dns }), getDnsAction(dns)]).toEqual([line, todo]);
});

test('an observation resolves the name of a takeover too, and nothing without a record', () => {
  expect(listNamesToResolve(withTakeover)).toEqual([record, expect.any(String), name]);
  expect(listNamesToResolve({ dns: 'none' })).toBeUndefined();
});

test.each<[string, Partial<RunState>, string | undefined]>([
  ['nothing was assessed', {}, 'following undefined'],
  [
    'this Region was published before',
    { assessment: assessmentOf({ roles: { ...justPromotable.roles, expected: west } }) },
    undefined,
  ],
])('where DNS points its clients after an adoption if %s', (_, parts, states) => {
  const { epoch } = recordOf(west, 2);
  const promotion = {
    outcome: 'already-primary',
    epoch,
    from: west,
    calledAt: instant(now),
    evidenceReadAt: instant(now),
  } as const;
  const publication: RunState['publication'] = [
    { record: recordOf(west, 2), version: 1, nudged: [] },
    { outcome: 'changed' },
  ];
  expect(statesOf(getDnsClientsAfterRun({ promotion, publication, ...parts }, sessions))).toBe(states);
});

test('a correct name stays correct when the DNS record is rewritten', () => {
  const dns: DnsClients = { endpoint: a, record: { name: record, host: a, state: 'right' } };
  expect(getDnsClientsAfterPass(dns, { isRecordChanged: true, flag: undefined })).toEqual(dns);
});

test('the line about stranded clients also mentions a Region with a wrong parameter, and any uncertainty', () => {
  const dns: DnsClients = { endpoint: a, record: { name: record, host: b, state: 'elsewhere' } };
  const stranded = { state: 'served', detail: 'd', dns } as const;
  expect(formatClientsLine({ ...stranded, misled: [west] })).toContain(`the parameter in ${west}`);
  expect(formatClientsLine({ ...stranded, isDoubtful: true })).not.toBe(formatClientsLine(stranded));
});
