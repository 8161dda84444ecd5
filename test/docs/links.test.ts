import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { anchorsOf, linksOf, pageOf, pages, targetsOf } from './markdown.ts';
import { releasedLinks } from './released-anchors.ts';

const root = path.join(import.meta.dirname, '../..');

test.each(pages.map((page) => [page.file, page] as const))('every link in %s resolves', (file, page) => {
  const broken = linksOf(page).filter((target) => {
    const [to = '', anchor] = target.split('#');
    const found = to === '' ? file : path.join(path.dirname(file), decodeURIComponent(to));
    if (!existsSync(path.join(root, found))) return true;
    return anchor !== undefined && found.endsWith('.md') && !anchorsOf(pageOf(found)).has(anchor);
  });
  expect(broken).toEqual([]);
});

test('no page contains a merge conflict', () => {
  expect(pages.filter(({ text }) => /^(<{7}|>{7}) /m.test(text)).map(({ file }) => file)).toEqual([]);
});

test('the index links to every page of the manual', () => {
  const listed = linksOf(pageOf('docs/README.md')).map((target) => path.join('docs', target));
  const manual = pages.map(({ file }) => file).filter((file) => file.startsWith('docs/'));
  expect(manual.filter((file) => !listed.includes(file))).toEqual(['docs/README.md']);
});

test('every place in the manual that a release links to is still there', () => {
  const missing = releasedLinks.filter((link) => {
    const [file = '', anchor] = link.split('#');
    const targets = targetsOf(pageOf(file));
    return anchor !== undefined && !targets.has(anchor);
  });
  expect(missing).toEqual([]);
});

test('every section of the manual that the code refers to exists', () => {
  const sources = globSync('{cli,functions,infra,report,sandbox}/**/*.ts', { cwd: root });
  const broken = sources.flatMap((source) =>
    [...readFileSync(path.join(root, source), 'utf8').matchAll(/\b(docs\/[\w-]+\.md)(?:#([\w-]+))?/g)]
      .filter(
        ([, file = '', anchor]) =>
          !pages.some((page) => page.file === file && (!anchor || anchorsOf(page).has(anchor))),
      )
      .map(([place]) => `${source}: ${place}`),
  );
  expect(broken).toEqual([]);
});

test('every command that a page mentions exists', () => {
  const { scripts } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
  const measurements = readFileSync(path.join(root, 'bench/main.ts'), 'utf8');
  const commands: readonly [pattern: RegExp, exists: (name: string) => boolean][] = [
    [/npm run (?:-s )?([\w-]+)/g, (name) => name in scripts],
    [/(?<![\w./-])script\/([\w.-]*\w)/g, (name) => existsSync(path.join(root, 'script', name))],
    [/npm run bench -- ([\w-]+)/g, (name) => new RegExp(`^  '?${name}'?: async`, 'm').test(measurements)],
  ];
  const missing = pages.flatMap(({ file, text }) =>
    commands.flatMap(([pattern, exists]) =>
      [...text.matchAll(pattern)].flatMap(([command, name = '']) => (exists(name) ? [] : [`${file}: ${command}`])),
    ),
  );
  expect(missing).toEqual([]);
});
