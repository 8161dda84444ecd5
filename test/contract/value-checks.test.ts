import { rootCertificates } from 'node:tls';
import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig, type InvalidConfig } from '../../functions/contract/define-config.ts';

/** Returns the problems in the demo configuration after replacing the value at this path. */
const problemsWith = (path: string, value: unknown): readonly string[] => {
  const config = structuredClone(demo);
  const keys = path.split('.');
  const owner = keys.slice(0, -1).reduce((inner, key) => inner[key], Object(config));
  owner[String(keys.at(-1))] = value;
  try {
    defineConfig(config);
    return [];
  } catch (error) {
    return (error as InvalidConfig).problems;
  }
};

const schedules = ['datastores.sessions.gameDays.schedule', 'backups.catalog.restore.us-west-2.testSchedule'];
const caches = ['datastores.sessions', 'backups.catalog'];

test.each([
  '0 10 ? * TUE#1 *',
  '0 10 ? * MON',
  '0/30 8-17 L * ? 2030',
  '15 10 ? * 6L 2022-2023',
  '*/90 0,23 3W jan-Mar ? *',
  '59 22-2 LW 1/3 ? *',
  '0 0 L-3 DEC ? 2199',
  '00  07 ? JUL-8 sun,7 *',
])('cron(%s) is accepted', (fields) => {
  for (const path of schedules) expect(problemsWith(path, `cron(${fields})`)).toEqual([]);
});

test.each([
  ['monthly', 'minutes, hours, day of the month'],
  ['0 0 10 ? * WED *', 'minutes, hours, day of the month'],
  ['0 10 * * 3', '? as the day of the month or as the day of the week'],
  ['0 10 * * WED *', '? as the day of the month or as the day of the week'],
  ['60 10 ? * WED *', 'minutes from 0 to 59'],
  ['0 8-24 ? * WED *', 'hours from 0 to 23'],
  ['0 10am ? * WED *', 'hours from 0 to 23'],
  ['0 10 32 * ? *', 'a day of the month from 1 to 31'],
  ['0 10 ? WED * *', 'a month from 1 to 12 or JAN to DEC'],
  ['0 10 ? JUL-13 * *', 'a month from 1 to 12 or JAN to DEC'],
  ['0 10 ? * 0 *', 'a day of the week from 1 to 7 or SUN to SAT'],
  ['0 10 ? * WED 27', 'a year from 1970 to 2199'],
  [`${'1,'.repeat(120)}1 10 ? * WED *`, 'at most 256 characters'],
])('cron(%s) is rejected: expected %s', (fields, expected) => {
  for (const path of schedules)
    expect(problemsWith(path, `cron(${fields})`)).toEqual([expect.stringContaining(`${path}: expected ${expected}`)]);
});

test.each([
  ['subnets', 'subnet', 16],
  ['securityGroups', 'sg', 5],
])('a network cannot have more %s than Lambda allows', (setting, kind, most) => {
  const ids = (length: number) => Array.from({ length }, (_, index) => `${kind}-0${index}`);
  for (const path of caches.map((cache) => `${cache}.network.us-west-2.${setting}`)) {
    expect(problemsWith(path, ids(most))).toEqual([]);
    expect(problemsWith(path, ids(most + 1))).toEqual([expect.stringContaining(`${path}: expected at most ${most}`)]);
  }
});

test.each(['cache--east', 'cache-'])('no cluster can have the id %s', (id) => {
  for (const path of caches.map((cache) => `${cache}.replicationGroups.us-east-1`))
    expect(problemsWith(path, id)).toEqual([
      expect.stringContaining(`${path}: expected an id without consecutive or trailing hyphens`),
    ]);
});

const [pem = '', other] = rootCertificates;

test.each([
  ['a certificate', { tls: true, ca: pem }],
  ['a bundle from Windows, with a comment', { tls: true, ca: `# Ours\n${pem}\n${other}`.replaceAll('\n', '\r\n') }],
  ['empty text', { tls: true, ca: '' }],
  ['a path that nothing reads without TLS', { tls: false, ca: 'certs/ca.pem' }],
])('ca may be %s', (_, access) => {
  for (const cache of caches) expect(problemsWith(`${cache}.access`, access)).toEqual([]);
});

test.each([
  ['a path', 'certs/ca.pem', '"certs/ca.pem"'],
  ['a certificate without its line breaks', pem.replaceAll('\n', ''), 'text without a readable certificate'],
  ['a key, which is not quoted', pem.replaceAll('CERTIFICATE', 'PRIVATE KEY'), 'text without a readable certificate'],
])('ca may not be %s', (_, ca, got) => {
  for (const cache of caches)
    expect(problemsWith(`${cache}.access`, { tls: true, ca })).toEqual([
      expect.stringMatching(`^${cache}.access.ca: expected a certificate in PEM format.*, got ${got}$`),
    ]);
});
