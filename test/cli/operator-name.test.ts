import { spawnSync } from 'node:child_process';
import { expect, test } from '@jest/globals';

const atATerminal = ['--import', './test/cli/at-a-terminal.ts'];

test.each([
  ['a personal login is used as the name', 'grace', atATerminal, /^grace$/],
  ['a shared login prompts for a name', 'root', atATerminal, /^ada$/],
  ['without a terminal, a shared login needs --by', 'root', [], /Add --by/],
])('%s', (_, login, flags, expected) => {
  const program = `import { promptIfSharedUser } from './cli/aws/operator-name.ts';
    process.stdout.write(await promptIfSharedUser('${login}').catch(String));`;
  const { stdout } = spawnSync(process.execPath, [...flags, '-e', program], {
    encoding: 'utf8',
    env: { TYPED: 'ada' },
  });
  expect(stdout).toMatch(expected);
});
