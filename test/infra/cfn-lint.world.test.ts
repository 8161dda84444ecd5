import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { freshAssembly } from '../../sandbox/world/assembly.ts';
import { pathOf } from '../support/path-of.ts';

const withLinter = pathOf('cfn-lint') ? test : test.skip;

withLinter('a pipeline that stops at errors of cfn-lint passes the templates (needs cfn-lint)', async () => {
  const { directory } = await freshAssembly();
  const templates = globSync(path.join(directory, '*.template.json'));
  const { stdout } = spawnSync('cfn-lint', ['--format', 'json', '--', ...templates], { encoding: 'utf8' });
  const findings: { Level: string; Message: string }[] = JSON.parse(stdout);
  expect(templates.length).toBeGreaterThan(2);
  expect(findings.filter(({ Level }) => Level === 'Error').map(({ Message }) => Message)).toEqual([]);
});
