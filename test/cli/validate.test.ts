import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { runGdf } from './run-gdf.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'gdf-validate-'));
const file = path.join(folder, 'failover.config.json');
afterAll(() => rmSync(folder, { recursive: true }));

/** gdf has no credentials here. */
const validate = (text: string, ...more: readonly string[]): ReturnType<typeof runGdf> => {
  writeFileSync(file, text);
  return runGdf(['validate', '--config', file, ...more], { AWS_ENDPOINT_URL: 'http://127.0.0.1:1' });
};

const valid = JSON.stringify(demo);

test('gdf validate prints one line for each error, with its file and location', async () => {
  const { status, out, err } = await validate(valid.replace('111122223333', '1').replace('"lossLimit"', '"losLimit"'));
  expect({ status, err }).toEqual({ status: 1, err: '' });
  expect(out.trimEnd().split('\n')).toEqual([
    `${file}: account: expected a 12-digit AWS account id, got "1"`,
    expect.stringMatching(/json: datastores\.sessions\.policy\.losLimit: .*did you mean lossLimit/),
  ]);
});

test.each([
  ['a repeated key', valid.replace('{', '{"witness":"eu-west-2",'), /witness/],
  ['a syntax error', '{\n"account" "1"}', /colon expected \(failover.config.json:2\)/],
])('%s is an error, including in JSON', async (_, text, problem) => {
  const { status, out } = await validate(text, '--json');
  expect(status).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    file,
    valid: false,
    synthesised: false,
    problems: [expect.stringMatching(problem)],
  });
});

test('a network without ids is valid with a warning, and the stacks are not checked', async () => {
  const { status, out } = await validate(valid.replace(/"vpc".*?(?="reachesOthers")/, ''));
  expect(status).toBe(0);
  expect(out).toMatch(
    /is valid\.\nWarning: datastores.sessions.network.us-east-1: .*\nNot checked: .*cdk synth.*\nNot checked: .* in AWS/,
  );
});

test("another deployment's configuration is rejected", async () => {
  expect(await validate(valid, '--deployment', 'trial')).toMatchObject({ status: 2, out: '' });
});

test.each([
  ['nobody', {}, 1],
  ['an address', { pageTo: ['on-call@example.com'] }, 0],
  ['a pager', { pager: true }, 0],
  ['a chat', { chat: true }, 0],
])('a configuration that pages %s is valid, and only the first gets a warning', async (_, paging, warnings) => {
  const config = JSON.stringify({ ...demo, pageTo: [], pager: false, chat: false, ...paging });
  // Without network ids, the stacks are not synthesised, which saves time.
  const { status, out } = await validate(config.replace(/"vpc".*?(?="reachesOthers")/, ''), '--json');
  expect(status).toBe(0);
  expect(JSON.parse(out).warnings.filter((line: string) => line.includes('nobody would be paged'))).toHaveLength(
    warnings,
  );
});

test.each([
  [false, 1],
  [true, 0],
])(
  'with services in one Region and reachesOthers %s, a move to the other Region gets %i warnings',
  async (path, count) => {
    const { sessions } = demo.datastores;
    const network = Object.fromEntries(
      Object.keys({ ...sessions?.network }).map((region) => [region, { reachesOthers: path }]),
    );
    const ecsServices = { 'us-east-1': [{ cluster: 'production', service: 'web' }] };
    const config = { ...demo, datastores: { sessions: { ...sessions, network, ecsServices } } };
    const { status, out } = await validate(JSON.stringify(config), '--json');
    const warning = /^sessions: Moving to us-west-2 may not help the configured ECS services/;
    expect([status, JSON.parse(out).warnings.filter((line: string) => warning.test(line)).length]).toEqual([0, count]);
  },
);
