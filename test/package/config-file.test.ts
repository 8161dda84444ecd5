import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, jest, test } from '@jest/globals';
import { readConfig } from '../../cli/config/load-config.ts';
import config from '../../failover.config.ts';

const folders = mkdtempSync(path.join(tmpdir(), 'failover-config-'));
afterAll(() => rmSync(folders, { recursive: true }));

/** Returns the result of loading a folder with these files. */
const read = async (files: Readonly<Record<string, string | Buffer>>, named?: string): Promise<string> => {
  const cwd = mkdtempSync(path.join(folders, 'app-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    writeFileSync(path.join(cwd, name), content);
  }
  const before = process.cwd();
  process.chdir(cwd);
  return await readConfig(named)
    .then(JSON.stringify, (error) => error.message)
    .finally(() => process.chdir(before));
};

const json = JSON.stringify(config, undefined, 2);
const fromWindows = `\ufeff${json.replaceAll('\n', '\r\n')}`;
const inUtf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

test.each([
  ['JSON with a comment and a trailing comma', { 'failover.config.json': `// Ours\n${json.replace(/\n}$/, ',}')}` }],
  ['JSON from Notepad', { 'failover.config.json': fromWindows }],
  ['JSON from PowerShell', { 'failover.config.json': Buffer.from(fromWindows, 'utf16le') }],
  ['TypeScript from PowerShell', { 'failover.config.ts': inUtf16(`export default ${json};`) }],
  ['TypeScript in big-endian UTF-16', { 'failover.config.ts': inUtf16(`export default ${json};`).swap16() }],
  ['a comment in Latin-1', { 'failover.config.ts': Buffer.from(`// Zürich\nexport default ${json};`, 'latin1') }],
  [
    'CommonJS',
    { 'failover.config.js': `module.exports = require('global-datastore-failover').defineConfig(${json});` },
  ],
  [
    'a file that uses import.meta, top-level await and a local file that imports the package',
    {
      'ours.json': json,
      'define.mjs': "export { defineConfig } from 'global-datastore-failover';",
      'failover.config.mts': `import { readFile } from 'node:fs/promises';
import { defineConfig } from './define.mjs';
export default defineConfig(JSON.parse(await readFile(new URL('ours.json', import.meta.url), 'utf8')));`,
    },
  ],
  [
    'TypeScript as in a cdk init app',
    {
      'package.json': '{"type": "commonjs"}',
      'ours.ts': `export const ours: object = ${json};`,
      'failover.config.ts': "import { ours } from './ours';\nexport default ours;",
    },
  ],
  [
    'what gdf init writes, where the package is not installed',
    {
      'failover.config.ts': `import { defineConfig } from 'global-datastore-failover';\nexport default defineConfig(${json});`,
    },
  ],
  [
    'what gdf init writes, without loading the package',
    {
      'failover.config.mjs': `import { defineConfig } from 'global-datastore-failover';\nexport default defineConfig(${json});`,
      'node_modules/global-datastore-failover/index.js': "throw new Error('the package was loaded');",
    },
  ],
  [
    'a file that needs another export of the package',
    {
      'failover.config.mjs': "import { other } from 'global-datastore-failover';\nexport default other;",
      'node_modules/global-datastore-failover/index.js': `exports.other = ${json};`,
    },
  ],
])('gdf reads %s', async (_, files) => {
  expect(await read(files)).toBe(JSON.stringify(config));
});

test.each([
  ['a.ts', "export default {\n  account: '1'\n  regions: [],\n};", /^.* cannot be used: .*expected "," \(a\.ts:3\)$/],
  ['a.mjs', '\nexport default { account };', /^.* cannot be used: account is not defined \(a\.mjs:2\)$/],
  ['a.json', '{\r\n  "account": "1"\r\n  "regions": []\r\n}', /^.* cannot be used: .*comma expected \(a\.json:3\)$/],
  ['deep.json', '['.repeat(100_000), /^.* cannot be used: its brackets are nested too deeply, .*$/],
  ['large.ts', ' '.repeat(2_000_001), /^.*large\.ts: expected a configuration of at most 2 MB, got 2000001 bytes$/],
  ['a.TS', 'export default {};', /^.*a\.TS: expected the extension in lower case: \.ts$/],
  ['a.ts', Buffer.from('export default {};', 'utf16le'), /^.*a\.ts: unsupported encoding: save the file as UTF-8$/],
  ['a.ts', 'export const config = {};', /^.*a\.ts: expected `export default .*$/],
  ['a.js', 'const config = {};', /^.*a\.js: expected `export default .*$/],
  ['a.yaml', 'account: 1', /^.*a\.yaml: expected a TypeScript, JavaScript or JSON file, .*$/],
])('an error in %s produces one line with its location', async (name, text, line) => {
  expect(await read({ [name]: text }, name)).toMatch(line);
});

const inLatin1 = (setting: string): Buffer =>
  Buffer.from(`export default ${json.replace(`"${setting}": "`, '$&größe')};`, 'latin1');

test.each([
  ['a setting that accepts any text', { 'a.ts': inLatin1('subnetGroup') }, 'subnetGroup'],
  ['a setting that does not', { 'a.ts': inLatin1('account') }, 'account'],
  [
    'an imported file',
    { 'a.ts': "export { default } from './b.ts';", 'b.ts': inUtf16(`export default ${json};`) },
    'b.ts:1',
  ],
])('characters that cannot be read in %s are reported as a wrong encoding', async (_, files, place) => {
  const message = await read(files, 'a.ts');
  expect(message).toMatch(/^.*a\.ts cannot be used: unsupported encoding: save it and its imports as UTF-8: .*$/);
  expect(message).toContain(place);
});

/** Returns what gdf reads from a file and what it writes to standard error. */
const readWithWarnings = async (name: string, text: string) => {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    return { result: await read({ [name]: text }, name), warnings: write.mock.calls.map(([line]) => String(line)) };
  } finally {
    write.mockRestore();
  }
};

const repeating = json.replace('"sessions": {', '"sessions": {\n"policy": { "automation": "off" },');

test.each([
  ['a.json', repeating],
  ['a.mjs', `export default ${repeating.replace('"policy"', 'policy')};`],
  ['a.ts', `export default (${repeating.replace('"policy"', "'policy'")}) satisfies object;`],
])('a duplicate key in %s produces a warning, and the last value wins', async (name, text) => {
  const lines = text.split('\n').flatMap((line, index) => (line.includes('policy') ? index + 1 : []));
  const warning = `${name}: datastores.sessions.policy appears twice, first on line ${lines[0]} and last on line ${lines[1]}.`;
  expect(await readWithWarnings(name, text)).toEqual({
    result: JSON.stringify(config),
    warnings: [expect.stringContaining(warning)],
  });
});

test.each([
  [
    "export default { clientAlarms: [{}, { name: 'a', name: 'b', name: 'c' }] };",
    'clientAlarms[1].name appears 3 times, on line 1.',
  ],
  ["const east = 'us-east-1'; export default { network: { [east]: 1, [east]: 2 } };", 'network.[east] appears twice'],
  [
    "const usual = { a: 1 }, a = 'b'; export default { ...usual, ...usual, a: 2, [a]: { a: '{ a: 1, a: 2 }' } };",
    undefined,
  ],
])('the warning for %s is: %s', async (text, warning) => {
  const { warnings } = await readWithWarnings('a.mjs', text);
  expect(warnings).toEqual(warning ? [expect.stringContaining(warning)] : []);
});
