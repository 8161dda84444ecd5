import { expect, test } from '@jest/globals';
import { everyKind } from './configurations.ts';
import { memberStack } from './synthesised.ts';

/** us-east-1 can restore `carts` and `jobs`. Only us-west-2 can restore `catalog`. */
const catalog = everyKind.backups?.catalog;
const restore = { 'us-west-2': catalog?.restore['us-west-2'] };
const config = { ...everyKind, dashboard: true, backups: { ...everyKind.backups, catalog: { ...catalog, restore } } };
const [dashboard] = memberStack(config as never, 'us-east-1').ofType('AWS::CloudWatch::Dashboard');
const parts: (string | { Ref: string })[] = Object(dashboard?.Properties.DashboardBody)['Fn::Join'][1];
const body = JSON.parse(parts.map((part) => (typeof part === 'string' ? part : part.Ref)).join(''));
const [, primaries, ...rest] = body.widgets.map(({ properties }: { properties: object }) => properties);

test("the first row shows each datastore's and cache's primary, based on the last three minutes of checks", () => {
  expect(primaries.title).toContain('Expect 4 rows');
  expect(primaries.query).toMatch(/^SOURCE '\w*ReconcileLog\w*' \| SOURCE '\w*WatchCachesLog\w*' \| filter/);
  expect(primaries.query).toContain('filter toMillis(@timestamp) >= (now() * 1000 - 180000)');
});

test('the next row shows the backup age with its timestamp in each Region that can restore, and never a stale value', () => {
  const tiles = (...names: string[]) =>
    names.map((name) => [
      'GlobalDatastoreFailover',
      'BackupAge',
      'Datastore',
      name,
      { label: `${name} at \${LAST_TIME}` },
    ]);
  expect(rest.slice(0, 2)).toMatchObject([
    { view: 'singleValue', start: '-PT65M', region: 'us-east-1', metrics: tiles('carts', 'jobs', 'sessions-backup') },
    {
      view: 'singleValue',
      start: '-PT65M',
      region: 'us-west-2',
      metrics: tiles('catalog', 'carts', 'jobs', 'sessions-backup'),
    },
  ]);
});
