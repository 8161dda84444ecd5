import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { names } from '../../functions/contract/names.ts';
import { getEndpointNames } from '../../sandbox/aws/services/elasticache/names.ts';
import { recordOf } from '../support/readings.ts';
import { west } from '../support/sessions.ts';

const read = (file: string) => readFileSync(`docs/clients/kubernetes/${file}`, 'utf8');
const manifest = read('external-secrets.yaml');
const page = readFileSync('docs/kubernetes.md', 'utf8');

test('the manifest reads the published parameter, and the role is allowed to read it', () => {
  const parameter = names.endpointParameter('sessions');
  expect(manifest).toContain(`key: ${parameter}\n`);
  expect(read('policy.json')).toContain(`:parameter${parameter}"`);
});

test('the Secret only contains published values that do not change with a new epoch for the same host', () => {
  const members = [...manifest.matchAll(/\{\{[^}]* \.(\w+)[^}]*\}\}/g)].map(([, member = '']) => member);
  const secretAt = (counter: number, promotedAt: string) =>
    members.map((member) => Reflect.get(recordOf(west, counter, { promotedAt }), member));
  expect(secretAt(5, '2026-01-01T00:00:00.000Z')).toEqual(secretAt(6, '2026-02-01T00:00:00.000Z'));
  expect(secretAt(5, '2026-01-01T00:00:00.000Z')).toEqual(Array(7).fill(expect.anything()));
});

test.each([false, true])('the template extracts the id from a TLS host name (cluster mode: %s)', (clusterEnabled) => {
  const [, label] = /index \(splitList "\." \.primary\) (\d)/.exec(manifest) ?? [];
  const { primary, configuration } = getEndpointNames({ region: west, id: 'sessions-usw2', tls: true, clusterEnabled });
  expect((primary ?? configuration)?.split('.')[Number(label)]).toBe('sessions-usw2');
});

test('the expression for a serverless cache extracts its name from its host name', () => {
  const [, ending = ''] = /regexReplaceAll "(\S+)" \.configuration ""/.exec(manifest) ?? [];
  expect('carts-b-x1y2z3.serverless.use1.cache.amazonaws.com'.replace(new RegExp(ending), '')).toBe('carts-b');
});

test('the Deployment reads the Secret that the manifest writes, and restarts when it changes', () => {
  const [, secret] = /target:\s+name: (\S+)/.exec(manifest) ?? [];
  expect(read('deployment.yaml')).toContain(`secret.reloader.stakater.com/reload: ${secret}\n`);
  const keys = [...manifest.matchAll(/^ +(REDIS_\w+):/gm)].map(([, key]) => key);
  const variables = read('deployment.yaml').matchAll(
    /- name: (\w+)\s+valueFrom:\s+secretKeyRef: \{ name: (\S+), key: (\w+) \}/g,
  );
  expect([...variables].map(([, ...entry]) => entry)).toEqual(keys.map((key) => [key, secret, key]));
});

test("the Deployment does not use envFrom, which the user's own entries would override", () => {
  expect(read('deployment.yaml')).not.toMatch(/^ *envFrom:/m);
});

test('the Secret outlives its ExternalSecret and its parameter', () => {
  expect(manifest).toMatch(/^ {4}creationPolicy: Orphan\n {4}deletionPolicy: Retain/m);
});

test.each([
  [true, 'rediss'],
  [false, 'redis'],
])('with tls: %s, REDIS_URL has the scheme %s, the host and the port', (tls, scheme) => {
  const record = { ...recordOf(west, 5), tls };
  // External Secrets passes each JSON member to the template as a string.
  const textOf = (member: string) => String(Reflect.get(record, member));
  const [, template = ''] = /REDIS_URL: '(.*)'/.exec(manifest) ?? [];
  const url = template
    .replace(/\{\{ if eq \.(\w+) "(\w+)" \}\}(\w+)\{\{ else \}\}(\w+)\{\{ end \}\}/, (_, member, text, yes, no) =>
      textOf(member) === text ? yes : no,
    )
    .replace(/\{\{ \.(\w+) \}\}/g, (_, member) => textOf(member));
  expect(url).toBe(`${scheme}://${record.primary}:${record.port}`);
});

test('the page requires the settings for both controllers, and an alert on a stale refresh', () => {
  const [before = ''] = page.split('1. Copy the files');
  for (const needed of ['--reload-strategy=annotations', '--concurrent', 'status.refreshTime'])
    expect(before).toContain(needed);
});

test("the page's check queries each pod in the Deployment", () => {
  const [, key, value] = /matchLabels: \{ (\w+): (\w+) \}/.exec(read('deployment.yaml')) ?? [];
  expect(page).toMatch(new RegExp(`for pod in .* pods -l ${key}=${value} .* exec -n app "\\$pod" -- printenv`));
});
