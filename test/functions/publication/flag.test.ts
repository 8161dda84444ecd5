import { expect, test } from '@jest/globals';
import { aws } from '../../../functions/contract/advice.ts';
import type { DnsClients, DnsName } from '../../../functions/contract/dns-clients.ts';
import type { Intent } from '../../../functions/contract/journal.ts';
import { planFlagChange } from '../../../functions/failover/dry-run.ts';
import {
  checkTakeoverEndpoint,
  detectFlagProblem,
  type FlagInput,
  type FlagOutcome,
  isFlagObsolete,
  needsFlag,
} from '../../../functions/publication/flag.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { answered, failed, primaryLost, recordOf, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, east, endpointOf, groupView, instant, memberView, west } from '../../support/sessions.ts';
import { name, record, resolving, takeover, withTakeover } from '../../support/takeover.ts';

const own = recordOf(west, 2);
const intent = (secondsAgo: number): Intent => ({
  epoch: own.epoch,
  owner: 'run',
  from: east,
  to: west,
  kind: 'promote',
  replaces: [],
  calledAt: instant(ago(600)),
  publishedAt: instant(ago(secondsAgo)),
});
const touch = ({ wrote = true, leadsTo = endpointOf(east), first = record } = {}) =>
  answered(
    touchAnswer({ local: { reach: 'alive', shards: [shardLook({ wrote })] }, names: resolving(leadsTo, first) }),
  );

/** The takeover Region published itself ten seconds ago, but the DNS record has not been updated. */
const pass = (seen: Partial<Observation> = {}, more: Partial<FlagInput> = {}): FlagInput => ({
  observation: primaryLost({
    datastore: withTakeover,
    groups: new Map([[west, answered(groupView(west))]]),
    member: answered(memberView(west, 'PRIMARY')),
    touchResult: touch(),
    published: new Map([[west, answered(own)]]),
    incident: { datastore: 'sessions', intent: intent(10) },
    ...seen,
  }),
  accepted: own,
  hasChangeFailed: false,
  ...more,
});
const failing = { hasChangeFailed: true };
const followed = { recordEpoch: answered(own.epoch), touchResult: touch({ leadsTo: endpointOf(west) }) };
const overtaken = { recordEpoch: answered({ counter: 3, region: east }) };

test.each<[string, FlagInput, boolean]>([
  ['the change failed', pass({}, failing), true],
  ['the change failed right after the publication', pass({}, { ...failing, accepted: 'published' }), true],
  ['the change was accepted right after the publication', pass({}, { accepted: 'published' }), false],
  ['an accepted change is recent', pass({ incident: { datastore: 'sessions', intent: intent(119) } }), false],
  ['an accepted change is two minutes old', pass({ incident: { datastore: 'sessions', intent: intent(120) } }), true],
  ['the journal has lost the publication', pass({ incident: { datastore: 'sessions' } }), true],
  ['the record has followed', pass(followed, failing), false],
  ['the record has a higher epoch', pass(overtaken, failing), false],
  ['the epoch does not resolve', pass({ recordEpoch: failed('unknown') }, failing), false],
  ['there is no epoch, and the change failed', pass({ recordEpoch: answered(undefined) }, failing), true],
  ['there is no epoch in this network', pass({ recordEpoch: answered(undefined) }), false],
  ['a shard does not accept writes', pass({ touchResult: touch({ wrote: false }) }, failing), false],
  [
    'ElastiCache reports another primary',
    pass({ groups: new Map([[west, answered(groupView(east))]]) }, failing),
    false,
  ],
  ['another Region is published', pass({}, { ...failing, accepted: recordOf(east, 3) }), false],
  ['the pass is held', pass({}, { ...failing, accepted: undefined }), false],
])('whether the flag is needed if %s', (_, input, isNeeded) => {
  expect(needsFlag(input)).toBe(isNeeded);
});

const holding = { accepted: undefined };
test.each<[string, FlagInput, secondsAgo: number, boolean]>([
  ['another Region is the primary', pass({}, { accepted: recordOf(east, 3) }), 1, true],
  ['it was raised after the observation began', pass({}, { accepted: recordOf(east, 1) }), -1, false],
  ['the record has a higher epoch', pass(overtaken, holding), 1, true],
  ['this Region was just published above that epoch', pass(overtaken, { accepted: 'published' }), 1, false],
  ['the record has not followed', pass(), 3600, false],
  ['resolvers may hold the old record', pass(followed), 359, false],
  ['the record followed six minutes ago', pass(followed), 360, true],
  ['only the epoch has followed', pass({ recordEpoch: answered(own.epoch) }), 360, false],
  ['the epoch does not resolve', pass({ recordEpoch: failed('unknown') }), 3600, false],
  [
    'an operator promoted this Region, and the pass is held',
    pass({ ...overtaken, published: new Map() }, holding),
    3600,
    false,
  ],
])('whether the flag is obsolete if %s', (_, input, secondsAgo, isObsolete) => {
  expect(isFlagObsolete(input, new Date(ago(secondsAgo)))).toBe(isObsolete);
});

const stale: DnsName = { name: record, state: 'elsewhere', host: endpointOf(east) };
const leads = (parts: Partial<DnsName>): DnsClients => ({
  endpoint: endpointOf(west),
  record: stale,
  takeover: { ...stale, name, ...parts },
});
const untouched = { kind: 'untouched' } as const;
const bucket = `--region ${west} --bucket failover-flags-1-${west} --key sessions`;

test.each<[string, DnsClients | undefined, FlagOutcome, said: string | undefined, command?: string]>([
  ['all is well', undefined, untouched, undefined],
  ['the name follows', leads({ state: 'following' }), { kind: 'raised' }, undefined],
  ['the name only follows a wrong record', leads({}), untouched, undefined],
  ['the flag misleads', leads({ state: 'flagged' }), untouched, 'the flag points it', `delete-object ${bucket}`],
  ['the flag has no effect', leads({}), { kind: 'renewed' }, 'Route 53 is not acting on it'],
  ['the flag cannot be raised', leads({}), { kind: 'not-raised', why: 'denied' }, 'denied', `put-object ${bucket}`],
  [
    'the flag cannot be deleted',
    undefined,
    { kind: 'not-removed', why: 'denied' },
    'denied',
    `delete-object ${bucket}`,
  ],
  ['the name is missing', leads({ state: 'unresolved', host: undefined }), untouched, `does not exist in ${west}`],
  ['the name was changed manually', leads({ host: 'other.example.org' }), untouched, 'it points to other.example.org'],
])('the page that the primary sends if %s', (...[, dns, flag, said, command]) => {
  const found = detectFlagProblem(pass(), { deployment: { account: '1' }, dns, flag });
  expect(found?.detail).toEqual(said && expect.stringContaining(said));
  expect(found?.commands?.[0]?.command).toEqual(command && aws(`s3api ${command}`));
  expect(
    detectFlagProblem(pass({}, { accepted: recordOf(east, 3) }), { deployment: { account: '1' }, dns, flag }),
  ).toBeUndefined();
});

test.each<[string, Partial<Observation>, before: string, after: string]>([
  [
    'in the takeover Region',
    {},
    'follows the DNS record',
    `only if the DNS record cannot be changed: ${name} points to`,
  ],
  [
    'while the flag is seen',
    { touchResult: touch({ first: takeover.endpoint }) },
    `points to ${west} because of the takeover flag`,
    'only if',
  ],
  [
    'during the failback',
    { localRegion: east, touchResult: touch({ first: takeover.endpoint }) },
    'because of the takeover flag',
    `follows the DNS record once Reconcile in ${west}`,
  ],
  [
    'with a wrong endpoint',
    { member: answered(memberView(east, 'PRIMARY')) },
    'follows',
    'nothing: dns.takeover.endpoint',
  ],
])('a dry run shows what happens to the takeover flag %s', (_, seen, before, after) => {
  expect(planFlagChange(pass(seen).observation)).toMatchObject([
    { before: expect.stringContaining(before), after: expect.stringContaining(after) },
  ]);
});

test('a dry run outside the takeover Region does not list a call for a flag that is not raised', () => {
  expect(planFlagChange(pass({ localRegion: east }).observation)).toEqual([]);
});

test('the endpoint of a takeover is wrong if ElastiCache reports none', () => {
  expect(
    checkTakeoverEndpoint({ name: 'cache.example.internal', region: west, endpoint: endpointOf(west) }, {}),
  ).not.toContain('undefined');
});
