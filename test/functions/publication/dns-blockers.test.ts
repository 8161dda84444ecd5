import { expect, test } from '@jest/globals';
import {
  type DnsFacts,
  findDnsBlocker,
  type TakeoverRegionState,
} from '../../../functions/publication/dns-blockers.ts';
import { answered, failed } from '../../support/readings.ts';
import { east, endpointOf, outside, west } from '../../support/sessions.ts';
import { name, record, resolving, takeover } from '../../support/takeover.ts';

const [atHome, atRefuge] = [endpointOf(east), endpointOf(west)];
const dns = { zone: 'Z0SESSIONS0EXAMPLE', record, ttl: 5 };
const read = (target: string | undefined, blocker?: string) => ({ record: answered({ target, blocker }) });
const down = { record: failed('dark') };
const judge = (localRegion: string, facts: Partial<DnsFacts>) =>
  findDnsBlocker({
    localRegion,
    dns,
    endpoint: endpointOf(localRegion),
    resolved: resolving(atHome),
    ...read(atHome),
    ...facts,
  });
const holdsFor = (why: string | undefined) => why && expect.stringContaining(why);

test.each<[what: string, why: string | undefined, facts: Partial<DnsFacts>]>([
  ['Route 53 responds', undefined, {}],
  ['the run would create the record', undefined, { ...read(undefined), resolved: resolving('absent') }],
  ['Route 53 is down', `${record} could not follow the primary to us-west-2: the DNS record cannot be read`, down],
  ['the zone is denied, and nothing resolves', 'cannot be read', { record: failed('refused'), resolved: [] }],
  ['the record is foreign', 'not ours', read('proxy.example.internal', 'not ours')],
  ['Route 53 is down, and the record points here', undefined, { ...down, resolved: resolving(atRefuge) }],
  ['the record is protected, and points here', undefined, read(`${atRefuge}.`, 'protected')],
  [
    'only the resolver reports that it points here',
    'protected',
    { ...read(atHome, 'protected'), resolved: resolving(atRefuge) },
  ],
])('DNS clients, if %s: %s', (_, why, facts) => {
  expect(judge(west, facts)).toEqual(holdsFor(why));
});

const refuge = (parts: Partial<TakeoverRegionState> = {}) => ({
  takeoverState: { effectiveAutomation: { automation: 'approve' as const }, findings: answered([]), ...parts },
});
const finds = (reason: string) => refuge({ findings: answered([{ reason, detail: reason }]) });
const off = refuge({ effectiveAutomation: { automation: 'off' } });
const flagged = { resolved: resolving(atHome, atRefuge) };

test.each<[to: string, what: string, why: string | undefined, facts: Partial<DnsFacts>]>([
  [west, 'the flag stands in for Route 53', undefined, { ...down, ...finds('NotRedundant') }],
  [west, 'the record stands in for the flag', undefined, finds('FlagUnseen')],
  [west, 'neither works', `${name} could not follow`, { ...down, ...finds('FlagUnseen') }],
  [west, 'the flag cannot be raised', 'FlagUnwritable', { ...down, ...finds('FlagUnwritable') }],
  [west, 'the flag has the wrong endpoint', 'EndpointWrong', { ...down, ...finds('TakeoverEndpointWrong') }],
  [west, 'the name already points there', undefined, { ...down, ...flagged, ...finds('FlagUnwritable') }],
  [west, 'operators pointed the name to a cluster', `points to ${atHome}`, { resolved: resolving(atHome, atHome) }],
  [outside, 'Route 53 is down', 'cannot be read', down],
  [outside, 'the flag goes, but the record stays', 'cannot be read', { ...down, ...flagged }],
  [east, 'the flag goes, and the record never left', undefined, { ...down, ...flagged, ...finds('FlagUnseen') }],
  [east, 'the takeover Region is off without a flag', undefined, off],
  [east, 'the takeover Region is off', 'the flag is raised, and us-west-2 could not delete it', { ...flagged, ...off }],
  [east, 'the takeover Region is off, and nothing resolves', 'may be raised', { resolved: [], ...off }],
  [east, 'the takeover Region cannot reach S3', 'FlagUnwritable', { ...flagged, ...finds('FlagUnwritable') }],
  [
    east,
    'the takeover Region is not responding',
    'is not responding',
    { ...flagged, ...refuge({ findings: failed('dark') }) },
  ],
])('with dns.takeover, a move to %s if %s: %s', (localRegion, _, why, facts) => {
  expect(judge(localRegion, { dns: { ...dns, takeover }, ...refuge(), ...facts })).toEqual(holdsFor(why));
});
