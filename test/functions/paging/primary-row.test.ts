import { expect, test } from '@jest/globals';
import { reconcile } from '../../../functions/handlers/reconcile.ts';
import { buildPrimaryRow } from '../../../functions/paging/primary-row.ts';
import { stage } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import { config, east, groupView, west } from '../../support/sessions.ts';

const answer = <T>(value: T) => ({ outcome: 'answered', value }) as const;
const dark = { outcome: 'dark', detail: 'TimeoutError' } as const;
type Seen = Parameters<typeof buildPrimaryRow>[0];
const parameters = (own: unknown, other: unknown) =>
  new Map([
    [west, own],
    [east, other],
  ]) as Seen['published'];

const [old, promoted] = [answer(recordOf(east, 1)), answer(recordOf(west, 2))];
const served = { state: 'served', detail: 'a test write succeeded' } as const;
const rowWith = (parts: Partial<Seen>) =>
  buildPrimaryRow({
    localRegion: west,
    name: 'sessions',
    published: parameters(old, old),
    availability: served,
    ...parts,
  });

test('a row is ok if all sources report the same primary and clients can write', () => {
  expect(rowWith({ groups: new Map([[west, answer(groupView(east))]]) })).toEqual({
    datastore: 'sessions',
    state: 'ok',
    primary: east,
    doubts: 'none',
    clients: 'The cache accepts writes: a test write succeeded.',
    epoch: '1 us-east-1',
  });
});

test('a right DNS record does not show that all clients can write', () => {
  const dns = { endpoint: 'new', record: { name: 'sessions', state: 'right' } } as const;
  expect(rowWith({ availability: { ...served, dns } }).clients).toMatch(/^The cache accepts writes/);
});

const stranded = { endpoint: 'new', record: { name: 'sessions', state: 'elsewhere', host: 'old' } } as const;

test.each<[string, Partial<Seen>, object]>([
  [
    'two Regions publish themselves',
    { published: parameters(promoted, old) },
    { primary: 'us-west-2, DISPUTED', doubts: 'the parameter in us-east-1 reports us-east-1' },
  ],
  [
    'ElastiCache reports another primary',
    { groups: new Map([[west, answer(groupView(west))]]) },
    { primary: 'us-east-1, DISPUTED', doubts: 'ElastiCache in us-west-2 reports us-west-2' },
  ],
  [
    'a Region that is isolated has heard of its successor',
    { localRegion: east, published: parameters(dark, old), successor: { epoch: { counter: 2, region: west } } },
    { primary: 'us-east-1, DISPUTED', doubts: 'epoch 2 reports us-west-2; could not read a parameter in us-west-2' },
  ],
  [
    'a Region that is isolated still accepts writes',
    { localRegion: east, published: parameters(dark, old), groups: new Map([[west, dark]]) },
    { primary: east, doubts: 'could not read a parameter in us-west-2' },
  ],
  [
    'clients cannot write',
    { availability: { state: 'unserved', detail: 'OOM' } },
    { primary: east, clients: 'Clients cannot write: OOM.' },
  ],
  ['DNS points its clients elsewhere', { availability: { ...served, dns: stranded } }, { primary: east }],
  [
    'no endpoint is published here',
    { published: parameters(answer(undefined), old), availability: undefined },
    { primary: 'unknown', epoch: 'unknown', clients: expect.stringContaining('Cannot confirm') },
  ],
])('a row is flagged if %s', (_, parts, row) => {
  expect(rowWith(parts)).toMatchObject({ state: 'ATTENTION', ...row });
});

test.each([
  [true, [{ primary: east, state: 'ATTENTION', clients: expect.stringMatching(/^Clients cannot write/) }]],
  [undefined, []],
])('with the setting dashboard: %s, Reconcile logs these rows of a lost primary: %j', async (dashboard, rows) => {
  const { ports, settings, lines } = stage({ config: { ...config, dashboard } });
  await reconcile(ports, settings)({}, { requestId: 'request-1' });
  expect(lines.filter(({ message }) => message === 'primary').map(({ fields }) => fields)).toMatchObject(rows);
});
