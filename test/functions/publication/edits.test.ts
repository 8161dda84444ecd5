import { expect, test } from '@jest/globals';
import { reviewAlerts } from '../../../functions/problems/active-alerts.ts';
import { opensIncident } from '../../../functions/problems/problem.ts';
import { describeEndpointEdit, describePlainEdits, listEditProblems } from '../../../functions/publication/edits.ts';
import { trackPlainSyncTime } from '../../../functions/publication/plain-copies.ts';
import { parsePublished } from '../../../functions/state/published-parameter.ts';
import type { Parameter } from '../../../functions/views.ts';
import { foreign, reported } from '../../support/edits.ts';
import { answered, recordOf } from '../../support/readings.ts';
import { east, endpointOf, instant, now, sessions } from '../../support/sessions.ts';

const withServices = { ...sessions, ecsServices: { [east]: [{ cluster: 'production', service: 'web' }] } };

test.each([
  ['the endpoint parameter', { endpoint: 'd', plain: undefined }, sessions, true],
  ['a plain parameter', { endpoint: undefined, plain: 'd' }, sessions, false],
  ['a plain parameter that ECS services read', { endpoint: undefined, plain: 'd' }, withServices, true],
])('an edit of %s is paged, and may open an incident', (_, edits, cache, isWaking) => {
  expect(listEditProblems(edits, { cache, activeAlerts: undefined }).map(opensIncident)).toEqual([isWaking]);
});

test('a repaired edit stays a problem until its page is sent', () => {
  const entry = { reason: 'ParameterEdited (plain)', detail: 'as found', lastSeenAt: instant(now) };
  const problems = (parts: object) =>
    listEditProblems(
      { endpoint: undefined, plain: undefined },
      { cache: sessions, activeAlerts: [{ ...entry, ...parts }] },
    );
  expect(problems({})).toEqual([{ reason: 'ParameterEdited', of: 'plain', opensIncident: false, detail: 'as found' }]);
  expect(problems({ pagedAt: instant(now) })).toEqual([]);
});

test.each([
  ['the same edit, which is not repaired yet', 'one.example', 0],
  ['another host', 'two.example', 1],
  ['an edit after the repair', undefined, 1],
])('until the resolution of an edit is paged, only new information is paged again: %s', (_, detail, count) => {
  const before = { reason: 'ParameterEdited', detail, lastSeenAt: instant(now), pagedAt: instant(now) };
  const problems = [{ reason: 'ParameterEdited', detail: 'one.example' } as const];
  expect(reviewAlerts([before], { problems, now: new Date(now + 60_000) }).due).toHaveLength(count);
});

const json = (parts: object) => ({ value: JSON.stringify(recordOf(east, 1, parts)) });

test.each<[string, Partial<Parameter> | undefined, unknown]>([
  [
    'a host',
    json({ reader: foreign }),
    expect.stringMatching(
      /:6379 \(reader: cache.stranger.example\).*not reported a primary in us-east-1 with these endpoints/,
    ),
  ],
  [
    'a separation',
    json({ separated: true, reader: undefined }),
    expect.stringContaining('not reported a separated cluster'),
  ],
  ['an unknown member', json({ owner: 'x' }), '/failover/sessions/endpoint was set to an invalid value'],
  ['a SecureString, which has a page of its own', { isEncrypted: true }, undefined],
  ['a deletion, which has no host', undefined, undefined],
])('the message about the endpoint parameter after %s', (_, stored, expected) => {
  const own = parsePublished(answered(stored && { value: '', version: 1, ...stored }), 'sessions');
  expect(describeEndpointEdit(own, { name: 'sessions', access: { tls: false }, isInvalid: () => true })).toEqual(
    expected,
  );
});

test('the message about a value without the required TLS does not blame its hosts', () => {
  const withTls = { name: 'sessions', access: { tls: true }, isInvalid: () => true };
  expect(describeEndpointEdit(answered(recordOf(east, 1)), withTls)).toMatch(
    /without TLS, but the configuration requires TLS$/,
  );
});

const context = { name: 'sessions', access: { tls: false }, reported };
const [earlier, publishedAt, later] = [-1000, 0, 1000].map((ms) => new Date(now + ms));

test.each<[string, string, Partial<Parameter> | undefined, unknown]>([
  ['a newer host', 'primary', { changedAt: later }, expect.stringContaining(`primary was set to ${foreign} at `)],
  ['a newer port', 'port', { changedAt: later, value: '6380' }, expect.stringContaining('port was set to 6380 at ')],
  [
    'a URL with a password',
    'reader',
    { changedAt: later, value: 'redis://:secret@a.b' },
    expect.stringContaining('set to another value'),
  ],
  ['a URL', 'url', { changedAt: later, value: 'rediss://a.b:1' }, expect.stringContaining('to rediss://a.b:1 at ')],
  ['an address', 'address', { changedAt: later, value: 'a.b:6380' }, expect.stringContaining('to a.b:6380 at ')],
  ...['redis://me:secret@a.b:1', 'redis://a.b:1?password=secret', 'a.b:1,password=secret', 'a.b:1234567890123456'].map(
    (value): [string, string, Partial<Parameter>, unknown] => [
      value,
      'url',
      { changedAt: later, value },
      expect.stringContaining('url was set to another value at '),
    ],
  ),
  ['an older host, which has not followed yet', 'primary', { changedAt: earlier }, undefined],
  ['a missing one', 'primary', undefined, undefined],
  ['a SecureString', 'primary', { changedAt: later, isEncrypted: true }, undefined],
  ['the id, which changes with the configuration', 'cluster-id', { changedAt: later }, undefined],
])('the message about a plain parameter that differs: %s', (_, member, stored, expected) => {
  const copy = { name: `/failover/sessions/${member}`, actual: stored && { value: foreign, version: 2, ...stored } };
  expect(describePlainEdits({ isOutOfSync: true, differing: [copy], publishedAt }, context)).toEqual(expected);
});

const [real, syncedAt] = [endpointOf(east), instant(now - 2000)];

test.each<[string, boolean, Partial<Parameter> & { isNew?: true; tls?: true }, string | undefined]>([
  ['an unreported host, before the endpoint parameter was written', true, { changedAt: earlier }, syncedAt],
  ['the same, in a parameter that is new', true, { changedAt: earlier, isNew: true }, syncedAt],
  ['an unreported host, before they last matched', false, { changedAt: new Date(syncedAt) }, syncedAt],
  [
    'a reported host, before the endpoint parameter was written',
    false,
    { changedAt: earlier, value: `redis://${real}:6379` },
    syncedAt,
  ],
  [
    'the same without the required TLS',
    true,
    { changedAt: earlier, value: `redis://${real}:6379`, tls: true },
    syncedAt,
  ],
  ['the same with another port', true, { changedAt: earlier, value: `redis://${real}:6380` }, syncedAt],
  [
    'any newer value, in a parameter that is new',
    true,
    { changedAt: later, value: `redis://${real}:6379`, isNew: true },
    syncedAt,
  ],
  ['the same, if they have never matched', false, { changedAt: later, isNew: true }, undefined],
])('url was set to %s. That is an edit: %s', (_, isEdit, { isNew = false, tls = false, ...stored }, plainSyncedAt) => {
  const differing = [{ name: '/failover/sessions/url', actual: { value: foreign, version: 2, ...stored }, isNew }];
  const description = describePlainEdits(
    { isOutOfSync: true, differing, publishedAt },
    { ...context, access: { tls }, plainSyncedAt },
  );
  expect(description !== undefined).toBe(isEdit);
});

test.each([
  ['advances when they match', withServices, instant(now), instant(now)],
  ['stays while they differ', withServices, undefined, syncedAt],
  ['stays after a stale read', withServices, instant(now - 9000), syncedAt],
  ['is dropped when they are turned off', { plainParameters: false }, undefined, undefined],
])('the time at which the plain parameters last matched %s', (_, cache, time, expected) => {
  expect(trackPlainSyncTime({ isOutOfSync: false, syncedAt: time }, { cache, previous: syncedAt })).toBe(expected);
});
