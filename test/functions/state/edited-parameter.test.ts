import { expect, test } from '@jest/globals';
import type { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import {
  getHighestTrustedParameter,
  isSuspect,
  listSuspectSeparations,
  markRefutedParameters,
  trackPublishedTls,
} from '../../../functions/state/edited-parameter.ts';
import { getRefutedValue } from '../../../functions/state/published-parameter.ts';
import { isReported, updateReportedEndpoints } from '../../../functions/state/reported-endpoints.ts';
import { getSeparatedRegion } from '../../../functions/state/roles.ts';
import type { MemberView } from '../../../functions/views.ts';
import { foreign, judged, reported } from '../../support/edits.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { aloneView, east, groupView, memberView, west } from '../../support/sessions.ts';
import type { Facts } from '../../support/standing.ts';

const europe = 'eu-central-1';
const sharded = { ...memberView(west, 'SECONDARY'), cluster: true, configuration: 'clustercfg.host' };
const creating = { status: 'creating', cluster: false, port: 6379, shards: [], nodes: [] };
const remember = (...members: MemberView[]) =>
  members.reduce((known, member) => updateReportedEndpoints(known, new Map([[west, member]])), reported);

test.each<[boolean, string, Partial<PublishedEndpoint>]>([
  [true, 'the real endpoints', {}],
  [true, 'no reader', { reader: undefined }],
  [false, 'another primary', { primary: foreign }],
  [false, 'another reader', { reader: foreign }],
  [false, 'another port', { port: 6380 }],
  [false, 'a configuration endpoint besides', { configuration: foreign }],
  [false, 'the hosts of another Region', { primary: recordOf(east, 1).primary, reader: undefined }],
])('a parameter is reported: %s, if it has %s', (expected, _, parts) => {
  expect(isReported(recordOf(west, 2, parts), reported)).toBe(expected);
});

test('the last two sets of endpoints of each Region are remembered', () => {
  const moved = (primary: string) => ({ ...creating, primary });
  expect(remember(memberView(west, 'PRIMARY'), creating, { ...creating, cluster: true })).toEqual(reported);
  expect(isReported(recordOf(west, 2), remember(moved('b.host')))).toBe(true);
  expect(isReported(recordOf(west, 2), remember(moved('b.host'), moved('c.host')))).toBe(false);
  expect(isReported(recordOf(east, 2), remember(moved('b.host'), moved('c.host')))).toBe(true);
  const hosts = { configuration: 'clustercfg.host', primary: undefined, reader: undefined };
  expect(isReported(recordOf(west, 2, hosts), remember(sharded))).toBe(true);
  expect(isReported(recordOf(west, 2, { ...hosts, reader: foreign }), remember(sharded))).toBe(false);
  expect(isReported(recordOf(west, 2))).toBe(false);
});

test('a parameter is not suspect before ElastiCache has reported anything for its Region', () => {
  const parameter = recordOf(east, 2, { primary: foreign });
  expect(isSuspect({ ...judged({}), reported: undefined }, parameter)).toBe(false);
  expect(isSuspect(judged({}), parameter)).toBe(true);
});

test.each<[string, boolean, Facts, boolean]>([
  ['the local value, after TLS was published', true, { mine: recordOf(east, 2) }, true],
  ['the local value, before TLS was published', false, { mine: recordOf(east, 2) }, false],
  ["another Region's value", false, { mine: recordOf(east, 1, { tls: true }) }, true],
  ["another Region's value, if there is no local one", false, { mine: 'none' }, true],
])('%s is suspect without TLS: %s', (_, expected, facts, hasPublishedTls) => {
  expect(isSuspect({ ...judged(facts), hasPublishedTls }, recordOf(east, 2))).toBe(expected);
});

test.each([
  { isRequired: true, tls: true, previous: undefined, expected: true },
  { isRequired: true, tls: false, previous: true, expected: true },
  { isRequired: true, tls: false, previous: undefined, expected: false },
  { isRequired: false, tls: true, previous: true, expected: false },
])(
  'TLS counts as published from its first value until it is no longer required: %j',
  ({ isRequired, tls, previous, expected }) => {
    const observation = judged({ mine: recordOf(east, 1, { tls }) });
    const datastore = { ...observation.datastore, access: { ...observation.datastore.access, tls: isRequired } };
    expect(trackPublishedTls({ ...observation, datastore }, previous)).toBe(expected);
  },
);

const edited = recordOf(east, 2, { primary: foreign });
const elsewhere = recordOf(east, 2, { primaryRegion: europe, epoch: { counter: 2, region: europe } });
const { members } = groupView(east);
const withEurope = answered({ status: 'available', members: members.map((each) => ({ ...each, region: europe })) });
const separated = recordOf(west, 2, { separated: true });
const left = { [west]: aloneView(west) };

/** This Region is us-west-2, the standby. Both Regions publish us-east-1 under epoch 1, unless a row says otherwise. */
test.each<[string, string[], Facts, Record<string, MemberView | undefined>?]>([
  ['true values', [], {}],
  ['no values', [], { mine: 'none', theirs: 'dark' }],
  ['a foreign host', [west], { mine: edited }],
  ['a foreign host, while its Region is not responding', [], { mine: edited }, { [east]: undefined }],
  ['a foreign host, while its cluster has no endpoints', [], { mine: edited }, { [east]: creating }],
  ['a Region without a member', [west], { mine: elsewhere }],
  ['a member that is missing only from the configuration', [], { mine: elsewhere, own: withEurope }],
  ['an unknown Region, while the members cannot be read', [], { mine: elsewhere, own: failed('refused') }],
  ['a promotion that the standby and its API deny', [east], { theirs: recordOf(west, 2) }],
  ['a promotion that only the API denies', [], { mine: recordOf(west, 2), theirs: recordOf(west, 2) }],
  ['a promotion that only the parameter denies', [], { theirs: recordOf(west, 2), own: answered(groupView(west)) }],
  ['a separation that the standby and its API deny', [east], { theirs: separated }],
  ['a separation that only the API denies', [], { mine: separated, theirs: separated }],
  ['a separation that only the parameter denies', [], { theirs: separated }, left],
  [
    'a separation whose cluster cannot be read',
    [],
    { theirs: separated, own: failed('refused') },
    { [west]: undefined },
  ],
  ['a separation from before a rebuild', [], { mine: recordOf(west, 3), theirs: separated }],
])('%s: the parameters of %j are refuted', (_, regions, facts, described = {}) => {
  const { published } = judged(facts, described);
  expect([...published].flatMap(([region, result]) => (getRefutedValue(result) ? region : []))).toEqual(regions);
});

test.each<[string, string | undefined, Facts, Record<string, MemberView | undefined>?]>([
  ['a foreign host cannot fake one', undefined, { theirs: { ...edited, separated: true } }],
  ['a foreign host cannot end one', west, { mine: separated, theirs: recordOf(east, 9, { primary: foreign }) }, left],
  ['a true one stays although its host is edited', west, { mine: { ...separated, primary: foreign } }, left],
  ['it stays if only an edited copy is left', west, { mine: 'none', theirs: { ...separated, primary: foreign } }, left],
  ['it stays while its API is down', west, { mine: { ...separated, primary: foreign } }, { [west]: undefined }],
  ['it stays if one value of its epoch has it', west, { mine: separated, theirs: recordOf(west, 2) }, left],
  ['a true later epoch ends it', undefined, { mine: separated, theirs: recordOf(east, 3) }, left],
])('the published separation: %s', (_, region, facts, described = {}) => {
  expect(getSeparatedRegion(judged(facts, described))).toBe(region);
});

const misnamed = { ...separated, primary: foreign };

test.each<[isRefuted: boolean, what: string, earlier: PublishedEndpoint[]]>([
  [true, 'its Region has published only the old primary', [misnamed, recordOf(east, 1)]],
  [false, 'its Region has published that separation', [separated, recordOf(east, 1)]],
  [false, 'no real version is left', [misnamed]],
])('a foreign host of a cluster that has left is refuted: %s, if %s', (isRefuted, _, earlier) => {
  const seen = judged({ mine: misnamed }, left);
  expect(listSuspectSeparations(seen)).toEqual([west]);
  const sources = { members: new Map(Object.entries(left)), earlierVersions: new Map([[west, earlier]]) };
  expect(getRefutedValue(markRefutedParameters(seen, sources).published.get(west)) !== undefined).toBe(isRefuted);
});

test('the highest credible value is neither refuted nor suspect', () => {
  expect(getHighestTrustedParameter(judged({ theirs: recordOf(west, 2) }))).toEqual(recordOf(east, 1));
  expect(getHighestTrustedParameter(judged({ mine: edited }, { [east]: undefined }))).toEqual(recordOf(east, 1));
});
