import { globSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { code as packaged } from '../package/readme-path.ts';
import { pageOf } from './markdown.ts';

const withoutIndentation = (code: string): string => code.replace(/^ +/gm, '');

test('the TypeScript in docs/stacks.md is from the example app or the packaged one, which other tests synthesise', () => {
  const example = globSync('examples/cdk/*.ts')
    .map((file) => withoutIndentation(readFileSync(file, 'utf8')))
    .concat(`${packaged.stacks}\n`)
    .join('');
  const blocks = [...pageOf('docs/stacks.md').text.matchAll(/```ts\n(.*?)```/gs)].map(([, code = '']) => code);
  expect(blocks).not.toEqual([]);
  expect(blocks.filter((code) => !example.includes(withoutIndentation(code)))).toEqual([]);
});
