import { expect, test } from '@jest/globals';
import { parsePassword } from '../../cli/setup/bootstrap/passwords/read-source.ts';
import { assignSources } from '../../cli/setup/bootstrap/passwords/source.ts';
import { suggestSources } from '../../cli/setup/bootstrap/passwords/suggest.ts';
import { findCacheReferences } from '../../cli/setup/draft/cache-uses.ts';

const [region, account] = ['us-east-1', '111122223333'];
const secret = `arn:aws:secretsmanager:${region}:${account}:secret:prod/app-AbCdEf`;

test("a task definition's likely secrets are suggested, and one with the cache's name comes first", () => {
  const secrets = Object.entries({
    REDIS_URL: `${secret}:REDIS_URL::`,
    DATABASE_PASSWORD: `${secret}:DB::`,
    OTHER_REDIS_URL: '/failover/sessions/url',
    JOBS_REDIS_URL: `${secret}:JOBS::`,
    CACHE_TOKEN: '/prod/catalog',
  }).map(([name, valueFrom]) => ({ name, valueFrom }));
  const containers = [findCacheReferences({ secrets }, { hosts: new Map(), region, account })];
  const services = Object([region, 'eu-west-1'].map((each) => ({ region: each, containers })));
  expect(
    suggestSources(
      { name: 'catalog', clusters: [Object({ region })] },
      { services, account, taken: [`${secret}:JOBS::`] },
    ),
  ).toMatchObject([
    { arn: `arn:aws:ssm:${region}:${account}:parameter/prod/catalog` },
    { arn: secret, key: 'REDIS_URL' },
  ]);
});

test.each([
  [['hunter2=-'], 'start with catalog= or carts='],
  [[secret], 'start with catalog= or carts='],
  [['catalog=hunter2'], 'Do not pass the password itself'],
  [[`catalog=${secret}:hunter2:AWSPREVIOUS:`], 'expected NAME=ARN'],
  [['catalog=-', `catalog=${secret}`], 'only once'],
])('--password-from %j is rejected without being repeated', (values, message) => {
  expect(() => assignSources(values, ['catalog', 'carts'])).toThrow(new RegExp(`^(?!.*hunter2).*${message}`));
});

test.each(['hunter2', 'prod/hunter2-hunter2', 'hunter2 hunter2 hunter2', '{"password":"hunter2hunter2hunter2"'])(
  'the input %j is rejected without being repeated',
  (text) => expect(() => parsePassword(text, 'input')).toThrow(/^input: (?!.*hunter2)/),
);
