import { expect, test } from '@jest/globals';
import { sanitiseEchoedArguments, suggestCommandForSynonym, withCommandFirst } from '../../cli/commands/arguments.ts';
import { commands } from '../../cli/commands/program.ts';
import { parseOnly } from './parse-only.ts';
import { runGdf } from './run-gdf.ts';

test.each([
  ['status sessions --json', 'status sessions --json'],
  ['--profile status -o json history sessions', 'history --profile status -o json sessions'],
  ['--sandbox --port=1 pause sessions', 'pause --sandbox --port=1 sessions'],
  ['--port 1 sandbox up', 'sandbox up --port 1'],
  ['--help status', 'status --help'],
  ['help sandbox up', 'sandbox --help'],
  ['help drill', 'drill --help'],
  ['--version status', '--version'],
  ['--sandbox -h', '-h'],
])('gdf %s is interpreted as gdf %s', (typed, read) => {
  expect(withCommandFirst(typed.split(' '), commands).join(' ')).toBe(read);
});

test('a common synonym for a command suggests that command, not its opposite', () => {
  expect(suggestCommandForSynonym('unpause')).toMatch(/Did you mean .*gdf resume\?/);
  expect(suggestCommandForSynonym('reject')).toContain('gdf approve --decline');
  expect(suggestCommandForSynonym('statsu')).toBeUndefined();
});

test('an error repeats only the start of a long argument', () => {
  const long = 'x'.repeat(100_000);
  for (const args of [['--reason', long], [`--reason=${long}`]])
    expect(sanitiseEchoedArguments(`'${long}' is invalid`, args)).toBe(
      `'${'x'.repeat(40)}… (100000 characters)' is invalid`,
    );
});

test("an error hides the password of .NET's connection string", () => {
  const word = 'cache.example.com:6379,Password=secret,ssl=true';
  expect(sanitiseEchoedArguments(`no cache is named ${word}`, [word])).not.toContain('secret');
});

test('gdf --version prints the package version', async () => {
  expect(await runGdf(['--version'])).toEqual({ status: 0, out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/), err: '' });
});

test.each(['acknowledge', 'pause', 'resume', 'backup'])(
  'gdf %s accepts --yes, although it does not prompt',
  async (name) => {
    expect(await parseOnly(`gdf ${name} sessions --yes`)).toMatchObject({ yes: true });
  },
);

test.each([
  ['an extra argument', ['load', 'catalog', 'redis://:s3cret@host']],
  ['a short option', ['load', '-uredis://user:s3cret@host']],
  ["redis-cli's password option", ['load', '-as3cret']],
  ['an invalid value', ['status', "--output=rediss://:a@b/'s3cret@host"]],
  ['a query', ['redis://host?password=s3cret']],
  ['a long URL', ['load', 'catalog', `redis://:s3cret@${'host'.repeat(60)}`]],
  ['an error after parsing', ['validate', '--config', 'redis://:s3cret@host']],
])('a password is not repeated in %s', async (_, args) => {
  const { status, err } = await runGdf(args);
  expect(err).not.toContain('s3cret');
  expect(status).toBe(2);
});
