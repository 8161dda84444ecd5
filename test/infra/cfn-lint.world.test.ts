import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { freshAssembly } from '../../sandbox/world/assembly.ts';
import { pathOf } from '../support/path-of.ts';
import { cacheOf, everyPart } from './configurations.ts';
import { synthesise } from './synthesised.ts';

const withLinter = pathOf('cfn-lint') ? test : test.skip;

withLinter('the templates pass a pipeline that fails on cfn-lint errors (needs cfn-lint)', async () => {
  const { directory } = await freshAssembly();
  const templates = globSync(path.join(directory, '*.template.json'));
  const { stdout } = spawnSync('cfn-lint', ['--format', 'json', '--', ...templates], { encoding: 'utf8' });
  const findings: { Level: string; Message: string }[] = JSON.parse(stdout);
  expect(templates.length).toBeGreaterThan(2);
  expect(findings.filter(({ Level }) => Level === 'Error').map(({ Message }) => Message)).toEqual([]);
});

/**
 * The CDK repeats a function's dependency on its role, and cfn-lint does not know one Route 53 action: see
 * `amendments`.
 */
const expectedWarnings = /dependency already enforced|listresourcerecordsetprotections/;

withLinter.each([false, true])(
  'the longest names of a deployment, a datastore, each kind of cache and a Region fit, with compact: %s (needs cfn-lint)',
  (compact) => {
    const kinds = { v: cacheOf('serverless', 'v'.repeat(36)), n: cacheOf('node', 'n'.repeat(36)) };
    const moved = JSON.parse(
      JSON.stringify({ ...everyPart, backups: { ...everyPart.backups, ...kinds } })
        .replaceAll('us-west-2', 'ap-southeast-2')
        .replace('.usw2.', '.apse2.'),
    );
    const config = defineConfig({
      ...moved,
      name: 'd'.repeat(12),
      compact,
      datastores: { ['s'.repeat(40)]: moved.datastores.sessions },
      backups: {
        ['c'.repeat(24)]: moved.backups.catalog,
        ['v'.repeat(24)]: moved.backups.v,
        ['n'.repeat(24)]: moved.backups.n,
      },
    });
    const cwd = mkdtempSync(path.join(tmpdir(), 'failover-lint-'));
    const stacks = [...synthesise(config)].filter(([name]) => !name.endsWith('us-east-1'));
    for (const [name, { text }] of stacks) writeFileSync(path.join(cwd, `${name}.json`), text);
    const { stdout } = spawnSync('cfn-lint', ['--format', 'json', '--', '*.json'], { cwd, encoding: 'utf8' });
    rmSync(cwd, { recursive: true });
    const findings: { Message: string }[] = JSON.parse(stdout);
    expect(stacks).toHaveLength(4);
    expect(findings.filter(({ Message }) => !expectedWarnings.test(Message))).toEqual([]);
  },
);
