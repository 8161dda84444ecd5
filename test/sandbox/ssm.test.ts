import { expect, test } from '@jest/globals';
import { createSsm } from '../../sandbox/aws/services/ssm.ts';
import { History } from '../../sandbox/history.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const setUp = () => {
  const clock = manualClock(Date.parse('2026-11-23T12:00:00Z'));
  const history = new History(clock);
  const ssm = createSsm({ clock, history, account: '111122223333' });
  return { clock, history, ssm, east: callService(ssm, 'us-east-1'), west: callService(ssm, 'us-west-2') };
};

const name = '/failover/sessions/endpoint';

test('an overwrite creates a new version, and older versions stay readable', async () => {
  const { clock, west } = setUp();
  expect(await west('PutParameter', { Name: name, Value: 'one', Type: 'String' })).toEqual({
    Version: 1,
    Tier: 'Standard',
  });
  await clock.advance(1000);
  expect(await west('PutParameter', { Name: name, Value: 'two', Overwrite: true })).toMatchObject({ Version: 2 });

  expect(await west('GetParameter', { Name: name })).toEqual({
    Parameter: {
      Name: name,
      Type: 'String',
      Value: 'two',
      Version: 2,
      LastModifiedDate: new Date('2026-11-23T12:00:01Z'),
      ARN: `arn:aws:ssm:us-west-2:111122223333:parameter${name}`,
      DataType: 'text',
    },
  });
  expect(await west('GetParameter', { Name: `${name}:1` })).toMatchObject({
    Parameter: { Value: 'one', Selector: ':1' },
  });
});

test('GetParameterHistory returns each version with its value, oldest first', async () => {
  const { west } = setUp();
  await west('PutParameter', { Name: name, Value: 'one', Type: 'String' });
  await west('PutParameter', { Name: name, Value: 'two', Overwrite: true });
  expect(await west('GetParameterHistory', { Name: name })).toMatchObject({
    Parameters: [
      { Value: 'one', Version: 1, LastModifiedDate: new Date('2026-11-23T12:00:00Z') },
      { Value: 'two', Version: 2 },
    ],
  });
  await expect(west('GetParameterHistory', { Name: '/none' })).rejects.toThrow();
});

test('a SecureString stays encrypted without decryption, and never appears in the history', async () => {
  const { history, west } = setUp();
  await west('PutParameter', { Name: '/auth', Value: 'hunter2', Type: 'SecureString' });

  const encrypted = await west('GetParameter', { Name: '/auth' });
  expect(JSON.stringify(encrypted)).not.toContain('hunter2');
  expect(await west('GetParameter', { Name: '/auth', WithDecryption: true })).toMatchObject({
    Parameter: { Value: 'hunter2' },
  });
  expect(JSON.stringify(history.entries)).not.toContain('hunter2');
});

test('GetParameters returns existing parameters and lists the missing names', async () => {
  const { west } = setUp();
  await west('PutParameter', { Name: '/a', Value: '1', Type: 'String' });

  expect(await west('GetParameters', { Names: ['/a', '/none', '/a:9'] })).toMatchObject({
    Parameters: [{ Name: '/a', Value: '1' }],
    InvalidParameters: ['/none', '/a:9'],
  });
});

test('GetParametersByPath returns the children or the whole subtree, page by page', async () => {
  const { west } = setUp();
  for (const each of ['/f/a', '/f/b', '/f/b/c', '/g/x', '/fa', 'root'])
    await west('PutParameter', { Name: each, Value: each, Type: 'String' });
  const names = async (input: object) => {
    const { Parameters } = await west('GetParametersByPath', input);
    return (Parameters as { Name: string }[]).map(({ Name }) => Name);
  };

  expect(await names({ Path: '/f' })).toEqual(['/f/a', '/f/b']);
  expect(await names({ Path: '/f/', Recursive: true })).toEqual(['/f/a', '/f/b', '/f/b/c']);
  expect(await names({ Path: '/' })).toEqual(['/fa', 'root']);
  const first = await west('GetParametersByPath', { Path: '/f', Recursive: true, MaxResults: 2 });
  expect(first).toMatchObject({ Parameters: [{ Name: '/f/a' }, { Name: '/f/b' }], NextToken: expect.any(String) });
  const rest = await west('GetParametersByPath', { Path: '/f', Recursive: true, NextToken: first.NextToken });
  expect(rest).toMatchObject({ Parameters: [{ Name: '/f/b/c' }] });
  expect(rest).not.toHaveProperty('NextToken');
});

const put = (members: object) => ['PutParameter', { Type: 'String', Value: 'x', ...members }] as const;

test.each<[string, string, string, object, string]>([
  [
    'an existing name',
    'ParameterAlreadyExists',
    ...put({ Name: '/a/b' }),
    'To overwrite this value, set the overwrite',
  ],
  [
    '4097 bytes',
    'ValidationException',
    ...put({ Name: '/n', Value: 'x'.repeat(4097) }),
    'maximum parameter value of 4096',
  ],
  ['no such parameter', 'ParameterNotFound', 'GetParameter', { Name: '/none' }, ''],
  [
    'no such version',
    'ParameterVersionNotFound',
    'GetParameter',
    { Name: '/a/b:7' },
    'could not find version 7 of /a/b',
  ],
  [
    '11 names',
    'ValidationException',
    'GetParameters',
    { Names: Array(11).fill('/a/b') },
    'length less than or equal to 10',
  ],
])('for %s, SSM returns the error %s, and nothing changes', async (_, code, operation, input, words) => {
  const { west, history } = setUp();
  await west(...put({ Name: '/a/b' }));
  await expect(west(operation, input)).rejects.toMatchObject({ code, message: expect.stringContaining(words) });
  expect(history.entries).toHaveLength(1);
});
