import { expect, test } from '@jest/globals';
import type { Page, PageMove } from '../../../functions/contract/page.ts';
import { findStandbyHost, getDnsWarning, withStandbyHost } from '../../../functions/paging/lead/dns-warning.ts';
import { composePage } from '../../../functions/paging/pages/compose.ts';
import { printed } from '../../support/printed.ts';
import { config, east, west } from '../../support/sessions.ts';
import { third } from '../../support/three-regions.ts';
import { question } from './a-page-of-each-kind.ts';

const dns = { hostedZoneId: 'Z1', record: 'sessions.example.internal' };
const offer: PageMove = { stage: 'offered', from: east, to: west, origin: 'lost' };
const withTakeover = (region: string) => ({ ...dns, takeover: { name: 'n', region, endpoint: 'e' } });

test.each<[boolean, what: string, Partial<PageMove>, unknown]>([
  [true, 'us-east-1 is lost', {}, dns],
  [true, 'no witness confirms it', { origin: undefined, isOriginUnconfirmed: true }, dns],
  [true, 'the takeover name points to another standby', {}, withTakeover(third)],
  [true, 'GovCloud loses its control plane', { from: 'us-gov-west-1', to: 'us-gov-east-1' }, dns],
  [false, 'GovCloud loses its other Region', { from: 'us-gov-east-1', to: 'us-gov-west-1' }, dns],
  [false, 'only the cache has failed', { origin: undefined }, dns],
  [false, 'another Region is lost', { from: west, to: east }, dns],
  [false, 'the cutover has happened', { stage: 'done' }, dns],
  [false, 'the takeover name follows', {}, withTakeover(west)],
  [false, 'there is no record', {}, 'none'],
])('the warning about DNS clients is %s if %s', (isExpected, _, move, setting) => {
  expect(getDnsWarning({ dns: setting as never }, { ...offer, ...move }) !== undefined).toBe(isExpected);
});

const reportedBy = (region: string, hosts: object) => ({ region, port: 6379, ...hosts });

test.each([
  [
    'new',
    [reportedBy(west, { primary: 'old' }), reportedBy(west, { primary: 'new' }), reportedBy(east, { primary: 'e' })],
  ],
  ['sharded', [reportedBy(west, { configuration: 'sharded' })]],
  [undefined, [reportedBy(west, { primary: 'either', configuration: 'or' })]],
  [undefined, undefined],
])('the host of the standby is %s', (host, reported) => {
  expect(findStandbyHost(reported, west)).toBe(host);
});

test('the warning is the first fact of a request, and has the host', () => {
  const page = withStandbyHost({ ...question, move: offer }, [reportedBy(west, { primary: 'standby.example' })]);
  expect(printed(composePage(page, config).facts[0])).toMatch(/^DNS clients.*Route 53.*standby\.example/);
  expect(withStandbyHost({ ...question, move: undefined }, []).move).toBeUndefined();
});

test('a page about several caches warns once', () => {
  const { sessions } = config.datastores;
  const several = { ...config, datastores: { sessions, carts: { ...sessions, dns: { ...dns, record: 'carts' } } } };
  const page: Page = { ...question, datastore: undefined, caches: ['sessions', 'carts'], move: offer };
  const facts = composePage(page, several as never).facts.map((fact) => printed(fact));
  expect(facts.filter((fact) => fact.includes('Route 53'))).toEqual([expect.stringMatching(/^DNS clients/)]);
});
